package dev.glomers.check.ladder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.workload.CitedNodes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the notice that names the failure of a bean's handler before the part has its result. */
@Isolated("replaces stderr")
class HandlerFailureNoticeTest {
  record EchoBody(Json echo) {}

  record EchoOk(Json echo) {}

  @TempDir Path directory;
  private final PrintStream originalErr = System.err;
  private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();

  @BeforeEach
  void captureStderr() {
    System.setErr(new PrintStream(stderr, true, UTF_8));
  }

  @AfterEach
  void restoreStderr() {
    System.setErr(originalErr);
  }

  /** Leaves out the progress lines, which a slow machine prints too. */
  private List<String> notices() {
    return stderr.toString(UTF_8).lines().filter(line -> line.contains("handler failed")).toList();
  }

  private PartResult checkEcho(NodeFactory factory) throws IOException {
    return new FactoryNodes(factory).check("1", directory);
  }

  private static EchoOk throwBug(String message) {
    throw new IllegalStateException(message);
  }

  @Test
  void firstFailureIsNamedOnceWhileTheTestsGoOn() throws IOException {
    List<Integer> noticesAtEachStart = new ArrayList<>();

    PartResult result =
        checkEcho(
            node ->
                (cluster, on) -> {
                  noticesAtEachStart.add(notices().size());
                  on.request(EchoBody.class, request -> new EchoOk(request.echo()));
                  node.scheduler().after(Duration.ZERO, () -> throwBug("first bug"));
                  node.scheduler().after(Duration.ofMillis(1), () -> Integer.parseInt("second"));
                });

    assertThat(notices())
        .singleElement()
        .asString()
        .contains("glomers: 1-echo", "IllegalStateException: first bug");
    assertThat(noticesAtEachStart).endsWith(1);
    assertThat(((PartResult.Passed) result).caveats())
        .satisfiesExactly(
            caveat -> assertThat(caveat).contains("first bug"),
            caveat -> assertThat(caveat).contains("second"));
  }

  @Test
  void failureOfSeveralLinesIsQuotedOnOneLineAsInTheResult() throws IOException {
    checkEcho(
        node ->
            (cluster, on) -> {
              on.request(EchoBody.class, request -> new EchoOk(request.echo()));
              node.scheduler().after(Duration.ZERO, () -> throwBug("one\ntwo"));
            });

    assertThat(notices()).singleElement().asString().endsWith("one\\ntwo");
  }

  @Test
  void exceptionOfACallbackIsCountedButIsNoWeakness() throws IOException {
    PartResult.Passed passed = (PartResult.Passed) checkEcho(CitedNodes::recoverFromCallback);

    assertThat(passed.isWeak()).isFalse();
    assertThat(passed.caveats())
        .singleElement()
        .asString()
        .matches("a callback threw [\\d,]+ times at \\S+CitedNodes.java:\\d+\\): \\S+NoSuchElem.*");
    assertThat(stderr.toString(UTF_8)).doesNotContain("NoSuchElementException");
  }

  @Test
  void exceptionThatFailsAReplyInALaterEventIsOneWeakness() throws IOException {
    PartResult.Passed passed = (PartResult.Passed) checkEcho(CitedNodes::failOwnRequestLate);

    assertThat(passed.isWeak()).isTrue();
    assertThat(passed.caveats()).singleElement().asString().startsWith("a handler failed");
  }

  @Test
  void failedRunLeavesTheFailureToTheReport() throws IOException {
    PartResult result =
        checkEcho(node -> (cluster, on) -> on.request(EchoBody.class, request -> throwBug("bug")));

    assertThat(((PartResult.Failed) result).exceptions()).hasSize(1);
    assertThat(notices()).isEmpty();
  }
}

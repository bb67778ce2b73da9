package dev.glomers.check.ladder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.guest.process.StderrFilter;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.TestRunner;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.TestSpec;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("replaces stderr")
class FloodWarningTest {
  private static final String RETRY = "\"type\":\"copy\",\"msg_id\":1";
  private static final String REPLY = "\"type\":\"copy_ok\",\"in_reply_to\":1";
  private static final long RECOVERY_START_MILLIS = 20_500;

  private final PrintStream originalErr = System.err;
  private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
  private long nextPacketId;

  @BeforeEach
  void captureStderr() {
    System.setErr(new PrintStream(stderr, true, UTF_8));
  }

  @AfterEach
  void restoreStderr() {
    System.setErr(originalErr);
  }

  @Test
  void checkWarnsOnceOfRunsThatNeverEnd() {
    Part part = Parts.find().get("6b");

    try (TrialRunner runner =
        new TrialRunner(TestSpec.of("6b").build(), part, new FloodingProcesses())) {
      Trial trial = runner.ladder().official().get(0);
      for (int run = 0; run < 2; run++) {
        assertThatThrownBy(() -> runner.run(trial, Trace.NONE))
            .isInstanceOf(CancellationException.class);
      }
    }

    assertThat(notices())
        .singleElement()
        .asString()
        .startsWith("glomers: 6b-txn: 5 s after the last request")
        .contains(
            "over 2,000 messages", "retries wait longer each time, until they wait about 5 s");
  }

  /** The count cannot tell retries from endless forwarding, or from polling without a pause. */
  @Test
  void noticeDoesNotPresumeThatTheNodesRetry() {
    send(recoveringRun(2), 5, 2001, "\"type\":\"gossip\"");

    assertThat(notices())
        .singleElement()
        .asString()
        .containsSubsequence("forwarded or repeated without end", "If the nodes retry");
  }

  @ParameterizedTest
  @CsvSource({
    "2, 5, 2001, true",
    "2, 9, 2001, true",
    "2, 4, 2001, false",
    "2, 5, 2000, false",
    "3, 5, 2001, false"
  })
  void floodIsLateAndExceedsALimitForEachNode(int nodes, int second, int count, boolean isFlood) {
    Trace trace = recoveringRun(nodes);

    send(trace, second, count, RETRY);

    assertThat(notices()).hasSize(isFlood ? 1 : 0);
  }

  @Test
  void eachSecondIsCountedAlone() {
    Trace trace = recoveringRun(2);

    send(trace, 5, 1500, RETRY);
    send(trace, 6, 1500, RETRY);

    assertThat(notices()).isEmpty();
  }

  /** After a long partition, nodes that back off to 8 s send this much for several seconds. */
  @Test
  void backlogThatIsAcknowledgedIsNoFlood() {
    Trace trace = recoveringRun(2);

    send(trace, 5, 1200, RETRY);
    send(trace, 5, 1200, REPLY);

    assertThat(notices()).isEmpty();
  }

  @Test
  void mainPhaseDoesNotCount() {
    Trace trace = new FloodWarning("6b-txn").watchRun(2);
    trace.phase(0, Trace.MAIN_PHASE);

    send(trace, 5, 2001, RETRY);

    assertThat(notices()).isEmpty();
  }

  @Test
  void lastOperationsDoNotCount() {
    Trace trace = recoveringRun(2);
    trace.phase(nanosAt(10), "last operations");

    send(trace, 20, 2001, RETRY);

    assertThat(notices()).isEmpty();
  }

  private List<String> notices() {
    return stderr.toString(UTF_8).lines().filter(line -> line.contains("retries")).toList();
  }

  private static Trace recoveringRun(int nodeCount) {
    Trace trace = new FloodWarning("6b-txn").watchRun(nodeCount);
    trace.phase(nanosAt(0), Trace.RECOVERY_PHASE);
    return trace;
  }

  private static long nanosAt(int secondOfRecovery) {
    return TimeUnit.MILLISECONDS.toNanos(RECOVERY_START_MILLIS + 1000L * secondOfRecovery);
  }

  private void send(Trace trace, int secondOfRecovery, int count, String fields) {
    byte[] line =
        "{\"src\":\"n0\",\"dest\":\"n1\",\"body\":{%s}}".formatted(fields).getBytes(UTF_8);
    long timeNanos = nanosAt(secondOfRecovery);
    for (int i = 0; i < count; i++) {
      trace.sent(timeNanos, new Packet(nextPacketId++, "n0", "n1", line, timeNanos));
    }
  }

  /** Feeds a flood to the trace of each run, which is then canceled during its recovery. */
  private final class FloodingProcesses implements NodesUnderTest.Real {
    @Override
    public TestRunner runner(UnaryOperator<Simulation> adjustment, StderrFilter filter) {
      return (test, seed, trace) -> {
        nextPacketId = 0;
        trace.phase(nanosAt(0), Trace.RECOVERY_PHASE);
        send(trace, 5, 2100, RETRY);
        throw new CancellationException();
      };
    }

    @Override
    public Optional<String> buildHash() {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }
}

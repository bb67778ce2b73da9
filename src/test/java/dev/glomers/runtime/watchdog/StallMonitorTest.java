package dev.glomers.runtime.watchdog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.simulation.SlowNode;
import dev.glomers.simulation.SlowNode.Style;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import dev.glomers.simulation.world.Violation;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** The tests take the samples themselves, so that no real time has to pass. */
@Isolated("replaces stderr")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StallMonitorTest {
  private final PrintStream originalErr = System.err;
  private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();

  /** A request to a slow node, which another thread is simulating. */
  private record Request(SlowNode node, Thread thread, FutureTask<TestReply> reply) {
    static Request start(Style style) {
      SlowNode node = new SlowNode(style);
      FutureTask<TestReply> reply =
          new FutureTask<>(
              () -> new TestCluster<>(1, unused -> node).request(0, new SlowNode.Work()));
      Thread thread = new Thread(reply);
      thread.setDaemon(true);
      thread.start();
      node.entered.join();
      return new Request(node, thread, reply);
    }

    void sampleUntil(BooleanSupplier condition) {
      while (!condition.getAsBoolean()) {
        StallMonitor.sample(thread);
      }
    }
  }

  @BeforeEach
  void captureStderr() {
    System.setErr(new PrintStream(stderr, true, UTF_8));
  }

  @AfterEach
  void restoreStderr() {
    System.setErr(originalErr);
  }

  @Test
  void waitIsInterruptedAndFailsWithItsLine() {
    Request request = Request.start(Style.INTERRUPTIBLE_WAIT);
    request.sampleUntil(request.reply()::isDone);
    assertThatThrownBy(request.reply()::get)
        .cause()
        .isInstanceOf(Violation.class)
        .hasMessageContainingAll("the wait at", "(SlowNode.java:", "Scheduler.delay");
  }

  @Test
  void longComputationGetsOneWarningAndKeepsItsResult() throws Exception {
    Request request = Request.start(Style.COMPUTATION);
    for (int sample = 0; sample < 20; sample++) {
      StallMonitor.sample(request.thread());
    }
    request.node().release.complete(true);
    assertThat(request.reply().get().isOk()).isTrue();
    assertThat(stderr.toString(UTF_8)).hasLineCount(1).contains("still running", "(SlowNode.java:");
  }

  @Test
  void waitThatIgnoresTheInterruptIsReportedToTheListeners() {
    CompletableFuture<Boolean> stuck = new CompletableFuture<>();
    Runnable listener = () -> stuck.complete(true);
    StallMonitor.addStuckListener(listener);
    Request request = Request.start(Style.UNINTERRUPTIBLE_WAIT);
    request.sampleUntil(stuck::isDone);
    StallMonitor.removeStuckListener(listener);
    request.node().release.complete(true);
    assertThatThrownBy(request.reply()::get).hasCauseInstanceOf(Violation.class);
    assertThat(stderr.toString(UTF_8)).contains("(SlowNode.java:");
  }
}

package dev.glomers.check.ladder;

import dev.glomers.history.Anomaly;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.TestPool;
import dev.glomers.session.TestPool.Repeatable;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A test of about a second, which shows whether nodes that have passed a part still work. It
 * notices the changes that no hash of ours covers, such as a broken library or interpreter, or a
 * new variable that a simulated node would be refused.
 */
final class SmokeTest {
  private static final Duration MAIN_PHASE = Duration.ofMillis(200);

  private SmokeTest() {}

  /** Tests the nodes of some parts at the same time, and returns the parts that fail. */
  static Set<Part> findFailing(Map<Part, NodesUnderTest> nodesByPart) throws IOException {
    try (TestPool pool = new TestPool();
        Progress progress = Progress.start("earlier passes")) {
      progress.show("repeating a short test");
      Map<Part, Repeatable<Boolean>> results = new HashMap<>();
      nodesByPart.forEach(
          (part, nodes) -> {
            OfficialTest test = testOf(new Ladder(part));
            results.put(
                part,
                pool.submitRepeatable(
                    test,
                    listener -> fails(nodes, part, listener),
                    fails -> fails && nodesByPart.size() > 1));
          });
      return Set.copyOf(TestPool.awaitKeys(results, fails -> fails));
    }
  }

  private static OfficialTest testOf(Ladder ladder) {
    return ladder.smallest().test().but().rate(Ladder.SMALL_RATE).latency(0).build();
  }

  /** Correct nodes may need the official number of nodes, or the whole time to recover. */
  private static boolean fails(NodesUnderTest nodes, Part part, Trace listener) throws IOException {
    Ladder ladder = new Ladder(part);
    try {
      Run quick =
          nodes
              .runner(part, each -> ShortRun.shorten(each).limitingMainPhase(MAIN_PHASE))
              .run(testOf(ladder), /* seed= */ 1, listener);
      Trial tiny = ladder.tiny();
      return breaksRule(quick)
          && breaksRule(
              nodes.runner(part, UnaryOperator.identity()).run(tiny.test(), tiny.seed(), listener));
    } catch (UserError noVerdict) {
      return true;
    }
  }

  private static boolean breaksRule(Run run) {
    return !run.without(Anomaly::isWeakness).valid();
  }
}

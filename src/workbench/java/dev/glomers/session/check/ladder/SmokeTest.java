package dev.glomers.session.check.ladder;

import dev.glomers.guest.process.StderrFilter;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.TestPool;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;

/**
 * A test of about a second, which shows whether real processes that have passed a part still work.
 * It notices the changes that no hash of ours covers, such as a broken library or interpreter.
 */
final class SmokeTest {
  private static final Duration MAIN_PHASE = Duration.ofMillis(200);

  private SmokeTest() {}

  /** Tests the nodes of some parts at the same time, and returns the parts that fail. */
  static Set<Part> findFailing(Map<Part, NodesUnderTest> nodesByPart) throws IOException {
    try (TestPool pool = new TestPool();
        Progress progress = Progress.start("earlier passes")) {
      progress.show("repeating a short test");
      Map<Part, Future<Boolean>> results = new HashMap<>();
      nodesByPart.forEach(
          (part, nodes) -> {
            Ladder ladder = new Ladder(part);
            OfficialTest test = ladder.smoke();
            NodesUnderTest.Real processes = (NodesUnderTest.Real) nodes;
            results.put(part, pool.submit(test, listener -> passes(processes, ladder, listener)));
          });
      Set<Part> failing = new HashSet<>();
      for (Map.Entry<Part, Future<Boolean>> result : results.entrySet()) {
        if (!Tasks.await(result.getValue())) {
          failing.add(result.getKey());
        }
      }
      return failing;
    }
  }

  /** Correct nodes may need the official number of nodes, or the whole time to recover. */
  private static boolean passes(NodesUnderTest.Real nodes, Ladder ladder, Trace listener)
      throws IOException {
    try {
      Run quick =
          nodes
              .runner(
                  simulation ->
                      simulation
                          .limitingMainPhase(MAIN_PHASE)
                          .recovering(ShortRun.RECOVERY)
                          .limitingFinalOperations(ShortRun.MAX_FINAL_OPERATIONS),
                  StderrFilter.NONE)
              .run(ladder.smoke(), /* seed= */ 1, listener);
      Trial tiny = ladder.tiny();
      return breaksNoRule(quick)
          || breaksNoRule(
              nodes
                  .runner(UnaryOperator.identity(), StderrFilter.NONE)
                  .run(tiny.test(), tiny.seed(), listener));
    } catch (UserError noVerdict) {
      return false;
    }
  }

  private static boolean breaksNoRule(Run run) {
    return run.without(Anomaly::isWeakness).valid();
  }
}

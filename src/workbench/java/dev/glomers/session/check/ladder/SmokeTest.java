package dev.glomers.session.check.ladder;

import dev.glomers.guest.process.StderrFilter;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.TestPool;
import dev.glomers.session.TestRunner;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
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
      Map<Part, Future<Boolean>> results = new HashMap<>();
      nodesByPart.forEach(
          (part, nodes) -> {
            OfficialTest test = new Ladder(part).smoke();
            results.put(part, pool.submit(test, listener -> passes(nodes, part, listener)));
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
  private static boolean passes(NodesUnderTest nodes, Part part, Trace listener)
      throws IOException {
    Ladder ladder = new Ladder(part);
    try {
      Run quick =
          runnerOf(
                  nodes,
                  part,
                  simulation ->
                      simulation
                          .limitingMainPhase(MAIN_PHASE)
                          .recovering(ShortRun.RECOVERY)
                          .limitingFinalOperations(ShortRun.MAX_FINAL_OPERATIONS))
              .run(ladder.smoke(), /* seed= */ 1, listener);
      Trial tiny = ladder.tiny();
      return breaksNoRule(quick)
          || breaksNoRule(
              runnerOf(nodes, part, UnaryOperator.identity())
                  .run(tiny.test(), tiny.seed(), listener));
    } catch (UserError noVerdict) {
      return false;
    }
  }

  private static boolean breaksNoRule(Run run) {
    return run.without(Anomaly::isWeakness).valid();
  }

  /** Returns a runner of short tests, for simulated nodes or real processes. */
  static TestRunner runnerOf(
      NodesUnderTest nodes, Part part, UnaryOperator<Simulation> adjustment) {
    if (nodes instanceof NodesUnderTest.Simulated simulated) {
      // A storm must end the test before the simulator gives up, and real processes take over.
      return (test, seed, trace) ->
          adjustment
              .apply(simulated.simulation(part, test))
              .limitingEventsPerSecond(TrialRunner.STORM_LIMIT_FOR_MODULES)
              .run(seed, trace);
    }
    return ((NodesUnderTest.Real) nodes).runner(adjustment, StderrFilter.NONE);
  }
}

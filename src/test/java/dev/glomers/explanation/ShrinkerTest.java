package dev.glomers.explanation;

import static dev.glomers.workload.When.atNodes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.BrokenNodes;
import dev.glomers.workload.Runs;
import dev.glomers.workload.set.FloodingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the shrinking of failed runs, and the independence of faults on which shrinking relies. */
class ShrinkerTest {
  private static final NodeFactory N1_IGNORES_ITS_PEERS =
      BrokenNodes.ignoringPeers(FloodingNode::new, atNodes("n1"));

  @Test
  void shrinkingRemovesTheFaultsOperationsAndNodesThatTheFailureDoesNotNeed() {
    Simulation simulation =
        Runs.simulation("broadcast", 5, 30, N1_IGNORES_ITS_PEERS, "pause", "duplication");
    Run failed = simulation.run(1);
    Shrinker.Failure shrunk = Runs.shrink(simulation, 1);
    assertThat(Runs.anomalyKinds(shrunk.run())).contains(failed.anomalies().get(0).kind());
    assertThat(shrunk.run().plan().orElseThrow().faults()).isEmpty();
    assertThat(shrunk.run().plan().orElseThrow().operations()).hasSizeLessThanOrEqualTo(2);
    assertThat(shrunk.test().nodeCount()).isLessThanOrEqualTo(3);
    assertThat(shrunk.test().timeLimit()).isLessThan(simulation.test().timeLimit());
  }

  @Test
  void shrinkingReturnsTheOriginalRunIfItIsStoppedImmediately() {
    Simulation simulation = Runs.simulation("broadcast", 5, 30, N1_IGNORES_ITS_PEERS);
    Run failed = simulation.run(1);
    Shrinker.Failure result =
        Shrinker.shrink(simulation, 1, failed.gravestAnomaly().kind(), () -> false, preview -> {})
            .orElseThrow();
    assertThat(result.run().anomalies()).isEqualTo(failed.anomalies());
    assertThat(result.run().plan().orElseThrow().operations())
        .hasSameSizeAs(failed.plan().orElseThrow().operations());
  }

  @Test
  void removingSomeFaultsLeavesTheTimesAndTargetsOfTheOthersUnchanged() {
    Simulation simulation =
        Runs.simulation("broadcast", 5, 30, FloodingNode::new, "partition", "loss", "latency");
    List<String> originalStarts = faultStarts(simulation);
    Plan plan = simulation.run(1).plan().orElseThrow();
    Set<String> remainingFaults = new TreeSet<>(plan.faults());
    remainingFaults.remove("partition 0");
    remainingFaults.remove("loss 1");
    assertThat(
            faultStarts(
                simulation.testing(
                    new Plan(remainingFaults, plan.operations()).applyTo(simulation.test()))))
        .hasSize(remainingFaults.size())
        .isSubsetOf(originalStarts);
  }

  /** Runs seed 1, and returns the time, name and description of each fault that starts. */
  private static List<String> faultStarts(Simulation simulation) {
    List<String> starts = new ArrayList<>();
    simulation.run(
        1,
        new Trace() {
          @Override
          public void faultStarted(long timeNanos, String fault, String description) {
            starts.add(timeNanos + " " + fault + ": " + description);
          }
        });
    return starts;
  }

  @Test
  void briefShrinkingEndsOnceItStopsGaining() {
    Simulation simulation = Runs.simulation("broadcast", 5, 30, N1_IGNORES_ITS_PEERS);
    Transcript transcript = new Transcript();
    Run failed = simulation.run(1, transcript);
    Shrinker.Failure whole = Shrinker.Failure.of(simulation.test(), failed, transcript);
    AtomicInteger runs = new AtomicInteger();
    // Correct nodes never reproduce the failure, so no candidate is a gain.
    Simulation correct =
        Runs.simulation("broadcast", 5, 30, FloodingNode::new)
            .directed(unused -> runs.incrementAndGet());

    assertThat(Shrinker.shrinkBriefly(correct, whole, () -> true)).isEqualTo(whole);
    assertThat(runs).hasValueBetween(1, 10);
  }
}

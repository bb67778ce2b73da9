package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a Raft-replicated counter in the simulator under network, process and disk faults. The
 * counter's checker verifies the reads, and Raft's safety invariants are checked after every event.
 */
class ConsensusSimulationTest {
  /** A snapshot threshold that is so low that the nodes take snapshots constantly. */
  private static final String SNAPSHOT_BYTES = "20";

  private static NodeFactory nodeFactory(String durability, String interval) {
    return Configs.consensus(
                Map.of(
                    "durability",
                    durability,
                    "interval",
                    interval,
                    "snapshot-bytes",
                    SNAPSHOT_BYTES))
            .andThen(RaftCounter::new)
        ::apply;
  }

  /** A cluster, its network and the faults that it must tolerate. */
  record Scenario(int nodes, String durability, String interval, int latencyMillis, String faults) {
    Simulation simulation(int timeLimitSeconds) {
      String[] nemesis = faults.isEmpty() ? new String[0] : faults.split(",", -1);
      OfficialTest test =
          Tests.of("pn-counter", nodes, 20, timeLimitSeconds, latencyMillis, nemesis);
      return Simulation.of(test, nodeFactory(durability, interval));
    }
  }

  static List<Scenario> scenarios() {
    return List.of(
        new Scenario(3, "memory", "200ms", 0, ""),
        new Scenario(3, "disk", "200ms", 0, ""),
        new Scenario(3, "memory", "0ms", 0, "partition"),
        new Scenario(
            3, "memory", "200ms", 0, "partition,loss,duplication,reordering,pause,clock,latency"),
        new Scenario(3, "disk", "200ms", 0, "kill"),
        new Scenario(
            3, "disk", "200ms", 20, "kill,partition,loss,slow-disk,failing-sync,full-disk"),
        new Scenario(3, "disk", "25ms", 0, "kill,one-way,loss,reordering,pause,slow-disk"),
        new Scenario(5, "disk", "200ms", 0, "kill,partition,one-way,loss,pause,clock"),
        new Scenario(5, "disk", "0ms", 20, "kill,partition,reordering,duplication,slow-disk"),
        new Scenario(5, "memory", "200ms", 100, "partition,pause"));
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void replicatedCounterStaysCorrectUnderFaults(Scenario scenario) {
    assertThat(scenario.simulation(8).run(1).anomalies()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  @Tag("long")
  void replicatedCounterStaysCorrectWithManySeeds(Scenario scenario) {
    assertThat(Tests.invalidRuns(scenario.simulation(20), 20)).isEmpty();
  }
}

package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.challenge.Configs;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 | memory    | 200ms | 0   |
          3 | disk      | 200ms | 0   |
          3 | memory    | 0ms   | 0   | partition
          3 | memory    | 200ms | 0   | partition,loss,duplication,reordering,pause,clock,latency
          3 | disk      | 200ms | 0   | kill
          3 | disk      | 200ms | 20  | kill,partition,loss,slow-disk,failing-sync,full-disk
          3 | disk      | 25ms  | 0   | kill,one-way,loss,reordering,pause,slow-disk
          3 | temporary | 25ms  | 20  | kill,partition,loss,reordering,pause
          5 | disk      | 200ms | 0   | kill,partition,one-way,loss,pause,clock
          5 | disk      | 0ms   | 20  | kill,partition,reordering,duplication,slow-disk
          5 | memory    | 200ms | 100 | partition,pause
          """)
  void replicatedCounterStaysCorrectUnderFaults(
      int nodes, String durability, String interval, int latencyMillis, String faults) {
    String[] nemesis = faults == null ? new String[0] : faults.split(",", -1);
    int timeLimitSeconds = Suite.choose(8, 20);
    OfficialTest test = Tests.of("pn-counter", nodes, 20, timeLimitSeconds, latencyMillis, nemesis);
    Simulation simulation = Simulation.of(test, nodeFactory(durability, interval));
    assertThat(Tests.invalidRuns(simulation, Suite.seeds(20))).isEmpty();
  }
}

package dev.glomers.workload.uniqueids;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.UniqueIds;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import org.junit.jupiter.api.Test;

/** Tests that the checker accepts correct id generators. {@link UniqueIdsBugs} has broken ones. */
class UniqueIdsWorkloadTest {
  @Test
  void uniqueIdsSolutionHasNoAnomaliesUnderKillsClockJumpsAndPauses() {
    assertThat(
            run(collaborators -> new UniqueIds(collaborators.scheduler()), "kill", "clock", "pause")
                .anomalies())
        .isEmpty();
  }

  @Test
  void idsMadeOfNodeIdAndCounterAreAcceptedIfNoNodeIsKilled() {
    assertThat(run(UniqueIdsBugs.NODE_ID_AND_COUNTER).anomalies()).isEmpty();
  }

  private static Run run(NodeFactory nodes, String... faults) {
    return Simulation.of(Tests.of("unique-ids", faults), nodes).run(1);
  }
}

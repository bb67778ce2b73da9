package dev.glomers.workload.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Simulation;
import dev.glomers.workload.freedom.CorrectNode;
import dev.glomers.workload.freedom.CorrectNodes;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the probe that commits a lower offset, in a run whose single client can have no race. */
class LowerCommitTest {
  static Stream<CorrectNode> logs() {
    return CorrectNodes.all().stream().filter(node -> node.parts().contains("5a"));
  }

  @ParameterizedTest
  @MethodSource("logs")
  void probeExposesOnlyTheNodesThatOverwriteACommit(CorrectNode node) {
    Simulation simulation = simulationOf(node);
    List<String> withoutProbe = kindsOf(simulation);

    List<String> added =
        kindsOf(simulation.provokingWeaknesses()).stream()
            .filter(kind -> !withoutProbe.contains(kind))
            .toList();

    assertThat(added)
        .isEqualTo(
            node.name().equals("kafka-last-commit-wins") ? List.of("commit-went-back") : List.of());
  }

  @Test
  void evidenceHasTheListingAndBothCommits() {
    CorrectNode node =
        logs().filter(log -> log.name().equals("kafka-last-commit-wins")).findFirst().orElseThrow();

    Anomaly anomaly = simulationOf(node).provokingWeaknesses().run(1).gravestAnomaly();

    assertThat(anomaly.evidence().operations())
        .extracting(operation -> operation.request().getClass().getSimpleName())
        .containsExactly("Assign", "Poll", "CommitLower");
  }

  private static Simulation simulationOf(CorrectNode node) {
    OfficialTest test =
        Parts.find().get("5a").tests().get(0).but().concurrency("1").timeLimit(1).build();
    return Simulation.of(test, node.nodes());
  }

  private static List<String> kindsOf(Simulation simulation) {
    return simulation.run(1).anomalies().stream().map(Anomaly::kind).toList();
  }
}

package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.network.JsonLinesTrace;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests runs whose nodes have names other than {@code n0}, {@code n1} and so on. */
class NamedNodesTest {
  private static Simulation broadcast(String... faults) {
    Part part = Parts.find().matching("3c").get(0);
    OfficialTest test =
        Tests.of("broadcast", faults).but().read(TestOption.NODES, "west,East,db.3").build();
    return Simulation.of(part, test);
  }

  @Test
  void messagesAndFaultsUseOnlyTheGivenNames() {
    StringBuilder trace = new StringBuilder();

    Run run = broadcast("partition", "loss").run(1, new JsonLinesTrace(trace::append));

    assertThat(run.anomalies()).isEmpty();
    assertThat(run.effects()).containsKeys("partition: dropped", "loss: dropped");
    assertThat(trace)
        .contains("\"node_ids\":[\"west\",\"East\",\"db.3\"]", "\"topology\":{\"west\":[")
        .doesNotContainPattern("\\bn\\d");
  }

  @Test
  void workloadNamesItsNodesAsMaelstromDoes() {
    Part echo = Parts.find().ofWorkload("echo");

    assertThat(echo.tests().get(0).nodeIds()).containsExactly("n1", "n2", "n3", "n4", "n5");
    assertThat(echo.with(Map.of("glomers.part.node-count", "2")).tests().get(0).nodeIds())
        .containsExactly("n0", "n1");
  }

  @Test
  void interventionsUseTheGivenNames() {
    Run run = broadcast().with(List.of(Intervention.parse("4 cut East"))).run(1);

    assertThat(run.effects().keySet()).anyMatch(effect -> effect.endsWith("dropped"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> broadcast().with(List.of(Intervention.parse("4 kill n0"))))
        .withMessageContaining("no node n0");
  }
}

package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.check.ladder.ScriptedProcesses.Behavior;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the short test that confirms the remembered pass of a script. */
class SmokeTestTest {
  @ParameterizedTest
  @CsvSource({
    "CORRECT, CORRECT, true, 1",
    "LOSES_A_VALUE, CORRECT, true, 2",
    "LOSES_A_VALUE, LOSES_A_VALUE, false, 2",
    "INVENTS_A_VALUE, INVENTS_A_VALUE, false, 2"
  })
  void nodesFailOnlyIfTheOfficialNumberOfThemFailsToo(
      Behavior ofTwoNodes, Behavior ofAllNodes, boolean passes, int runCount) throws IOException {
    Part part = Parts.find().get("3b");
    ScriptedProcesses nodes =
        new ScriptedProcesses(attempt -> attempt.test().nodeCount() == 2 ? ofTwoNodes : ofAllNodes);

    assertThat(SmokeTest.findFailing(Map.of(part, nodes)).isEmpty()).isEqualTo(passes);
    assertThat(nodes.finishedRuns()).hasSize(runCount);
  }
}

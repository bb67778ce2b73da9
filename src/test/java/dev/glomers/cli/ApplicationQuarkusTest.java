package dev.glomers.cli;

import static dev.glomers.cli.InProcess.unwrapped;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.main.Launch;
import io.quarkus.test.junit.main.LaunchResult;
import io.quarkus.test.junit.main.QuarkusMainTest;
import org.junit.jupiter.api.Test;

/** Tests the commands whose outcome depends on how the main method starts Quarkus. */
@QuarkusMainTest
class ApplicationQuarkusTest {
  @Test
  @Launch({"config", "3d", "-Dglomers.gossip.guard=7ms"})
  void configCommandListsEachPropertyUnderItsSource(LaunchResult result) {
    assertThat(result.getOutputStream())
        .map(line -> line.replaceFirst("interval=.+", "interval=<tuned>"))
        .containsSubsequence(
            "# Active profiles: test,3d-broadcast",
            "# system properties and -D (priority 400)",
            "glomers.gossip.guard=7ms",
            "# config/application-3d-broadcast.properties (priority 266)",
            "# config/application.properties under %3d-broadcast (priority 265)",
            "glomers.gossip.interval=<tuned>",
            "# application.properties on the class path (priority 90)",
            "glomers.gossip.topology=star");
  }

  @Test
  @Launch(
      value = {"-Dglomers.challenge=missing"},
      exitCode = 2)
  void challengeWithoutACommandStartsANode(LaunchResult result) {
    assertThat(result.getErrorOutput()).contains("no challenge missing");
  }

  @Test
  @Launch(value = "-Dquarkus.test.profile=3z", exitCode = 2)
  void profileThatIsNoPartIsNamedIfThereIsNoCommand(LaunchResult result) {
    assertThat(result.getErrorOutput()).contains("3z names no part");
  }

  @Test
  @Launch({"simulate", "4", "--solution", "textbook", "--rate", "5", "--seed", "1"})
  void partitionsWithoutEffectAreExplainedIfTheNodesUseOnlyServices(LaunchResult result) {
    assertThat(unwrapped(result.getOutput()))
        .contains("partition: no messages between nodes")
        .doesNotContain("proves nothing");
  }

  @Test
  @Launch(
      value = {"simulate", "1", "-Dglomers.challenge=txn", "--shrink", "0s"},
      exitCode = 1)
  void commandThatReproducesAFailureRepeatsThePropertyOptions(LaunchResult result) {
    assertThat(unwrapped(result.getOutput()))
        .containsPattern("to reproduce: .*-Dglomers.challenge=txn");
  }

  @Test
  @Launch(
      value = {"simulate", "1", "-Dglomers.gossip.intervall=1s"},
      exitCode = 2)
  void misspelledPropertyIsReportedOnce(LaunchResult result) {
    assertThat(result.getErrorOutput()).containsOnlyOnce("glomers.gossip.intervall");
  }
}

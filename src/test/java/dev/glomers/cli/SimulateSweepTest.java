package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.main.Launch;
import io.quarkus.test.junit.main.LaunchResult;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which seeds {@code glomers simulate} runs, and when it stops. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class SimulateSweepTest {
  @Test
  @Launch({"simulate", "1", "--seeds", "3"})
  void validSweepReportsItsNumberOfSeeds(LaunchResult result) {
    assertThat(result.getOutputStream())
        .anyMatch(line -> line.matches("1-echo +valid \\(3 seeds\\) .*"));
  }

  @Test
  @Launch({"simulate", "6c", "--rate", "5", "--time-limit", "5", "--nemesis", "reordering"})
  void defaultSeedAdvancesUntilTheFaultsHaveAnEffect(LaunchResult result) {
    assertThat(result.getOutput()).doesNotContain("proves nothing").contains("delayed");
    assertThat(result.getErrorStream()).singleElement().asString().contains("6c-txn: seed ");
  }

  @Test
  @Launch({"simulate", "3c", "--swarm", "--until-marked", "--seeds", "200"})
  void untilMarkedStopsOnceEveryCoveragePointIsReached(LaunchResult result) {
    assertThat(result.getOutput()).contains(" valid").doesNotContain("never reached");
    assertThat(result.getErrorStream()).last().asString().contains("was reached");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lin-kv", "txn-list-append"})
  void swarmMakesRaftFollowersInstallSnapshots(String part, QuarkusMainLauncher launcher) {
    LaunchResult result =
        launcher.launch("simulate", part, "--swarm", "--until-marked", "--seeds", "200");
    assertThat(result.getOutput()).contains(" valid").doesNotContain("never reached");
  }

  @Test
  @Launch({"simulate", "1", "--swarm", "--seed", "3", "--node-count", "1", "--rate", "5"})
  void swarmNamesOnlyTheOptionsThatItOverrides(LaunchResult result) {
    assertThat(result.getErrorOutput()).contains("--swarm overrides --rate in each seed");
  }

  @Test
  void onlyASearchForRareStatesNamesTheUnreachedCoveragePoints(QuarkusMainLauncher launcher) {
    String sweep = "simulate 3b --time-limit 1 --seeds 2";
    assertThat(launcher.launch(sweep.split(" ")).getOutput()).doesNotContain("coverage point");
    assertThat(launcher.launch((sweep + " --until-marked").split(" ")).getOutput())
        .contains("coverage point never reached");
  }

  @Test
  @Launch({"simulate", "6b", "--rate", "10", "--budget", "1ms", "--json"})
  void everyTestRunsAtLeastOnceEvenIfTheTimeBudgetIsExhausted(LaunchResult result) {
    assertThat(result.getOutputStream())
        .anyMatch(line -> line.contains("\"6b-txn\""))
        .anyMatch(line -> line.contains("\"6b-txn, partition\""));
    assertThat(result.getErrorStream())
        .hasSize(2)
        .allMatch(
            line -> line.matches("glomers: 6b-txn.*: the time budget ran out, seeds run: .*"));
  }

  @Test
  @Launch(
      value = {"simulate", "1", "--seed", "random"},
      exitCode = 0)
  void randomSeedIsPrinted(LaunchResult result) {
    assertThat(result.getErrorStream())
        .singleElement()
        .asString()
        .matches("glomers: the first seed is \\d+");
  }

  @Test
  @Launch(
      value = {
        "simulate",
        "4",
        "--nemesis",
        "loss",
        "--recovery",
        "0",
        "--rate",
        "20",
        "--seeds",
        "1000",
        "--fail-fast",
        "2"
      },
      exitCode = 1)
  void failFastStopsTheSweepAfterTheGivenNumberOfFailures(LaunchResult result) {
    assertThat(result.getErrorStream())
        .singleElement()
        .asString()
        .matches(".*: the --fail-fast limit was reached, seeds run: \\d+ of 1000, failed: [2-9]");
  }

  @Test
  void failFastWithoutANumberStopsAtTheFirstFailure(QuarkusMainLauncher launcher) {
    String command = "simulate 3b --fail-fast --seeds 1000 --nemesis loss --recovery 0 --shrink 0s";
    LaunchResult result = launcher.launch(command.split(" "));

    assertThat(result.getErrorOutput()).contains("the --fail-fast limit was reached");
  }
}

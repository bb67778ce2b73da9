package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.SkippedCheck;
import io.quarkus.test.junit.main.Launch;
import io.quarkus.test.junit.main.LaunchResult;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code glomers simulate} applies the options of a test and rejects invalid ones. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class SimulateCommandTest {
  @Test
  @Launch({"simulate", "2", "--nemesis", "kill", "--victims", "one", "--rate", "10", "--json"})
  void victimsOptionAppearsInTheReplayCommand(LaunchResult result) {
    assertThat(result.getOutput()).contains("--nemesis kill --victims one --rate 10 --seed 1");
  }

  @Test
  @Launch(
      value = {"simulate", "9"},
      exitCode = 2)
  void unknownPartIsRejected(LaunchResult result) {
    assertThat(result.getErrorStream()).singleElement().asString().contains("unknown part: 9");
  }

  @Test
  @Launch(
      value = {"simulate", "1", "--nemesis", "weather"},
      exitCode = 2)
  void unknownFaultIsRejectedWithTheListOfKnownFaults(LaunchResult result) {
    assertThat(result.getErrorStream()).singleElement().asString().contains("weather", "partition");
  }

  @Test
  @Launch({"simulate", "3b", "--rate", "0", "--seed", "1", "--json"})
  void rateOfZeroRunsOnlyTheFinalOperations(LaunchResult result) {
    // The only operations are the final reads, one for each of the five nodes.
    assertThat(result.getOutput()).contains("\"operations\":5,", "\"valid\":true");
  }

  @Test
  @Launch({
    "simulate",
    "5a",
    "--seed",
    "1",
    "--time-limit",
    "3",
    "--key-count",
    "1",
    "--json",
    "--max-writes-per-key",
    "100000"
  })
  void keyCountOptionLimitsTheNumberOfKeys(LaunchResult result) {
    assertThat(result.getOutput()).contains("\"keys\":1,", "\"valid\":true");
  }

  @Test
  @Launch({"simulate", "2", "--rate", "10", "--nemesis", "none", "--json"})
  void nemesisNoneDisablesThePartsOwnFaults(LaunchResult result) {
    assertThat(result.getOutput()).contains("\"faults\":{}", "--nemesis none");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--seeds 0",
        "--seed first",
        "--budget 0",
        "--budget soon",
        "--fail-fast 0",
        "--shard 0/2",
        "--shard 0/2 --seeds 1",
        "--shard 2/2 --seeds 10",
        "--shard auto --seeds 10",
        "--node-count 0",
        "--rate -1",
        "--key-count 61",
        "--max-txn-length 0",
        "--rate Infinity",
        "--rate 1e-10",
        "--seed 9223372036854775807",
        "--time-limit 0",
        "--latency -1",
        "--latency-dist none",
        "--concurrency 0n",
        "--topology none",
        "--nemesis-interval 0",
        "--nemesis-interval 1e-300",
        "--nemesis-interval 1e10",
        "--nemesis-interval Infinity",
        "--recovery -1",
        "--recovery Infinity",
        "--history no/such/directory",
        "--report /",
        "--trace no/such/directory",
      })
  void invalidOptionValueIsRejectedInOneLine(String option, QuarkusMainLauncher launcher) {
    String[] arguments = ("simulate 3b " + option).split(" ");
    LaunchResult result = launcher.launch(arguments);
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.getErrorStream()).singleElement().asString().startsWith("glomers: ");
  }

  @Test
  @Launch({"simulate", "3c", "--heal", "core", "--json"})
  void healCoreAppearsInTheReplayCommandTheSkippedChecksAndTheFaults(LaunchResult result) {
    assertThat(result.getOutput())
        .contains("glomers simulate 3c-broadcast --heal core --seed 1")
        .contains("\"unchecked\":[\"" + SkippedCheck.Simple.MINORITY_NEVER_HEALED.description())
        .contains("outside the core: cut off");
  }

  @Test
  @Launch(
      value = {"simulate", "3c", "--safety"},
      exitCode = 2)
  void safetyIsNoOption(LaunchResult result) {
    assertThat(result.getErrorOutput()).contains("--safety");
  }

  @Test
  @Launch({"simulate", "3c", "--heal", "none", "--nemesis", "partition, loss", "--json"})
  void spacesInTheFaultListAreAccepted(LaunchResult result) {
    assertThat(result.getOutput()).contains("--heal none", "partition: started", "loss: started");
  }

  @Test
  @Launch(
      value = {
        "simulate",
        "3",
        "--nemesis",
        "loss",
        "--time-limit",
        "2",
        "--recovery",
        "0",
        "--shrink",
        "0s"
      },
      exitCode = 1)
  void challengeRunsItsPartsUntilOneFails(LaunchResult result) {
    assertThat(result.getOutput())
        .contains("passed   3a-broadcast", "FAILED", "not run  3e-broadcast");
  }
}

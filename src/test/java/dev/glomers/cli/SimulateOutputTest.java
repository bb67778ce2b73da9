package dev.glomers.cli;

import static dev.glomers.cli.InProcess.unwrapped;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.Figures;
import dev.glomers.support.installation.BuildVersion;
import io.quarkus.test.junit.main.Launch;
import io.quarkus.test.junit.main.LaunchResult;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the table, the JSON lines and the files that {@code glomers simulate} produces. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class SimulateOutputTest {
  @Test
  @Launch(
      value = {"simulate", "2", "--nemesis", "service-loss", "--rate", "10", "--json"},
      exitCode = 0)
  void jsonLineHasTheTestSeedVerdictReplayCommandAndVersion(LaunchResult result) {
    assertThat(result.getOutput())
        .contains("\"test\":\"2-unique-ids\"", "\"seed\":1", "\"valid\":true")
        .contains("glomers simulate 2-unique-ids --nemesis service-loss --rate 10 --seed 1")
        .contains("\"version\":\"" + BuildVersion.text());
  }

  @Test
  @Launch({"simulate", "1", "--seeds", "3", "--seed", "5", "--json"})
  void jsonOutputHasOneLineForEachSeed(LaunchResult result) {
    assertThat(result.getOutputStream())
        .hasSize(3)
        .allMatch(line -> line.startsWith("{") && line.endsWith("}"))
        .anyMatch(line -> line.contains("--seed 5"))
        .anyMatch(line -> line.contains("--seed 7"));
  }

  @Test
  void jsonLineHasTheSameMeasurementsAsTheTable(QuarkusMainLauncher launcher) throws IOException {
    String[] row =
        launcher
            .launch("simulate", "5b", "--time-limit", "2", "--rate", "100", "--availability", "0.5")
            .getOutputStream()
            .get(1)
            .split(" +");
    JsonNode run =
        new ObjectMapper()
            .readTree(
                launcher
                    .launch("simulate", "5b", "--time-limit", "2", "--rate", "100", "--json")
                    .getOutput());
    assertThat(row)
        .containsSubsequence(
            run.get("test").asText(),
            run.get("valid").asBoolean() ? "valid" : "invalid",
            Figures.format(run.get("msgs_per_op").asDouble()),
            Figures.format(run.at("/latency_ns/p50").asLong() / 1e6),
            Figures.format(run.at("/latency_ns/max").asLong() / 1e6),
            Figures.format(run.at("/figures/worst-lag-ms").asDouble()),
            Figures.format(run.get("all_msgs_per_op").asDouble()),
            "%.4f".formatted(run.get("availability").asDouble()));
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
        "--shrink",
        "0s"
      },
      exitCode = 1)
  void invalidRunIsReportedWithTheCommandThatReproducesIt(LaunchResult result) {
    assertThat(unwrapped(result.getOutput()))
        .contains("invalid", "4-g-counter, seed 1")
        .contains(
            "to reproduce: glomers simulate 4-g-counter --nemesis loss --recovery 0 --rate 20");
  }

  @Test
  @Launch({"simulate", "3b", "--rate", "10", "--nemesis", "service-loss", "--seed", "1"})
  void reportWarnsWhenTheFaultsHadNoEffect(LaunchResult result) {
    assertThat(unwrapped(result.getOutput())).contains("proves nothing");
  }

  @Test
  @Launch({"simulate", "2", "--rate", "10", "--nemesis", "loss", "--seed", "1"})
  void faultsWithoutEffectCauseNoWarningIfTheNodesNeedNoPeers(LaunchResult result) {
    assertThat(unwrapped(result.getOutput())).contains("did nothing").doesNotContain("proves");
  }

  @Test
  @Launch({"simulate", "3b", "--time-limit", "2"})
  void passingRunPrintsNothingButTheTableAndWhoseNodesRan(LaunchResult result) {
    assertThat(result.getOutputStream())
        .hasSize(4)
        .endsWith("", "The nodes ran Glomers' own tuned solution.")
        .element(1)
        .asString()
        .contains(" valid ");
  }

  @Test
  @Launch({"simulate", "2", "--nemesis", "kill", "--rate", "10"})
  void reportListsTheSkippedChecks(LaunchResult result) {
    assertThat(result.getOutput())
        .contains(
            "2-unique-ids: not checked: " + SkippedCheck.Simple.NODES_WERE_DOWN.description());
  }

  @Test
  @Launch({"simulate", "all", "--rate", "30", "--time-limit", "3", "--nemesis-interval", "1"})
  void simulatingAllPartsPrintsACompactTableAndATotal(LaunchResult result) {
    assertThat(result.getOutputStream().get(1)).matches("1-echo +valid .*");
    assertThat(result.getOutputStream())
        .allMatch(line -> line.length() <= 80 && !line.contains("proves nothing"))
        .last()
        .asString()
        .matches("(\\d+) of \\1 valid, in \\d+ s");
  }

  @Test
  void historyOptionWritesJepsensEdnFormat(QuarkusMainLauncher launcher, @TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("history.edn");
    launcher.launch("simulate", "3a", "--history", file.toString());
    assertThat(Files.readAllLines(file))
        .hasSizeGreaterThan(200)
        .first()
        .asString()
        .startsWith("{:index 0 :time ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--report", "--trace", "--history"})
  void unwritableOutputFileGivesStatus2ButTheVerdictIsStillPrinted(
      String option, QuarkusMainLauncher launcher) {
    // Only Linux has /dev/full, which can be opened but not written.
    boolean linux = OS.LINUX.isCurrentOs();
    for (String file : linux ? new String[] {"/tmp", "/dev/full"} : new String[] {"/tmp"}) {
      LaunchResult result = launcher.launch("simulate", "1", option, file);
      assertThat(result.getErrorStream()).singleElement().asString().contains(file);
      assertThat(result.getOutput()).containsPattern("\\bvalid");
      assertThat(result.exitCode()).isEqualTo(2);
    }
  }

  @Test
  @Launch({"simulate", "1", "--nemesis", "pause", "--time-limit", "60", "--log-stderr"})
  void logOfAValidRunIsMentionedAndPrintedOnRequest(LaunchResult result) {
    assertThat(unwrapped(result.getOutput())).contains("--log-stderr prints all lines");
    assertThat(result.getErrorOutput()).containsPattern("\\d s: n0: withheld a reply");
  }
}

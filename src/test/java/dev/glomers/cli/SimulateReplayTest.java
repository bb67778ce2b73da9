package dev.glomers.cli;

import static dev.glomers.cli.InProcess.unwrapped;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.main.Launch;
import io.quarkus.test.junit.main.LaunchResult;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@code glomers simulate} shrinks, saves and replays failures. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class SimulateReplayTest {
  @Test
  void failureIsShrunkAndSavedAndHasTheSameExplanationOnReplay(
      QuarkusMainLauncher launcher, @TempDir Path directory) {
    Path file = directory.resolve("a failure.json");
    String command = "simulate 3c --recovery 0 --time-limit 10 --rate 5 --seeds 20 --save";
    // The file name contains a space, so it must stay one argument.
    String[] arguments =
        Stream.concat(Stream.of(command.split(" ")), Stream.of(file.toString()))
            .toArray(String[]::new);
    LaunchResult original = launcher.launch(arguments);
    assertThat(original.exitCode()).isEqualTo(1);
    assertThat(unwrapped(original.getOutput()))
        .contains("2 operations and 1 fault", "partition: one node alone")
        .contains("glomers simulate --replay '%s'".formatted(file))
        .contains("glomers watch --replay '%s'".formatted(file));
    LaunchResult replayed = launcher.launch("simulate", "--replay", directory + "//a failure.json");
    assertThat(replayed.exitCode()).isEqualTo(1);
    assertThat(replayed.getOutput()).contains("missing: ").doesNotContain("shrunk");
    assertThat(explanation(replayed)).isNotEmpty().isEqualTo(explanation(original));
  }

  /** Returns the lines from the anomaly to the commands that repeat it. */
  private static List<String> explanation(LaunchResult result) {
    return result.getOutputStream().stream()
        .dropWhile(line -> !line.startsWith("missing: "))
        .takeWhile(line -> !line.contains("to reproduce:"))
        .toList();
  }

  @Test
  void savedFailureKeepsItsAvailabilityAndConsistencyRequirements(
      QuarkusMainLauncher launcher, @TempDir Path directory) {
    String requirements = "--availability total --consistency-models serializable";
    Path file = directory.resolve("failure.json");
    String command = "simulate lin-kv --nemesis none --time-limit 2 " + requirements;
    LaunchResult original = launcher.launch((command + " --save " + file).split(" "));
    assertThat(original.getOutput()).contains("shrunk");
    LaunchResult replayed = launcher.launch("simulate", "--replay", file.toString());
    assertThat(unwrapped(replayed.getOutput()))
        .contains("of the operations succeeded", requirements);
    assertThat(replayed.exitCode()).isEqualTo(1);
  }

  /** Each file in the corpus is the saved failure of a bug that has since been fixed. */
  @Test
  void savedFailuresOfFixedBugsNowPass(QuarkusMainLauncher launcher) throws IOException {
    try (Stream<Path> corpus = Files.list(Path.of("src/test/resources/corpus"))) {
      List<Path> files = corpus.toList();
      assertThat(files).isNotEmpty();
      for (Path file : files) {
        LaunchResult result = launcher.launch("simulate", "--replay", file.toString());
        assertThat(result.exitCode()).as(file.toString()).isZero();
        assertThat(result.getOutput()).contains(" valid");
        assertThat(result.getErrorOutput()).contains("the saved anomaly is gone");
      }
    }
  }

  @Test
  @Launch(
      value = {"simulate", "--replay", "no/such/file"},
      exitCode = 2)
  void errorForAMissingReplayFileNamesTheFile(LaunchResult result) {
    assertThat(result.getErrorStream()).singleElement().asString().contains("no/such/file");
  }

  @ParameterizedTest
  @CsvSource({
    "challenge, none, glomers: 1-echo cannot run: glomers.challenge: .*none",
    "challenge, '', glomers.challenge",
    "part.workload, ecco, glomers: 1-echo cannot run: glomers.part.workload"
  })
  void invalidPropertyInASavedFailureIsReportedWithStatus2(
      String name,
      String value,
      String expectedPattern,
      QuarkusMainLauncher launcher,
      @TempDir Path directory)
      throws IOException {
    String saved =
        """
        {"part": "1-echo", "seed": 1, "options": {}, "properties": {"glomers.%s": "%s"},
        "anomaly": "", "version": ""}
        """
            .formatted(name, value);
    Path file = Files.writeString(directory.resolve("failure.json"), saved);
    LaunchResult result = launcher.launch("simulate", "--replay", file.toString());
    assertThat(result.getErrorOutput()).containsPattern(expectedPattern);
    assertThat(result.exitCode()).isEqualTo(2);
  }
}

package dev.glomers.cli;

import static dev.glomers.cli.InProcess.unwrapped;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.output.terminal.Layout;
import io.quarkus.test.junit.main.LaunchResult;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the output of the commands fits 80 columns, and that it uses a wider terminal. */
@Isolated("replaces stdout")
class OutputWidthTest {
  private static final String FAILING = "simulate 4 --nemesis loss --recovery 0 --rate 20";

  @TempDir Path directory;

  private static LaunchResult run(int columns, String command) {
    return new InProcess().launchInTerminal(columns, command.split(" "));
  }

  private static List<String> allLines(LaunchResult result) {
    return Stream.concat(result.getOutputStream().stream(), result.getErrorStream().stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "simulate all --rate 10 --time-limit 2 --nemesis-interval 1, 0",
    "simulate 5b --swarm --seeds 2, 0",
    "simulate 2 --nemesis kill --rate 10 --budget 1ms --seeds 1000, 0",
    "simulate lin-kv --nemesis none --time-limit 2 --availability total --shrink 0s, 1",
    "test 3 --bin true, 2",
    "test all --bin true --node-count 1, 2",
    "test 1 --bin /no/such/directory/with/a/name/that/is/long/enough/to/fill/more/than/a/line, 2",
    "simulate 9, 2",
    "simulate 1 --nemesis weather, 2",
    "parts, 0",
    "config 3d, 0",
  })
  void outputFits80Columns(String command, int expectedStatus) {
    LaunchResult result = run(80, command);
    assertThat(result.exitCode()).as(result.getErrorOutput()).isEqualTo(expectedStatus);
    assertThat(allLines(result)).isNotEmpty().noneMatch(line -> Layout.columns(line) > 80);
  }

  @Test
  void shrunkFailureAndItsReplayFit80Columns() {
    Path file = directory.resolve("a-long-name-".repeat(8));
    outputFits80Columns(
        "simulate 3c --recovery 0 --time-limit 10 --rate 5 --seeds 20 --save " + file, 1);
    outputFits80Columns("simulate --replay " + file, 1);
  }

  @Test
  void jsonLinesAreNotWrappedButTheirMergedReportIs() throws IOException {
    List<String> lines =
        run(80, FAILING + " --time-limit 5 --seeds 6 --shrink 0s --json").getOutputStream();
    assertThat(lines).hasSize(6);
    outputFits80Columns("merge " + Files.write(directory.resolve("lines"), lines), 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {FAILING + " --shrink 0s", "simulate 9", "config 3d", "simulate --help"})
  void widerTerminalIsUsed(String command) {
    assertThat(allLines(run(120, command)))
        .anyMatch(line -> Layout.columns(line) > 80)
        .noneMatch(line -> Layout.columns(line) > 120);
  }

  @Test
  void limitsAndGoalsStandUnderTheirMeasurements() {
    List<String> table = run(80, "simulate 3d --time-limit 1 --node-count 5").getOutputStream();
    assertThat(table.get(0)).startsWith("part          verdict  msgs/op  median ms  max ms");
    assertThat(table.get(2)).isEqualTo("  limit                     30        400     600");
    assertThat(table.get(3)).isEqualTo("  goal                     1.3");
  }

  @Test
  void figuresWithoutRoomForAColumnMoveUnderTheRow() {
    String command = "simulate 5b --time-limit 1 --rate 10 --seeds 2 --availability 0.1";
    assertThat(run(120, command).getOutputStream().get(0)).endsWith("available");
    assertThat(run(80, command).getOutput()).containsPattern("\n  available: \\d");
  }

  @Test
  void wrappedErrorKeepsAllItsWords() {
    LaunchResult wrapped = run(80, "simulate 9");
    assertThat(wrapped.getErrorStream()).hasSizeGreaterThan(1);
    assertThat(unwrapped(wrapped.getErrorOutput()))
        .isEqualTo(run(1000, "simulate 9").getErrorOutput());
  }

  @Test
  void wrappedConfigurationIsStillAPropertiesFile() throws IOException {
    assertThat(configuration(80)).isNotEmpty().isEqualTo(configuration(1000));
  }

  private static Properties configuration(int columns) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(run(columns, "config 3d").getOutput()));
    return properties;
  }
}

package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.process.NodeDirectories;
import dev.glomers.guest.process.ProcessLanguage;
import dev.glomers.guest.process.ProcessPlatform;
import dev.glomers.simulation.fault.Fault;
import io.quarkus.test.junit.main.LaunchResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Tests the layout of each command's {@code --help}. The manual repeats the help's examples, so
 * {@link ManualCommandsTest} checks that they parse.
 */
@Isolated("replaces stdout")
class HelpTest {
  static Stream<Named<CommandSpec>> commands() {
    return CommandModel.commands().stream().map(command -> Named.of(command.name(), command));
  }

  @ParameterizedTest
  @CsvSource({
    "simulate, Node Test Fault Sweep Output Failure General",
    "test, Node Test Fault Run Output Store Visualizer General",
    "watch, Node Test Fault Run Visualizer General"
  })
  void commonGroupsOfOptionsComeFirst(String command, String groups) {
    assertThat(help(command))
        .filteredOn(line -> line.matches("\\w+ options:"))
        .map(heading -> heading.replace(" options:", ""))
        .containsExactly(groups.split(" "));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyVisibleOptionIsListedExactlyOnce(CommandSpec command) {
    List<String> help = help(command.name());
    for (OptionSpec option : command.options()) {
      String usage = "  " + HelpPage.usage(option) + " ";
      assertThat(help)
          .filteredOn(line -> (line + " ").startsWith(usage))
          .as("the lines for %s", usage)
          .hasSize(option.hidden() ? 0 : 1);
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void synopsisIsOneLineThatNamesTheCommand(CommandSpec command) {
    List<String> help = help(command.name());
    assertThat(help.get(0)).startsWith("Usage: " + command.qualifiedName() + " ");
    assertThat(help.get(1)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void noLineExceeds80Columns(CommandSpec command) {
    assertThat(help(command.name())).filteredOn(line -> line.length() > 80).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void eachExampleStaysOnOneLine(CommandSpec command) {
    List<String> examples = List.of(command.usageMessage().footer());
    assertThat(help(command.name())).map(String::strip).containsAll(examples);
  }

  @Test
  void helpOfTestCommandNamesTheFaultsThatRealProcessesLack() throws IOException {
    String help = String.join(" ", help("test"));
    String note = help.replaceFirst(".*Only the simulator can inject the faults (.*?)\\..*", "$1");
    try (ProcessPlatform processes =
        new ProcessPlatform(
            Path.of("unused"), List.of(), NodeDirectories.PRIVATE, false, ProcessLanguage.NONE)) {
      assertThat(note.split(",\\s+|\\s+and\\s+"))
          .containsExactlyElementsOf(
              Fault.ids().stream().filter(name -> !processes.faults().contains(name)).toList());
    }
  }

  private static List<String> help(String command) {
    InProcess glomers = new InProcess();
    LaunchResult result =
        command.equals("glomers") ? glomers.launch("--help") : glomers.launch(command, "--help");
    assertThat(result.exitCode()).as(result.getErrorOutput()).isZero();
    return result.getOutputStream();
  }
}

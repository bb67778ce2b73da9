package dev.glomers.output.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.output.report.ResultTable;
import dev.glomers.output.terminal.Progress.Position;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.sweep.ResultRow;
import dev.glomers.sweep.TestCase;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/** Tests what a command shows while its tests are still running. */
class ProgressTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @Test
  void pipeGetsALineAfterTenSecondsAndThenAtGrowingIntervals() {
    List<String> log = new ArrayList<>();
    try (Progress progress = new Progress("3b", /* statusLine= */ null, log::add)) {
      progress.show("shrinking");
      for (int second = 1; second <= 60; second++) {
        progress.refresh(Duration.ofSeconds(second));
      }
    }

    assertThat(log)
        .containsExactly(
            "glomers: 3b: shrinking (0:10)",
            "glomers: 3b: shrinking (0:20)",
            "glomers: 3b: shrinking (0:40)");
  }

  @Test
  void statusLineMakesWayForOtherOutputAndDisappearsAtTheEnd() {
    PrintStream terminal = new PrintStream(output, true, UTF_8);
    StatusLine statusLine = new StatusLine(terminal);
    PrintStream stdout = new Terminal.FilteredStream(terminal, terminal, statusLine);
    Progress progress = new Progress("3b", statusLine, terminal::println);
    progress.show(Position.of("3 of 10 seeds", 3, 10));

    progress.refresh(Duration.ofSeconds(1));
    stdout.print("a row");
    progress.refresh(Duration.ofSeconds(2));
    stdout.print("\n");
    progress.refresh(Duration.ofSeconds(3));
    progress.close();
    progress.refresh(Duration.ofSeconds(4));

    assertThat(output.toString(UTF_8).replace("\r\033[K", "<erase>"))
        .isEqualTo(
            "<erase>[###-------] 3b: 3 of 10 seeds (0:01)<erase>a row\n"
                + "<erase>[###-------] 3b: 3 of 10 seeds (0:03)<erase>");
  }

  @Test
  void tableShowsAvailabilityOnlyIfItIsRequiredOrThereAreFaults() {
    assertThat(tableOf("1-echo", "")).doesNotContain("available");
    assertThat(tableOf("1-echo", "kill 1")).contains("available", "0.5000");
    assertThat(tableOf("2-unique-ids", "")).contains("available", "0.5000", "total");
  }

  private static String tableOf(String part, String faults) {
    StringWriter table = new StringWriter();
    CommandLine command = new CommandLine(CommandSpec.create()).setOut(new PrintWriter(table));
    Figures figures = new Figures(Map.of(Figure.AVAILABILITY, 0.5));
    ResultRow row = new ResultRow(TestCase.named(part), "valid", true, figures, faults);
    ResultTable.print(List.of(row), /* showsGoals= */ false, command);
    return table.toString();
  }

  @Test
  void overviewPrintsEachRowAtOnceAndKeepsItsColumnsAfterALongVerdict() {
    CommandLine command = new CommandLine(CommandSpec.create());
    command.setOut(new PrintWriter(output, /* autoFlush= */ false, UTF_8));
    command.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
    TestCase echo = TestCase.named("1-echo");
    TestCase ids = TestCase.named("2-unique-ids");
    Figures figures = new Figures(Map.of(Figure.MSGS_PER_OP, 1.5));
    ResultTable table = ResultTable.start(List.of(echo, ids), 5, command);

    table.printRow(new ResultRow(echo, "valid (5 seeds)", true, figures, ""));
    assertThat(output.toString(UTF_8)).hasLineCount(2);
    table.printRow(new ResultRow(ids, "invalid (2 of 5 seeds)", false, figures, ""));

    assertThat(output.toString(UTF_8).lines().skip(1))
        .containsExactly(
            "1-echo        valid (5 seeds)      1.5",
            "2-unique-ids  invalid (2 of 5 seeds)",
            "                                   1.5");
  }
}

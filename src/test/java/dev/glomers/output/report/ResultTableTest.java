package dev.glomers.output.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.output.terminal.Console;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestCases;
import dev.glomers.sweep.ResultRow;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResultTableTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final Console console = new Console(new PrintStream(output, true, UTF_8));

  @Test
  void tableShowsAvailabilityOnlyIfItIsRequiredOrThereAreFaults() {
    assertThat(tableOf("1-echo", "")).doesNotContain("available");
    assertThat(tableOf("1-echo", "kill 1")).contains("available", "0.5000");
    assertThat(tableOf("2-unique-ids", "")).contains("available", "0.5000", "total");
  }

  private String tableOf(String part, String faults) {
    output.reset();
    Figures figures = new Figures(Map.of(Figure.AVAILABILITY, 0.5));
    ResultRow row = new ResultRow(TestCases.official(part), "valid", true, figures, faults);
    ResultTable.print(List.of(row), /* showsGoals= */ false, console);
    return output.toString(UTF_8);
  }

  @Test
  void overviewPrintsEachRowAtOnceAndKeepsItsColumnsAfterALongVerdict() {
    TestCase echo = TestCases.official("1-echo");
    TestCase ids = TestCases.official("2-unique-ids");
    Figures figures = new Figures(Map.of(Figure.MSGS_PER_OP, 1.5));
    ResultTable table = ResultTable.start(List.of(echo, ids), 5, console);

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

package dev.glomers.cli.sweep;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * A test's line in the table of results: its verdict and figures, beside the limits and the goals.
 *
 * @param verdict in a word or two
 * @param faults the effects of the faults, in words; empty if there were none
 */
public record ResultRow(
    TestCase testCase, String verdict, boolean passed, Figures figures, String faults) {
  private static final int WIDTH = 100;
  private static final List<Figure> MAIN =
      List.of(Figure.MSGS_PER_OP, Figure.LATENCY_MEDIAN, Figure.LATENCY_MAX);

  /**
   * Prints a table without its empty columns. That of several parts fits 100 columns: it has only
   * the figures that the challenge limits.
   */
  public static void print(List<ResultRow> rows, CommandLine command) {
    boolean brief = rows.stream().map(row -> row.testCase.part().name()).distinct().count() > 1;
    // Only once for each part: it reads its whole configuration for them
    List<Figures> limits = rows.stream().map(row -> row.testCase.part().limit()).toList();
    List<Figures> goals =
        brief ? List.of() : rows.stream().map(row -> row.testCase.part().goal()).toList();
    List<List<String>> columns = new ArrayList<>();
    column(columns, "part", rows, row -> row.testCase.name());
    column(columns, "verdict", rows, ResultRow::verdict);
    for (Figure figure : brief ? MAIN : List.of(Figure.values())) {
      column(
          columns,
          brief && figure == Figure.LATENCY_MEDIAN ? "p50 ms" : figure.toString(),
          rows,
          row -> row.figures.text(figure));
      column(columns, "limit", limits, limit -> limit.text(figure));
      column(columns, "goal", goals, goal -> goal.text(figure));
    }
    if (!brief) {
      column(columns, "limit", rows, row -> row.testCase.test().availability().orElse(""));
    }
    int room = WIDTH - columns.stream().mapToInt(column -> width(column) + 2).sum();
    boolean below = brief && rows.stream().anyMatch(row -> row.faults.length() > room);
    column(columns, "faults", rows, row -> below ? "" : row.faults);

    PrintWriter out = command.getOut();
    for (int line = 0; line <= rows.size(); line++) {
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < columns.size(); i++) {
        List<String> column = columns.get(i);
        // A cell may come from a merged file, so it must not open picocli's markup.
        String cell = column.get(line).replace("@|", "@?");
        String padding = " ".repeat(width(column) - cell.length());
        boolean words = i < 2 || column.get(0).equals("faults");
        String padded = words ? cell + padding : padding + cell;
        if (line == 0) {
          padded = "@|bold " + padded + "|@";
        } else if (i == 1) {
          padded = (rows.get(line - 1).passed ? "@|green " : "@|bold,red ") + padded + "|@";
        }
        text.append(padded).append("  ");
      }
      Terminal.printStyled(text.toString(), command);
      if (below && line > 0) {
        // Broken after a fault
        String fits = "(.{1," + (WIDTH - 2) + "})(; |$)";
        out.print(rows.get(line - 1).faults.replaceAll(fits, "  $1\n"));
      }
    }
    out.flush();
  }

  private static int width(List<String> column) {
    return column.stream().mapToInt(String::length).max().orElse(0);
  }

  private static <T> void column(
      List<List<String>> columns, String head, List<T> rows, Function<T, String> of) {
    List<String> cells = rows.stream().map(of).toList();
    if (!String.join("", cells).isEmpty()) {
      columns.add(Stream.concat(Stream.of(head), cells.stream()).toList());
    }
  }
}

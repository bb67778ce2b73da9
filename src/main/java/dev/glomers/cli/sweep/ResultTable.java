package dev.glomers.cli.sweep;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine;

/**
 * The table of results, with one row for each test. Each measurement stands beside its official
 * limit and this project's own goal. Columns without any value are omitted.
 *
 * <p>If the rows belong to several parts, the table is compact and fits 100 characters: it shows
 * only the measurements that the challenges limit, and no goals.
 */
public final class ResultTable {
  private static final int COMPACT_WIDTH = 100;
  private static final List<Figure> COMPACT_FIGURES =
      List.of(Figure.MSGS_PER_OP, Figure.LATENCY_MEDIAN, Figure.LATENCY_MAX);
  private static final String GAP = "  ";

  /** Matches the longest prefix of a list of faults that fits an indented line. */
  private static final String FAULTS_PER_LINE =
      "(.{1," + (COMPACT_WIDTH - GAP.length()) + "})(; |$)";

  /** The content of a column: numbers align right, text aligns left, and verdicts have colors. */
  private enum Style {
    TEXT,
    VERDICT,
    NUMBER
  }

  private record Column(String header, Style style, List<String> cells) {
    int width() {
      return Math.max(header.length(), cells.stream().mapToInt(String::length).max().orElse(0));
    }

    String pad(String text) {
      // A cell may come from a merged file, so it must not be able to open picocli's color markup.
      String safe = text.replace("@|", "@?");
      String padding = " ".repeat(width() - safe.length());
      return style == Style.NUMBER ? padding + safe : safe + padding;
    }
  }

  private final List<ResultRow> rows;
  private final List<Column> columns = new ArrayList<>();

  /** Whether the faults are too long for a column, and are printed under each row instead. */
  private final boolean faultsUnderRows;

  private ResultTable(List<ResultRow> rows) {
    this.rows = rows;
    boolean compact = rows.stream().map(row -> row.testCase().part().name()).distinct().count() > 1;
    addColumn("part", Style.TEXT, rows, row -> row.testCase().name());
    addColumn("verdict", Style.VERDICT, rows, ResultRow::verdict);
    addFigureColumns(compact);
    int usedWidth = columns.stream().mapToInt(column -> column.width() + GAP.length()).sum();
    faultsUnderRows =
        compact && rows.stream().anyMatch(row -> usedWidth + row.faults().length() > COMPACT_WIDTH);
    if (!faultsUnderRows) {
      addColumn("faults", Style.TEXT, rows, ResultRow::faults);
    }
  }

  /** Prints the rows as a table on the command's stdout. */
  public static void print(List<ResultRow> rows, CommandLine command) {
    new ResultTable(rows).printOn(command);
  }

  private void addFigureColumns(boolean compact) {
    // Each call of limit() or goal() reads the part's whole configuration, so call them only once.
    List<Figures> limits = rows.stream().map(row -> row.testCase().part().limit()).toList();
    List<Figures> goals =
        compact ? List.of() : rows.stream().map(row -> row.testCase().part().goal()).toList();
    for (Figure figure : compact ? COMPACT_FIGURES : List.of(Figure.values())) {
      String header = compact && figure == Figure.LATENCY_MEDIAN ? "p50 ms" : figure.toString();
      addColumn(header, Style.NUMBER, rows, row -> row.figures().format(figure));
      addColumn("limit", Style.NUMBER, limits, limit -> limit.format(figure));
      addColumn("goal", Style.NUMBER, goals, goal -> goal.format(figure));
    }
    if (!compact) {
      // Availability is the last figure. Its limit is an option of the test, not of the part.
      addColumn(
          "limit", Style.NUMBER, rows, row -> row.testCase().test().availability().orElse(""));
    }
  }

  /** Adds a column with one cell for each value, unless all of its cells are empty. */
  private <T> void addColumn(
      String header, Style style, List<T> values, Function<T, String> toCell) {
    List<String> cells = values.stream().map(toCell).toList();
    if (!cells.stream().allMatch(String::isEmpty)) {
      columns.add(new Column(header, style, cells));
    }
  }

  private void printOn(CommandLine command) {
    PrintWriter out = command.getOut();
    Terminal.printStyled(headerMarkup(), command);
    for (int i = 0; i < rows.size(); i++) {
      Terminal.printStyled(rowMarkup(i), command);
      if (faultsUnderRows) {
        out.print(rows.get(i).faults().replaceAll(FAULTS_PER_LINE, GAP + "$1\n"));
      }
    }
    out.flush();
  }

  private String headerMarkup() {
    StringBuilder line = new StringBuilder();
    for (Column column : columns) {
      line.append(styled("bold", column.pad(column.header))).append(GAP);
    }
    return line.toString();
  }

  private String rowMarkup(int rowIndex) {
    String verdictStyle = rows.get(rowIndex).passed() ? "green" : "bold,red";
    StringBuilder line = new StringBuilder();
    for (Column column : columns) {
      String cell = column.pad(column.cells.get(rowIndex));
      line.append(column.style == Style.VERDICT ? styled(verdictStyle, cell) : cell).append(GAP);
    }
    return line.toString();
  }

  private static String styled(String picocliStyle, String text) {
    return "@|" + picocliStyle + " " + text + "|@";
  }
}

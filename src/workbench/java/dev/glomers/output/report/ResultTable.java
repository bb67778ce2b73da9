package dev.glomers.output.report;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Console.Style;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.spec.TestCase;
import dev.glomers.sweep.ResultRow;
import dev.glomers.sweep.Sweep;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The table of results, with one row for each test. The official limits and this project's own
 * goals stand in rows of their own, under the measurements that they apply to.
 *
 * <pre>
 * part          verdict  msgs/op  median ms  max ms  all msgs/op
 * 3d-broadcast  valid       1.17        219     445         3.22
 *   limit                     30        400     600
 * </pre>
 *
 * <p>The figures and faults that do not fit beside a row are printed under it. An overview of
 * several parts instead omits the minor figures that do not fit, and it shows no goals.
 *
 * <p>An overview can also be {@linkplain #start printed row by row}, while its tests are running.
 */
public final class ResultTable {
  /** The figures that the challenges limit, which even a narrow overview shows. */
  private static final List<Figure> MAJOR_FIGURES =
      List.of(Figure.MSGS_PER_OP, Figure.LATENCY_MEDIAN, Figure.LATENCY_MAX);

  private static final String GAP = "  ";

  /** A narrower column would break a description of faults after almost every word. */
  private static final int MIN_FAULTS_WIDTH = 20;

  /** A description of faults of the usual length, for planning the columns of future rows. */
  private static final String TYPICAL_FAULTS = "partition 10: dropped 1000";

  /**
   * A result with all its numbers as text. A figure without a value is absent from a map.
   *
   * @param name the name of the test, which may come from a merged file and is made printable
   */
  private record Entry(
      String name,
      ResultRow row,
      Map<Figure, String> measured,
      Map<Figure, String> limits,
      Map<Figure, String> goals) {
    Stream<String> cells(Figure figure) {
      return Stream.of(measured, limits, goals)
          .filter(values -> values.containsKey(figure))
          .map(values -> values.getOrDefault(figure, ""));
    }
  }

  private final Layout layout = Layout.current();
  private final Console out;
  private final boolean overview;
  private final boolean showsGoals;

  /** The entries for which the columns are laid out. */
  private final List<Entry> entries;

  private final int nameWidth;
  private final int verdictWidth;

  /** The figures that have a column, with the widths of the columns. */
  private final Map<Figure, Integer> figureColumns = new EnumMap<>(Figure.class);

  /** The figures for whose columns the terminal is too narrow. */
  private final List<Figure> figuresUnderRows = new ArrayList<>();

  private final boolean hasFaultsColumn;
  private boolean isHeaderPrinted;

  private ResultTable(List<ResultRow> rows, boolean showsGoals, Console out) {
    this.out = out;
    this.showsGoals = showsGoals;
    overview = rows.stream().map(row -> row.testCase().part().name()).distinct().count() > 1;
    entries = rows.stream().map(this::toEntry).toList();
    nameWidth = width("  limit", entries.stream().map(Entry::name));
    verdictWidth = width("verdict", rows.stream().map(ResultRow::verdict));
    chooseFigureColumns();
    hasFaultsColumn = rows.stream().anyMatch(row -> !row.faults().isEmpty()) && faultsFitIn(2);
  }

  /**
   * Prints the rows as a table.
   *
   * @param showsGoals whether the results are those of our own solutions, to which the goals apply
   */
  public static void print(List<ResultRow> rows, boolean showsGoals, Console out) {
    ResultTable table = new ResultTable(rows, showsGoals, out);
    rows.forEach(table::printRow);
  }

  /**
   * Lays out a table for tests that have not run yet, on the assumption that they will pass. The
   * caller then passes each result to {@link #printRow} as soon as it is known.
   */
  static ResultTable start(List<TestCase> tests, long seedsPerTest, Console out) {
    Map<Figure, Double> zeros = new EnumMap<>(Figure.class);
    Stream.of(Figure.values()).forEach(figure -> zeros.put(figure, 0.0));
    List<ResultRow> expectedRows = new ArrayList<>();
    for (TestCase test : tests) {
      String verdict = Sweep.passingVerdict(seedsPerTest);
      String faults = test.test().nemesis().isEmpty() ? "" : TYPICAL_FAULTS;
      expectedRows.add(new ResultRow(test, verdict, true, new Figures(zeros), faults));
    }
    return new ResultTable(expectedRows, /* showsGoals= */ false, out);
  }

  private Entry toEntry(ResultRow row) {
    TestCase testCase = row.testCase();
    Map<Figure, String> limits = format(testCase.part().limit());
    if (!overview) {
      // The limit on availability is an option of the test, not of the part.
      testCase.test().availability().ifPresent(limit -> limits.put(Figure.AVAILABILITY, limit));
    }
    Map<Figure, String> goals =
        format(showsGoals && !overview ? testCase.part().goal() : Figures.NONE);
    Map<Figure, String> measured = format(row.figures());
    if (row.faults().isEmpty() && testCase.test().availability().isEmpty()) {
      // Without faults, the figure would count expected failures, such as a client's deliberate
      // crash.
      measured.remove(Figure.AVAILABILITY);
    }
    // A run that is invalid or ended early has no measurements to compare with a bound.
    limits.keySet().retainAll(measured.keySet());
    goals.keySet().retainAll(measured.keySet());
    return new Entry(Layout.printable(testCase.name()), row, measured, limits, goals);
  }

  private static Map<Figure, String> format(Figures figures) {
    Map<Figure, String> texts = new EnumMap<>(Figure.class);
    figures.values().keySet().forEach(figure -> texts.put(figure, figures.format(figure)));
    return texts;
  }

  private static int width(String header, Stream<String> cells) {
    return Math.max(header.length(), cells.mapToInt(Layout::columns).max().orElse(0));
  }

  /** Gives a column to each figure that has a value, from left to right, while there is room. */
  private void chooseFigureColumns() {
    for (Figure figure : Figure.values()) {
      List<String> cells = entries.stream().flatMap(entry -> entry.cells(figure)).toList();
      if (cells.isEmpty()) {
        continue;
      }
      int width = width(figure.toString(), cells.stream());
      if (figuresUnderRows.isEmpty() && width <= remainingWidth()) {
        figureColumns.put(figure, width);
      } else {
        figuresUnderRows.add(figure);
      }
    }
    if (overview && (!figuresUnderRows.isEmpty() || !faultsFitIn(1))) {
      figureColumns.keySet().retainAll(MAJOR_FIGURES);
      figuresUnderRows.retainAll(MAJOR_FIGURES);
    }
  }

  /** Returns the width that is left for another column to the right of the figures. */
  private int remainingWidth() {
    int figuresWidth = figureColumns.values().stream().mapToInt(w -> w + GAP.length()).sum();
    return layout.width() - nameWidth - verdictWidth - figuresWidth - 2 * GAP.length();
  }

  /** Returns whether the faults of every row fit into a column with at most this many lines. */
  private boolean faultsFitIn(int lineCount) {
    return entries.stream().allMatch(entry -> faultsFitIn(lineCount, entry));
  }

  private boolean faultsFitIn(int lineCount, Entry entry) {
    return entry.row.faults().isEmpty()
        || (remainingWidth() >= MIN_FAULTS_WIDTH && faultsCell(entry).size() <= lineCount);
  }

  private List<String> faultsCell(Entry entry) {
    return new Layout(remainingWidth()).wrap("", GAP.length(), entry.row.faults());
  }

  /** Prints a result, and before the first result also the header. */
  void printRow(ResultRow row) {
    if (!isHeaderPrinted) {
      String header = line("part", padRight("verdict", verdictWidth), Figure::toString);
      out.printStyled(
          out.style(hasFaultsColumn ? header + "faults" : header.stripTrailing(), Style.BOLD));
      isHeaderPrinted = true;
    }
    Entry entry = toEntry(row);
    boolean faultsBesideRow = hasFaultsColumn && faultsFitIn(2, entry);
    printMeasurements(entry, faultsBesideRow ? faultsCell(entry) : List.of(""));
    printBounds("limit", entry.limits);
    printBounds("goal", entry.goals);
    printUnderRow(describeFiguresUnderRow(entry));
    if (!faultsBesideRow && !row.faults().isEmpty()) {
      layout.wrap("  faults: ", "  faults: ".length(), row.faults()).forEach(out::println);
    }
  }

  private void printMeasurements(Entry entry, List<String> faultsCell) {
    String verdict = padRight(entry.row.verdict(), verdictWidth);
    String styledVerdict =
        entry.row.passed()
            ? out.style(verdict, Style.GREEN)
            : out.style(verdict, Style.BOLD, Style.RED);
    Function<Figure, String> toCell = figure -> entry.measured.getOrDefault(figure, "");
    String line = line(entry.name, styledVerdict, toCell);
    if (Layout.columns(verdict) > verdictWidth) {
      // The table was laid out for shorter verdicts, so the figures need a line of their own.
      out.printStyled(padRight(entry.name, nameWidth) + GAP + styledVerdict);
      line = line("", " ".repeat(verdictWidth), toCell);
    }
    line += faultsCell.get(0);
    if (!line.isBlank()) {
      out.printStyled(line.stripTrailing());
    }
    for (String rest : faultsCell.subList(1, faultsCell.size())) {
      out.printStyled(" ".repeat(layout.width() - remainingWidth()) + rest);
    }
  }

  private void printBounds(String label, Map<Figure, String> bounds) {
    if (bounds.keySet().stream().anyMatch(figureColumns::containsKey)) {
      String line =
          line("  " + label, " ".repeat(verdictWidth), figure -> bounds.getOrDefault(figure, ""));
      out.printStyled(out.style(line.stripTrailing(), Style.FAINT));
    }
  }

  /** Lists figures with their bounds, as in {@code lag ms: 5 (goal 90); available: 1.0000}. */
  private String describeFiguresUnderRow(Entry entry) {
    List<String> descriptions = new ArrayList<>();
    for (Figure figure : figuresUnderRows) {
      if (entry.measured.containsKey(figure)) {
        String limit = describeBound("limit", entry.limits, figure);
        String goal = describeBound("goal", entry.goals, figure);
        descriptions.add(figure + ": " + entry.measured.get(figure) + limit + goal);
      }
    }
    return String.join("; ", descriptions);
  }

  private static String describeBound(String label, Map<Figure, String> bounds, Figure figure) {
    return bounds.containsKey(figure) ? " (" + label + " " + bounds.get(figure) + ")" : "";
  }

  private void printUnderRow(String text) {
    if (!text.isEmpty()) {
      layout.item("  " + text).forEach(out::println);
    }
  }

  /** Returns a line up to the start of the column of faults. Numbers align right. */
  private String line(String name, String paddedVerdict, Function<Figure, String> toCell) {
    StringBuilder line = new StringBuilder(padRight(name, nameWidth) + GAP + paddedVerdict + GAP);
    figureColumns.forEach(
        (figure, width) -> {
          String cell = toCell.apply(figure);
          line.append(padding(cell, width)).append(cell).append(GAP);
        });
    return line.toString();
  }

  private static String padRight(String text, int width) {
    return text + padding(text, width);
  }

  private static String padding(String text, int width) {
    return " ".repeat(Math.max(0, width - Layout.columns(text)));
  }
}

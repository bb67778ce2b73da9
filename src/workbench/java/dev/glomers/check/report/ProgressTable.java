package dev.glomers.check.report;

import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartResult.NoProgram;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.selection.CheckResult;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.check.selection.PartStatus.Origin;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Console.Style;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.sweep.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of the parts' results, with the user's figures beside the textbook's and the official
 * limits. Without a figure of the user, it is a plain list of results.
 *
 * <pre>
 *                                     msgs/op         median ms            max ms
 * part         result         you  book limit   you  book limit   you  book limit
 * 3d-broadcast passed        22.1    24    30   188   170   400   201   196   600
 * </pre>
 */
final class ProgressTable {
  private static final List<Figure> FIGURES =
      List.of(Figure.MSGS_PER_OP, Figure.LATENCY_MEDIAN, Figure.LATENCY_MAX);

  private static final String NAME_FORMAT = "%-12s ";
  private static final String RESULT_FORMAT = "%-12s";
  private static final String FIGURE_FORMAT = " %5s %5s %5s";
  private static final int LABELS_WIDTH = 25;
  private static final int FIGURE_WIDTH = 18;

  private final Console out;
  private final CheckResult result;

  /** The parts that get a row. */
  private final List<Part> parts;

  /** The figures for which the terminal has room, or none if the user has no such figure. */
  private final List<Figure> figures;

  ProgressTable(Console out, CheckResult result, List<Part> parts) {
    this.out = out;
    this.result = result;
    this.parts = parts;
    figures = figuresOf(result);
  }

  private static List<Figure> figuresOf(CheckResult result) {
    int count = (Layout.current().width() - LABELS_WIDTH) / FIGURE_WIDTH;
    List<Figure> fitting = FIGURES.subList(0, Math.min(count, FIGURES.size()));
    boolean hasFigures =
        result.statuses().stream()
            .map(status -> status.result().figures())
            .flatMap(own -> fitting.stream().map(figure -> format(own, figure)))
            .anyMatch(ProgressTable::isNotable);
    return hasFigures ? fitting : List.of();
  }

  /**
   * Creates the table of those parts that the user has asked about and that have a result. A list
   * without figures leaves out the results of this check, which the report states in sentences.
   */
  static ProgressTable ofAnswers(Console out, CheckResult result) {
    CheckResult asked = result.ofAskedParts();
    boolean hasFigures = !figuresOf(asked).isEmpty();
    List<Part> parts =
        asked.answers().stream()
            .filter(status -> !(status.result() instanceof NoProgram))
            .filter(status -> hasFigures || !status.isCurrent())
            .map(PartStatus::part)
            .toList();
    return new ProgressTable(out, asked, parts);
  }

  /** Prints the table. The options are those without which a weakness might not recur. */
  void print(List<String> options) {
    if (!parts.isEmpty()) {
      out.println("");
      if (!figures.isEmpty()) {
        printHeading("", "", figure -> ("%" + FIGURE_WIDTH + "s").formatted(figure));
        printHeading("part", "result", unused -> FIGURE_FORMAT.formatted("you", "book", "limit"));
      }
      parts.forEach(this::printRow);
      printLegend();
    }
    printCommands(options);
  }

  private void printCommands(List<String> options) {
    Optional<PartStatus> weak =
        result.statuses().stream().filter(status -> isWeak(status.result())).findFirst();
    // The check of a single part explains the weakness itself.
    if (weak.isPresent() && result.shownParts().size() > 1) {
      out.printCommand("to explain a weakness:", result.commandFor(weak.get().part(), options));
    }
    if (!result.statuses().stream().allMatch(PartStatus::isCurrent)) {
      out.printCommand(
          "to test all parts again:", ReplayCommand.formatCheck(result.spec(), PartSelector.ALL));
    }
  }

  private void printLegend() {
    List<PartStatus> statuses = result.statuses();
    List<Origin> origins = statuses.stream().map(PartStatus::origin).toList();
    List<String> legend = new ArrayList<>();
    if (!figures.isEmpty()) {
      legend.add("book: our textbook solution");
    }
    if (statuses.stream().anyMatch(status -> isWeak(status.result()))) {
      legend.add("weak: passed, with a weakness");
    }
    if (origins.stream().anyMatch(origin -> origin != Origin.THIS_CHECK)) {
      legend.add("( ): the result of an earlier check");
    }
    if (origins.contains(Origin.EARLIER_VERSION)) {
      legend.add("*: your program may have changed since");
    }
    if (!legend.isEmpty()) {
      for (String line : Layout.current().paragraph("", String.join("; ", legend))) {
        out.printStyled(out.style(line, Style.FAINT));
      }
    }
  }

  private void printHeading(String name, String label, Function<Figure, String> toCells) {
    String line = (NAME_FORMAT + RESULT_FORMAT).formatted(name, label) + cells(toCells);
    out.printStyled(out.style(line.stripTrailing(), Style.BOLD));
  }

  private void printRow(Part part) {
    Optional<PartStatus> status = result.statusOf(part);
    String cells = cells(figure -> cellsOf(result, part, figure));
    String label = RESULT_FORMAT.formatted(status.map(ProgressTable::labelOf).orElse(""));
    String styled = status.map(known -> style(label, known.result().verdict())).orElse(label);
    out.printStyled((NAME_FORMAT.formatted(part.name()) + styled + cells).stripTrailing());
  }

  private String style(String label, Verdict verdict) {
    return switch (verdict) {
      case PASSED -> out.style(label, Style.GREEN);
      case INCONCLUSIVE, NO_VERDICT -> out.style(label, Style.BOLD);
      case FAILED -> out.style(label, Style.BOLD, Style.RED);
    };
  }

  /** Most parts have no latency, and some no messages. Their zeros would hide the other figures. */
  private static boolean isNotable(String cell) {
    return !cell.isEmpty() && !cell.equals("0");
  }

  private static String cellsOf(CheckResult result, Part part, Figure figure) {
    Figures own =
        result.statusOf(part).map(status -> status.result().figures()).orElse(Figures.NONE);
    Figures textbook = Course.lessonOf(part).map(Lesson::textbook).orElse(Figures.NONE);
    List<String> cells =
        Stream.of(own, textbook, part.limit()).map(each -> format(each, figure)).toList();
    return cells.stream().noneMatch(ProgressTable::isNotable)
        ? " ".repeat(FIGURE_WIDTH)
        : FIGURE_FORMAT.formatted(cells.toArray());
  }

  /** A fraction of a millisecond says nothing about a solution. */
  private static String format(Figures values, Figure figure) {
    return values
        .find(figure)
        .map(value -> Figures.format(figure == Figure.MSGS_PER_OP ? value : Math.rint(value)))
        .orElse("");
  }

  private String cells(Function<Figure, String> toCells) {
    return figures.stream().map(toCells).collect(Collectors.joining());
  }

  private static String labelOf(PartStatus status) {
    String label = labelOf(status.result());
    return switch (status.origin()) {
      case THIS_CHECK -> label;
      case UNCHANGED -> "(" + label + ")";
      case EARLIER_VERSION -> "(" + label + ")*";
    };
  }

  static String labelOf(PartResult result) {
    return switch (result.verdict()) {
      case PASSED -> isWeak(result) ? "weak" : "passed";
      case INCONCLUSIVE -> "inconclusive";
      case NO_VERDICT -> "no verdict";
      case FAILED -> result instanceof NoProgram ? "" : "FAILED";
    };
  }

  static boolean isWeak(PartResult result) {
    return result.verdict() == Verdict.PASSED && result instanceof Passed pass && pass.isWeak();
  }
}

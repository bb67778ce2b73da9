package dev.glomers.check.report;

import dev.glomers.check.ladder.Finding;
import dev.glomers.check.ladder.PartResult.Untested;
import dev.glomers.check.selection.CheckResult;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.explanation.Explanation;
import dev.glomers.output.report.ExplanationPrinter;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.sweep.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What {@code --watch} shows after a check. It always fits the terminal, so the part, its anomaly
 * and the keys are visible together. An explanation that is too long loses its least useful lines.
 *
 * @param rows the height of the terminal
 */
record WatchScreen(Console out, Layout layout, int rows) {
  /** Even a tiny terminal gets this many lines of an explanation. */
  private static final int MIN_BODY_LINES = 3;

  /** The title, the verdict, the headline and the shortest explanation need this many lines. */
  private static final int MIN_LINES_BESIDE_TASK = 12;

  /** The lines of the screen, of which the title and the headline are bold. */
  private record Line(String text, boolean isBold) {}

  /**
   * Prints the screen.
   *
   * @param showsTask whether the part is new to the user, who then needs its task most
   */
  void print(CheckResult result, boolean showsTask) {
    List<Line> lines = plain(layout.paragraph("", describeProgress(result)));
    List<String> keys = describeKeys(result.focus());
    StatusText.describeSuccess(result)
        .ifPresent(text -> lines.addAll(plain(layout.paragraph("", text))));
    // The screen begins with an empty line, and the cursor needs the last row.
    int room = rows - lines.size() - keys.size() - 2;
    result.focus().ifPresent(status -> lines.addAll(describePart(status, showsTask, room)));
    lines.addAll(plain(keys));
    out.println("");
    for (Line line : lines) {
      if (line.isBold()) {
        out.printBold(List.of(line.text()));
      } else {
        out.println(line.text());
      }
    }
  }

  /** Prints only the keys. The focus is the part that the keys are about, if there is one. */
  void printKeys(Optional<PartStatus> focus) {
    describeKeys(focus).forEach(out::println);
  }

  /** Prints the keys that need no result of a check. */
  void printKeysWithoutResult() {
    describeKeys(List.of()).forEach(out::println);
  }

  private List<String> describeKeys(Optional<PartStatus> focus) {
    List<String> keys = new ArrayList<>();
    if (focus.isPresent()) {
      keys.addAll(List.of("e explanation", "t task", "h hint"));
      focus.get().result().finding().ifPresent(finding -> keys.add("d diagram"));
    }
    keys.add("p progress");
    return describeKeys(keys);
  }

  private List<String> describeKeys(List<String> keysOfResult) {
    List<String> keys = new ArrayList<>(keysOfResult);
    keys.addAll(List.of("r rerun", "q quit"));
    List<String> lines = new ArrayList<>(List.of("", "Waiting for a save, or for a key:"));
    lines.addAll(layout.item(String.join("  ", keys)));
    return lines;
  }

  private static String describeProgress(CheckResult result) {
    List<PartStatus> passed =
        result.statuses().stream()
            .filter(status -> status.result().verdict() == Verdict.PASSED)
            .toList();
    long weak = passed.stream().map(PartStatus::result).filter(ProgressTable::isWeak).count();
    long remembered = passed.stream().filter(status -> !status.isCurrent()).count();
    return "%d of %d parts passed".formatted(passed.size(), result.shownParts().size())
        + (weak == 0 ? "" : ", " + weak + " with a weakness")
        + (remembered == 0 ? "" : ", " + remembered + " in earlier checks")
        + ".";
  }

  private List<Line> describePart(PartStatus status, boolean showsTask, int room) {
    List<Line> lines = bold(layout.item(StatusText.titleOf(status.part())));
    List<String> task = StatusText.taskOf(status.part(), layout);
    if (showsTask && !task.isEmpty() && room - task.size() >= MIN_LINES_BESIDE_TASK) {
      lines.addAll(plain(task));
      lines.addAll(plain(List.of("")));
    }
    lines.addAll(
        plain(
            omitMiddle(
                layout.paragraph("", StatusText.describe(status)), (room - lines.size()) / 2)));
    if (!status.otherPrograms().isEmpty()) {
      lines.addAll(plain(layout.item("The key e lists other programs that may solve this part.")));
    }
    if (status.result().explained() instanceof Untested untested) {
      lines.addAll(plain(untested.correctedLines()));
      lines.addAll(plain(fitBuildOutput(untested.buildOutput(), room - lines.size())));
    }
    Optional<Finding> finding = status.result().finding();
    if (finding.isPresent()) {
      Explanation explanation = finding.get().reportWithoutSpoiler().explanation();
      List<String> runFiles = finding.get().describeRunFiles(layout);
      List<String> headline = new ExplanationPrinter(layout).headline(explanation.headline());
      lines.addAll(plain(List.of("")));
      lines.addAll(bold(omitMiddle(headline, (room - lines.size()) / 2)));
      lines.addAll(plain(fitBody(explanation, room - lines.size() - runFiles.size())));
      lines.addAll(plain(runFiles));
    }
    return lines;
  }

  /** A compiler's first error is the one to fix first, and a build tool sums up at its end. */
  private List<String> fitBuildOutput(List<String> output, int room) {
    if (output.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of(""));
    output.forEach(line -> lines.addAll(layout.item(line)));
    return omitMiddle(lines, room);
  }

  private List<String> fitBody(Explanation whole, int room) {
    ExplanationPrinter printer = new ExplanationPrinter(layout);
    List<String> body = List.of();
    Explanation withoutSource = whole.withoutRule().withoutSource();
    for (Explanation shortened :
        List.of(whole, whole.withoutRule(), withoutSource, withoutSource.withoutLog())) {
      body = printer.body(shortened);
      if (body.size() <= room) {
        break;
      }
    }
    return omitMiddle(body, room);
  }

  private static List<String> omitMiddle(List<String> lines, int room) {
    int keptCount = Math.max(MIN_BODY_LINES, room) - 1;
    if (lines.size() <= keptCount + 1) {
      return lines;
    }
    int headCount = keptCount / 2;
    List<String> kept = new ArrayList<>(lines.subList(0, headCount));
    kept.add("… %d more lines, which the key e shows".formatted(lines.size() - keptCount));
    kept.addAll(lines.subList(lines.size() - (keptCount - headCount), lines.size()));
    return kept;
  }

  private static List<Line> plain(List<String> texts) {
    return new ArrayList<>(texts.stream().map(text -> new Line(text, false)).toList());
  }

  private static List<Line> bold(List<String> texts) {
    return new ArrayList<>(texts.stream().map(text -> new Line(text, true)).toList());
  }
}

package dev.glomers.check.report;

import dev.glomers.check.ladder.Finding;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartResult.Failed;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.ladder.PartResult.Undecided;
import dev.glomers.check.ladder.PartResult.Untested;
import dev.glomers.check.selection.CheckResult;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.output.terminal.Stty;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints the results of a finished check in full: as a whole, or one section at a time. */
public record CheckReport(Console out, CheckResult result) {
  /**
   * Prints the table and each problem.
   *
   * @param searchTime the value of {@code --search}, without which a rare failure would not recur
   * @param knownTasks the names of the parts whose tasks the user has just read
   */
  public void print(int hintCount, Duration searchTime, Collection<String> knownTasks) {
    List<String> searchOption =
        searchTime.isZero()
            ? List.of()
            : List.of("--search", Math.max(1, searchTime.toSeconds()) + "s");
    ProgressTable.ofAnswers(out, result).print(searchOption);
    List<List<PartStatus>> problems = groupByCause(result.unsolved());
    List<String> hints =
        result
            .focus()
            .filter(status -> getsHints(status, hintCount))
            .map(status -> describeHints(status, hintCount, searchOption))
            .orElse(List.of());
    List<String> conclusion = describeConclusion(problems);
    // The prompt needs the last row. Several problems fit no screen, and keep their usual order.
    int height =
        problems.size() > 1
            ? Integer.MAX_VALUE
            : Stty.rows() - hints.size() - conclusion.size() - 1;
    for (List<PartStatus> group : problems) {
      PartStatus status = group.get(0);
      if (needsTask(status) && (hintCount > 0 || !knownTasks.contains(status.part().name()))) {
        // The explanation states the broken rule.
        printTaskAndRules(
            status.part(),
            status
                .result()
                .finding()
                .map(finding -> finding.report().explanation().headline().rule())
                .orElse(""));
      }
      printExplanation(status, height);
    }
    if (problems.isEmpty()) {
      // The live report has described the pass, so only its weakness is left.
      result
          .focus()
          .flatMap(status -> status.result().finding())
          .ifPresent(weakness -> FindingPrinter.print(out, List.of(), weakness, height));
    }
    hints.forEach(out::println);
    StatusText.describeSuccess(result).ifPresent(out::printParagraph);
    out.printBold(conclusion);
  }

  /** Returns the names of the parts whose tasks belong to this report. */
  public List<String> tasks() {
    return groupByCause(result.unsolved()).stream()
        .map(group -> group.get(0))
        .filter(CheckReport::needsTask)
        .map(status -> status.part().name())
        .toList();
  }

  /** A build error has nothing to do with the task. */
  private static boolean needsTask(PartStatus status) {
    return !(status.result().explained() instanceof Untested);
  }

  /**
   * The course's hints mostly lead only to a pass, so a weak part gets hints only if its
   * explanation has a hint of its own, or if the user has asked.
   */
  private static boolean getsHints(PartStatus status, int hintCount) {
    if (status.result() instanceof Passed pass) {
      boolean hasOwnHint = pass.finding().flatMap(Finding::spoiler).isPresent();
      return pass.isWeak() && (hasOwnHint || hintCount > 0);
    }
    return needsTask(status);
  }

  /** Prints the table with a row for each part of the course, even if it has no result yet. */
  void printTable() {
    new ProgressTable(out, result, result.shownParts()).print(List.of());
  }

  /** Prints the task, and those rules with which a given text does not begin. */
  void printTaskAndRules(Part part, String brokenRule) {
    out.println("");
    out.printBold(List.of(StatusText.titleOf(part)));
    StatusText.taskOf(part, Layout.current()).forEach(out::println);
    for (String rule : StatusText.rulesOf(part)) {
      if (!brokenRule.startsWith(rule)) {
        Layout.current().paragraph("- ", rule).forEach(out::println);
      }
    }
  }

  /**
   * Prints the compiler's messages or the explanation of a run, and what they mean for the part.
   *
   * @param height the number of lines that will remain on the screen
   */
  void printExplanation(PartStatus status, int height) {
    if (status.result().explained() instanceof Untested untested) {
      out.printSection(untested.buildOutput());
    } else if (status.result() instanceof Failed failed) {
      failed.exceptions().forEach(text -> out.printParagraph("In these tests, " + text));
    }
    List<String> verdict = Layout.current().paragraph("", StatusText.describe(status));
    List<String> others = status.otherPrograms();
    int room = others.isEmpty() ? height : height - others.size() - 2;
    status
        .result()
        .finding()
        .ifPresentOrElse(
            finding -> FindingPrinter.print(out, verdict, finding, room),
            () -> out.printSection(verdict));
    if (status.result() instanceof Untested untested) {
      out.printSection(untested.correctedLines());
    }
    if (!others.isEmpty()) {
      out.printSection(others);
      out.println(""); // The next command must not look like one more line to paste.
    }
  }

  private List<String> describeHints(PartStatus status, int count, List<String> searchOption) {
    HintGiver hints = new HintGiver(status);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < count && hints.hasNext(); i++) {
      lines.addAll(hints.takeNext());
    }
    if (hints.hasNext()) {
      List<String> options = new ArrayList<>(List.of("--hints", Integer.toString(count + 1)));
      options.addAll(searchOption);
      String command = result.commandFor(status.part(), options);
      lines.addAll(CommandLayout.labeled("for a hint:", command, Layout.current()));
    } else {
      lines.addAll(hints.describeWalkthrough());
    }
    return lines;
  }

  /**
   * Says what the last explanation does not: that its part passes, or that others have problems.
   */
  private List<String> describeConclusion(List<List<PartStatus>> problems) {
    Layout layout = Layout.current().forProse();
    if (problems.isEmpty() && result.focus().flatMap(only -> only.result().finding()).isPresent()) {
      return layout.item("The part passes despite this weakness.");
    }
    List<String> lines = new ArrayList<>(List.of(""));
    for (List<PartStatus> group : problems) {
      String parts =
          group.stream()
              .map(status -> Course.numberOf(status.part()))
              .collect(Collectors.joining(", "));
      PartResult first = group.get(0).result();
      if (first instanceof Undecided) {
        String advice = "No verdict on %s: choose its program with one of the lines above.";
        lines.addAll(layout.item(advice.formatted(parts)));
      } else if (result.unsolved().size() > 1) {
        lines.addAll(
            layout.item(
                first
                    .finding()
                    .map(finding -> "FAILED " + parts + ": " + finding.headline())
                    .orElse("No verdict on " + parts + ".")));
      }
    }
    return lines.size() > 1 ? lines : List.of();
  }

  /** Groups the parts that one mistake has broken, so that the mistake is explained only once. */
  private static List<List<PartStatus>> groupByCause(List<PartStatus> unsolved) {
    Map<Cause, List<PartStatus>> groups = new LinkedHashMap<>();
    for (PartStatus status : unsolved) {
      groups.computeIfAbsent(causeOf(status), unused -> new ArrayList<>()).add(status);
    }
    return List.copyOf(groups.values());
  }

  /**
   * The mistake behind a part's result.
   *
   * @param scope the part or the program to which the mistake belongs, or empty if programs can
   *     share it
   * @param symptoms the words of a compiler or of a crash, or else the kind of the anomaly
   */
  private record Cause(String scope, List<String> symptoms) {}

  /** Several programs may share a broken library, but an anomaly belongs to one program. */
  private static Cause causeOf(PartStatus status) {
    if (status.result() instanceof Untested untested) {
      return new Cause(
          "",
          untested.buildOutput().isEmpty() ? List.of(untested.reason()) : untested.buildOutput());
    } else if (status.result() instanceof Undecided || status.result().finding().isEmpty()) {
      return new Cause(status.part().name(), List.of());
    }
    Finding finding = status.result().finding().get();
    // The stack of a crash may begin in any program, but it ends at the mistake.
    return finding
        .crash()
        .filter(crash -> !crash.context().isEmpty())
        .map(
            crash ->
                new Cause(
                    "", List.of(crash.headline(), crash.context().get(crash.context().size() - 1))))
        .orElse(
            new Cause(
                status.programName(), List.of(finding.report().explanation().headline().kind())));
  }
}

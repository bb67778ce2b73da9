package dev.glomers.check.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.check.ladder.Finding;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartResult.Failed;
import dev.glomers.check.ladder.PartResult.NoProgram;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.ladder.PartResult.Undecided;
import dev.glomers.check.ladder.PartResult.Untested;
import dev.glomers.check.selection.CheckResult;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.output.terminal.Stty;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Prints the results of a finished check in full: as a whole, or one section at a time. */
public record CheckReport(Console out, CheckResult result) {
  /**
   * Prints the table and each problem.
   *
   * @param searchTime the value of {@code --search}, without which a rare failure would not recur
   */
  public void print(int hintCount, Duration searchTime) {
    List<String> searchOption =
        searchTime.isZero()
            ? List.of()
            : List.of("--search", Math.max(1, searchTime.toSeconds()) + "s");
    ProgressTable.ofAnswers(out, result).print(searchOption);
    List<List<PartStatus>> problems = groupByCause(result.unsolved());
    if (problems.size() == 1 && problems.get(0).get(0).result() instanceof Failed) {
      printOnlyFailure(problems.get(0), hintCount, searchOption);
      return;
    }
    List<PartStatus> shown =
        problems.isEmpty()
            ? result.focus().filter(status -> status.result().finding().isPresent()).stream()
                .toList()
            : problems.stream().map(group -> group.get(0)).toList();
    for (PartStatus status : shown) {
      // A build error has nothing to do with the task.
      if (!(status.result().explained() instanceof Untested)) {
        printRules(status);
        printTask(status.part());
      }
      printExplanation(status);
    }
    result
        .focus()
        .filter(status -> getsHints(status, hintCount))
        .ifPresent(status -> printHints(status, hintCount, searchOption));
    printConclusion(problems);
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
    return !(status.result().explained() instanceof Untested);
  }

  /**
   * Prints the one failure that the user has to work on, so that the last screen holds the task,
   * the program's name and the anomaly. If the explanation would push the task off the screen, the
   * task follows the explanation, and the last lines repeat the anomaly.
   *
   * @param group the parts that the failure has broken
   */
  private void printOnlyFailure(List<PartStatus> group, int hintCount, List<String> searchOption) {
    PartStatus status = group.get(0);
    Consumer<CheckReport> taskFirst =
        report -> {
          report.printTask(status.part());
          report.printExplanation(status);
          report.printHints(status, hintCount, searchOption);
          if (group.size() > 1) {
            report.printConclusion(List.of(group));
          }
        };
    printRules(status);
    // The task begins with an empty line, which may scroll away to make room for the prompt.
    if (countLines(taskFirst) <= Stty.rows()) {
      taskFirst.accept(this);
    } else {
      printExplanation(status);
      printTask(status.part());
      Layout.current().item("  your program: " + status.programName()).forEach(out::println);
      printHints(status, hintCount, searchOption);
      printConclusion(List.of(group));
    }
  }

  private long countLines(Consumer<CheckReport> sections) {
    ByteArrayOutputStream draft = new ByteArrayOutputStream();
    sections.accept(new CheckReport(new Console(new PrintStream(draft, true, UTF_8)), result));
    return draft.toString(UTF_8).lines().count();
  }

  /** Prints the table with a row for each part of the course, even if it has no result yet. */
  void printTable() {
    new ProgressTable(out, result, result.shownParts()).print(List.of());
  }

  void printTaskAndRules(Part part) {
    printTask(part);
    printRules(part, StatusText.rulesOf(part));
  }

  private void printTask(Part part) {
    out.println("");
    out.printBold(List.of(StatusText.titleOf(part)));
    StatusText.taskOf(part, Layout.current()).forEach(out::println);
  }

  /** Prints the rules of a part, except for the broken rule, which the explanation states. */
  private void printRules(PartStatus status) {
    String brokenRule =
        status
            .result()
            .finding()
            .map(finding -> finding.report().explanation().headline().rule())
            .orElse("");
    List<String> rules = new ArrayList<>(StatusText.rulesOf(status.part()));
    rules.removeIf(brokenRule::startsWith);
    printRules(status.part(), rules);
  }

  private void printRules(Part part, List<String> rules) {
    if (!rules.isEmpty()) {
      out.printParagraph("These rules apply to part " + Course.numberOf(part) + ":");
      rules.forEach(rule -> Layout.current().paragraph("- ", rule).forEach(out::println));
    }
  }

  /**
   * Prints the compiler's messages or the explanation of a run, and what they mean for the part.
   */
  void printExplanation(PartStatus status) {
    if (status.result().explained() instanceof Untested untested) {
      out.printSection(untested.buildOutput());
    }
    out.printParagraph(StatusText.describe(status));
    if (status.result() instanceof Untested untested) {
      out.printSection(untested.correctedLines());
    }
    status.result().finding().ifPresent(finding -> printFinding(status, finding));
    out.printSection(status.otherPrograms());
  }

  private void printFinding(PartStatus status, Finding finding) {
    Layout layout = Layout.current();
    FailureReport report = finding.reportWithoutSpoiler();
    // The sentence above has named the test, so only another run, such as a shrunk one, needs a
    // title.
    if (report.isOfAnotherRun()) {
      layout.item(report.title()).forEach(out::println);
    }
    report.printWithoutTitle(out);
    finding.describeRunFiles(layout).forEach(out::println);
    finding.describeUnitTest(layout).forEach(out::println);
    if (status.result() instanceof Failed failed) {
      failed.handlerFailures().forEach(text -> out.printParagraph("In these tests, " + text));
    }
  }

  private void printHints(PartStatus status, int count, List<String> searchOption) {
    HintGiver hints = new HintGiver(out, status);
    for (int i = 0; i < count && hints.hasNext(); i++) {
      hints.printNext();
    }
    if (hints.hasNext()) {
      List<String> options = new ArrayList<>(List.of("--hints", Integer.toString(count + 1)));
      options.addAll(searchOption);
      out.printCommand("for a hint:", result.commandFor(status.part(), options));
    } else {
      hints.printWalkthrough();
    }
  }

  /** Repeats the verdicts, because the explanations are often taller than the screen. */
  private void printConclusion(List<List<PartStatus>> problems) {
    StatusText.describeSuccess(result).ifPresent(out::printParagraph);
    Layout layout = Layout.current().forProse();
    List<String> lines = new ArrayList<>();
    for (List<PartStatus> group : problems) {
      String parts =
          group.stream()
              .map(status -> Course.numberOf(status.part()))
              .collect(Collectors.joining(", "));
      PartResult first = group.get(0).result();
      if (first instanceof Undecided) {
        String advice = "No verdict on %s: choose its program with one of the lines above.";
        lines.addAll(layout.item(advice.formatted(parts)));
      } else if (first.finding().isPresent()) {
        lines.addAll(layout.item("FAILED " + parts + ": " + first.finding().get().headline()));
      } else if (!(first instanceof NoProgram) && result.unsolved().size() > 1) {
        lines.addAll(layout.item("No verdict on " + parts + "."));
      }
    }
    if (!lines.isEmpty()) {
      out.println("");
      out.printBold(lines);
    }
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

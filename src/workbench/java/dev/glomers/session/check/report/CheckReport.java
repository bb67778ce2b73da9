package dev.glomers.session.check.report;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.session.check.ladder.Finding;
import dev.glomers.session.check.ladder.PartResult;
import dev.glomers.session.check.ladder.PartResult.NoProgram;
import dev.glomers.session.check.ladder.PartResult.Untested;
import dev.glomers.session.check.selection.CheckResult;
import dev.glomers.session.check.selection.PartStatus;
import dev.glomers.session.course.Course;
import dev.glomers.spec.ReplayCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints the results of a finished check in full: as a whole, or one section at a time. */
public record CheckReport(Console out, CheckResult result) {
  /**
   * Prints the table and each problem. The last lines repeat the verdicts, because the explanations
   * are often taller than the screen.
   *
   * @param searchTime the value of {@code --search}, without which a rare failure would not recur
   */
  public void print(int hintCount, Duration searchTime) {
    List<String> searchOption =
        searchTime.isZero()
            ? List.of()
            : List.of("--search", Math.max(1, searchTime.toSeconds()) + "s");
    new ProgressTable(out).print(result.ofAskedParts(), searchOption);
    List<List<PartStatus>> problems = groupByCause(result.unsolved());
    List<PartStatus> shown =
        problems.isEmpty()
            ? result.focus().filter(status -> status.result().finding().isPresent()).stream()
                .toList()
            : problems.stream().map(group -> group.get(0)).toList();
    for (PartStatus status : shown) {
      // A build error has nothing to do with the task.
      if (!(status.result() instanceof Untested)) {
        printTask(status);
      }
      printExplanation(status);
    }
    if (!problems.isEmpty() && !(shown.get(0).result() instanceof Untested)) {
      printHints(shown.get(0), hintCount, searchOption);
    }
    printConclusion(problems);
  }

  void printTable() {
    new ProgressTable(out).print(result, List.of());
  }

  void printTask(PartStatus status) {
    out.println("");
    out.printBold(List.of(StatusText.titleOf(status.part())));
    StatusText.taskOf(status, Layout.current()).forEach(out::println);
  }

  /**
   * Prints the compiler's messages or the explanation of a run, and what they mean for the part.
   */
  void printExplanation(PartStatus status) {
    if (status.result() instanceof Untested untested) {
      out.printSection(untested.buildOutput());
    }
    out.printParagraph(StatusText.describe(status));
    if (status.result() instanceof Untested untested) {
      out.printSection(untested.correctedLines());
    }
    status
        .result()
        .finding()
        .ifPresent(
            finding -> {
              finding.reportWithoutSpoiler().print(out);
              if (status.result() instanceof PartResult.Failed failed) {
                failed
                    .handlerFailures()
                    .forEach(text -> out.printParagraph("In these tests, " + text));
              }
              finding.describeRunFiles(Layout.current()).forEach(out::println);
              out.printSection(finding.describeUnitTest(status.part()));
            });
    out.printSection(status.otherPrograms());
  }

  private void printHints(PartStatus status, int count, List<String> searchOption) {
    HintGiver hints = new HintGiver(out, status);
    for (int i = 0; i < count && hints.hasNext(); i++) {
      hints.printNext();
    }
    if (hints.hasNext()) {
      List<String> options = new ArrayList<>(List.of("--hints", Integer.toString(count + 1)));
      options.addAll(searchOption);
      String part = Course.numberOf(status.part());
      out.println("");
      out.printCommand(
          "for a hint:",
          ReplayCommand.formatCheck(result.spec(), part, options.toArray(String[]::new)));
    } else {
      hints.printWalkthrough();
    }
  }

  private void printConclusion(List<List<PartStatus>> problems) {
    StatusText.describeSuccess(result).ifPresent(out::printParagraph);
    List<String> lines = new ArrayList<>();
    for (List<PartStatus> group : problems) {
      String parts =
          group.stream()
              .map(status -> Course.numberOf(status.part()))
              .collect(Collectors.joining(", "));
      PartResult first = group.get(0).result();
      if (first.finding().isPresent()) {
        lines.addAll(
            Layout.current()
                .forProse()
                .item("FAILED " + parts + ": " + first.finding().get().headline()));
      } else if (!(first instanceof NoProgram) && result.unsolved().size() > 1) {
        lines.addAll(Layout.current().forProse().item("No verdict on " + parts + "."));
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
    } else if (status.result().finding().isEmpty()) {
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

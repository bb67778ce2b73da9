package dev.glomers.check.report;

import dev.glomers.check.ladder.Finding;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartResult.Failed;
import dev.glomers.check.ladder.PartResult.NoProgram;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.ladder.PartResult.Undecided;
import dev.glomers.check.ladder.PartResult.Untested;
import dev.glomers.check.selection.CheckResult;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.sweep.Verdict;
import dev.glomers.workload.catalog.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts the results of a check into sentences, which the report and the watch screen share. */
final class StatusText {
  private StatusText() {}

  /** Says how a part has fared, and whose program was tested. */
  static String describe(PartStatus status) {
    Part part = status.part();
    String program = status.programName();
    if (status.result() instanceof Passed pass) {
      return "%s %s: %s".formatted(part, ProgressTable.labelOf(pass), describePass(status, pass));
    } else if (status.result() instanceof Failed failed) {
      return "%s FAILED: %s".formatted(part, describeProblem(program, failed));
    } else if (status.result() instanceof Untested untested) {
      return "%s has no verdict, because %s".formatted(part, describeProblem(program, untested));
    } else if (status.result() instanceof Undecided undecided) {
      return "%s has no verdict, because several programs may be meant, and their results differ: %s"
          .formatted(part, describeProblem(program, undecided.explained()));
    }
    List<String> sentences = new ArrayList<>(List.of("No program answers %s yet.".formatted(part)));
    sentences.addAll(((NoProgram) status.result()).advice());
    return String.join(" ", sentences);
  }

  private static String describeProblem(String program, PartResult result) {
    if (result instanceof Untested untested) {
      return "%s could not be tested: %s".formatted(program, untested.reason());
    }
    Finding failure = result.finding().orElseThrow();
    return "%s ran %s, and %s.".formatted(program, where(failure.isSimulated()), failure.summary());
  }

  private static String describePass(PartStatus status, Passed pass) {
    // The label of a weak part does not say that the part has passed.
    String verb = ProgressTable.isWeak(pass) ? "passed" : "ran";
    String ran =
        "%s %s %s (%s)"
            .formatted(status.programName(), verb, where(pass.isSimulated()), pass.basis());
    return ran + pass.finding().map(finding -> ", but " + finding.summary()).orElse("") + ".";
  }

  private static String where(boolean isSimulated) {
    return isSimulated ? "in the simulator" : "as real processes";
  }

  /** Returns the conclusion of a check in which no part needs work, if it covered several parts. */
  static Optional<String> describeSuccess(CheckResult result) {
    List<PartStatus> answers = result.answers();
    if (answers.size() < 2 || !result.unsolved().isEmpty()) {
      return Optional.empty();
    }
    long remembered = answers.stream().filter(status -> !status.isCurrent()).count();
    long inconclusive =
        answers.stream().filter(status -> status.result().verdict() != Verdict.PASSED).count();
    if (remembered == 0 && inconclusive == 0) {
      boolean isWholeCourse = answers.size() == Course.lessons().size();
      return Optional.of(
          (isWholeCourse ? "All %d parts pass." : "The %d tested parts pass.")
              .formatted(answers.size()));
    }
    List<String> sentences = new ArrayList<>(List.of("No part is left to solve."));
    if (inconclusive > 0) {
      sentences.add("Inconclusive results: %d of %d.".formatted(inconclusive, answers.size()));
    }
    if (remembered > 0) {
      sentences.add("Results from earlier checks: %d of %d.".formatted(remembered, answers.size()));
    }
    return Optional.of(String.join(" ", sentences));
  }

  static String titleOf(Part part) {
    return Course.lessonOf(part)
        .map(lesson -> "Part " + lesson.number() + ": " + lesson.title())
        .orElse("Part " + part.name());
  }

  /** Returns the task of a part, or no lines for a part beyond the course. */
  static List<String> taskOf(Part part, Layout layout) {
    return Course.lessonOf(part)
        .map(lesson -> layout.paragraph("", lesson.task()))
        .orElse(List.of());
  }

  /**
   * Returns the rules of a part's workload. The rules that hold for any workload are left to the
   * explanation of a run that breaks them.
   */
  static List<String> rulesOf(Part part) {
    return Workloads.named(part.tests().get(0).workload()).anomalies().requirementsOf(part.tests());
  }
}

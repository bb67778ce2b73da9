package dev.glomers.session;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.Verdict;
import java.util.ArrayList;
import java.util.List;

/** Lists the parts of one challenge, such as 3a to 3e, that the user's program has passed. */
public final class ChallengeGuide {
  private ChallengeGuide() {}

  /**
   * Prints the status of each part.
   *
   * @param sweeps the results in the order of the parts; only the last sweep may have failed
   * @param isLastComplete whether the last sweep has run all its seeds
   */
  public static void printProgress(
      List<Part> parts, List<Sweep> sweeps, boolean isLastComplete, Console out) {
    Sweep lastSweep = sweeps.get(sweeps.size() - 1);
    Part lastPart = lastSweep.testCase().part();
    boolean hasLastPassed = isLastComplete && lastSweep.verdict().allowsProgress();
    int passedCount = parts.indexOf(lastPart) + (hasLastPassed ? 1 : 0);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      String name = parts.get(i).name();
      String title = Course.lessonOf(parts.get(i)).map(lesson -> ": " + lesson.title()).orElse("");
      String status = "%-7s  ".formatted(status(i, passedCount, lastSweep.verdict()));
      lines.addAll(Layout.current().paragraph(status, name + title));
    }
    out.printSection(lines);
  }

  private static String status(int partIndex, int passedCount, Verdict last) {
    if (partIndex < passedCount) {
      return "passed";
    }
    return partIndex == passedCount && last == Verdict.FAILED ? "FAILED" : "not run";
  }
}

package dev.glomers.check.report;

import dev.glomers.check.ladder.Finding;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.support.installation.Installation;
import java.util.ArrayList;
import java.util.List;

/** Prints hints one at a time: first the one about a part's failure, and then the course's. */
final class HintGiver {
  private final Console out;
  private final Part part;
  private final List<String> hints = new ArrayList<>();
  private int givenCount;

  HintGiver(Console out, PartStatus status) {
    this.out = out;
    part = status.part();
    status.result().finding().flatMap(Finding::spoiler).ifPresent(hints::add);
    Course.lessonOf(part)
        .ifPresent(
            lesson -> hints.addAll(status.isBean() ? lesson.hintsForBeans() : lesson.hints()));
  }

  boolean hasSameHintsAs(HintGiver other) {
    return hints.equals(other.hints);
  }

  boolean hasNext() {
    return givenCount < hints.size();
  }

  void printNext() {
    String hint = hints.get(givenCount);
    givenCount++;
    String label = "Hint %d of %d: ".formatted(givenCount, hints.size());
    out.printSection(Layout.current().paragraph(label, hint));
  }

  void printWalkthrough() {
    Course.lessonOf(part)
        .map(
            lesson ->
                "The walkthrough has the solution: " + Installation.find().locate(lesson.page()))
        .ifPresent(text -> out.printSection(Layout.current().item(text)));
  }
}

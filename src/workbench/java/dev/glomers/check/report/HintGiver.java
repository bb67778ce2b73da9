package dev.glomers.check.report;

import dev.glomers.check.ladder.Finding;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.support.installation.Installation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives hints one at a time: first the one about a part's failure, and then the course's. An empty
 * line precedes each text.
 */
final class HintGiver {
  private final Part part;
  private final List<String> hints = new ArrayList<>();
  private int givenCount;

  HintGiver(PartStatus status) {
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

  List<String> takeNext() {
    String hint = hints.get(givenCount);
    givenCount++;
    String label = "Hint %d of %d: ".formatted(givenCount, hints.size());
    return toSection(Layout.current().paragraph(label, hint));
  }

  List<String> describeWalkthrough() {
    return Course.lessonOf(part)
        .map(
            lesson ->
                "The walkthrough has the solution: " + Installation.find().locate(lesson.page()))
        .map(text -> toSection(Layout.current().item(text)))
        .orElse(List.of());
  }

  private static List<String> toSection(List<String> lines) {
    return Stream.concat(Stream.of(""), lines.stream()).toList();
  }
}

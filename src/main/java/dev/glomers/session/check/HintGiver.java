package dev.glomers.session.check;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.session.course.Lesson;
import dev.glomers.support.installation.Installation;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prints the hints of one part, one at a time. */
final class HintGiver {
  private final Lesson lesson;
  private final Console out = Console.stdout();
  private int givenCount;

  HintGiver(Lesson lesson) {
    this.lesson = lesson;
  }

  Lesson lesson() {
    return lesson;
  }

  boolean hasNext() {
    return givenCount < lesson.hints().size();
  }

  void printNext() {
    String hint = lesson.hints().get(givenCount);
    givenCount++;
    String label = "Hint %d of %d: ".formatted(givenCount, lesson.hints().size());
    out.printSection(Layout.current().paragraph(label, hint));
  }

  void printWalkthrough() {
    out.printSection(Layout.current().item("The walkthrough has the solution: " + page()));
  }

  /** The Docker image and a separate project have no copy of the manual. */
  private String page() {
    Path file = Installation.find().project().resolve(lesson.page());
    return Files.exists(file) ? file.toString() : lesson.page() + " in the source of Glomers";
  }
}

package dev.glomers.check.selection;

import dev.glomers.check.guess.Guess;
import dev.glomers.part.Part;
import dev.glomers.session.WorkloadDetector.Reactions;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.course.Course;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Prepares the check of a program that the command line names. */
final class NamedProgram {
  private NamedProgram() {}

  /**
   * Probes the program unless the user has chosen its parts, and returns the parts to test. A plain
   * check also records the program for later checks, if the project has no other.
   */
  static List<Part> prepare(
      CheckRequest request, Path directory, BuildPipeline pipeline, Consumer<String> notices)
      throws IOException {
    UserProgram program = request.spec().program();
    if (program == null || !request.coversCourse()) {
      return request.parts();
    }
    Reactions reactions;
    try {
      reactions = pipeline.probe(program, request.parts());
    } catch (EOFException endedBeforeInit) {
      return request.parts(); // The tests report the exit.
    }
    if (!request.namesParts() && !reactions.answered().isEmpty()) {
      recordIfOnlyProgram(program, directory, notices);
    }
    List<Part> selected = new ArrayList<>(reactions.answered());
    selected.addAll(reactions.broken());
    if (selected.isEmpty()) {
      selected.add(request.parts().get(0)); // A program that attempts nothing must not pass.
    }
    List<String> skipped =
        request.parts().stream()
            .filter(part -> !selected.contains(part))
            .map(Course::numberOf)
            .toList();
    if (!skipped.isEmpty()) {
      notices.accept(
          "%s answers no request of these parts, which are not tested: %s"
              .formatted(program.name(), String.join(", ", skipped)));
    }
    return selected;
  }

  private static void recordIfOnlyProgram(
      UserProgram program, Path directory, Consumer<String> notices) {
    try {
      if (BeanProject.find(directory).isEmpty() && Guess.saveIfOnlyProgram(directory, program)) {
        notices.accept(
            "recorded %s in %s, so you need not name it again"
                .formatted(program.name(), ProjectFile.NAME));
      }
    } catch (IOException | UserError noProject) {
      // The directory is read-only, or too large for a project. This check needs no record.
    }
  }
}

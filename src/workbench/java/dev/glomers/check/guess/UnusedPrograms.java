package dev.glomers.check.guess;

import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.UserProgram;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The programs that no part uses.
 *
 * @param keys the user's keys, followed by the guesses
 * @param savedKeys the keys that the project's file has after this check
 */
record UnusedPrograms(
    ProgramSearch search, Discovery discovery, ProjectFile keys, ProjectFile savedKeys) {
  /** A repository may have thousands of scripts, whose list would help nobody. */
  private static final int MAX_LISTED_PROGRAMS = 30;

  /**
   * Lists each program as the line that selects it.
   *
   * @param openPart the number of the part that needs a program, or an empty string
   */
  List<String> describe(String openPart) {
    List<String> lines =
        new ArrayList<>(list("No part uses these nodes:", search.nodes(), openPart));
    String titleOfTools = "These programs were not run, because they may not be your nodes:";
    lines.addAll(list(titleOfTools, search.tools(), openPart));
    if (!lines.isEmpty()) {
      lines.add("Such a line at the end of %s selects its program.".formatted(ProjectFile.NAME));
      lines.add("Change the line's number if the program solves another part.");
    }
    return lines;
  }

  /** Lists the skipped programs that may be meant for a part, in as few lines as possible. */
  List<String> describeSkipped(Part part, UserProgram tested) {
    return list(
        "If you meant one of these skipped programs, add its line to glomers.properties:",
        discovery.mayBeMeant(part, tested),
        Course.numberOf(part));
  }

  private List<String> list(String title, List<UserProgram> programs, String openPart) {
    Comparator<String> bestFirst =
        Comparator.comparing((String part) -> !part.equals(openPart)).thenComparing(keys::assigns);
    List<String> lines = new ArrayList<>(List.of(title));
    for (UserProgram program : programs) {
      if (lines.size() > MAX_LISTED_PROGRAMS) {
        lines.add("  and more");
        break;
      } else if (!keys.uses(program)) {
        String part = Collections.min(discovery.possiblePartsOf(program), bestFirst);
        lines.add("  " + savedKeys.toOverridingLine(part, program));
      }
    }
    return lines.size() > 1 ? lines : List.of();
  }
}

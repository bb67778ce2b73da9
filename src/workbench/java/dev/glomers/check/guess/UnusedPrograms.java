package dev.glomers.check.guess;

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
    List<String> lines = new ArrayList<>();
    list("No part uses these nodes:", search.nodes(), openPart, lines);
    list(
        "These programs were not run, because they may not be your nodes:",
        search.tools(),
        openPart,
        lines);
    if (!lines.isEmpty()) {
      lines.add("Such a line at the end of %s selects its program.".formatted(ProjectFile.NAME));
      lines.add("Change the line's number if the program solves another part.");
    }
    return lines;
  }

  private void list(String title, List<UserProgram> programs, String openPart, List<String> lines) {
    List<UserProgram> unused =
        programs.stream().filter(each -> !keys.uses(each)).limit(MAX_LISTED_PROGRAMS + 1).toList();
    if (!unused.isEmpty()) {
      lines.add(title);
    }
    Comparator<String> bestFirst =
        Comparator.comparing((String part) -> !part.equals(openPart)).thenComparing(keys::assigns);
    for (UserProgram program : unused.subList(0, Math.min(unused.size(), MAX_LISTED_PROGRAMS))) {
      String part = Collections.min(discovery.possiblePartsOf(program), bestFirst);
      lines.add("  " + savedKeys.toOverridingLine(part, program));
    }
    if (unused.size() > MAX_LISTED_PROGRAMS) {
      lines.add("  and more");
    }
  }
}

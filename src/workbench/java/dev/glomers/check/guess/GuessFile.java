package dev.glomers.check.guess;

import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.text.Sha256;
import dev.glomers.support.text.TextFiles;
import java.io.IOException;
import java.util.Optional;

/**
 * A {@link ProjectFile} that holds nothing but guesses, so that a check may replace it. Its first
 * line has a checksum of the others. Any edit therefore turns it into the user's file.
 */
final class GuessFile {
  private static final String HEADER =
      """
      # Tells glomers check which program solves which part. You may edit this file.
      # A key such as 3.go applies to a whole challenge, and 3d.go to one part.
      # A part without a key uses the program of the part before it.
      """;

  private GuessFile() {}

  /** Returns whether a text is that of a file of guesses. */
  static boolean isGenerated(String text) {
    String unixText = text.replace("\r\n", "\n");
    return unixText.equals(withChecksum(unixText.substring(unixText.indexOf('\n') + 1)));
  }

  private static String withChecksum(String body) {
    return "# Each check guesses these lines anew, until you edit the file (checksum %.8s).\n%s"
        .formatted(Sha256.of(body), body);
  }

  /** Returns whether the user has written or edited a file that has just been read. */
  static boolean isUsers(ProjectFile file) {
    return ProjectFile.existsIn(file.root()) && !isGenerated(file.text());
  }

  /** Returns a file if it is the user's, and otherwise a file without keys. */
  static ProjectFile withoutGuesses(ProjectFile file) {
    return isUsers(file) ? file : file.withText(HEADER);
  }

  /** Returns the program that a command line has named. No other guess lacks a part's number. */
  static Optional<UserProgram> namedProgramOf(ProjectFile file) {
    return isUsers(file) ? Optional.empty() : file.programOfAllParts();
  }

  /** Writes guesses unless the file on disk is the user's. Returns whether that file changed. */
  static boolean save(ProjectFile guesses) throws IOException {
    String text = withChecksum(guesses.text());
    ProjectFile onDisk = ProjectFile.read(guesses.root());
    boolean replaces = !isUsers(onDisk) && !onDisk.text().equals(text);
    if (replaces) {
      TextFiles.replace(guesses.root().resolve(ProjectFile.NAME), text);
    }
    return replaces;
  }
}

package dev.glomers.guest.process;

import dev.glomers.support.cleanup.CleanupScope;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says where the nodes of one cluster keep their files. */
public enum NodeDirectories {
  /**
   * The nodes start in the system's temporary directory, as they do under Maelstrom. If the user
   * has exported a data directory, the nodes' files stay there after the run.
   */
  SHARED,

  /**
   * The nodes start in a new directory, which is also their {@code TMPDIR}. They meet no file of an
   * earlier cluster, or of a cluster that runs at the same time, and they leave no file behind.
   */
  PRIVATE;

  private static final String DATA_VARIABLE = "GLOMERS_DATA_DIR";

  private static final Pattern MISSING_FILE =
      Pattern.compile("(?i)no such file|not found|can't cd|cannot find module|access jarfile");

  /** Creates the directories in a scope, and makes the command of a node use them. */
  public void applyTo(ProcessBuilder node, CleanupScope scope) throws IOException {
    if (this == PRIVATE) {
      Path directory = scope.newDirectory();
      node.directory(directory.toFile()).environment().put("TMPDIR", directory.toString());
    } else {
      node.directory(CleanupScope.systemDirectory().toFile());
    }
    // The data directory is always new. The user's own value only chooses its place.
    String chosen = node.environment().getOrDefault(DATA_VARIABLE, "");
    Path parent =
        chosen.isEmpty() ? CleanupScope.systemDirectory() : Path.of(chosen).toAbsolutePath();
    if (!Files.isDirectory(parent)) {
      Files.createDirectories(parent);
    }
    boolean keepsFiles = this == SHARED && !chosen.isEmpty();
    Path data = keepsFiles ? createNumberedDirectory(parent) : scope.newDirectoryIn(parent);
    node.environment().put(DATA_VARIABLE, data.toString());
  }

  /** Returns whether a bean has created a journal of the default durability for a node. */
  static boolean hasTemporaryJournal(ProcessBuilder command, String node) {
    File directory = new File(command.environment().getOrDefault(DATA_VARIABLE, ""));
    String[] journals =
        directory.list((unused, name) -> name.startsWith(node + "@") && name.endsWith(".journal"));
    return journals != null && journals.length > 0;
  }

  /**
   * Returns whether an error says that its last path is missing from the node's working directory,
   * although that path exists in our own working directory or beside the node's program.
   */
  static boolean missedProjectFile(ProcessBuilder node, String error) {
    // Python, Node.js and bash make a relative path absolute. On a Mac, it then begins with
    // /private.
    String start = "(?<!\\w)(/private)?" + Pattern.quote(node.directory().getPath()) + "/";
    String withoutSourceLines = error.replaceAll("\\S+:\\d+", "");
    File program = new File(node.command().get(0)).getParentFile();
    return MISSING_FILE.matcher(error).find()
        && Stream.of(withoutSourceLines.replaceAll(start, " ./").split("[\\s'\":,]+", -1))
            .filter(word -> word.matches(".*[./]\\w.*"))
            .reduce((earlier, later) -> later)
            .filter(path -> !path.startsWith("/") && !new File(node.directory(), path).exists())
            .filter(path -> new File(path).exists() || new File(program, path).exists())
            .isPresent();
  }

  private static Path createNumberedDirectory(Path parent) throws IOException {
    int number = 1;
    while (true) {
      try {
        return Files.createDirectory(parent.resolve("run-" + number));
      } catch (FileAlreadyExistsException taken) {
        number++;
      }
    }
  }
}

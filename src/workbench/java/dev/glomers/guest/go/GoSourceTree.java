package dev.glomers.guest.go;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the files that a module from {@link GoCompiler} names. That build records each file under
 * the path of its Go module instead of its directory, so that its hash is the same everywhere.
 *
 * @param directoriesByPrefix the directory for which each beginning of a recorded path stands
 */
public record GoSourceTree(Map<String, Path> directoriesByPrefix) {
  /** The tree of a program that the user has built, whose paths stay as they are. */
  public static final GoSourceTree UNKNOWN = new GoSourceTree(Map.of());

  private static final Pattern MODULE_DIRECTIVE =
      Pattern.compile("(?m)^\\s*module\\s+\"?([^\\s\"]+)");

  /** Returns the tree of a package's directory, or of its only file. */
  public static GoSourceTree of(Path source) throws IOException {
    Path absolute = source.toAbsolutePath().normalize();
    Map<String, Path> directories = new HashMap<>();
    if (!Files.isDirectory(absolute)) {
      // Go records a file that was named on its command line as ./main.go.
      directories.put("./", absolute.getParent());
    }
    Path root = absolute;
    while (root != null && !Files.isRegularFile(root.resolve("go.mod"))) {
      root = root.getParent();
    }
    if (root != null) {
      String goMod = new String(Files.readAllBytes(root.resolve("go.mod")), StandardCharsets.UTF_8);
      Matcher directive = MODULE_DIRECTIVE.matcher(goMod);
      if (directive.find()) {
        directories.put(directive.group(1) + "/", root);
      }
    }
    return new GoSourceTree(directories);
  }

  /** Returns the whole path of a file of the user's, and any other path unchanged. */
  String locate(String recordedPath) {
    for (Map.Entry<String, Path> entry : directoriesByPrefix.entrySet()) {
      if (recordedPath.startsWith(entry.getKey())) {
        // A Go module may have the name of a standard package, such as "log".
        Path file = entry.getValue().resolve(recordedPath.substring(entry.getKey().length()));
        return Files.isRegularFile(file) ? file.toString() : recordedPath;
      }
    }
    return recordedPath;
  }
}

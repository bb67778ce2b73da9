package dev.glomers.guest.go;

import dev.glomers.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the files that a module from {@link GoCompiler} names. That build records each file under
 * the path of its Go module instead of its directory, so that its hash is the same everywhere.
 *
 * @param directoriesByPrefix the directory for which each beginning of a recorded path stands. In a
 *     prefix, {@code @} stands for any version of a module.
 */
public record GoSourceTree(Map<String, Path> directoriesByPrefix) {
  /** The tree of a program that the user has built, whose paths stay as they are. */
  public static final GoSourceTree UNKNOWN = new GoSourceTree(Map.of());

  private static final Pattern MODULE_DIRECTIVE =
      Pattern.compile("(?m)^\\s*module\\s+\"?([^\\s\"]+)");

  /** Matches a directory in a go.mod or a go.work, where only a path with spaces needs quotes. */
  private static final String DIRECTORY = "(?<directory>\"[^\"\\n]+\"|[^\\s\"()]+)";

  /** Matches a replace directive, or a line in a block of them, whose target is a directory. */
  private static final Pattern LOCAL_REPLACEMENT =
      Pattern.compile(
          "(?m)^\\h*(?:replace\\h+)?\"?(?<module>[^\\s\"]+)\"?(?:\\h+v\\S+)?\\h*=>\\h*(?=\"?[./])"
              + DIRECTORY);

  /** Matches a use directive of a go.work, or a line in a block of them. */
  private static final Pattern USE_DIRECTIVE =
      Pattern.compile("(?m)^\\h*(?:use\\h+)?(?!//)" + DIRECTORY + "\\h*(//.*)?$");

  /**
   * Returns the tree of a package's directory, or of its only file. The tree includes the user's
   * other modules, which a replace directive or a workspace names.
   */
  public static GoSourceTree of(Path source) throws IOException {
    Path absolute = source.toAbsolutePath().normalize();
    Map<String, Path> directories = new HashMap<>();
    if (!Files.isDirectory(absolute)) {
      // Go records a file that was named on its command line as ./main.go.
      directories.put("./", absolute.getParent());
    }
    Optional<Path> goMod = findAbove(absolute, "go.mod");
    if (goMod.isPresent()) {
      addModules(goMod.get(), directories);
    }
    Optional<Path> goWork = findAbove(absolute, "go.work");
    if (goWork.isPresent()) {
      Matcher use = USE_DIRECTIVE.matcher(read(goWork.get()));
      while (use.find()) {
        addModules(directoryOf(use, goWork.get()).resolve("go.mod"), directories);
      }
      addModules(goWork.get(), directories);
    }
    return new GoSourceTree(directories);
  }

  private static Optional<Path> findAbove(Path start, String name) {
    return Stream.iterate(start, Objects::nonNull, Path::getParent)
        .map(directory -> directory.resolve(name))
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /** Adds the module that a file declares, and the modules that it replaces with directories. */
  private static void addModules(Path file, Map<String, Path> directories) throws IOException {
    String text = read(file);
    Matcher module = MODULE_DIRECTIVE.matcher(text);
    if (module.find()) {
      directories.put(module.group(1) + "/", file.resolveSibling(""));
    }
    Matcher replacement = LOCAL_REPLACEMENT.matcher(text);
    while (replacement.find()) {
      directories.put(replacement.group("module") + "@/", directoryOf(replacement, file));
    }
  }

  private static Path directoryOf(Matcher directive, Path file) {
    return file.resolveSibling(directive.group("directory").replace("\"", "")).normalize();
  }

  private static String read(Path file) throws IOException {
    return Files.isReadable(file) ? TextFiles.decode(Files.readAllBytes(file)) : "";
  }

  /** Returns the whole path of a file of the user's, and any other path unchanged. */
  String locate(String recordedPath) {
    String path = recordedPath.replaceFirst("@v[^/]+", "@");
    return directoriesByPrefix.entrySet().stream()
        .filter(entry -> path.startsWith(entry.getKey()))
        .map(entry -> entry.getValue().resolve(path.substring(entry.getKey().length())))
        // A Go module may have the name of a standard package, such as "log".
        .filter(Files::isRegularFile)
        .map(Path::toString)
        .findFirst()
        .orElse(recordedPath);
  }
}

package dev.glomers.session.project;

import dev.glomers.support.error.UserError;
import dev.glomers.support.files.FileSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the files of a project. Only the {@link #inputs} decide whether a pass still holds. The
 * {@link #sources} are an estimate, which serves to find programs and to notice saves.
 */
public final class ProjectFiles {
  /** The records of Git, of Python and of Glomers, which change although no program does. */
  private static final Set<String> RECORDS =
      Set.of(".git", "__pycache__", CacheDirectory.NAME, ProjectFile.NAME);

  /** The directories that hold what tools have built or downloaded. */
  private static final Set<String> GENERATED_DIRECTORIES =
      Set.of(
          "__pycache__", "build", "dist", "node_modules", "obj", "out", "target", "vendor", "venv");

  /** Matches the names of hidden files, notes, logs, and the temporary files of editors. */
  private static final Pattern INCIDENTAL = Pattern.compile("[.#].*|.*([.](md|log)|~)");

  private static final int MAX_SOURCES = 20_000;

  private ProjectFiles() {}

  /** Lists all files at or below some paths that a program could read. */
  public static FileSnapshot inputs(List<Path> tops) throws IOException {
    return FileSnapshot.of(tops, path -> RECORDS.contains(nameOf(path)) || isRun(path));
  }

  /** Lists the files that tools have probably built or downloaded. */
  public static FileSnapshot products(Path root) throws IOException {
    FileSnapshot files = FileSnapshot.of(List.of(root), ProjectFiles::isIncidental);
    files.stamps().keySet().removeAll(sources(root, List.of()).stamps().keySet());
    return files;
  }

  /**
   * Lists the files of a project that are probably source code, and those that some programs name.
   *
   * @throws UserError if the directory is too large to be a project
   */
  public static FileSnapshot sources(Path root, List<ProgramSettings> programs) throws IOException {
    List<Path> tops = new ArrayList<>(List.of(root));
    List<Path> products = new ArrayList<>();
    for (ProgramSettings program : programs) {
      List<Path> named = program.buildCommand().isEmpty() ? tops : products;
      program.program().ifPresent(each -> named.add(each.path().toAbsolutePath().normalize()));
      program.pathsInArguments().stream().filter(Files::isRegularFile).forEach(named::add);
    }
    // A script that a program with a build names may be source, but an executable is not.
    products.removeIf(path -> FileSnapshot.readStart(path).indexOf(0) < 0);
    AtomicInteger count = new AtomicInteger();
    return FileSnapshot.of(
        tops.stream().distinct().toList(),
        path -> {
          if (isIncidental(path) || isGenerated(path) || isOfMaelstrom(path)) {
            return true;
          }
          UserError.throwUnless(
              count.incrementAndGet() <= MAX_SOURCES,
              "%s has more than %d files, which are too many to search: name your program with --go, --cargo or --bin"
                  .formatted(root, MAX_SOURCES));
          return products.contains(path);
        });
  }

  /** Lists the files that belong in a copy of a project. Secrets and products stay behind. */
  public static FileSnapshot filesToCopy(Path root) throws IOException {
    return FileSnapshot.of(
        List.of(root),
        path ->
            nameOf(path).matches("[.](git|env.*|.*cache)|.*[.]log")
                || Files.exists(path.resolve("pyvenv.cfg"))
                || isRun(path)
                || isGenerated(path)
                || isOfMaelstrom(path));
  }

  private static boolean isIncidental(Path path) {
    return INCIDENTAL.matcher(nameOf(path)).matches() || isRun(path);
  }

  /** Returns whether a path leads to a run that Maelstrom or {@code glomers test} has stored. */
  private static boolean isRun(Path path) {
    try {
      return Files.isDirectory(path.resolve("node-logs"))
          && nameOf(path.toRealPath()).matches("\\d{8}T\\d{6}.*");
    } catch (IOException deleted) {
      return false;
    }
  }

  /** A package may well be named {@code build}, and an environment of Python may have any name. */
  private static boolean isGenerated(Path path) {
    if (!GENERATED_DIRECTORIES.contains(nameOf(path))) {
      return nameOf(path).matches(".*[.](o|class|jar)|site-packages")
          || Files.exists(path.resolve("conda-meta"));
    }
    String[] sources = path.toFile().list((parent, name) -> name.matches(".*[.](go|rs|java|kt)"));
    return sources != null && sources.length == 0;
  }

  /** Many repositories contain Maelstrom, in a directory of its own or unpacked into the root. */
  private static boolean isOfMaelstrom(Path path) {
    Path home = path.endsWith("demo") ? path.resolveSibling("") : path;
    return Files.isDirectory(home.resolve("demo"))
        && Stream.of("doc", "lib/maelstrom.jar", "maelstrom")
            .anyMatch(name -> Files.exists(home.resolve(name)));
  }

  public static String nameOf(Path path) {
    return String.valueOf(path.getFileName());
  }
}

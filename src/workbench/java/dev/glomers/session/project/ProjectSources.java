package dev.glomers.session.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a project that may be source code, at one point in time. The list is an estimate: a
 * program can read any file, so an unchanged list does not prove that the program is unchanged.
 */
public final class ProjectSources {
  /**
   * The first line of {@code glomers check --watch}. A file that contains it is a copy of that
   * command's output, such as {@code tee} writes, and is no source.
   */
  public static final String WATCH_BANNER = "Glomers checks your project after each save.";

  /** The directories that hold what tools have built, downloaded or recorded. */
  private static final Set<String> GENERATED_DIRECTORIES =
      Set.of(
          "__pycache__", "build", "dist", "node_modules", "obj", "out", "target", "vendor", "venv");

  /** Matches the names of notes, logs, compiled code, and the temporary files of editors. */
  private static final Pattern IRRELEVANT_FILE =
      Pattern.compile("[.#].*|.*([.](md|log|o|class|jar)|~)");

  private static final int MAX_FILES = 20_000;

  /** A larger file is hardly source, and its size and time stand in for the rest of its content. */
  private static final int MAX_READ_BYTES = 1 << 20;

  private final SortedMap<Path, Stamp> stamps = new TreeMap<>();

  /** The attributes of a file that tell of a change without reading the file. */
  private record Stamp(long size, FileTime modified, boolean isExecutable) {}

  private ProjectSources() {}

  /**
   * Lists the files below a directory, and the files that some programs name beyond those.
   *
   * @throws UserError if the directory is too large to be a project
   */
  public static ProjectSources scan(Path root, List<ProgramSettings> programs) throws IOException {
    ProjectSources sources = new ProjectSources();
    sources.addTree(root);
    for (ProgramSettings settings : programs) {
      for (Path path : settings.program().map(ProjectSources::pathsNamedBy).orElse(List.of())) {
        if (!settings.buildCommand().isEmpty()) {
          // The executable that a build writes must not look like a save.
          sources.stamps.keySet().removeIf(file -> file.equals(path) && isBinary(file));
        } else if (sources.files().stream().noneMatch(file -> file.startsWith(path))) {
          sources.addTree(path);
        }
      }
    }
    return sources;
  }

  private static List<Path> pathsNamedBy(UserProgram program) {
    Stream<Path> arguments =
        program.arguments().stream().map(Path::of).filter(Files::isRegularFile);
    return Stream.concat(Stream.of(program.path()), arguments)
        .map(path -> path.toAbsolutePath().normalize())
        .toList();
  }

  private static boolean isBinary(Path file) {
    return readStart(file).indexOf(0) >= 0;
  }

  private void addTree(Path top) throws IOException {
    Files.walkFileTree(
        top,
        EnumSet.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes unused) {
            return !directory.equals(top) && holdsNoSource(directory)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            boolean isRelevant =
                file.equals(top) || !IRRELEVANT_FILE.matcher(nameOf(file)).matches();
            if (attributes.isRegularFile() && isRelevant) {
              stamps.put(
                  file,
                  new Stamp(
                      attributes.size(), attributes.lastModifiedTime(), Files.isExecutable(file)));
            }
            UserError.throwUnless(
                stamps.size() <= MAX_FILES,
                "%s has more than %d files: run glomers check in your project's own directory"
                    .formatted(top, MAX_FILES));
            return FileVisitResult.CONTINUE;
          }

          /** An editor may replace a file during the scan, and a link may lead nowhere. */
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException unused) {
            return FileVisitResult.CONTINUE;
          }
        });
  }

  /** Many repositories contain Maelstrom with its demo nodes, or the results of its runs. */
  private static boolean holdsNoSource(Path directory) {
    String name = nameOf(directory);
    boolean isGenerated = GENERATED_DIRECTORIES.contains(name) && !hasSourceFile(directory);
    boolean isMaelstrom =
        Files.isDirectory(directory.resolve("demo")) && Files.isDirectory(directory.resolve("doc"));
    boolean isStore = Files.isSymbolicLink(directory.resolve("latest"));
    return name.startsWith(".") || isGenerated || isMaelstrom || isStore;
  }

  /** A package may well have a name such as {@code build}. */
  private static boolean hasSourceFile(Path directory) {
    String[] names =
        directory.toFile().list((parent, name) -> name.matches(".*[.](go|rs|java|kt)"));
    return names != null && names.length > 0;
  }

  static String nameOf(Path path) {
    return String.valueOf(path.getFileName());
  }

  /** Returns the absolute paths of the files, in alphabetical order. */
  public List<Path> files() {
    return List.copyOf(stamps.keySet());
  }

  /** Returns the files that have been added, removed or written since an earlier scan. */
  public List<Path> touchedSince(ProjectSources earlier) {
    return Stream.concat(stamps.keySet().stream(), earlier.stamps.keySet().stream())
        .distinct()
        .filter(file -> !Objects.equals(stamps.get(file), earlier.stamps.get(file)))
        .toList();
  }

  /**
   * Returns a hash of a file's present content and permission. Returns empty if the file is not in
   * this list, if it is empty, or if it turns out to be a copy of our own output.
   */
  public Optional<String> hashOf(Path file) {
    Stamp stamp = stamps.get(file);
    if (stamp == null || stamp.size() == 0) {
      return Optional.empty();
    }
    byte[] start = readStartAsBytes(file);
    if (new String(start, UTF_8).contains(WATCH_BANNER)) {
      return Optional.empty();
    }
    boolean isWhole = start.length == stamp.size();
    return Optional.of(Sha256.of(start) + (isWhole ? stamp.isExecutable() : stamp));
  }

  /** Returns the first megabyte of a file, or an empty text if the file cannot be read. */
  public static String readStart(Path file) {
    return new String(readStartAsBytes(file), UTF_8);
  }

  private static byte[] readStartAsBytes(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(MAX_READ_BYTES);
    } catch (IOException unreadable) {
      return new byte[0];
    }
  }
}

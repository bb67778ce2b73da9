package dev.glomers.session.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a project that may be source code. */
public final class ProjectSources {
  /** The directories that hold what tools have built, downloaded or recorded. */
  private static final Set<String> GENERATED_DIRECTORIES =
      Set.of(
          "__pycache__", "build", "dist", "node_modules", "obj", "out", "target", "vendor", "venv");

  /** Matches the names of notes, logs, compiled code, and the temporary files of editors. */
  private static final Pattern IRRELEVANT_FILE =
      Pattern.compile("[.#].*|.*([.](md|log|o|class|jar)|~)");

  private static final int MAX_FILES = 20_000;

  /** A larger file is hardly source, and its size and time stand in for its content. */
  private static final long MAX_HASHED_BYTES = 1 << 20;

  /** The size and time of each file. A save changes at least the time. */
  private final SortedMap<Path, Stamp> stamps = new TreeMap<>();

  private record Stamp(long size, FileTime modified) {}

  private ProjectSources() {}

  /** Returns a list without any file. */
  public static ProjectSources none() {
    return new ProjectSources();
  }

  /**
   * Lists the files below a directory, and the files that some programs name outside of those.
   *
   * @throws UserError if the directory is too large to be a project
   */
  public static ProjectSources scan(Path root, List<ProjectProgram> programs) throws IOException {
    ProjectSources sources = new ProjectSources();
    sources.addTree(root);
    for (ProjectProgram each : programs) {
      for (Path path : pathsNamedBy(each.program())) {
        if (!each.build().isEmpty()) {
          // A build must not look like a save, but a script that starts the product is source.
          sources.stamps.keySet().removeIf(file -> file.equals(path) && !isScript(file));
        } else if (!path.startsWith(root) || Files.isRegularFile(path)) {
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

  private static boolean isScript(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(2), UTF_8).equals("#!");
    } catch (IOException unreadable) {
      return false;
    }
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
              stamps.put(file, new Stamp(attributes.size(), attributes.lastModifiedTime()));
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
    boolean isMaelstrom =
        Files.isDirectory(directory.resolve("demo")) && Files.isDirectory(directory.resolve("doc"));
    boolean isStore = Files.exists(directory.resolve("latest"), LinkOption.NOFOLLOW_LINKS);
    String name = nameOf(directory);
    return name.startsWith(".") || GENERATED_DIRECTORIES.contains(name) || isMaelstrom || isStore;
  }

  private static String nameOf(Path path) {
    return String.valueOf(path.getFileName());
  }

  /** Returns the absolute paths of the files, in alphabetical order. */
  public List<Path> files() {
    return List.copyOf(stamps.keySet());
  }

  /** Returns whether a file has been added, removed or saved between two scans. */
  public boolean differsFrom(ProjectSources other) {
    return !stamps.equals(other.stamps);
  }

  /**
   * Returns a hash of a program's settings, and of all files that the program may be built from.
   * Those are the project's files, except the files that other programs own. A script can import
   * another script, however, so such a file still counts if the program's own file mentions it.
   */
  public String hashFor(ProjectProgram program, ProjectFile project) {
    List<ProjectProgram> allPrograms = project.programs();
    StringBuilder summary = new StringBuilder(program.build());
    String ownText = textOfOwnFile(program);
    UserProgram node = program.program();
    summary.append(project.root().relativize(node.path().toAbsolutePath().normalize()));
    summary.append(node.binary()).append(node.arguments());
    stamps.forEach(
        (file, stamp) -> {
          boolean isOwned = program.owns(file);
          boolean isShared = allPrograms.stream().noneMatch(other -> other.owns(file));
          boolean isImported = ownText.contains(nameOf(file).replaceFirst("[.]\\w+$", ""));
          if (!file.endsWith(ProjectFile.NAME) && (isOwned || isShared || isImported)) {
            summary.append(project.root().relativize(file)).append(isOwned);
            summary.append(hashOf(file, stamp));
          }
        });
    return WasmModule.sha256Of(summary.toString().getBytes(UTF_8));
  }

  /** Returns an empty text for a Go or Rust program, which cannot import another program. */
  private static String textOfOwnFile(ProjectProgram program) {
    try {
      boolean isText =
          !program.program().isSource() && Files.size(program.ownPath()) <= MAX_HASHED_BYTES;
      return isText ? new String(Files.readAllBytes(program.ownPath()), UTF_8) : "";
    } catch (IOException notAFile) {
      return "";
    }
  }

  private static String hashOf(Path file, Stamp stamp) {
    try {
      return stamp.size() > MAX_HASHED_BYTES
          ? stamp.toString()
          : WasmModule.sha256Of(Files.readAllBytes(file));
    } catch (IOException unreadable) {
      return stamp.toString();
    }
  }
}

package dev.glomers.explanation;

import dev.glomers.support.index.ApplicationClasses;
import dev.glomers.support.text.TextFiles;
import dev.glomers.workload.evidence.SourceLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the text of the source lines that an explanation cites. A node's program supplies the
 * paths, so only files with the extension of Go, Rust or Java source are read.
 */
public final class SourceFiles {
  private SourceFiles() {}

  /** Returns the text of a line, or empty if its file is not on this machine. */
  public static Optional<String> read(SourceLine line) {
    return read(line, ApplicationClasses.installation().project());
  }

  /** Does the same, and looks for a Java file in the given Maven project. */
  static Optional<String> read(SourceLine line, Path project) {
    try {
      Optional<Path> file = find(line.path(), project);
      if (file.isEmpty() || line.number() < 1) {
        return Optional.empty();
      }
      return TextFiles.read(file.get()).lines().skip(line.number() - 1L).findFirst();
    } catch (IOException | UncheckedIOException | InvalidPathException notAtHand) {
      return Optional.empty();
    }
  }

  private static Optional<Path> find(String path, Path project) throws IOException {
    if (path.endsWith(".go") || path.endsWith(".rs")) {
      return Optional.of(Path.of(path)).filter(Files::isRegularFile);
    }
    if (!path.endsWith(".java")) {
      return Optional.empty();
    }
    // The source sets are src/main, src/test and any that the project adds, such as src/fixtures.
    try (Stream<Path> sourceSets = Files.list(project.resolve("src"))) {
      return sourceSets
          .sorted()
          .map(sourceSet -> sourceSet.resolve("java").resolve(path))
          .filter(Files::isRegularFile)
          .findFirst();
    }
  }
}

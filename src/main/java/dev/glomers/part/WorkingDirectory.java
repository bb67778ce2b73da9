package dev.glomers.part;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the configuration files in the working directory apply, and tells the user about
 * them, so that a forgotten file never changes a run silently.
 */
final class WorkingDirectory {
  private WorkingDirectory() {}

  /**
   * Returns the directory if it has configuration files that apply in addition to the project's,
   * and null otherwise. The files in the system's temporary directory never apply: Maelstrom starts
   * its nodes there, and any program or user can write there.
   */
  static @Nullable Path ifConfigured(Path directory, Installation installation) {
    // Most processes stop at this test, which lists no directory.
    if (!Files.exists(directory.resolve("config")) && !Files.exists(directory.resolve(".env"))) {
      return null;
    }
    if (isSame(directory, installation.project())) {
      return null;
    }
    List<Path> files = ConfigFiles.filesIn(directory);
    if (files.isEmpty()) {
      return null;
    }
    if (isSame(directory, Path.of(System.getProperty("java.io.tmpdir")))) {
      Notices.printOnce(
          "ignored %s, because the temporary directory belongs to no project"
              .formatted(describe(files)));
      return null;
    }
    Notices.printOnce(
        "also reading %s from the working directory; glomers config <part> shows the effect"
            .formatted(describe(files)));
    return directory;
  }

  /** Names the files, with one entry for a directory that has several. */
  private static String describe(List<Path> files) {
    return files.stream()
        .map(file -> files.size() > 2 && !file.endsWith(".env") ? file.getParent() : file)
        .map(String::valueOf)
        .distinct()
        .collect(Collectors.joining(" and "));
  }

  private static boolean isSame(Path first, Path second) {
    try {
      return Files.isSameFile(first, second);
    } catch (IOException e) {
      // A directory that does not exist is not the same as one that does.
      return false;
    }
  }
}

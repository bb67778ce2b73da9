package dev.glomers.config.source;

import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides which configuration files in the working directory apply. */
final class WorkingDirectory {
  private WorkingDirectory() {}

  /**
   * Returns the files that apply in addition to those of the project and of the user's directory of
   * parts. The files in the system's temporary directory never apply: Maelstrom starts its nodes
   * there, and any program or user can write there. Glomers' own files never apply to a project
   * that it builds.
   */
  static List<Path> configFiles(
      Path directory, Installation installation, @Nullable Path userDirectory) {
    Path config = directory.resolve("config");
    Path envFile = directory.resolve(FileNames.ENV);
    // Most processes stop at this test, which lists no directory.
    if ((!Files.exists(config) && !Files.exists(envFile))
        || isSame(directory, installation.project())
        || isSame(directory, Installation.find().project())) {
      return List.of();
    }
    List<Path> files = new ArrayList<>(List.of(envFile));
    if (userDirectory == null || !isSame(config, userDirectory)) {
      files.addAll(FileNames.filesIn(config));
    }
    files.removeIf(file -> !Files.isRegularFile(file));
    if (!files.isEmpty() && isSame(directory, Path.of(System.getProperty("java.io.tmpdir")))) {
      Notice.printOnce(
          "ignored %s, because the temporary directory belongs to no project"
              .formatted(describe(files)));
      return List.of();
    }
    return List.copyOf(files);
  }

  /** Names the files, with one entry for a directory that has several. */
  static String describe(List<Path> files) {
    return files.stream()
        .map(file -> files.size() > 2 && !file.endsWith(FileNames.ENV) ? file.getParent() : file)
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

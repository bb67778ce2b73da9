package dev.glomers.support.installation;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up commands in the directories of the variable {@code PATH}, as a shell does. */
public final class CommandPath {
  private CommandPath() {}

  /** Returns the executable of a command. A name that includes a directory is never looked up. */
  public static Optional<Path> find(Path name) {
    if (name.getParent() != null) {
      return Optional.empty();
    }
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(directory -> Path.of(directory).resolve(name))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }
}

package dev.glomers.maelstrom;

import dev.glomers.processes.UserEnvironment;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An installed Maelstrom. Its results go to {@code store/} in the working directory. */
public record Maelstrom(Path script) {
  private static final String NAME = "maelstrom";

  /**
   * Finds the script, or its directory, where the user says, where the variable {@code MAELSTROM}
   * says, or on the path.
   */
  public static Optional<Maelstrom> find(Optional<Path> given, Map<String, String> environment) {
    Optional<Path> variable = Optional.ofNullable(environment.get("MAELSTROM")).map(Path::of);
    Optional<Path> named = given.or(() -> variable);
    return (named.isPresent() ? named.stream() : path(environment))
        .map(place -> Files.isDirectory(place) ? place.resolve(NAME) : place)
        .filter(script -> Files.isRegularFile(script) && Files.isExecutable(script))
        .findFirst()
        .map(script -> new Maelstrom(script.toAbsolutePath()));
  }

  private static Stream<Path> path(Map<String, String> environment) {
    return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, NAME));
  }

  public MaelstromRun test(List<String> flags) throws IOException {
    return new MaelstromRun(command("test", flags));
  }

  /** Runs {@code maelstrom serve}, the web page of all results, until it is interrupted. */
  public int serve(List<String> flags) throws IOException, InterruptedException {
    MaelstromRun.killAtExit();
    return command("serve", flags).inheritIO().start().waitFor();
  }

  private ProcessBuilder command(String name, List<String> flags) {
    List<String> words = Stream.concat(Stream.of(script.toString(), name), flags.stream()).toList();
    return UserEnvironment.restore(new ProcessBuilder(words));
  }
}

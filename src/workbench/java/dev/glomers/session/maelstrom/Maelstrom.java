package dev.glomers.session.maelstrom;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.EscapeSequences;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * An installation of Maelstrom on this machine. Maelstrom writes the results of its tests to {@code
 * store/} in the working directory.
 *
 * @param script the absolute path of Maelstrom's start script
 */
public record Maelstrom(Path script) {
  private static final String SCRIPT_NAME = "maelstrom";

  /**
   * Locates Maelstrom. The search uses the explicit location if there is one, otherwise the
   * environment variable {@code MAELSTROM} if it is set, and otherwise the {@code PATH}. A location
   * may be the start script or its directory.
   *
   * @throws UserError if Maelstrom is not installed; the message says how to install it
   */
  public static Maelstrom require(Optional<Path> explicitLocation) {
    Optional<Path> fromVariable = Optional.ofNullable(System.getenv("MAELSTROM")).map(Path::of);
    Optional<Path> configured = explicitLocation.or(() -> fromVariable);
    Stream<Path> candidates = configured.isPresent() ? configured.stream() : candidatesOnPath();
    return candidates
        .map(location -> Files.isDirectory(location) ? location.resolve(SCRIPT_NAME) : location)
        .filter(script -> Files.isRegularFile(script) && Files.isExecutable(script))
        .findFirst()
        .map(script -> new Maelstrom(script.toAbsolutePath()))
        .orElseThrow(
            () ->
                new UserError(
                    "Maelstrom was not found: unpack release 0.2.4 from"
                        + " https://github.com/jepsen-io/maelstrom/releases/tag/v0.2.4 and name it"
                        + " with --maelstrom or the variable MAELSTROM, or put it on the PATH;"
                        + " glomers simulate works without Maelstrom"));
  }

  private static Stream<Path> candidatesOnPath() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, SCRIPT_NAME));
  }

  /**
   * Runs {@code maelstrom test}, passes on each line of its output, and returns its exit status.
   */
  int test(List<String> flags, Consumer<String> output) throws IOException, InterruptedException {
    try (CleanupScope scope = CleanupScope.open()) {
      Process process = scope.startTool(processBuilder("test", flags).redirectErrorStream(true));
      try (var reader = process.inputReader()) {
        reader.lines().map(EscapeSequences::removeFrom).forEach(output);
      } catch (UncheckedIOException e) {
        // Killing the process closes its output, and then there is nothing left to read.
      }
      return process.waitFor();
    }
  }

  /**
   * Runs {@code maelstrom serve}, Maelstrom's web server for browsing stored results. Blocks until
   * that server exits, and returns its exit status.
   */
  public int serve(List<String> flags) throws IOException, InterruptedException {
    try (CleanupScope scope = CleanupScope.open()) {
      return scope.startTool(processBuilder("serve", flags).inheritIO()).waitFor();
    }
  }

  private ProcessBuilder processBuilder(String subcommand, List<String> flags) {
    List<String> commandLine =
        Stream.concat(Stream.of(script.toString(), subcommand), flags.stream()).toList();
    return UserEnvironment.restore(new ProcessBuilder(commandLine));
  }
}

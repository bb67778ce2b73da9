package dev.glomers.cli;

import dev.glomers.support.error.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name the files to which a run is written: its report, trace and history. */
final class OutputOptions {
  @Option(
      names = "--report",
      paramLabel = "<file>",
      description = "Write an HTML report that shows the run in the visualizer.")
  @Nullable Path report;

  @Option(
      names = "--trace",
      paramLabel = "<file>",
      description = "Write every message, operation and fault of the run as JSON lines.")
  @Nullable Path trace;

  @Option(
      names = "--history",
      paramLabel = "<file>",
      description =
          "Write the clients' history in Jepsen's EDN format, for Elle, Knossos and"
              + " Jepsen's checkers.")
  @Nullable Path history;

  /** Returns the files that the user asked for. */
  List<Path> files() {
    return Stream.of(trace, report, history).filter(Objects::nonNull).toList();
  }

  /** Checks the paths before any test runs, so that a typo does not waste a long run. */
  void validate() {
    for (Path file : files()) {
      Path directory = file.toAbsolutePath().resolveSibling("");
      UserError.throwUnless(Files.isDirectory(directory), "no such directory: " + directory);
      UserError.throwUnless(file.getFileName() != null, "not a file name: " + file);
    }
  }
}

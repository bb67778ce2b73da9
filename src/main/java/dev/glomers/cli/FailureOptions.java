package dev.glomers.cli;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code glomers simulate} that shrink, save and replay a failed run. */
final class FailureOptions {
  @Option(
      names = "--shrink",
      paramLabel = "<time>",
      converter = TimeConverter.class,
      defaultValue = "60s",
      description =
          "How long to search for a smaller version of the first failed run, with fewer faults,"
              + " operations and nodes, that fails in the same way (default: ${DEFAULT-VALUE}).")
  Duration shrinkBudget;

  @Option(
      names = "--save",
      paramLabel = "<file>",
      description = "Where to save the shrunk failure, for --replay (default: a temporary file).")
  @Nullable Path saveFile;

  @Option(
      names = "--replay",
      paramLabel = "<file>",
      description = "Rerun a saved failure. The file supplies the part, the seed and the options.")
  @Nullable Path replayFile;
}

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
          "How long to search for a version of the gravest invalid run that fails in the same"
              + " way with fewer faults, operations and nodes. With 0s, nothing is shrunk or"
              + " saved. Default: ${DEFAULT-VALUE}.")
  Duration shrinkBudget;

  @Option(
      names = "--save",
      paramLabel = "<file>",
      description = "Where to save the shrunk failure, for --replay. Default: a temporary file.")
  @Nullable Path saveFile;

  @Option(
      names = "--replay",
      paramLabel = "<file>",
      description = "Rerun a saved failure. The file supplies the part, the seed and the options.")
  @Nullable Path replayFile;
}

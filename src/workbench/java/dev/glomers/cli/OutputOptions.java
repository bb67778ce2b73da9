package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.output.files.OutputFiles;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose the form of the results, and the files to which a run is written. */
@InGroup(OptionGroup.OUTPUT)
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
      description = "Write the clients' history in Jepsen's EDN format.")
  @Nullable Path history;

  @Option(
      names = "--json",
      description = "Instead of a table, print one line of JSON for each run as soon as it ends.")
  boolean json;

  OutputFiles toFiles() {
    return new OutputFiles(report, trace, history);
  }
}

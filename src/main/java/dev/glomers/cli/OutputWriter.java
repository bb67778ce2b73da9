package dev.glomers.cli;

import dev.glomers.cli.sweep.Sweep;
import dev.glomers.page.Recording;
import dev.glomers.report.JepsenHistory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.network.Trace;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the report, trace and history files that the {@link OutputOptions} request. An I/O error
 * is printed and remembered but not thrown, so that the command can still print its verdict.
 */
final class OutputWriter {
  private final OutputOptions options;
  private boolean failed;

  OutputWriter(OutputOptions options) {
    this.options = options;
  }

  /** Returns whether any requested file could not be written. */
  boolean hasFailed() {
    return failed;
  }

  /**
   * Runs a test once, and writes the requested files for that run.
   *
   * @param suffix the text to insert into each file name, before the extension
   * @param test runs the test, and sends its events to the given trace
   */
  Run runAndWrite(Sweep sweep, long seed, String suffix, Function<Trace, Run> test) {
    Recording recording = sweep.newRecording(seed);
    Trace reportTrace = options.report == null ? Trace.NONE : recording.trace();
    Run run;
    // The trace is streamed during the run, because it can be too large to keep in memory.
    try (OutputFile file = new OutputFile(options.trace, suffix)) {
      run =
          test.apply(
              file.writer()
                  .map(out -> Trace.all(reportTrace, new JsonLinesTrace(out::println)))
                  .orElse(reportTrace));
    }
    try (OutputFile file = new OutputFile(options.report, suffix)) {
      file.writer()
          .ifPresent(out -> out.print(recording.finish(run, sweep.isOfficial()).toHtmlReport()));
    }
    try (OutputFile file = new OutputFile(options.history, suffix)) {
      file.writer().ifPresent(out -> JepsenHistory.write(run.history().orElseThrow(), out));
    }
    return run;
  }

  /** An output file that the user may not have requested, and that reports its own I/O errors. */
  private final class OutputFile implements AutoCloseable {
    private @Nullable Path path;
    private @Nullable PrintWriter writer;

    OutputFile(@Nullable Path requested, String suffix) {
      if (requested == null) {
        return;
      }
      String name = requested.getFileName().toString();
      int dot = name.lastIndexOf('.');
      int stemLength = dot < 0 ? name.length() : dot;
      path =
          requested.resolveSibling(
              name.substring(0, stemLength) + suffix + name.substring(stemLength));
      try {
        writer = new PrintWriter(Files.newBufferedWriter(path));
      } catch (IOException e) {
        reportFailure(e.toString());
      }
    }

    /** Returns the writer, or empty if the file was not requested or could not be opened. */
    Optional<PrintWriter> writer() {
      return Optional.ofNullable(writer);
    }

    @Override
    public void close() {
      if (writer != null) {
        writer.close();
        if (writer.checkError()) {
          reportFailure("an I/O error left the file incomplete");
        }
      }
    }

    private void reportFailure(String reason) {
      System.err.println("glomers: cannot write " + path + ": " + reason);
      failed = true;
    }
  }
}

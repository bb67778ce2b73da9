package dev.glomers.output.files;

import dev.glomers.guest.process.ProcessPlatform;
import dev.glomers.output.diagram.SequenceDiagram;
import dev.glomers.output.page.Recording;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.store.JepsenHistory;
import dev.glomers.output.store.RunWriter;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.TestCase;
import dev.glomers.support.text.Notice;
import dev.glomers.sweep.Sweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the report, trace and history files that the {@link OutputFiles} name. An I/O error is
 * printed and remembered but not thrown, so that the command can still print its verdict. A run of
 * real processes is also added to a {@link RunArchive}.
 */
public final class OutputWriter {
  /**
   * The size of the messages in a report that the user has not asked for, in characters. Every run
   * pays for that report with time and disk space.
   */
  private static final long MAX_STORED_REPORT_LENGTH = 16_000_000;

  private final OutputFiles files;
  private final RunArchive archive;
  private boolean failed;

  /** The recordings of failed runs, whose diagrams may still be replaced by better ones. */
  private final List<FailedRecording> failedRecordings = new ArrayList<>();

  private record FailedRecording(Sweep sweep, Recording recording, Runnable rewriteFiles) {}

  public OutputWriter(OutputFiles files) {
    this(files, new RunArchive(Optional.empty()));
  }

  public OutputWriter(OutputFiles files, RunArchive archive) {
    this.files = files;
    this.archive = archive;
  }

  /** Returns whether any requested file could not be written. */
  public boolean hasFailed() {
    return failed;
  }

  /** Creates an empty recording, in which the run of a seed can be kept for the visualizer. */
  public static Recording newRecording(TestCase testCase, long seed) {
    return new Recording(testCase.part(), testCase.test(), seed, testCase.replayCommand(seed));
  }

  /** Does the same as {@link #newRecording}, for a report that the user has not asked for. */
  public static Recording newLimitedRecording(TestCase testCase, long seed) {
    Recording recording = newRecording(testCase, seed);
    recording.limitMessagesTo(MAX_STORED_REPORT_LENGTH);
    return recording;
  }

  /** Completes the recording of a run with the verdict and the command that the terminal shows. */
  public static Recording finish(Recording recording, Sweep sweep, Run run) {
    recording.setReplayCommand(sweep.testCase().replayCommand(run.seed()));
    sweep.excuse().ifPresent(recording::withholdVerdict);
    TestCase testCase = sweep.testCase();
    Figures goal = testCase.spec().program() == null ? testCase.part().goal() : Figures.NONE;
    return recording.finish(run, sweep.isOfficial(), goal);
  }

  /**
   * Runs a test once, and writes the requested files for that run.
   *
   * @param options the sweep's test, or the test that the seed has drawn in a swarm
   * @param suffix the text to insert into each file name, before the extension
   * @param test runs the test, and sends its events to the given trace
   */
  public Run runAndWrite(
      Sweep sweep, OfficialTest options, long seed, String suffix, Function<Trace, Run> test) {
    Recording recording =
        new Recording(sweep.testCase().part(), options, seed, /* replayCommand= */ "");
    Trace reportTrace = files.report() == null ? Trace.NONE : recording.trace();
    Run run = runAndWriteTrace(suffix, reportTrace, test);
    if (files.report() != null) {
      writeReport(suffix, finish(recording, sweep, run).toHtmlReport());
      updateIfFailed(sweep, run, recording, () -> writeReport(suffix, recording.toHtmlReport()));
    }
    writeHistory(suffix, run);
    return run;
  }

  /**
   * Does the same as {@link #runAndWrite} for a run of real processes, and also stores the run.
   *
   * @param platform the platform that the test runs on, which has not started any node yet
   */
  public Run runAndStore(
      Sweep sweep, long seed, String suffix, ProcessPlatform platform, Function<Trace, Run> test) {
    Optional<RunWriter> storing = archive.begin(sweep.testCase().test());
    if (storing.isEmpty()) {
      return runAndWrite(sweep, sweep.testCase().test(), seed, suffix, test);
    }
    try (RunWriter stored = storing.get()) {
      platform.filterStderr(stored::logStderr);
      Recording recording =
          files.report() == null
              ? newLimitedRecording(sweep.testCase(), seed)
              : newRecording(sweep.testCase(), seed);
      Run run = runAndWriteTrace(suffix, Trace.all(recording.trace(), stored.trace()), test);
      String report = finish(recording, sweep, run).toHtmlReport();
      writeReport(suffix, report);
      writeHistory(suffix, run);
      archive.finish(stored, run, report);
      recording.diagram().ifPresent(stored::writeDiagram);
      updateIfFailed(
          sweep,
          run,
          recording,
          () -> {
            String updated = recording.toHtmlReport();
            writeReport(suffix, updated);
            stored.replaceReport(updated);
            recording.diagram().ifPresent(stored::writeDiagram);
          });
      return run;
    }
  }

  /**
   * If a run has failed, makes {@link #replaceExplanation} update a recording of that run.
   *
   * @param rewriteFiles writes the files that were made from the recording again
   */
  public void updateIfFailed(Sweep sweep, Run run, Recording recording, Runnable rewriteFiles) {
    if (!sweep.passes(run)) {
      failedRecordings.add(new FailedRecording(sweep, recording, rewriteFiles));
    }
  }

  /**
   * Gives the reports of a sweep's failed run the explanation that the terminal shows. A report is
   * first written as soon as its run ends, so that it survives a Ctrl-C during shrinking.
   */
  public void replaceExplanation(Sweep sweep, FailureReport report) {
    SequenceDiagram diagram = new SequenceDiagram(report.title(), report.explanation());
    for (FailedRecording each : failedRecordings) {
      if (each.sweep().equals(sweep)) {
        each.recording().explain(diagram, report.isOfAnotherRun());
        each.rewriteFiles().run();
      }
    }
  }

  /** Streams the trace file during the run, because it can be too large to keep in memory. */
  private Run runAndWriteTrace(String suffix, Trace listener, Function<Trace, Run> test) {
    try (OutputFile file = new OutputFile(files.trace(), suffix)) {
      return test.apply(
          file.writer()
              .map(out -> Trace.all(listener, new JsonLinesTrace(out::println)))
              .orElse(listener));
    }
  }

  private void writeReport(String suffix, String html) {
    try (OutputFile file = new OutputFile(files.report(), suffix)) {
      file.writer().ifPresent(out -> out.print(html));
    }
  }

  private void writeHistory(String suffix, Run run) {
    try (OutputFile file = new OutputFile(files.history(), suffix)) {
      file.writer().ifPresent(out -> JepsenHistory.write(run.history().orElseThrow(), out));
    }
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
      Notice.print("cannot write " + path + ": " + reason);
      failed = true;
    }
  }
}

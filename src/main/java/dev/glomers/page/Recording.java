package dev.glomers.page;

import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Transcript;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Trace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the visualizer's events of one run in memory. A recording is either written out as an HTML
 * report, or replayed to browsers that connect to a live run. Other threads may read the stored
 * events while the run is still adding to them.
 */
public final class Recording {
  /** The events so far, each as one line of JSON. Guarded by {@code this}. */
  private final List<String> lines = new ArrayList<>();

  private final VisualizerTrace visualizerTrace = new VisualizerTrace(0, this::addLine);
  private final Transcript transcript = new Transcript();
  private final Part part;
  private String title;

  /**
   * Starts the recording of a run.
   *
   * @param replayCommand the command line that repeats the run, which the visualizer displays
   */
  public Recording(Part part, OfficialTest test, long seed, String replayCommand) {
    this.part = part;
    title = part.name() + ", seed " + seed;
    visualizerTrace.sendSetting(part, test, seed, replayCommand, /* module= */ null);
  }

  /**
   * Lowers the size, in characters, after which further messages are only counted. Operations and
   * faults are always recorded, and the report says that messages are missing.
   */
  public void limitMessagesTo(long characters) {
    visualizerTrace.setMaxStreamLength(characters);
  }

  /** Returns the listener that must be passed to the run, so that its events are recorded here. */
  public Trace trace() {
    return Trace.all(visualizerTrace, transcript);
  }

  /**
   * Adds the result of the finished run, and returns this recording.
   *
   * @param official whether the run was the unchanged official test, so that the part's performance
   *     limits apply
   */
  public Recording finish(Run run, boolean official) {
    RunSummary summary = new RunSummary(part, official, run);
    title += ": " + summary.verdict();
    visualizerTrace.sendResult(summary, transcript);
    return this;
  }

  /** Replaces the explanation of the finished run, for example by that of a shrunk run. */
  public Recording explain(Explanation explanation) {
    return this;
  }

  /** Returns a self-contained HTML file that consists of the visualizer and this run's events. */
  public String toHtmlReport() {
    byte[] eventLines = (String.join("\n", linesFrom(0)) + "\n").getBytes(StandardCharsets.UTF_8);
    return VisualizerHtml.withRecording(title, eventLines);
  }

  private synchronized boolean addLine(String line) {
    return lines.add(line);
  }

  /** Returns a copy of the recorded events, from the given zero-based index to the latest event. */
  synchronized List<String> linesFrom(int index) {
    return List.copyOf(lines.subList(index, lines.size()));
  }
}

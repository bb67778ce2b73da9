package dev.glomers.output.page;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.output.diagram.SequenceDiagram;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Trace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores the visualizer's events of one run in memory. A recording is either written out as an HTML
 * report, or replayed to browsers that connect to a live run. Other threads may read the stored
 * events while the run is still adding to them.
 */
public final class Recording {
  /** The events so far, each as one line of JSON. Guarded by {@code this}. */
  private final List<String> lines = new ArrayList<>();

  private final EventSink sink = this::addLine;
  private final VisualizerTrace visualizerTrace = new VisualizerTrace(0, sink);
  private final Transcript transcript = new Transcript();
  private final Part part;
  private String title;
  private Optional<String> excuse = Optional.empty();
  private Optional<SequenceDiagram> diagram = Optional.empty();

  /**
   * Starts the recording of a run.
   *
   * @param replayCommand the command line that repeats the run, which the visualizer displays
   */
  public Recording(Part part, OfficialTest test, long seed, String replayCommand) {
    this.part = part;
    title = RunSummary.titleOf(part, seed);
    visualizerTrace.sendSetting(
        part, test, seed, replayCommand, /* address= */ "", /* module= */ null);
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

  /** Replaces the command line that repeats the run, after the user has injected a fault. */
  public void setReplayCommand(String command) {
    sink.send(Json.of(List.of("again", 0, command)).toString());
  }

  /** Makes {@link #finish} say that the run has no verdict, and why. */
  public void withholdVerdict(String reason) {
    excuse = Optional.of(reason);
  }

  /**
   * Adds the result of the finished run, and returns this recording.
   *
   * @param official whether the run was the unchanged official test, so that the part's performance
   *     limits apply
   * @param goal the performance goals of the nodes
   */
  public Recording finish(Run run, boolean official, Figures goal) {
    RunSummary summary = new RunSummary(part, official, goal, excuse, run);
    title += ": " + summary.verdict();
    summary.drawFailure(transcript).ifPresent(own -> explain(own, /* isOfAnotherRun= */ false));
    visualizerTrace.sendResult(summary);
    return this;
  }

  /**
   * Replaces the diagram of the run's failure, and returns this recording.
   *
   * @param isOfAnotherRun whether the diagram shows another run that fails in the same way, such as
   *     the shrunk run
   */
  public Recording explain(SequenceDiagram replacement, boolean isOfAnotherRun) {
    diagram = Optional.of(replacement);
    sink.sendDiagram(replacement, isOfAnotherRun);
    return this;
  }

  /** Returns the latest diagram of the run's failure, or empty if the run has not failed. */
  public Optional<SequenceDiagram> diagram() {
    return diagram;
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

package dev.glomers.output.page;

import dev.glomers.simulation.Intervention;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Streams a test of real node processes to the visualizer while the test is running. A browser that
 * connects late first receives all earlier events of the current run. When the command starts
 * another run, all connected browsers switch to that run.
 */
public final class LiveRun implements VisualizerServer.RunSource {
  /** The interval at which each connection checks the recording for new events. */
  private static final long POLL_INTERVAL_NANOS = 50_000_000;

  /** The recording of the current run, or null before the first run starts. */
  private volatile @Nullable Recording currentRecording;

  /** Applies the user's interventions. Until a run sets a handler, interventions are discarded. */
  private volatile Consumer<Intervention> interventionHandler = ignored -> {};

  /** Makes all browsers display the run that is being written to this recording. */
  public void switchTo(Recording recording) {
    currentRecording = recording;
  }

  /** Sets the handler for the faults and requests that the user injects in the visualizer. */
  public void setInterventionHandler(Consumer<Intervention> handler) {
    interventionHandler = handler;
  }

  @Override
  public Consumer<EventSink> open(RunAddress ignored) {
    return this::streamUntilDisconnected;
  }

  private void streamUntilDisconnected(EventSink sink) {
    Recording recording = null;
    int sentCount = 0;
    while (sink.keepAlive() && !Thread.interrupted()) {
      if (recording != currentRecording) {
        recording = currentRecording;
        sentCount = 0;
      }
      List<String> newLines = recording == null ? List.of() : recording.linesFrom(sentCount);
      newLines.forEach(sink::send);
      sentCount += newLines.size();
      LockSupport.parkNanos(POLL_INTERVAL_NANOS);
    }
  }

  @Override
  public void intervene(String action) {
    // The syntax of an intervention requires a time. A live run ignores that time and applies the
    // intervention immediately.
    interventionHandler.accept(Intervention.parse("0 " + action));
  }
}

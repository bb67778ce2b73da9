package dev.glomers.session.simulate;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.CannotSimulateException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Explains a large run of Java nodes. Stack traces and the fields of beans cost many times as much
 * as the run itself, so the run records only its messages and their causes. Once the explanation
 * has chosen its few messages, a repetition records the source lines and the fields for just those.
 */
public record LargeRun(Simulation simulation, Run run, Transcript transcript) {
  /** Runs a seed without stack traces and fields. */
  public static LargeRun record(Simulation simulation, long seed) {
    Transcript transcript = new Transcript();
    Run run = simulation.withDetailsOnlyAt(timeNanos -> false).run(seed, transcript);
    return new LargeRun(simulation, run, transcript);
  }

  /** Returns the explanation, or empty if the run is valid and within the limits. */
  public Optional<Explanation> explain(Figures limits) {
    return Explainer.explain(simulation, run, transcript, limits, this::addDetails);
  }

  private void addDetails(List<RecordedMessage> shown) {
    if (shown.isEmpty()) {
      return;
    }
    List<RecordedMessage> repeated = repeatWithDetailsAt(timesOf(shown)).messages();
    for (RecordedMessage message : shown) {
      int id = (int) message.id();
      // A repetition can differ, for example if a static field has kept the first run's state.
      if (id < repeated.size() && repeated.get(id).isCopyOf(message)) {
        message.copyDetailsFrom(repeated.get(id));
      }
    }
  }

  /**
   * Returns when some messages and their causes were sent and received. The causes matter because a
   * message that the runtime sends, such as a retry, inherits the lines of an earlier event.
   */
  private NavigableSet<Long> timesOf(List<RecordedMessage> messages) {
    NavigableSet<Long> timesNanos = new TreeSet<>();
    for (RecordedMessage message : messages) {
      Optional<RecordedMessage> next = Optional.of(message);
      while (next.isPresent()) {
        timesNanos.add(next.get().sentNanos());
        timesNanos.add(next.get().arrivedNanos());
        next = causeOf(next.get());
      }
    }
    timesNanos.remove(RecordedMessage.NEVER);
    return timesNanos;
  }

  private Optional<RecordedMessage> causeOf(RecordedMessage message) {
    long id = message.request().map(RecordedMessage::id).orElse(message.origin().causeId());
    return id < 0 ? Optional.empty() : Optional.of(transcript.messages().get((int) id));
  }

  private Transcript repeatWithDetailsAt(NavigableSet<Long> timesNanos) {
    Transcript repeated = Transcript.withFields();
    Trace endAfterLastTime =
        new Trace() {
          @Override
          public void delivered(long timeNanos, Packet packet) {
            if (timeNanos > timesNanos.last()) {
              throw new CannotSimulateException("the rest of the run is not needed");
            }
          }
        };
    try {
      simulation
          .withDetailsOnlyAt(timesNanos::contains)
          .run(run.seed(), Trace.all(repeated, endAfterLastTime));
    } catch (CannotSimulateException ended) {
      // The first run has given the verdict, and the transcript keeps the messages up to here.
    }
    return repeated;
  }
}

package dev.glomers.simulation.check;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.workload.evidence.CommonAnomalies;
import dev.glomers.workload.evidence.FailedOperation;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Counts the requests that got no reply although their node was running.
 *
 * <p>Maelstrom tolerates such timeouts, so they leave a run valid, and are only one of its figures.
 * {@code glomers check} turns that figure into a weakness.
 */
public final class Timeouts {
  /** The name of the figure. A run without timeouts does not have the figure. */
  public static final String FIGURE = "timeouts";

  private Timeouts() {}

  /** Returns the {@link #FIGURE} of a history, or no figure if no request timed out. */
  static Map<String, Number> toFigures(History history) {
    long count = timeoutsAtRunningNodes(history).count();
    return count == 0 ? Map.of() : Map.of(FIGURE, count);
  }

  /** Returns the timeouts of a run as an anomaly, given the run's figures and history. */
  public static Optional<Anomaly> toAnomaly(Map<String, Number> figures, History history) {
    Number count = figures.get(FIGURE);
    if (count == null) {
      return Optional.empty();
    }
    Operation example = timeoutsAtRunningNodes(history).findFirst().orElseThrow();
    Evidence evidence =
        new FailedOperation.TimedOut(count.intValue(), history.operations().size(), example);
    return Optional.of(CommonAnomalies.TIMEOUTS.toAnomaly(evidence));
  }

  private static Stream<Operation> timeoutsAtRunningNodes(History history) {
    return history.operations().stream()
        .filter(operation -> operation.timedOut() && !operation.wasNodeDown())
        // A probe is retried after a timeout only if our own load may have caused it.
        .filter(operation -> !operation.wasRetried());
  }
}

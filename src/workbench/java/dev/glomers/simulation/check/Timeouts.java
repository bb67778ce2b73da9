package dev.glomers.simulation.check;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.workload.Workload;
import dev.glomers.workload.evidence.CommonAnomalies;
import dev.glomers.workload.evidence.FailedOperation;
import java.time.Duration;
import java.util.Comparator;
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
  static Map<String, Number> toFigures(History history, Workload workload) {
    long count =
        failuresAtRunningNodes(history)
            .filter(operation -> operation.timedOutAfter(workload.timeout()))
            .count();
    return count == 0 ? Map.of() : Map.of(FIGURE, count);
  }

  /** Returns the timeouts of a run as an anomaly, given the run's figures and history. */
  public static Optional<Anomaly> toAnomaly(Map<String, Number> figures, History history) {
    Number count = figures.get(FIGURE);
    if (count == null) {
      return Optional.empty();
    }
    // A node's own reply with the code of a timeout arrives sooner than any client gives up.
    Operation example =
        failuresAtRunningNodes(history)
            .max(Comparator.comparingLong(Timeouts::wholeSecondsOf))
            .orElseThrow();
    Evidence evidence =
        new FailedOperation.TimedOut(count.intValue(), history.operations().size(), example);
    return Optional.of(CommonAnomalies.TIMEOUTS.toAnomaly(evidence));
  }

  private static Stream<Operation> failuresAtRunningNodes(History history) {
    return history.operations().stream()
        .filter(operation -> operation.failedWith(ErrorCode.TIMEOUT) && !operation.wasNodeDown())
        // A probe is retried after a timeout only if our own load may have caused it.
        .filter(operation -> !operation.wasRetried());
  }

  private static long wholeSecondsOf(Operation operation) {
    return Duration.ofNanos(operation.completedAtNanos() - operation.invokedAtNanos()).toSeconds();
  }
}

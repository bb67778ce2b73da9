package dev.glomers.simulation.check;

import dev.glomers.history.History;
import dev.glomers.history.Latency;
import dev.glomers.history.Operation;
import dev.glomers.workload.evidence.MalformedReplyException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Statistics on which operations of a finished run succeeded, and how long they took.
 *
 * <p>The figures that are compared with Maelstrom's leave out probes, which are the extra
 * operations that only our clients send at the end of a run.
 */
final class OperationStats {
  private final History history;
  private final List<Operation> failures = new ArrayList<>();

  /** The operations that Maelstrom would send too, and that succeeded. */
  private final List<Operation> successes = new ArrayList<>();

  private int operationCount;

  OperationStats(History history) {
    this.history = history;

    history.operations().forEach(this::add);
  }

  private void add(Operation operation) {
    if (operation.isOfMaelstrom()) {
      operationCount++;
    }
    if (!operation.isOk()) {
      failures.add(operation);
    } else if (operation.isOfMaelstrom()) {
      successes.add(operation);
    }
  }

  /** Returns the operations that failed or never completed, including probes, by invocation. */
  List<Operation> failures() {
    return Collections.unmodifiableList(failures);
  }

  /**
   * Finds the types of operation that were attempted but never succeeded, and maps each type's name
   * to its failures. Probes and deliberate client crashes are ignored. The types are in the order
   * of their first invocation.
   */
  Map<String, List<Operation>> failuresOfTypesThatNeverSucceeded() {
    Map<String, List<Operation>> byType = new LinkedHashMap<>();
    for (Operation failure : failures) {
      if (failure.isOfMaelstrom() && !failure.isCrash()) {
        byType.computeIfAbsent(failure.name(), unused -> new ArrayList<>()).add(failure);
      }
    }
    byType.values().removeIf(ofType -> everSucceeded(ofType.get(0).request().getClass()));
    return byType;
  }

  private boolean everSucceeded(Class<? extends Record> type) {
    return history.of(type).anyMatch(operation -> operation.isOk() && operation.isOfMaelstrom());
  }

  /** Returns the number of operations, not counting probes. */
  int operationCount() {
    return operationCount;
  }

  /** Returns the fraction of the operations that succeeded, not counting probes; 1 if none ran. */
  double availability() {
    return operationCount == 0 ? 1 : (double) successes.size() / operationCount;
  }

  /** Returns the availability if the replies that only our clients reject count as successes. */
  double availabilityInMaelstrom() {
    long acceptedCount =
        failures.stream()
            .filter(Operation::isOfMaelstrom)
            .filter(
                operation ->
                    operation.failure() instanceof MalformedReplyException malformed
                        && malformed.fitsMaelstromSchema())
            .count();
    return operationCount == 0 ? 1 : (double) (successes.size() + acceptedCount) / operationCount;
  }

  /** Returns the latency quantiles of the successful operations, not counting probes. */
  Optional<Latency> latency() {
    return Latency.of(
        successes.stream()
            .mapToLong(operation -> operation.completedAtNanos() - operation.invokedAtNanos())
            .toArray());
  }
}

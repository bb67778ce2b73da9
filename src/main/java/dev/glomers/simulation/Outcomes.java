package dev.glomers.simulation;

import dev.glomers.simulation.workload.Latency;
import dev.glomers.simulation.workload.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** How the operations of a run end, counted at once: later they lie scattered in memory. */
final class Outcomes {
  /** The operations that have not succeeded, in their order, with the probes among them. */
  final List<Operation> failed = new ArrayList<>();

  boolean anyFinalSucceeded;

  private long[] latenciesNanos = new long[64];
  private int asked;
  private int ok;

  void invoked(Operation operation) {
    asked += operation.isOfMaelstrom() ? 1 : 0;
    failed.add(operation);
  }

  void completed(Operation operation) {
    if (!operation.isOk()) {
      return;
    }
    failed.remove(failed.lastIndexOf(operation));
    anyFinalSucceeded |= operation.isFinal();
    if (operation.isOfMaelstrom()) {
      if (ok == latenciesNanos.length) {
        latenciesNanos = Arrays.copyOf(latenciesNanos, 2 * ok);
      }
      latenciesNanos[ok++] = operation.completedAtNanos() - operation.invokedAtNanos();
    }
  }

  /** How many of the operations Maelstrom's clients carry out too. */
  int asked() {
    return asked;
  }

  /** The share of those that succeeded; 1 if there were none. */
  double availability() {
    return asked == 0 ? 1 : (double) ok / asked;
  }

  /** How long they took if they succeeded. */
  Optional<Latency> latency() {
    return Latency.of(Arrays.copyOf(latenciesNanos, ok));
  }
}

package dev.glomers.simulation;

import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.Latency;
import dev.glomers.simulation.workload.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How the operations of a run ended. They lie scattered in memory, so they are visited only once.
 */
final class Outcomes {
  /** The operations that did not succeed, with the probes among them. */
  final List<Operation> failed = new ArrayList<>();

  /** The kinds of requests that succeeded for Maelstrom's clients. */
  final Set<Class<?>> succeeded = new HashSet<>();

  boolean anyFinalSucceeded;

  private final long[] latenciesNanos;
  private int asked;
  private int ok;

  Outcomes(History history) {
    List<Operation> operations = history.operations();
    latenciesNanos = new long[operations.size()];
    for (int i = 0; i < latenciesNanos.length; i++) {
      add(operations.get(i));
    }
  }

  private void add(Operation operation) {
    asked += operation.isOfMaelstrom() ? 1 : 0;
    anyFinalSucceeded |= operation.isOk() && operation.isFinal();
    if (!operation.isOk()) {
      failed.add(operation);
    } else if (operation.isOfMaelstrom()) {
      succeeded.add(operation.request().getClass());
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

package dev.glomers.simulation.client;

import dev.glomers.history.History;
import dev.glomers.history.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Estimates how long the probes can keep correct nodes busy.
 *
 * <p>The probes of all clients start at once, and a probe may be larger than any operation of the
 * test. The estimate assumes that the nodes do all that work sequentially, at the pace that they
 * have shown during the test. For fast nodes, it is too short to explain a timeout.
 */
final class ProbeBacklog {
  /** The factor by which contention and backoff may slow down an operation. */
  private static final int CONTENTION_FACTOR = 4;

  private ProbeBacklog() {}

  /** Returns the estimate for probes that amount to {@code load} ordinary operations. */
  static long estimateNanos(History history, Duration timeout, int load) {
    return load
        * Math.min(timeout.toNanos(), CONTENTION_FACTOR * medianNanosOfSlowestType(history));
  }

  private static long medianNanosOfSlowestType(History history) {
    Map<Class<?>, List<Operation>> successesByType =
        history.operations().stream()
            .filter(operation -> operation.isOk() && operation.isOfMaelstrom())
            .collect(Collectors.groupingBy(operation -> operation.request().getClass()));
    return successesByType.values().stream().mapToLong(ProbeBacklog::medianNanos).max().orElse(0);
  }

  private static long medianNanos(List<Operation> operations) {
    long[] latencies =
        operations.stream()
            .mapToLong(operation -> operation.completedAtNanos() - operation.invokedAtNanos())
            .sorted()
            .toArray();
    return latencies[latencies.length / 2];
  }
}

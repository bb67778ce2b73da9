package dev.glomers.simulation;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.network.SlowMessages;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.Workload;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Recognizes the timeouts that no algorithm could have ruled out.
 *
 * <p>In a workload that {@linkplain Workload#needsRoundTrip needs a round trip} for an operation,
 * every algorithm may take twice the latency of a message. So no algorithm can promise a reply in
 * time while messages take half of the clients' timeout. The bound applies to an operation only if
 * such a message really was in flight while its client waited.
 */
final class RoundTripBound {
  private final Duration timeout;
  private final SlowMessages slowMessages;

  RoundTripBound(Workload workload, SlowMessages slowMessages) {
    this.timeout = workload.timeout();
    this.slowMessages = slowMessages;
    if (workload.needsRoundTrip()) {
      slowMessages.recordFrom(timeout.toNanos() / 2);
    }
  }

  /** States the bound if it explains why an operation timed out; otherwise returns nothing. */
  Optional<String> explain(Operation operation) {
    if (!operation.failedWith(ErrorCode.TIMEOUT)) {
      return Optional.empty();
    }
    OptionalLong latencyNanos =
        slowMessages.highestLatencyNanos(operation.invokedAtNanos(), operation.completedAtNanos());
    if (latencyNanos.isEmpty()) {
      return Optional.empty();
    }
    long millis = latencyNanos.getAsLong() / 1_000_000;
    return Optional.of(
        "a message took %d ms, so a round trip may take %d ms, but clients wait only %d ms"
            .formatted(millis, 2 * millis, timeout.toMillis()));
  }
}

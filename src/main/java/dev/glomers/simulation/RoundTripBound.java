package dev.glomers.simulation;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.network.SlowMessages;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.SkippedCheck.SlowNetwork;
import dev.glomers.simulation.workload.Workload;
import java.time.Duration;
import java.util.Optional;

/**
 * Recognizes the timeouts that no algorithm could have ruled out.
 *
 * <p>In a workload that {@linkplain Workload#needsRoundTrip needs a round trip}, three messages in
 * a row can delay an operation under every algorithm: the one behind which the request waits in the
 * node's inbox, one to another server, and its answer. So a timeout is excused only if three
 * messages that were in flight while the client waited took as long as the timeout together.
 */
final class RoundTripBound {
  private static final int UNAVOIDABLE_DELAYS = 3;

  private final Duration timeout;
  private final SlowMessages slowMessages;

  RoundTripBound(Workload workload, SlowMessages slowMessages) {
    this.timeout = workload.timeout();
    this.slowMessages = slowMessages;
    if (workload.needsRoundTrip()) {
      // Ignoring faster messages saves memory, and can only make the bound stricter.
      slowMessages.recordFrom(timeout.toNanos() / 10);
    }
  }

  /** States the bound if it explains why an operation timed out; otherwise returns nothing. */
  Optional<SlowNetwork> explain(Operation operation) {
    if (!operation.failedWith(ErrorCode.TIMEOUT)) {
      return Optional.empty();
    }
    long totalNanos =
        slowMessages
            .highestLatenciesNanos(
                UNAVOIDABLE_DELAYS, operation.invokedAtNanos(), operation.completedAtNanos())
            .stream()
            .mapToLong(Long::longValue)
            .sum();
    if (totalNanos < timeout.toNanos()) {
      return Optional.empty();
    }
    return Optional.of(new SlowNetwork(totalNanos / 1_000_000, timeout.toMillis()));
  }
}

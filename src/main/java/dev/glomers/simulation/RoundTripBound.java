package dev.glomers.simulation;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.network.SlowMessages;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.SkippedCheck.SlowNetwork;
import dev.glomers.simulation.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes the client timeouts that a slow network could have caused under any algorithm.
 *
 * <p>If a workload {@linkplain Workload#needsRoundTrip needs a round trip} between servers, an
 * operation may have to wait for three messages in a row, however the node is implemented:
 *
 * <ol>
 *   <li>the message behind which the client's request waits in the node's inbox,
 *   <li>the node's request to another server, and
 *   <li>that server's reply.
 * </ol>
 *
 * <p>A timeout is therefore excused only if the latencies of the three slowest messages that were
 * in flight during the operation add up to at least the client's timeout.
 */
final class RoundTripBound {
  private static final int UNAVOIDABLE_MESSAGES = 3;
  private static final long NANOS_PER_MS = 1_000_000;

  private final Duration timeout;
  private final SlowMessages slowMessages;

  /** Creates the bound, and starts recording slow messages if the workload needs round trips. */
  RoundTripBound(Workload workload, SlowMessages slowMessages) {
    this.timeout = workload.timeout();
    this.slowMessages = slowMessages;
    if (workload.needsRoundTrip()) {
      // Ignoring the faster messages saves memory, and never excuses an additional timeout.
      slowMessages.startRecording(timeout.toNanos() / 10);
    }
  }

  /** Returns the excuse for an operation, if it timed out and slow messages can explain that. */
  Optional<SlowNetwork> explainTimeout(Operation operation) {
    if (!operation.failedWith(ErrorCode.TIMEOUT)) {
      return Optional.empty();
    }
    List<Long> latenciesNanos =
        slowMessages.highestLatenciesNanos(
            UNAVOIDABLE_MESSAGES, operation.invokedAtNanos(), operation.completedAtNanos());
    long totalNanos = latenciesNanos.stream().mapToLong(Long::longValue).sum();
    if (totalNanos < timeout.toNanos()) {
      return Optional.empty();
    }
    return Optional.of(new SlowNetwork(totalNanos / NANOS_PER_MS, timeout.toMillis()));
  }
}

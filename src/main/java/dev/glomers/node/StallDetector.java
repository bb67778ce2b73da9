package dev.glomers.node;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Measures how long a line may have waited before this process read it.
 *
 * <ol>
 *   <li>Normally the process reads a line as soon as Maelstrom sends it. While the process is
 *       suspended or starved of CPU, lines pile up in the stdin pipe and in Maelstrom's queue.
 *   <li>The process records regular heartbeats while it is able to read, so a long gap between two
 *       heartbeats is a stall.
 *   <li>After a stall, the process must run for a short catch-up period to receive the piled-up
 *       lines. Until then, any line may have waited since the stall began.
 * </ol>
 */
final class StallDetector {
  /** Shorter gaps are normal on a busy machine, and a reply's safety margin covers them. */
  private static final long STALL_THRESHOLD_NANOS = 300_000_000;

  /** Maelstrom is assumed to deliver lines this many times as fast as they piled up. */
  private static final long CATCH_UP_SPEED = 20;

  /** The lines of a long stall are few, because the clients and peers wait for replies. */
  private static final long MAX_CATCH_UP_NANOS = 300_000_000;

  /** A stall, which matters until {@link #runningNanos} reaches {@code caughtUpNanos}. */
  private record Stall(long startNanos, long caughtUpNanos) {}

  private final LongSupplier nanoClock;
  private final Queue<Stall> stalls = new ArrayDeque<>();
  private long lastHeartbeatNanos;

  /** The total time between the heartbeats, without the stalls. */
  private long runningNanos;

  StallDetector(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    lastHeartbeatNanos = nanoClock.getAsLong();
  }

  /** Records a heartbeat, and returns the earliest arrival time of a line that is read now. */
  synchronized long recordHeartbeat() {
    long nowNanos = nanoClock.getAsLong();
    long gapNanos = nowNanos - lastHeartbeatNanos;
    if (gapNanos > STALL_THRESHOLD_NANOS) {
      long catchUpNanos = Math.min(gapNanos / CATCH_UP_SPEED, MAX_CATCH_UP_NANOS);
      stalls.add(new Stall(lastHeartbeatNanos, runningNanos + catchUpNanos));
    } else {
      runningNanos += gapNanos;
    }
    lastHeartbeatNanos = nowNanos;
    while (isCatchingUp() && stalls.element().caughtUpNanos() <= runningNanos) {
      stalls.remove();
    }
    return isCatchingUp() ? stalls.element().startNanos() : nowNanos;
  }

  /** Makes the next heartbeat measure its gap from a time before this detector existed. */
  synchronized void assumeStallSince(long startNanos) {
    lastHeartbeatNanos = startNanos;
  }

  synchronized boolean isCatchingUp() {
    return !stalls.isEmpty();
  }
}

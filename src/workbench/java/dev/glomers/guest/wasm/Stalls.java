package dev.glomers.guest.wasm;

import dev.glomers.simulation.network.RandomDraws;
import java.util.random.RandomGenerator;

/**
 * The short periods in which a simulated node reads no input, as when the operating system runs
 * other processes. Without them, replication at a latency of 0 would win races that it loses on a
 * real machine.
 *
 * <p>The periods cover about 8 % of the time. They do not depend on what the node does, so they
 * stay in place when the shrinker removes operations.
 */
final class Stalls {
  private static final long MIN_DURATION_NANOS = 200_000;
  private static final long MAX_DURATION_NANOS = 10_000_000;
  private static final long MAX_GAP_NANOS = 60_000_000;

  private final RandomGenerator random;

  /** The current or next stall. */
  private long startNanos;

  private long endNanos;

  Stalls(RandomGenerator random) {
    this.random = random;
  }

  /** Advances to a time, and returns how much longer the node is stalled then, or else 0. */
  long advanceTo(long nowNanos) {
    while (endNanos <= nowNanos) {
      startNanos = endNanos + random.nextLong(MAX_GAP_NANOS);
      endNanos =
          startNanos
              + (long) RandomDraws.logUniform(MIN_DURATION_NANOS, MAX_DURATION_NANOS, random);
    }
    return startNanos <= nowNanos ? endNanos - nowNanos : 0;
  }
}

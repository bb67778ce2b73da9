package dev.glomers.simulation.network;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Records the messages between servers whose latency reaches a threshold. */
public final class SlowMessages {
  private final List<Transit> slow = new ArrayList<>();
  private long thresholdNanos = Long.MAX_VALUE;

  private record Transit(long sentNanos, long latencyNanos) {}

  /** Starts recording the messages that take at least this long. */
  public void recordFrom(long latencyNanos) {
    thresholdNanos = latencyNanos;
  }

  void sent(long nowNanos, long latencyNanos) {
    if (latencyNanos >= thresholdNanos) {
      slow.add(new Transit(nowNanos, latencyNanos));
    }
  }

  /** The highest latency among the recorded messages that were in flight during a period. */
  public OptionalLong highestLatencyNanos(long fromNanos, long toNanos) {
    return slow.stream()
        .filter(transit -> transit.sentNanos() < toNanos)
        .filter(transit -> transit.sentNanos() + transit.latencyNanos() > fromNanos)
        .mapToLong(Transit::latencyNanos)
        .max();
  }
}

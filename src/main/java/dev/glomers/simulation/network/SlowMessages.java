package dev.glomers.simulation.network;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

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

  /** The highest latencies among the recorded messages that were in flight during a period. */
  public List<Long> highestLatenciesNanos(int count, long fromNanos, long toNanos) {
    return slow.stream()
        .filter(transit -> transit.sentNanos() < toNanos)
        .filter(transit -> transit.sentNanos() + transit.latencyNanos() > fromNanos)
        .map(Transit::latencyNanos)
        .sorted(Comparator.reverseOrder())
        .limit(count)
        .toList();
  }
}

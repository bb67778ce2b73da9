package dev.glomers.simulation.network;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A record of the messages whose latency reached a threshold. Checkers use it to decide whether a
 * slow network explains a client's timeout. Nothing is recorded until a threshold is set.
 */
public final class SlowMessages {
  private final List<SlowMessage> messages = new ArrayList<>();
  private long thresholdNanos = Long.MAX_VALUE;

  private record SlowMessage(long sentNanos, long latencyNanos) {
    boolean wasInFlightBetween(long fromNanos, long toNanos) {
      return sentNanos < toNanos && sentNanos + latencyNanos > fromNanos;
    }
  }

  /** Starts recording the messages whose latency is at least {@code thresholdNanos}. */
  public void startRecording(long thresholdNanos) {
    this.thresholdNanos = thresholdNanos;
  }

  void recordIfSlow(long sentNanos, long latencyNanos) {
    if (latencyNanos >= thresholdNanos) {
      messages.add(new SlowMessage(sentNanos, latencyNanos));
    }
  }

  /**
   * Returns the highest latencies, at most {@code count} of them, among the recorded messages that
   * were in flight at some time between {@code fromNanos} and {@code toNanos}.
   */
  public List<Long> highestLatenciesNanos(int count, long fromNanos, long toNanos) {
    return messages.stream()
        .filter(message -> message.wasInFlightBetween(fromNanos, toNanos))
        .map(SlowMessage::latencyNanos)
        .sorted(Comparator.reverseOrder())
        .limit(count)
        .toList();
  }
}

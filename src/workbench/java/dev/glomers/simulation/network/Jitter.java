package dev.glomers.simulation.network;

import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The random time that a message needs to get from its sender into the network. Most delays are far
 * below the maximum.
 *
 * <p>Invariant: the messages of one sender enter the network in the order of their sending. Jitter
 * therefore keeps the order of each link, and no message overtakes a message that has caused it.
 */
final class Jitter {
  /** The ratio of the longest to the shortest delay. */
  private static final double RANGE = 100;

  private final long maxNanos;
  private final RandomStreams streams;
  private final Map<String, Sender> senders = new HashMap<>();

  /**
   * The state of one sender.
   *
   * @param random belongs to the instant {@code sentNanos}, so that a run with fewer operations
   *     keeps the delays of the other messages
   * @param departureNanos the time at which the sender's latest message enters the network
   */
  private record Sender(long sentNanos, RandomGenerator random, long departureNanos) {}

  Jitter(long maxNanos, RandomStreams streams) {
    this.maxNanos = maxNanos;
    this.streams = streams;
  }

  /** Draws the time at which a sender's next message enters the network. */
  long drawDepartureNanos(String src, long nowNanos) {
    Sender sender = senders.get(src);
    RandomGenerator random =
        sender != null && sender.sentNanos() == nowNanos
            ? sender.random()
            : streams.of("jitter of " + src, nowNanos);
    long drawnNanos =
        nowNanos
            + (long) RandomDraws.logUniform((double) maxNanos / RANGE, (double) maxNanos, random);
    long departureNanos =
        sender == null ? drawnNanos : Math.max(sender.departureNanos(), drawnNanos);
    senders.put(src, new Sender(nowNanos, random, departureNanos));
    return departureNanos;
  }
}

package dev.glomers.simulation.network;

import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The moments in which a node, client or service waits for a processor, so that its messages cannot
 * enter the network. A stall begins just as a message is sent, because it has an effect only then.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The messages of one sender enter the network in the order of their sending.
 *   <li>A sender is stalled for at most a fifth of the time. Unlike {@link Jitter}, stalls
 *       therefore hardly slow down a long chain of requests.
 * </ul>
 */
final class SenderStalls {
  /** The ratio of the longest to the shortest stall. */
  private static final double RANGE = 30;

  /** After a stall, a sender runs for at least this multiple of the stall's duration. */
  private static final int RUNNING_FACTOR = 4;

  private final long maxNanos;
  private final long untilNanos;
  private final RandomStreams streams;
  private final Map<String, Sender> senders = new HashMap<>();

  /** Creates stalls of at most {@code maxNanos}, none of which begins after {@code untilNanos}. */
  SenderStalls(long maxNanos, long untilNanos, RandomStreams streams) {
    this.maxNanos = maxNanos;
    this.untilNanos = untilNanos;
    this.streams = streams;
  }

  /** Draws the time at which a sender's next message enters the network. */
  long drawDepartureNanos(String src, long nowNanos) {
    Sender sender = senders.computeIfAbsent(src, unused -> new Sender(src, nowNanos));
    if (nowNanos >= sender.nextStallNanos && nowNanos < untilNanos) {
      sender.maybeStall(nowNanos);
    }
    return Math.max(nowNanos, sender.stallEndNanos);
  }

  private final class Sender {
    private final String streamName;

    /**
     * Belongs to the instant {@link #drawnAtNanos}, so that a run with fewer operations keeps most
     * of the other stalls.
     */
    private RandomGenerator random;

    private long drawnAtNanos;
    private long stallEndNanos;

    /** The earliest time at which the next stall may begin. */
    private long nextStallNanos;

    Sender(String id, long nowNanos) {
      streamName = "stalls of " + id;
      random = streams.of(streamName, nowNanos);
      drawnAtNanos = nowNanos;
    }

    /** Tosses a coin, so that a stall can also separate two messages that are sent together. */
    void maybeStall(long nowNanos) {
      if (nowNanos != drawnAtNanos) {
        random = streams.of(streamName, nowNanos);
        drawnAtNanos = nowNanos;
      }
      if (random.nextInt(2) == 0) {
        long durationNanos =
            (long) RandomDraws.logUniform((double) maxNanos / RANGE, (double) maxNanos, random);
        stallEndNanos = nowNanos + durationNanos;
        nextStallNanos = stallEndNanos + RUNNING_FACTOR * durationNanos;
      }
    }
  }
}

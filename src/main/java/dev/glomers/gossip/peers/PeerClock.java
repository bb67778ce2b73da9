package dev.glomers.gossip.peers;

import static dev.glomers.gossip.peers.Durations.min;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Translates the timestamps of one incarnation of a peer into this node's time. Each node's clock
 * counts from its own start, so two clocks differ by an unknown constant offset.
 *
 * @see <a href="https://doi.org/10.1007/BF01784024">Cristian, Probabilistic Clock Synchronization
 *     (1989)</a>
 */
public final class PeerClock {
  /** The number of recent messages from which arrival times are predicted. */
  private static final int WINDOW_SIZE = 5;

  /** The timestamp of the peer's last message in milliseconds, or 0 if there was no message. */
  private long lastTimestamp;

  /**
   * For each recent message, this node's clock at arrival minus the peer's timestamp. That
   * difference combines the message's latency with the clock offset.
   */
  private final Queue<Duration> apparentDelays = new ArrayDeque<>();

  /** An upper bound on the peer's clock minus this node's clock, or null before the first echo. */
  private @Nullable Duration maxOffset;

  long lastTimestamp() {
    return lastTimestamp;
  }

  /** Records the timestamp of a message that has just arrived from the peer. */
  void recordTimestamp(long timestamp, Duration now) {
    lastTimestamp = timestamp;
    if (apparentDelays.size() == WINDOW_SIZE) {
      apparentDelays.remove();
    }
    apparentDelays.add(now.minusMillis(timestamp));
  }

  /**
   * Tightens the bound on the clock offset from a batch that echoes one of this node's timestamps.
   * The echoed message left when this node's clock showed {@code echo}, and it arrived no earlier,
   * when the peer's clock showed {@code at - waited}.
   */
  void recordEcho(Batch batch) {
    if (batch.echo() > 0) {
      Duration bound = Duration.ofMillis(batch.at() - batch.waited() - batch.echo());
      maxOffset = maxOffset == null ? bound : min(maxOffset, bound);
    }
  }

  /**
   * Returns the earliest time on this node's clock at which the peer's clock can have shown the
   * timestamp, or empty if the clock offset has no bound yet.
   */
  Optional<Duration> earliestLocalTime(long timestamp) {
    return Optional.ofNullable(maxOffset).map(Duration.ofMillis(timestamp)::minus);
  }

  /**
   * Predicts when, on this node's clock, a message will arrive that the peer sends at the given
   * time of its own clock. The prediction assumes the lowest latency among the recent messages, and
   * needs at least one recorded timestamp.
   */
  public Duration predictArrival(long timestamp) {
    return Collections.min(apparentDelays).plusMillis(timestamp);
  }
}

package dev.glomers.gossip.peers;

import static dev.glomers.gossip.peers.Durations.isAfter;
import static dev.glomers.gossip.peers.Durations.max;

import java.time.Duration;

/**
 * Remembers when messages were last sent to and received from one peer. From those times, this
 * class samples the round-trip time and recognizes lost batches and overdue acks.
 */
public final class Traffic {
  private final RttEstimator rtt;
  private Duration lastSentAt = Duration.ZERO;
  private Duration lastReceivedAt = Duration.ZERO;

  /** When this node last sent the peer a batch while all earlier batches were acknowledged. */
  private Duration awaitingAckSince = Duration.ZERO;

  /** The latest of this node's timestamps that the peer has echoed, in milliseconds. */
  private long lastEcho;

  Traffic(RttEstimator rtt) {
    this.rtt = rtt;
  }

  void recordSent(Duration now) {
    lastSentAt = now;
  }

  /** Records that this node is sending a batch and that no earlier batch is unacknowledged. */
  void startAwaitingAck(Duration now) {
    awaitingAckSince = now;
  }

  /**
   * Records a message from the peer, and samples the round-trip time if the message echoes a new
   * timestamp. The echo identifies the message being answered, so even a late reply to a retried
   * request yields a valid sample (RFC 7323, section 4).
   */
  void recordReceived(Batch batch, Duration now) {
    lastReceivedAt = now;
    Duration sample = now.minusMillis(batch.echo()).minusMillis(batch.waited());
    // A sample is negative if the peer echoes a timestamp from before this node's restart.
    if (batch.echo() > lastEcho && !sample.isNegative()) {
      lastEcho = batch.echo();
      rtt.addSample(sample);
    }
  }

  public Duration sinceLastReceived(Duration now) {
    return now.minus(lastReceivedAt);
  }

  /**
   * Returns whether the message that has just arrived shows that this node's last message was lost.
   * That is the case if the peer does not echo the last message, although that message left more
   * than a round trip plus {@code margin} ago.
   */
  public boolean peerMissedLastMessage(Duration now, Duration margin) {
    Duration roundTrip = rtt.median().orElseGet(rtt::timeout);
    return lastEcho < lastSentAt.toMillis()
        && isAfter(now, lastSentAt.plus(roundTrip).plus(margin));
  }

  /**
   * Returns whether the peer has sent nothing for {@code period} plus the retry timeout. Time
   * before this node began to wait for an ack does not count.
   */
  public boolean receivedNothingFor(Duration period, Duration now) {
    return hasElapsed(max(lastReceivedAt, awaitingAckSince), period, now);
  }

  /**
   * Returns whether this node has sent the peer nothing for {@code period} plus the retry timeout.
   */
  public boolean sentNothingFor(Duration period, Duration now) {
    return hasElapsed(lastSentAt, period, now);
  }

  private boolean hasElapsed(Duration since, Duration period, Duration now) {
    return isAfter(now, since.plus(period).plus(rtt.retryTimeout()));
  }
}

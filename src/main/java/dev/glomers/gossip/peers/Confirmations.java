package dev.glomers.gossip.peers;

import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.logs.VersionVector;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a peer's report that it holds an item counts as a <i>confirmation</i>, on which
 * stability rests. A batch brings along everything that the peer held, but a sync request only
 * lists it. The peer is <i>ahead</i> while this node lacks an arrival of such a list.
 *
 * <p><b>Invariant:</b> if an item is confirmed, this node holds everything that the peer held when
 * it reported the item. A confirmation is withdrawn only if the peer restarts.
 *
 * <p><b>Progress:</b> this node awaits one report at a time. Later reports do not extend the
 * awaited report, and its arrivals need not be durable here. The wait therefore ends at the latest
 * with the first batch that the peer sends after the report, under any load and with any disk or
 * store. {@code Repair} asks for that batch if it does not come.
 */
public final class Confirmations {
  private final Replica replica;

  /** The live union of all reports of the peer, which {@link PeerProgress} maintains. */
  private final VersionVector reported;

  private final VersionVector confirmed = new VersionVector();

  /** A copy of {@link #reported} that this node does not hold yet, or null if there is none. */
  private @Nullable VersionVector awaited;

  private Duration awaitedSince = Duration.ZERO;
  private Duration lastReportAt = Duration.ZERO;

  Confirmations(Replica replica, VersionVector reported) {
    this.replica = replica;
    this.reported = reported;
  }

  /** Returns how many items of a log the peer has confirmed. */
  int length(String log) {
    return confirmed.length(log);
  }

  /** Takes note of a message from the peer, once this node has processed all of the message. */
  public void recordReport(Duration now) {
    lastReportAt = now;
    if (awaited == null) {
      confirmOrAwaitReports();
    }
  }

  /** Confirms the awaited report if its arrivals have come, whichever peer has sent them. */
  public void refresh() {
    if (awaited != null && replica.holds(awaited)) {
      confirmed.merge(awaited);
      awaited = null;
      confirmOrAwaitReports();
    }
  }

  private void confirmOrAwaitReports() {
    if (replica.holds(reported)) {
      confirmed.merge(reported);
    } else {
      awaited = reported.copy();
      awaitedSince = lastReportAt;
    }
  }

  /** Returns whether this node has awaited one report for longer than the period. */
  public boolean isAheadFor(Duration period, Duration now) {
    return awaited != null && Durations.isAfter(now, awaitedSince.plus(period));
  }
}

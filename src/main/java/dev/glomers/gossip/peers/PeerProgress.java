package dev.glomers.gossip.peers;

import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.logs.VersionVector;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a peer is known to have and what it was told, of everything that this node has. */
public final class PeerProgress {
  private final Replica logs;
  private final VersionVector has;

  /** The peer has the first so many of this node's arrivals. */
  private int confirmed;

  /** The same, unless the last message to the peer was lost. */
  private int told;

  /** Whether to send the peer a batch although it was told everything. */
  private boolean untold;

  private @Nullable Duration aheadSince;

  private boolean heard;

  /** The first so many of the peer's arrivals are durable here. */
  private int taken;

  /** Batches of the peer that are not durable here yet. */
  private final Deque<Taken> pending = new ArrayDeque<>();

  private record Taken(int end, int count, boolean brought) {}

  PeerProgress(Replica logs) {
    this.logs = logs;
    has = new VersionVector();
  }

  VersionVector version() {
    return has;
  }

  /** Records what the peer says that it has: perhaps more than this node. */
  public void recordVersion(VersionVector said, Duration now) {
    has.merge(said);
    aheadSince = aheadSince == null ? now : aheadSince;
  }

  /** Records that the peer has what its batch brings, which this node may take in. */
  public void sent(Batch batch, boolean isTaken, Duration now) {
    Encoding.decode(batch.log()).forEach(has::include);
    aheadSince = isTaken || aheadSince != null ? aheadSince : now;
  }

  /** Since when the peer has something that this node lacks; empty if there is nothing. */
  public Optional<Duration> aheadSince() {
    if (aheadSince != null && logs.durableVersion().dominates(has)) {
      aheadSince = null;
    }
    return Optional.ofNullable(aheadSince);
  }

  void recordAck(int count) {
    for (; confirmed < Math.min(count, logs.durableCount()); confirmed++) {
      logs.raise(has, confirmed);
    }
  }

  public void recordApplied(Batch batch) {
    heard = true;
    pending.add(new Taken(batch.end(), logs.arrivalCount(), !batch.log().isEmpty()));
  }

  /** Counts batches that are durable by now; returns whether an acknowledgement is owed for one. */
  public boolean advanceAck() {
    boolean owed = false;
    while (!pending.isEmpty() && pending.element().count() <= logs.durableCount()) {
      owed |= pending.element().brought();
      taken = Math.max(taken, pending.remove().end());
    }
    return owed;
  }

  /** Whether this node has ever taken in everything that the peer had. */
  public boolean hasAppliedBatch() {
    return heard;
  }

  int ack() {
    return taken;
  }

  void recordSent() {
    told = logs.durableCount();
    untold = false;
  }

  public void requestBatch() {
    untold = true;
  }

  public boolean needsBatch() {
    return untold || told < logs.durableCount();
  }

  List<Extent> lacking() {
    return Encoding.encode(logs.missingFrom(has, confirmed));
  }

  public boolean isBehind() {
    return confirmed() < logs.durableCount();
  }

  /** Whether the peer has everything that it was told. */
  public boolean hasAckedAllSent() {
    return confirmed() >= told;
  }

  private int confirmed() {
    while (confirmed < logs.durableCount() && logs.isIn(has, confirmed)) {
      confirmed++;
    }
    return confirmed;
  }
}

package dev.glomers.gossip.peers;

import dev.glomers.gossip.logs.Arrival;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.logs.VersionVector;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The replication progress between this node and one incarnation of a peer, in both directions.
 *
 * <p>For the outgoing direction, two counts divide this node's list of arrivals:
 *
 * <pre>{@code
 * 0              matchCount              sentCount           durableCount
 * |-- the peer holds --|-- sent, not yet acked --|-- not yet sent --|-- not durable ...
 *                      |----------- the next batch -----------------|
 * }</pre>
 *
 * <p>A batch always starts at {@code matchCount}, so it repeats the unacknowledged arrivals. It
 * skips any arrival that the peer is known to hold from elsewhere. If the peer got arrivals from
 * elsewhere, {@code matchCount} can also exceed {@code sentCount}.
 *
 * <p>For the incoming direction, this class tracks the ack number that this node owes the peer.
 */
public final class PeerProgress {
  private final Replica replica;

  /**
   * A lower bound on the peer's version vector, collected from the peer's acks, batches and sync
   * messages. The bound may include arrivals that this node lacks.
   */
  private final VersionVector version = new VersionVector();

  /**
   * The length of a prefix of this node's durable arrivals that {@link #version} contains, apart
   * from obsolete arrivals. The count never decreases, so no search needs to look at that prefix
   * again.
   */
  private int matchCount;

  /** This node's number of durable arrivals when it last sent the peer a batch. */
  private int sentCount;

  /**
   * The version vector of this node's first {@link #checkpointCount} arrivals, or null. Under load,
   * the replica may forget all items of a batch before its ack arrives. With this checkpoint,
   * {@link #version} still advances at least once in every round trip.
   */
  private @Nullable VersionVector checkpoint;

  private int checkpointCount;

  /** Whether the peer needs a batch even if nothing is new: to carry an ack, or after a loss. */
  private boolean batchRequested;

  private boolean hasAppliedBatch;

  /** The timestamp of the peer's latest message with {@link Batch#relaying}, or -1. */
  private long relayingAt = -1;

  /** The timestamp of the peer's latest message without {@link Batch#relaying}. */
  private long notRelayingAt;

  /**
   * The ack number for outgoing batches: this node durably holds that many of the peer's arrivals.
   */
  private int ack;

  /**
   * The peer's batches that this node has applied but not yet counted in {@link #ack}, by the
   * number of this node's arrivals that must be durable first. Repeated batches share an entry, so
   * the map does not grow while this node only waits for its disk or store.
   */
  private final NavigableMap<Integer, AppliedBatch> unackedBatches = new TreeMap<>();

  /**
   * A batch from the peer that this node may acknowledge as soon as its contents are durable.
   *
   * @param end the batch's sequence number, which becomes the ack number
   * @param hadArrivals false for a batch that only carried an ack, and so needs no ack in return
   */
  private record AppliedBatch(int end, boolean hadArrivals) {
    AppliedBatch join(AppliedBatch other) {
      return new AppliedBatch(Math.max(end, other.end), hadArrivals || other.hadArrivals);
    }
  }

  PeerProgress(Replica replica) {
    this.replica = replica;
  }

  VersionVector version() {
    return version;
  }

  int matchCount() {
    return matchCount;
  }

  /** Returns whether this node has a durable arrival that the peer is not known to hold. */
  public boolean isBehind() {
    return firstMissingIndex() < replica.durableCount();
  }

  /** Returns whether the peer is known to hold every arrival that this node has sent to it. */
  public boolean hasAckedAllSent() {
    return firstMissingIndex() >= sentCount;
  }

  /** Returns whether the next flush of the outbox must include a batch for this peer. */
  public boolean needsBatch() {
    return batchRequested || sentCount < replica.durableCount();
  }

  /**
   * Returns the index of the first durable arrival that the peer may lack, or the durable count.
   */
  private int firstMissingIndex() {
    return replica.firstMissingIndex(version, matchCount);
  }

  /** Makes the next flush of the outbox send this peer a batch, even if no arrival is new. */
  public void requestBatch() {
    batchRequested = true;
  }

  /** Records that this node has just sent the peer a batch with all missing arrivals. */
  void recordSent() {
    matchCount = firstMissingIndex();
    sentCount = replica.durableCount();
    batchRequested = false;
    if (checkpoint == null && replica.dropsItems()) {
      checkpoint = replica.durableVersion().copy();
      checkpointCount = sentCount;
    }
  }

  /**
   * Records the peer's ack, which says that the peer holds this node's first {@code count}
   * arrivals.
   */
  void recordAck(int count) {
    int ackedCount = Math.min(count, replica.durableCount());
    if (matchCount < ackedCount) {
      replica.includeIn(version, matchCount, ackedCount);
      matchCount = ackedCount;
    }
    if (checkpoint != null && checkpointCount <= ackedCount) {
      version.merge(checkpoint);
      checkpoint = null;
    }
  }

  /** Records that the peer holds the given arrivals, because the peer has sent them. */
  public void recordHeld(List<Arrival> arrivals) {
    arrivals.forEach(version::include);
  }

  /** Records the version vector from the peer's sync message. */
  public void recordVersion(VersionVector reported) {
    version.merge(reported);
    matchCount = firstMissingIndex();
  }

  /** Records that this node has just added the arrivals of the peer's batch to its replica. */
  public void recordApplied(Batch batch) {
    hasAppliedBatch = true;
    AppliedBatch applied = new AppliedBatch(batch.end(), !batch.log().isEmpty());
    unackedBatches.merge(replica.arrivalCount(), applied, AppliedBatch::join);
  }

  /**
   * Returns whether this node has applied any batch from the peer's incarnation, and therefore
   * holds everything that the peer held at some moment.
   */
  public boolean hasAppliedBatch() {
    return hasAppliedBatch;
  }

  /**
   * Raises the ack number to cover the peer's batches whose contents have become durable here.
   * Returns whether any of those batches had arrivals, in which case the peer expects an ack.
   */
  public boolean advanceAck() {
    boolean peerExpectsAck = false;
    while (!unackedBatches.isEmpty() && unackedBatches.firstKey() <= replica.durableCount()) {
      AppliedBatch batch = unackedBatches.pollFirstEntry().getValue();
      peerExpectsAck |= batch.hadArrivals();
      ack = Math.max(ack, batch.end());
    }
    matchCount = firstMissingIndex();
    return peerExpectsAck;
  }

  int unackedBatchCount() {
    return unackedBatches.size();
  }

  int ack() {
    return ack;
  }

  void recordRelaying(Batch batch) {
    if (batch.relaying().orElse(false)) {
      relayingAt = Math.max(relayingAt, batch.at());
    } else {
      notRelayingAt = Math.max(notRelayingAt, batch.at());
    }
  }

  /** Returns whether the peer has last said that other nodes may still lack its arrivals. */
  public boolean isRelaying() {
    return relayingAt >= notRelayingAt;
  }
}

package dev.glomers.gossip.peers;

import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.host.TimeoutEstimator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * This node's view of one other node. A peer reads the headers of that node's messages and builds
 * the batches that go to that node.
 *
 * <p>The {@link PeerProgress}, the {@link Confirmations}, the {@link PageTransfer} and the {@link
 * PeerClock} describe a single incarnation, and start afresh when the peer restarts. The round-trip
 * time and the failure detector outlast restarts.
 */
public final class Peer {
  /** The assumed maximum difference between the start times of a cluster's nodes. */
  private static final Duration MAX_START_SKEW = Duration.ofSeconds(3);

  private final String id;
  private final Replica replica;
  private final RttEstimator rtt;
  private final Traffic traffic;
  private final FailureDetector detector;
  private PeerProgress progress;
  private Confirmations confirmations;
  private PageTransfer pages;
  private PeerClock clock;

  /**
   * The incarnation that {@link #progress} and {@link #clock} describe, or null if none is known.
   */
  private @Nullable String incarnation;

  /**
   * The incarnation that sent the peer's last message, or null if there was no message. It lags
   * behind {@link #incarnation} when a third node reports the peer's restart.
   */
  private @Nullable String lastSender;

  /** The ID of the hub that the peer named in its last message, or null if there was no message. */
  private @Nullable String hub;

  /** The value of {@link Batch#relaying} in this node's messages to the peer. */
  private boolean announcesRelaying;

  /** The value of {@link Batch#stalled} in this node's messages to the peer. */
  private boolean announcesStall;

  /**
   * Creates the view of a node about which nothing is known yet.
   *
   * @param sharedRtt the round-trip estimate over all peers, used until this peer has its own
   */
  public Peer(String id, Replica replica, TimeoutEstimator sharedRtt) {
    this.id = id;
    this.replica = replica;
    rtt = new RttEstimator(sharedRtt);
    traffic = new Traffic(rtt);
    detector = new FailureDetector(rtt);
    forgetIncarnation();
  }

  private void forgetIncarnation() {
    progress = new PeerProgress(replica);
    confirmations = new Confirmations(replica, progress.version());
    pages = new PageTransfer(replica, progress);
    clock = new PeerClock();
  }

  public String id() {
    return id;
  }

  public RttEstimator rtt() {
    return rtt;
  }

  public Traffic traffic() {
    return traffic;
  }

  public FailureDetector detector() {
    return detector;
  }

  public PeerProgress progress() {
    return progress;
  }

  public Confirmations confirmations() {
    return confirmations;
  }

  public PageTransfer pages() {
    return pages;
  }

  public PeerClock clock() {
    return clock;
  }

  public boolean announcesRelaying() {
    return announcesRelaying;
  }

  /** Sets the flags of this node's next message to the peer. */
  public void announce(boolean relaying, boolean stalled) {
    announcesRelaying = relaying;
    announcesStall = stalled;
  }

  /** Returns whether the peer's last message named the given node as the peer's hub. */
  public boolean follows(String node) {
    return node.equals(hub);
  }

  /**
   * Returns how many items of a log the peer has {@linkplain Confirmations confirmed}. The peer
   * confirms an item of its own current log by adding it.
   */
  public int confirmedLength(String log) {
    return log.equals(incarnation) ? replica.length(log) : confirmations.length(log);
  }

  /**
   * Returns whether the batch was sent by an incarnation of the peer that has a known successor.
   */
  public boolean isFromOldIncarnation(Batch batch) {
    String latest = replica.incarnations().latestOf(id);
    return latest != null && Incarnations.isNewer(latest, batch.origin());
  }

  /**
   * Updates this view with facts that reached this node through other peers: that this peer has
   * restarted, or that this peer is no longer ahead of this node.
   */
  public void refresh() {
    refreshIncarnation();
    confirmations.refresh();
  }

  /** Discards the peer's progress and clock if a newer incarnation of the peer has become known. */
  public void refreshIncarnation() {
    String latest = replica.incarnations().latestOf(id);
    if (latest == null || latest.equals(incarnation)) {
      return;
    }
    if (incarnation != null) {
      forgetIncarnation();
    }
    incarnation = latest;
  }

  /**
   * Records the header of a message from the peer: its incarnation, hub, timestamps and ack.
   *
   * @return whether the peer has restarted since its previous message
   */
  public boolean recordHeader(Batch batch, Duration now) {
    boolean hasRestarted = lastSender != null && !lastSender.equals(batch.origin());
    if (!batch.origin().equals(lastSender)) {
      lastSender = batch.origin();
      replica.incarnations().observe(lastSender);
    }
    refreshIncarnation();
    hub = batch.hub();
    progress.recordRelaying(batch);
    clock.recordTimestamp(batch.at(), now);
    traffic.recordReceived(batch, now);
    // An ack or echo for an earlier incarnation of this node refers to other arrivals and times.
    if (isForThisIncarnation(batch)) {
      progress.recordAck(batch.ack());
      clock.recordEcho(batch);
    }
    return hasRestarted;
  }

  private boolean isForThisIncarnation(Batch batch) {
    return batch.to().equals(replica.ownLog());
  }

  /** Returns an upper bound on the time that a batch which has just arrived spent in transit. */
  public Duration maxTransitTime(Batch batch, Duration now) {
    if (batch.echo() > 0 && isForThisIncarnation(batch)) {
      // The batch completes a round trip, and one leg cannot take longer than the whole trip.
      return now.minusMillis(batch.echo() + batch.waited());
    }
    Optional<Duration> earliestSendTime = clock.earliestLocalTime(batch.at());
    if (earliestSendTime.isPresent() && batch.origin().equals(lastSender)) {
      return now.minus(earliestSendTime.get());
    }
    // Nodes that started together have nearly equal clocks. If this node has restarted instead,
    // the peer's clock is ahead or the peer names an incarnation, and the only bound is the uptime.
    Duration apparentDelay = now.minusMillis(batch.at());
    boolean startedTogether = !apparentDelay.isNegative() && batch.to().isEmpty();
    return startedTogether ? apparentDelay.plus(MAX_START_SKEW) : now;
  }

  /**
   * Builds a batch with every durable arrival that the peer may lack, and records it as sent.
   *
   * @param ownHub the ID of the node that this node has chosen as its hub
   * @param forwardingDelay how long the peer may hold the arrivals before forwarding them
   * @param timeToNextRound the time until this node's next round if it is the hub, otherwise zero
   */
  public Batch prepareBatch(
      String ownHub, Duration now, Duration forwardingDelay, Duration timeToNextRound) {
    refreshIncarnation();
    List<Extent> payload = Encoding.encode(pages.prepareBatchPayload());
    if (progress.hasAckedAllSent()) {
      traffic.startAwaitingAck(now);
    }
    traffic.recordSent(now);
    progress.recordSent();
    return newBatch(ownHub, now, replica.durableCount(), forwardingDelay, timeToNextRound, payload);
  }

  /** Builds the empty batch that supplies the header of a sync request, and records it as sent. */
  public Batch prepareSyncRequest(String ownHub, Duration now) {
    refreshIncarnation();
    traffic.recordSent(now);
    return newBatch(ownHub, now, 0, Duration.ZERO, Duration.ZERO, List.of());
  }

  private Batch newBatch(
      String ownHub,
      Duration now,
      int end,
      Duration forwardingDelay,
      Duration timeToNextRound,
      List<Extent> payload) {
    return new Batch(
        replica.ownLog(),
        ownHub,
        incarnation == null ? "" : incarnation,
        progress.ack(),
        end,
        now.toMillis(),
        clock.lastTimestamp(),
        traffic.sinceLastReceived(now).toMillis(),
        forwardingDelay.toMillis(),
        timeToNextRound.toMillis(),
        payload,
        announcesRelaying ? Optional.of(true) : Optional.empty(),
        announcesStall ? Optional.of(true) : Optional.empty());
  }

  /**
   * Has the simulator check that the peer really holds the items that this node believes it holds.
   */
  public void checkInvariants(Invariants always) {
    progress.version().lengths().forEach((log, length) -> always.knows(id, log, length));
  }
}

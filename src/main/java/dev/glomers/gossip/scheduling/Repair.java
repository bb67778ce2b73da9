package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.peers.Durations.isAfter;
import static dev.glomers.gossip.peers.Durations.max;
import static dev.glomers.gossip.peers.Durations.scale;

import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.FailureDetector;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Recovers from lost messages, unreachable peers and restarts. The remedy is nearly always a sync
 * request: the reply shows which arrivals each side lacks, and a missing reply drives the peer's
 * {@link FailureDetector}. When a peer becomes suspected or recovers, the hub is elected again.
 *
 * <p>Three timers drive the repairs. {@link #checkTimeouts} runs often and looks for overdue
 * messages. {@link #probe} runs once per retry interval and contacts peers that are silent. {@link
 * #probeFirstNode} runs rarely and makes sure that the first node of a star learns of a restart.
 */
public final class Repair {
  /** The period at which {@link #checkTimeouts} must be called. */
  public static final Duration CHECK_INTERVAL = Duration.ofMillis(80);

  /**
   * The period of {@link #probeFirstNode}. It is long because every leaf may probe the same node,
   * which may be down for good, or may have to answer each probe with all of its items.
   */
  private static final Duration FIRST_NODE_PROBE_INTERVAL = Duration.ofSeconds(10);

  /** The peers from which a {@linkplain #catchUp catch-up} needs a batch before it completes. */
  public enum CatchUpFrom {
    /** Every peer that this node sends batches to, however long that takes. */
    ALL_TARGETS,
    /** Every unsuspected peer that this node sends batches to, which may be none. */
    RESPONSIVE_TARGETS,
    /** The same peers, but at least one, however long that takes. */
    RESPONSIVE_TARGETS_AND_AT_LEAST_ONE
  }

  private record CatchUp(CatchUpFrom from, CompletableFuture<Void> done) {}

  private final Scheduler scheduler;
  private final SchedulingConfig config;
  private final Replica replica;
  private final Membership membership;
  private final Outbox outbox;

  /**
   * Whether this node cannot tell yet whether the cluster has items. The phase ends when a batch
   * leaves this node with an arrival, when a sync reply leaves it with a durable arrival, when a
   * catch-up completes, or once every peer has been sent a request.
   */
  private boolean bootstrapping = true;

  /** When a node that is still {@link #bootstrapping} begins to ask its peers for items. */
  private final Duration bootstrapRequestsAt;

  /**
   * How long after its last batch a hub reports the end of relaying. A leaf may hold its ack for
   * the ack delay or for one interval, so the hub first waits for the longer of the two. The hub
   * then waits for two retry intervals, because the report is not urgent: it only saves each leaf a
   * sync request.
   */
  private final Duration endOfRelayingDelay;

  /** The catch-ups that are in progress, oldest first. */
  private final List<CatchUp> catchUps = new ArrayList<>();

  /** How many peers this node has asked for items while {@link #bootstrapping}. */
  private int bootstrapRequestCount;

  /** The round-robin counter that selects the peers for {@link #probeSuspects}. */
  private int probeCount;

  /** The round-robin counter that selects the next peer from which to measure a round trip. */
  private int measuringCount;

  public Repair(
      Scheduler scheduler,
      SchedulingConfig config,
      Replica replica,
      Membership membership,
      Outbox outbox) {
    this.scheduler = scheduler;
    this.config = config;
    this.replica = replica;
    this.membership = membership;
    this.outbox = outbox;
    bootstrapRequestsAt = scheduler.now().plus(config.catchUpDelay());
    endOfRelayingDelay =
        max(config.ackDelay(), config.interval()).plus(scale(config.retryInterval(), 2));
    scheduler.every(config.retryInterval(), this::probe);
    scheduler.every(FIRST_NODE_PROBE_INTERVAL, this::probeFirstNode);
  }

  /**
   * Sends the peer a sync request, unless a request to that peer is already outstanding.
   *
   * @param reason why the request is sent, which the visualizer shows after the word "because"
   */
  public void requestSync(Peer peer, String reason) {
    if (!peer.detector().isAwaitingReply()) {
      outbox.sendSyncRequest(peer, reason);
    }
  }

  /**
   * Records the header of a message from a peer, and reacts if the header reveals a restart, a
   * stall, a recovery or a change of hub. Returns false if an outdated incarnation sent the
   * message.
   */
  public boolean acceptHeader(Peer peer, Batch batch) {
    peer.refreshIncarnation();
    if (peer.isFromOldIncarnation(batch)) {
      // The message may just be delayed. But if the peer restarted with a clock that went backward,
      // the peer needs this request to learn which incarnation number it has to exceed.
      requestSync(peer, "a message came from an outdated incarnation of the peer");
      return false;
    }
    Role role = membership.role();
    boolean followedThisNode = peer.follows(role.self);
    boolean hasRestarted = peer.recordHeader(batch, scheduler.now());
    if (hasRestarted) {
      // An outstanding request may have gone to the crashed incarnation, so always send a new one.
      outbox.sendSyncRequest(peer, "the peer has restarted");
    }
    if (batch.isFromStalledNode()) {
      if (peer.detector().recordStall()) {
        onSuspected(peer);
      }
    } else if (peer.detector().isSuspected()) {
      // The link may work in one direction only. Only a reply proves that it works in both.
      requestSync(peer, "the suspected peer has sent a message");
    }
    if (!followedThisNode && peer.follows(role.self) && !role.isOwnHub()) {
      // The peer has given up on this node's hub, so check whether that hub has failed.
      requestSync(membership.meet(role.hub()), "another node cannot reach the hub");
    }
    return true;
  }

  /** Schedules a retransmission if the peer's batch shows that the last batch to it was lost. */
  public void onBatch(Peer peer) {
    // An empty or discarded batch does not show whether the other nodes hold items.
    if (replica.arrivalCount() > 0) {
      bootstrapping = false;
    }
    if (membership.role().isTarget(peer)
        && !peer.progress().hasAckedAllSent()
        && peer.traffic().peerMissedLastMessage(scheduler.now(), config.guard())) {
      peer.progress().requestBatch();
      outbox.scheduleBatches();
    }
  }

  /**
   * Clears any suspicion of a peer that is not stalled, and sends the peer the arrivals that it
   * lacks. The caller must have applied the reply's version vector and batch already.
   */
  public void onSyncReply(Peer peer, Batch batch) {
    if (replica.durableCount() > 0) {
      bootstrapping = false;
    }
    if (batch.isFromStalledNode()) {
      peer.detector().endRequest();
    } else if (peer.detector().recordReply()) {
      electHub();
      // The partition that has just healed may have hidden the other suspects too.
      membership.suspects().forEach(other -> requestSync(other, "another suspected peer is back"));
    }
    completeCatchUpIfDone();
    if (peer.pages().isSending()
        || (membership.role().isTarget(peer) && peer.progress().isBehind())) {
      outbox.sendBatchNow(peer, "the peer's sync reply shows that the peer is behind");
    }
  }

  /**
   * Sends a sync request to each peer from which something is overdue. The checks need no order,
   * because they all ask for the same request, and a peer has only one outstanding request.
   */
  public void checkTimeouts() {
    Duration now = scheduler.now();
    // Iterate over a copy, because a change of hub can add peers.
    for (Peer peer : List.copyOf(membership.knownPeers())) {
      if (peer.detector().hasTimedOut(now)) {
        onTimeout(peer);
      }
      // Only the probes contact a suspect, at their slower intervals.
      if (!peer.detector().isSuspected()) {
        requestSyncIfOverdue(peer, now);
        // The report comes last, because the header of a sync request makes it unnecessary.
        if (membership.role().isTarget(peer) && isEndOfRelayingDue(peer, now)) {
          outbox.sendBatchNow(peer, "all nodes hold its items");
        }
      }
    }
    requestMissingItemsIfOverdue(now);
  }

  private void requestSyncIfOverdue(Peer peer, Duration now) {
    boolean isTarget = membership.role().isTarget(peer);
    if (peer.detector().isRetryDue(now)) {
      outbox.sendSyncRequest(peer, "the peer's sync reply is overdue");
    }
    if (peer.pages().isSending()) {
      requestSync(peer, "the peer has not confirmed a page of the backlog");
    }
    if (isTarget && isAwaitedByCatchUp(peer)) {
      requestSync(peer, "it is catching up");
    }
    if (isTarget && isAckOverdue(peer, now)) {
      requestSync(peer, "the peer's acknowledgement is overdue");
    }
    if (isHubSilentWhileRelaying(peer, now)) {
      requestSync(peer, "the hub has not confirmed that all nodes hold its items");
    }
  }

  private boolean isEndOfRelayingDue(Peer peer, Duration now) {
    return peer.announcesRelaying()
        && peer.traffic().sentNothingFor(endOfRelayingDelay, now)
        && !membership.isRelayingFor(peer);
  }

  /**
   * Returns whether the hub's report of the end of relaying is overdue, so that it may have failed.
   */
  private boolean isHubSilentWhileRelaying(Peer peer, Duration now) {
    return peer.progress().isRelaying()
        && peer.id().equals(membership.role().hub())
        && isAfter(
            peer.traffic().sinceLastReceived(now),
            endOfRelayingDelay.plus(scale(peer.rtt().timeout(), 2)));
  }

  private boolean isAckOverdue(Peer peer, Duration now) {
    return !peer.progress().hasAckedAllSent() && membership.role().isAckOverdue(peer, now);
  }

  /**
   * Sends a sync request if a peer has been ahead of this node for longer than regular batches need
   * to deliver an item over two hops. Several peers usually hold the same missing items, so one
   * request is enough.
   */
  private void requestMissingItemsIfOverdue(Duration now) {
    for (Peer peer : membership.knownPeers()) {
      peer.confirmations().refresh();
      Duration deliveryTime = scale(config.interval(), 2).plus(peer.rtt().timeout());
      if (!peer.detector().isSuspected() && peer.confirmations().isAheadFor(deliveryTime, now)) {
        requestSync(peer, "the peer holds items that have not arrived");
        return;
      }
    }
  }

  private void onTimeout(Peer peer) {
    boolean becameSuspected = peer.detector().recordTimeout(scheduler.now());
    if (becameSuspected) {
      onSuspected(peer);
    } else if (!peer.detector().isSuspected()) {
      requestSync(peer, "the peer's sync reply is overdue");
    }
  }

  private void onSuspected(Peer peer) {
    if (peer.id().equals(membership.role().hub())) {
      // Probe all candidates in parallel, instead of waiting for their timeouts one by one.
      membership
          .meetHubCandidates()
          .forEach(candidate -> requestSync(candidate, "the hub does not respond"));
    }
    electHub();
    completeCatchUpIfDone();
  }

  /** Elects the hub again. If the hub changes, syncs with the peers that this node must serve. */
  private void electHub() {
    if (membership.electHub(scheduler.now())) {
      membership.responsiveTargets().forEach(peer -> requestSync(peer, "the hub has changed"));
      outbox.scheduleBatches(scheduler.now());
    }
  }

  private void probe() {
    probeForFirstItems();
    probeSuspects();
    probeForRtt();
  }

  /**
   * Asks another peer if the hub is silent and no round trip has been measured. Any peer's reply
   * measures the network, and so ends the hub's long grace period.
   */
  private void probeForRtt() {
    Peer hub = membership.meetIfPeer(membership.role().hub());
    if (hub != null
        && !hub.rtt().hasEstimate()
        && hub.detector().isSilentFor(config.retryInterval(), scheduler.now())) {
      requestSync(
          membership.meetPeerAt(++measuringCount), "the hub is silent, and the latency is unknown");
    }
  }

  /** Asks the next peer for items if this node has received no items long after its start. */
  private void probeForFirstItems() {
    if (bootstrapping && isCatchUpDelayOver() && membership.peerCount() > 0) {
      Peer peer = membership.meetPeerAt(bootstrapRequestCount++);
      requestSync(peer, "it has received no items since its start");
      bootstrapping = bootstrapRequestCount < membership.peerCount();
    }
  }

  /**
   * Asks the first node for its items until this leaf has applied a batch from that node, even if
   * this leaf suspects it. The first node may not know that this leaf has restarted. It then
   * believes that this leaf holds everything, and sends nothing by itself.
   */
  private void probeFirstNode() {
    if (membership.role().isOwnHub() || !isCatchUpDelayOver()) {
      return;
    }
    // A leaf is never the first node itself, so its first peer is the first node.
    Peer firstNode = membership.meetPeerAt(0);
    if (!firstNode.progress().hasAppliedBatch()) {
      requestSync(firstNode, "it has received no batch from the first node");
    }
  }

  private boolean isCatchUpDelayOver() {
    return !isAfter(bootstrapRequestsAt, scheduler.now());
  }

  /**
   * Probes one suspect and one responsive peer, as long as this node needs to reach any suspect.
   * The responsive peer may be able to reach the suspects, and so may hold their items. A leaf
   * leaves the suspects to its hub, except in {@link #probeFirstNode}.
   */
  private void probeSuspects() {
    List<Peer> suspects = membership.suspects();
    if (membership.role().isOwnHub() && suspects.stream().anyMatch(this::mustReach)) {
      probeNextOf(suspects, "the suspected peer may be reachable again");
      // All peers are targets here, because this node is its own hub.
      probeNextOf(membership.responsiveTargets(), "the peer may hold items of an unreachable node");
      // One step for both lists, because two steps would skip half of an even number of peers.
      probeCount++;
    }
  }

  /** A suspect that has sent no batch yet may hold items that this node has forgotten. */
  private boolean mustReach(Peer suspect) {
    return suspect.progress().isBehind() || !suspect.progress().hasAppliedBatch();
  }

  /** Probes one of the peers in turn, even if a request is outstanding, since that may be lost. */
  private void probeNextOf(List<Peer> peers, String reason) {
    if (!peers.isEmpty()) {
      outbox.sendSyncRequest(peers.get(probeCount % peers.size()), reason);
    }
  }

  /**
   * Sends a sync request to every peer that this node sends batches to.
   *
   * @return a stage that completes once this node has applied a batch from the required peers
   */
  public CompletionStage<Void> catchUp(CatchUpFrom from) {
    CompletableFuture<Void> done = new NonBlockingFuture<>();
    catchUps.add(new CatchUp(from, done));
    membership.targets().forEach(peer -> requestSync(peer, "it is catching up"));
    completeCatchUpIfDone();
    return done;
  }

  public void completeCatchUpIfDone() {
    if (catchUps.isEmpty()) {
      return;
    }
    List<CatchUp> finished =
        catchUps.stream().filter(catchUp -> hasCaughtUp(catchUp.from())).toList();
    // The removal comes first, because a callback may start another catch-up.
    catchUps.removeAll(finished);
    for (CatchUp catchUp : finished) {
      bootstrapping = false;
      catchUp.done().complete(null);
    }
  }

  private boolean hasCaughtUp(CatchUpFrom from) {
    List<Peer> targets = membership.targets();
    List<Peer> awaited = targets.stream().filter(this::isAwaitedByCatchUp).toList();
    if (awaited.isEmpty()) {
      return true;
    }
    boolean awaitsOnlySuspects = awaited.stream().allMatch(peer -> peer.detector().isSuspected());
    return switch (from) {
      case ALL_TARGETS -> false;
      case RESPONSIVE_TARGETS -> awaitsOnlySuspects;
      case RESPONSIVE_TARGETS_AND_AT_LEAST_ONE ->
          awaitsOnlySuspects && awaited.size() < targets.size();
    };
  }

  private boolean isAwaitedByCatchUp(Peer peer) {
    return !catchUps.isEmpty() && !peer.progress().hasAppliedBatch();
  }
}

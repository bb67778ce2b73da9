package dev.glomers.gossip;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.logs.Arrival;
import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.logs.VersionVector;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.peers.Sync;
import dev.glomers.gossip.persistence.Persister;
import dev.glomers.gossip.persistence.Persister.Recovery;
import dev.glomers.gossip.scheduling.Membership;
import dev.glomers.gossip.scheduling.Outbox;
import dev.glomers.gossip.scheduling.Repair;
import dev.glomers.gossip.scheduling.Repair.CatchUpFrom;
import dev.glomers.gossip.scheduling.WriteStallDetector;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Observed;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.watchdog.ApplyError;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The running gossip engine of one node. The application adds items here, and the engine replicates
 * them to all nodes. The {@linkplain dev.glomers.gossip package documentation} explains the
 * protocol.
 *
 * <p>Four events drive the engine: the application adds an item ({@link #add}), a message arrives
 * ({@code onBatch}, {@code onSync}), a write completes ({@code onDurable}), or a timer fires.
 */
public final class Replication implements Observed {
  private final MessageBus bus;
  private final Scheduler scheduler;
  private final GossipConfig config;
  private final boolean persistBeforeSending;
  private final boolean hasRecovered;
  private final Items items;
  private final Replica replica;
  private final Membership membership;
  private final WriteStallDetector stall;
  private final Outbox outbox;
  private final Repair repair;
  private final StabilityTracker stability;
  private final ClientAcks clientAcks;
  private final Persister persister;
  private final PendingReplies pendingReplies;

  /**
   * The own item that the application is applying and may still refuse, or null. The item enters
   * the log when {@link Items#apply} returns, or when that method calls for something that depends
   * on it.
   */
  private @Nullable Json offeredItem;

  /** Whether a call of {@link #add} is applying its item. */
  private boolean isAdding;

  /**
   * Replays the recovered items to the application and starts the timers.
   *
   * @param persistBeforeSending whether arrivals must be persisted before peers may see them
   */
  Replication(
      MessageBus bus,
      Scheduler scheduler,
      GossipConfig config,
      boolean persistBeforeSending,
      Cluster cluster,
      Incarnations incarnations,
      Recovery recovery,
      Function<Replication, ? extends Items> createItems) {
    this.bus = bus;
    this.scheduler = scheduler;
    this.config = config;
    this.persistBeforeSending = persistBeforeSending;
    // The replica must exist first, because createItems may call incarnation() or length().
    replica = new Replica(incarnations, this::dropsItems);
    items = createItems.apply(this);
    membership =
        config.topology() == Topology.STAR
            ? Membership.star(cluster, config, replica, scheduler.now())
            : Membership.mesh(cluster, config, replica, scheduler.now());
    stall = new WriteStallDetector(replica, config.storeDelay());
    outbox = new Outbox(bus, scheduler, config, replica, membership, stall);
    repair = new Repair(scheduler, config, replica, membership, outbox);
    stability = new StabilityTracker(config, items, replica, membership);
    clientAcks =
        new ClientAcks(config.acknowledge(), usesJournal(), replica, membership, stability);

    List<Arrival> recovered = new ArrayList<>();
    for (Arrival arrival : Encoding.decode(recovery.extents())) {
      if (addToReplica(arrival)) {
        recovered.add(arrival);
      }
    }
    boolean mayHaveLostJournal = usesJournal() && recovery.extents().isEmpty();
    hasRecovered = persistBeforeSending && !mayHaveLostJournal;
    if (persistBeforeSending) {
      replica.trackDurability();
    }
    persister =
        recovery.persisterFactory().create(replica, items.wantCausalOrder(), this::onDurable);
    pendingReplies = new PendingReplies(persister);
    // The application comes after the persister, because it may react to an item with an add.
    recovered.forEach(this::passToApplication);
    if (replica.arrivalCount() > 0) {
      // A peer gets no batches while a sync request to it is outstanding. These requests therefore
      // prevent this node from resending recovered items that the peers already hold.
      membership.targets().forEach(peer -> repair.requestSync(peer, "it has restarted"));
    }
    if (recovery.incarnationNumber() > 0) {
      announceIncarnation();
    }
    // In a single-node cluster, all recovered items are stable at once.
    updateStabilityAndClientAcks();
    scheduler.every(Repair.CHECK_INTERVAL, this::onTick);
  }

  private boolean usesJournal() {
    return config.durability() == Durability.DISK || config.durability() == Durability.TEMPORARY;
  }

  private boolean dropsItems() {
    return items.replaceOthers();
  }

  /**
   * Adds a placeholder item to this node's new log if the application tracks stability. By
   * acknowledging the placeholder, a peer proves that it knows about this node's restart.
   */
  private void announceIncarnation() {
    if (items.wantStability()) {
      // Even a full disk must not refuse the placeholder, because nobody would add it again.
      passToApplication(replica.appendOwn(Json.NULL));
      replicateOwnItems();
    }
  }

  /**
   * Returns the name of this node's current incarnation (this run of its process), such as {@code
   * n3.k2f}. The log to which {@link #add} appends has the same name.
   */
  public String incarnation() {
    return replica.ownLog();
  }

  /** Returns how many items of the named log this node holds, including dropped items. */
  public int length(String log) {
    return replica.length(log) + (offeredItem != null && log.equals(incarnation()) ? 1 : 0);
  }

  /**
   * Checks that {@link #add} would accept the item, so that the caller can refuse a request before
   * changing its own state.
   *
   * @throws RpcException with {@code MALFORMED_REQUEST} if the item is too large or too deeply
   *     nested for a message, or as {@link #requireRoom()} does
   */
  public void requireRoom(Json item) {
    Json.ofPayload(item);
    requireRoom();
  }

  /**
   * Checks that {@link #add} would accept a small item.
   *
   * @throws RpcException with {@code TEMPORARILY_UNAVAILABLE} while the disk is full
   */
  public void requireRoom() {
    // The constructor calls the application before it creates the persister.
    if (persister == null) {
      throw new IllegalStateException(
          "cannot add an item before the stage of Gossip.start has completed");
    }
    persister.requireRoom();
  }

  /**
   * Refuses a read that cannot wait for {@link #whenAllReplicated}, if a full disk keeps an item
   * out of the temporary journal. At any other time, that journal holds every item that a read
   * shows.
   */
  public void requireReadable() {
    if (config.durability() == Durability.TEMPORARY) {
      requireRoom();
    }
  }

  /**
   * Passes an item to this node's {@link Items#apply}, appends it to this node's log, and
   * replicates it. The application's state therefore includes the item before the item is
   * acknowledged, so a read must wait for {@link #whenAllReplicated} if it may show only
   * acknowledged items.
   *
   * <p>The engine accepts no items while it creates the application's state. Call this method from
   * the callbacks of {@link Items}, or once the stage of {@link Gossip#start} has completed.
   *
   * @return a stage that completes once the item is replicated as widely as {@link
   *     GossipConfig#acknowledge()} requires
   * @throws RpcException if {@link #requireRoom(Json)} or {@link Items#apply} refuses the item,
   *     which is then neither stored nor replicated
   */
  public CompletionStage<Void> add(Json item) {
    acceptOfferedItem();
    requireRoom(item);
    Item added = new Item(incarnation(), length(incarnation()) + 1, item);
    boolean isNested = isAdding;
    isAdding = true;
    offeredItem = item;
    try {
      items.apply(added.log(), added.end(), item);
      acceptOfferedItem();
    } catch (RuntimeException e) {
      boolean isRefusal = offeredItem != null && e instanceof RpcException && e.getCause() == null;
      if (isRefusal) {
        throw e;
      }
      throw stopNode(added, e);
    } finally {
      offeredItem = null;
      isAdding = isNested;
    }
    // The outer item may still stop the node, and must then be missing from the journal.
    if (!isNested) {
      replicateOwnItems();
    }
    return clientAcks.await(added.log(), added.end());
  }

  private void acceptOfferedItem() {
    if (offeredItem != null) {
      replica.appendOwn(offeredItem);
      offeredItem = null;
    }
  }

  private void replicateOwnItems() {
    persister.persist();
    // If the item is not durable yet, onDurable schedules the batch later.
    if (replica.isAllDurable()) {
      if (membership.peerCount() > 0) {
        outbox.scheduleBatches();
      } else {
        // No peer holds the new item yet, so it can be stable only if there are no peers.
        updateStabilityAndClientAcks();
      }
    }
  }

  /**
   * Returns a stage that completes once all items that this incarnation has added so far are
   * replicated as widely as {@link GossipConfig#acknowledge()} requires. If the node keeps a
   * journal, the stage also waits until that journal holds all items received so far.
   */
  public CompletionStage<Void> whenAllReplicated() {
    acceptOfferedItem();
    return clientAcks.await(incarnation(), length(incarnation()));
  }

  /**
   * Returns a stage for the reply to a client. It has the outcome of an operation that waits for
   * {@link #add} or {@link #whenAllReplicated}, but fails early if the disk refuses a write. The
   * operation itself continues, because an added item stays in the log and its write is retried.
   *
   * @param code the code of the early failure. It must be indefinite, like {@link ErrorCode#CRASH},
   *     if the operation changes any state.
   */
  public <T> CompletionStage<T> failOnFullDisk(CompletionStage<T> operation, ErrorCode code) {
    return usesJournal() ? pendingReplies.add(operation, code) : operation;
  }

  /**
   * Discards an item that a later item replaces, so that this node no longer stores or forwards it.
   *
   * @param position the item's position in the log, counted from 1
   */
  public void drop(String log, int position) {
    acceptOfferedItem();
    replica.drop(log, position);
  }

  /**
   * Returns whether this node has recovered its state from a journal or a store, and so can serve
   * clients without a {@linkplain #catchUp catch-up}. An empty journal does not count, because it
   * may replace a lost journal. An outdated journal counts, because the node cannot recognize it.
   */
  public boolean hasRecovered() {
    return hasRecovered;
  }

  /**
   * Recovers the items that this node acknowledged to clients before a restart, as far as a
   * responsive peer holds them. The returned stage is already complete if the node has persistence,
   * or if its {@link Acknowledge} level never guaranteed that a peer holds those items.
   *
   * <p>A node with persistence asks its peers in the background, in case its journal was lost.
   */
  public CompletionStage<Void> recoverAcknowledgedItems() {
    CompletionStage<Void> fetched =
        switch (config.acknowledge()) {
          case RECEIVED, STORED -> NonBlockingFuture.done();
          case REACHABLE -> repair.catchUp(CatchUpFrom.RESPONSIVE_TARGETS);
          case REPLICATED, ALL -> repair.catchUp(CatchUpFrom.RESPONSIVE_TARGETS_AND_AT_LEAST_ONE);
        };
    return persistBeforeSending ? NonBlockingFuture.done() : fetched;
  }

  /**
   * Requests missing items from every peer that this node exchanges batches with.
   *
   * @return a stage that completes once this node has applied a batch from each of those peers
   */
  public CompletionStage<Void> catchUp() {
    return repair.catchUp(CatchUpFrom.ALL_TARGETS);
  }

  /** Passes on the items that are waiting for a batch or a write, because the node will exit. */
  CompletionStage<Void> flush() {
    outbox.flushEarly();
    return persister.flush();
  }

  void onBatch(String sender, Batch batch) {
    Peer peer = membership.meetIfPeer(sender);
    if (peer == null || !acceptHeader(peer, batch)) {
      return;
    }
    applyBatch(peer, batch, scheduler.now().plusMillis(batch.within()));
    repair.onBatch(peer);
    peer.confirmations().recordReport(scheduler.now());
    updateStabilityAndClientAcks();
  }

  void onSync(String sender, Sync sync) {
    Peer peer = membership.meetIfPeer(sender);
    if (peer == null || !acceptHeader(peer, sync.batch())) {
      return;
    }
    VersionVector peerVersion = Encoding.decodeVersion(sync.have());
    peer.progress().recordVersion(peerVersion);
    // Each log is named after an incarnation, so the version vector also reveals restarts.
    peerVersion.logNames().forEach(replica.incarnations()::observe);
    if (isForThisIncarnation(sync.batch())) {
      peer.pages().recordSync(sync);
    }
    if (sync.asks()) {
      outbox.sendSyncReply(peer);
    } else {
      if (sync.page().isEmpty()) {
        // Items in a sync reply are late already, so forwarding them can wait for a regular batch.
        applyBatch(peer, sync.batch(), scheduler.now().plus(config.interval()));
      }
      repair.onSyncReply(peer, sync.batch());
    }
    peer.confirmations().recordReport(scheduler.now());
    updateStabilityAndClientAcks();
  }

  /** Sends the acks and items that were waiting for the first {@code count} arrivals to persist. */
  private void onDurable(int count) {
    int ownLengthBefore = replica.durableVersion().length(incarnation());
    if (!replica.markDurable(count)) {
      return;
    }
    membership.knownPeers().forEach(peer -> outbox.scheduleAck(peer, areAcksUrgent()));
    boolean hasNewOwnItems = replica.durableVersion().length(incarnation()) > ownLengthBefore;
    // A mesh node relays items together with its ack, but it owes no ack to a peer that has
    // restarted.
    boolean mustRelay = membership.isStar() || !outbox.isFlushScheduled();
    if (hasNewOwnItems || (mustRelay && membership.isAnyTargetBehind())) {
      outbox.scheduleBatches();
    }
    updateStabilityAndClientAcks();
  }

  private boolean areAcksUrgent() {
    return stability.isEnabled() || config.acknowledge().waitsForPeers();
  }

  private void onTick() {
    stall.check(scheduler.now());
    repair.checkTimeouts();
    // A client's request may have been waiting for a peer that has just become suspected.
    clientAcks.completeSatisfied();
    pendingReplies.failIfDiskIsFull();
  }

  /**
   * Processes every field of a batch except the arrivals. Returns false if the message comes from
   * an outdated incarnation of the peer and must be ignored.
   */
  private boolean acceptHeader(Peer peer, Batch batch) {
    bus.tookAtMost(peer.maxTransitTime(batch, scheduler.now()));
    if (replica.incarnations().supersede(batch.to(), scheduler.random())) {
      announceIncarnation();
    }
    return repair.acceptHeader(peer, batch);
  }

  /**
   * Applies the arrivals of a batch, and schedules the ack and any forwarding.
   *
   * @param forwardBy the latest time at which this node should forward new arrivals to other peers
   */
  private void applyBatch(Peer peer, Batch batch, Duration forwardBy) {
    membership.role().onBatch(peer, batch);
    if (!isForThisIncarnation(batch)) {
      // The batch omits arrivals that this node held before its restart, so it may have gaps.
      repair.requestSync(peer, "the peer's batch was meant for an earlier incarnation");
      return;
    }
    List<Arrival> arrivals = peer.pages().completeWith(batch).orElse(null);
    if (arrivals == null) {
      return;
    }
    peer.progress().recordHeld(arrivals);
    boolean anyWasNew = applyAll(arrivals);
    peer.progress().recordApplied(batch);
    persister.persist();
    if (anyWasNew && membership.isStar() && membership.isAnyTargetBehindExcept(peer)) {
      outbox.scheduleBatches(forwardBy);
    }
    outbox.scheduleAck(peer, areAcksUrgent());
    repair.completeCatchUpIfDone();
  }

  private boolean isForThisIncarnation(Batch batch) {
    return batch.to().equals(incarnation()) || batch.to().isEmpty();
  }

  /** Passes new arrivals to the replica and the application. Returns whether any was new. */
  private boolean applyAll(List<Arrival> arrivals) {
    boolean anyWasNew = false;
    for (Arrival arrival : arrivals) {
      if (addToReplica(arrival)) {
        passToApplication(arrival);
        anyWasNew = true;
      }
    }
    return anyWasNew;
  }

  /** Returns false if the replica holds the arrival already. */
  private boolean addToReplica(Arrival arrival) {
    return arrival instanceof Item item
        ? replica.addIfNew(item)
        : replica.markStable(arrival.log(), arrival.end());
  }

  private void passToApplication(Arrival arrival) {
    if (arrival instanceof Item item) {
      try {
        items.apply(item.log(), item.end(), item.value());
      } catch (RuntimeException e) {
        throw stopNode(item, e);
      }
    } else {
      items.stable(arrival.log(), arrival.end());
    }
  }

  private static ApplyError stopNode(Item item, RuntimeException cause) {
    return ApplyError.stopNode(
        "item %d of %s".formatted(item.end(), item.log()),
        item.value(),
        cause,
        "Change Items.apply so that it accepts this item. It may throw only an RpcException, for an"
            + " item of Replication.incarnation(), and before it changes anything.");
  }

  /** Must run whenever this node may have learned more about which items its peers hold. */
  private void updateStabilityAndClientAcks() {
    boolean hasNewNotices = stability.update();
    clientAcks.completeSatisfied();
    if (hasNewNotices) {
      persister.persist();
      if (membership.isStar() && membership.peerCount() > 0) {
        outbox.scheduleBatches();
      }
    }
  }

  @Override
  public Map<String, ?> shows() {
    Map<String, Object> state = new LinkedHashMap<>(items.shows());
    state.putAll(membership.describe());
    Map<String, Integer> lengths = new LinkedHashMap<>();
    replica.logNames().forEach(log -> lengths.put(log, length(log)));
    state.put("has", lengths);
    state.put("added", List.of(incarnation(), length(incarnation())));
    return state;
  }

  @Override
  public void invariants(Invariants always) {
    replica.checkInvariants(always);
    items.invariants(always);
    membership.checkInvariants(always);
    persister.coveragePoints(always);
  }
}

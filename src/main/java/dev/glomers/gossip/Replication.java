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
import dev.glomers.gossip.scheduling.Membership;
import dev.glomers.gossip.scheduling.Outbox;
import dev.glomers.gossip.scheduling.Repair;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Observed;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Brings every item that one node has to all nodes; {@link Gossip} says how and why. */
public final class Replication implements Observed {
  private final MessageBus bus;
  private final Scheduler scheduler;
  private final GossipConfig config;
  private final Items items;
  private final Replica logs;
  private final Membership members;
  private final Outbox outbox;
  private final Repair repair;
  private final StabilityTracker stability;
  private final Persister backup;

  /**
   * @param durable whether others are told only what the backup has
   */
  Replication(
      MessageBus bus,
      Scheduler scheduler,
      GossipConfig config,
      boolean durable,
      Cluster cluster,
      Incarnations lives,
      Persister.Recovery kept,
      Function<Replication, ? extends Items> items) {
    this.bus = bus;
    this.scheduler = scheduler;
    this.config = config;
    // Whoever makes the items may already ask how long a log is.
    logs = new Replica(lives, this::replacesItems);
    this.items = items.apply(this);
    boolean star = config.topology() == Topology.STAR;
    members = new Membership(cluster, config, star, logs, scheduler.now());
    outbox = new Outbox(bus, scheduler, config, logs, members);
    repair = new Repair(scheduler, config, logs, members, outbox);
    stability = new StabilityTracker(config, this.items, logs, members);
    Encoding.decode(kept.found()).forEach(this::take);
    if (durable) {
      logs.trackDurability();
    }
    backup = kept.backup().apply(logs, this::durable);
    if (logs.arrivalCount() > 0) {
      // Who has been asked is told nothing before it answers.
      members.targets().forEach(peer -> repair.ask(peer, "it has restarted"));
    }
    if (kept.life() > 0) {
      beginAgain();
    }
    // In a cluster of one everything that was found is stable.
    settle();
    scheduler.every(
        Repair.REVIEW_INTERVAL,
        () -> {
          repair.review();
          // A promise may have waited for a peer that is now suspected.
          stability.keep();
        });
  }

  private boolean replacesItems() {
    return items.replaceOthers();
  }

  private void beginAgain() {
    if (items.wantStability()) {
      // With this item its peers can say that they know of this life.
      add(Json.NULL);
    }
  }

  /** The name of this life of this node, and of its log. */
  public String origin() {
    return logs.ownLog();
  }

  public int length(String life) {
    return logs.length(life);
  }

  /** Fails as {@link #add} does while the disk is full: {@code TEMPORARILY_UNAVAILABLE}. */
  public void requireRoom() {
    backup.requireRoom();
  }

  /** Adds an item; done once it is as safe as {@link GossipConfig#acknowledge()} says. */
  public CompletionStage<Void> add(Json item) {
    requireRoom();
    Arrival added = logs.appendOwn(item);
    backup.persist();
    if (logs.durableCount() == logs.arrivalCount()) {
      outbox.offer();
      // No peer has a new item, so it makes nothing stable.
      if (members.peerCount() == 0) {
        settle();
      }
    }
    return stability.await(added.log(), added.end());
  }

  /** The first so many arrivals are durable: others may be told of them. */
  private void durable(int count) {
    int before = logs.durableVersion().length(origin());
    if (logs.markDurable(count)) {
      members.met().forEach(peer -> outbox.acknowledge(peer, stability.isWanted()));
      if (logs.durableVersion().length(origin()) > before
          || (members.relays() && members.anyLacks(null))) {
        outbox.offer();
      }
      settle();
    }
  }

  /** Call it whenever this node may have learnt what its peers have. */
  private void settle() {
    if (stability.settle()) {
      backup.persist();
      if (members.relays()) {
        outbox.offer();
      }
    }
  }

  /** Done once every item that was added here is as safe as that. */
  public CompletionStage<Void> safe() {
    return stability.await(origin(), length(origin()));
  }

  /** Drops item number {@code end} of a log, because a later item replaces it. */
  public void drop(String life, int end) {
    logs.drop(life, end);
  }

  /**
   * Done once this node has everything that a former life promised to keep and that a peer which
   * answers has.
   */
  public CompletionStage<Void> informed() {
    boolean remembers = config.durability() != Durability.MEMORY;
    return remembers || config.acknowledge() == Acknowledge.RECEIVED
        ? CompletableFuture.completedStage(null)
        : repair.catchUp(true);
  }

  /** Asks the peers that this node exchanges batches with what they have; done once all answer. */
  public CompletionStage<Void> catchUp() {
    return repair.catchUp(false);
  }

  void onBatch(String src, Batch batch) {
    Peer peer = members.peer(src);
    if (peer != null && hear(peer, batch)) {
      take(peer, batch, scheduler.now().plusMillis(batch.within()));
      repair.heard(peer);
      settle();
    }
  }

  void onSync(String src, Sync sync) {
    Peer peer = members.peer(src);
    if (peer == null || !hear(peer, sync.batch())) {
      return;
    }
    VersionVector has = Encoding.decodeVersion(sync.have());
    peer.progress().recordVersion(has, scheduler.now());
    has.lengths().keySet().forEach(logs.incarnations()::observe);
    if (sync.asks()) {
      outbox.answer(peer);
    } else {
      // These items are late anyway, so they can wait for the next batch to each peer.
      take(peer, sync.batch(), scheduler.now().plus(config.interval()));
      repair.answered(peer);
    }
    settle();
  }

  /** Records who speaks; false if the message is to be ignored, for it is of a former life. */
  private boolean hear(Peer peer, Batch batch) {
    bus.tookAtMost(peer.maxTransitTime(batch, scheduler.now()));
    if (logs.incarnations().supersede(batch.to(), scheduler.random())) {
      beginAgain();
    }
    return repair.hear(peer, batch);
  }

  /** Takes in what a batch brings, to be passed on by then. */
  private void take(Peer peer, Batch batch, Duration by) {
    boolean whole = batch.to().equals(origin()) || batch.to().isEmpty();
    peer.progress().sent(batch, whole, scheduler.now());
    members.role().onBatch(peer, batch, scheduler.now());
    if (!whole) {
      // The sender left out what a former life of this node had.
      repair.ask(peer, "the peer wrote to a former life");
      return;
    }
    boolean news = false;
    for (Arrival arrival : Encoding.decode(batch.log())) {
      news |= take(arrival);
    }
    peer.progress().recordApplied(batch);
    backup.persist();
    if (news && members.relays() && members.anyLacks(peer)) {
      outbox.offer(by);
    }
    outbox.acknowledge(peer, stability.isWanted());
    repair.checkCaughtUp();
  }

  private boolean take(Arrival arrival) {
    if (!(arrival instanceof Item item)) {
      return stability.learn(arrival.log(), arrival.end());
    }
    if (item.end() <= length(item.log())) {
      return false;
    }
    logs.fillGap(item.log(), item.end() - 1);
    logs.append(item.log(), item.value());
    items.take(item.log(), item.end(), item.value());
    return true;
  }

  @Override
  public Map<String, ?> shows() {
    Map<String, Object> shown = new LinkedHashMap<>(items.shows());
    members.show(shown);
    Map<String, Integer> lengths = new LinkedHashMap<>();
    logs.logNames().forEach(life -> lengths.put(life, length(life)));
    shown.put("has", lengths);
    shown.put("added", List.of(origin(), length(origin())));
    return shown;
  }

  @Override
  public void invariants(Invariants always) {
    logs.invariants(always);
    items.invariants(always);
    members.invariants(always);
    repair.situations(always);
    stability.situations(always);
    backup.coveragePoints(always);
  }
}

package dev.glomers.gossip;

import dev.glomers.config.ConfigChecks;
import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Sync;
import dev.glomers.gossip.persistence.DiskJournal;
import dev.glomers.gossip.persistence.KvPersister;
import dev.glomers.gossip.persistence.Persister.Recovery;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Deferred;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.Store;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * The entry point of the gossip engine, which replicates every item that one node adds to all other
 * nodes. A challenge injects this class and starts it once:
 *
 * <pre>{@code
 * public void start(Cluster cluster, Handlers on) {
 *   CompletionStage<Values> values = gossip.start(cluster, on, Values::new);
 *   // Register request handlers that wait for values.
 * }
 *
 * final class Values implements Items {
 *   Values(Replication replication) { ... }  // Call replication.add(item) to publish an item.
 *   // Receives the items of all nodes, including this node's own.
 *   public void apply(String incarnation, int position, Json item) { ... }
 * }
 * }</pre>
 *
 * <p>The {@linkplain dev.glomers.gossip package documentation} explains the protocol, its terms and
 * its guarantees.
 */
@Singleton
public final class Gossip {
  private static final Logger LOG = Logger.getLogger(Gossip.class);

  private final MessageBus bus;
  private final Scheduler scheduler;
  private final Provider<Storage> storage;
  private final KvClient seqKv;
  private final KvClient linKv;
  private final GossipConfig config;

  /** Creates an engine without dependency injection, with its own clients of the stores. */
  public Gossip(
      MessageBus bus, Scheduler scheduler, Provider<Storage> storage, GossipConfig config) {
    this(
        bus,
        scheduler,
        storage,
        new KvClient("seq-kv", bus, scheduler),
        new KvClient("lin-kv", bus, scheduler),
        config);
  }

  @Inject
  Gossip(
      MessageBus bus,
      Scheduler scheduler,
      Provider<Storage> storage,
      @Store("seq-kv") KvClient seqKv,
      @Store("lin-kv") KvClient linKv,
      GossipConfig config) {
    this.bus = bus;
    this.scheduler = scheduler;
    this.storage = storage;
    this.seqKv = seqKv;
    this.linKv = linKv;
    this.config = config;
    ConfigChecks.requireAtLeast(
        Duration.ofMillis(1), config.retryInterval(), "glomers.gossip.retry-interval");
  }

  /** Returns how widely an item must be replicated before {@link Replication#add} completes. */
  public Acknowledge acknowledge() {
    return config.acknowledge();
  }

  /** Returns where this node persists its items. */
  public Durability durability() {
    return config.durability();
  }

  /**
   * Returns whether this node persists each item before it sends the item. A restarted node then
   * recovers everything that it had sent before it crashed, unless its journal is lost or outdated.
   * A node that is started by hand may keep no {@linkplain Durability#TEMPORARY temporary} journal.
   */
  public boolean isDurable() {
    return switch (config.durability()) {
      case MEMORY -> false;
      case DISK, TEMPORARY -> true;
      // With RECEIVED, a node sends an item to its peers before the key-value store holds it.
      case SEQ_KV, LIN_KV -> acknowledge() != Acknowledge.RECEIVED;
    };
  }

  /**
   * Starts replication on this node, after recovering the items that earlier incarnations (runs of
   * this node's process) persisted. A key-value store also supplies the number of the new
   * incarnation. Otherwise the number comes from the wall clock.
   *
   * @param items creates the application's state, which receives the replicated items
   * @return the application's state, once it has received all recovered items
   */
  public <I extends Items> CompletionStage<I> start(
      Cluster cluster, Handlers on, Function<Replication, I> items) {
    LongUnaryOperator numberAfter =
        last -> Incarnations.numberAfter(last, scheduler.wallClock(), scheduler.random());
    if (!usesDiskOrStore()) {
      return startAfter(recoverTemporary(cluster, numberAfter), cluster, on, items);
    }
    // Recovery may send requests. It is deferred only to let the reply to init go first.
    CompletionStage<Recovery> recovered =
        Deferred.start(scheduler, recoveryProcedure(cluster, numberAfter));
    return startAfter(recovered, cluster, on, items);
  }

  /**
   * Starts replication on this node with an incarnation number that the caller supplies. Incoming
   * gossip messages wait until that number is known. The node persists its items only with the
   * durability {@code temporary}.
   *
   * @param incarnationNumber a number that no earlier run of this node has used. If the number is
   *     greater than all earlier numbers, peers that have seen it ignore delayed messages from the
   *     earlier runs.
   * @param items creates the application's state, which receives the replicated items
   * @return the application's state
   */
  public <I extends Items> CompletionStage<I> start(
      Cluster cluster,
      Handlers on,
      CompletionStage<Long> incarnationNumber,
      Function<Replication, I> items) {
    if (usesDiskOrStore()) {
      ConfigChecks.warn(
          "the node persists nothing, because a challenge that passes its own incarnation number"
              + " to Gossip.start supports only glomers.durability=temporary");
    }
    CompletionStage<Recovery> recovered =
        incarnationNumber.thenCompose(number -> recoverTemporary(cluster, last -> number));
    return startAfter(recovered, cluster, on, items);
  }

  private boolean usesDiskOrStore() {
    return config.durability() != Durability.MEMORY && config.durability() != Durability.TEMPORARY;
  }

  /** Reads this node's temporary journal at once. A node that keeps none starts empty. */
  private CompletionStage<Recovery> recoverTemporary(
      Cluster cluster, LongUnaryOperator numberAfter) {
    Optional<Storage> journal =
        config.durability() == Durability.TEMPORARY
            ? storage.get().temporaryJournal("gossip")
            : Optional.empty();
    if (journal.isPresent()) {
      storage
          .get()
          .requireSameDurability(cluster.self(), "gossip", Durability.TEMPORARY, Extent.class);
      return DiskJournal.recover(
          journal.get(), Durability.TEMPORARY, scheduler, cluster.self(), numberAfter);
    }
    long number = numberAfter.applyAsLong(Incarnations.NO_NUMBER);
    return NonBlockingFuture.done().thenApply(unused -> Recovery.inMemory(number));
  }

  /** Returns the action that reads this node's persisted items from the disk or key-value store. */
  private Supplier<CompletionStage<Recovery>> recoveryProcedure(
      Cluster cluster, LongUnaryOperator numberAfter) {
    if (config.durability() == Durability.DISK) {
      Storage disk = storage.get();
      disk.requireSameDurability(cluster.self(), "gossip", Durability.DISK, Extent.class);
      return () ->
          DiskJournal.recover(disk, Durability.DISK, scheduler, cluster.self(), numberAfter);
    }
    KvClient kv = config.durability() == Durability.SEQ_KV ? seqKv : linKv;
    return new KvPersister(kv, scheduler, config.storeDelay(), cluster)::recover;
  }

  private <I extends Items> CompletionStage<I> startAfter(
      CompletionStage<Recovery> recovered,
      Cluster cluster,
      Handlers on,
      Function<Replication, I> createItems) {
    TuningWarnings.of(config, cluster.size()).forEach(ConfigChecks::warn);
    CompletableFuture<Replication> started = new NonBlockingFuture<>();
    on.message(Batch.class, started, Replication::onBatch);
    on.message(Sync.class, started, Replication::onSync);
    on.beforeExit(
        "confirm that its last items are stored",
        () ->
            started.isDone() ? started.thenCompose(Replication::flush) : NonBlockingFuture.done());
    // Replication knows the application's state only as Items. This future keeps the type I.
    CompletableFuture<I> state = new NonBlockingFuture<>();
    Function<Replication, I> createAndKeepItems =
        replication -> {
          I created = createItems.apply(replication);
          state.complete(created);
          return created;
        };
    CompletionStage<I> result =
        recovered.thenCompose(
            recovery -> {
              String incarnation = Incarnations.name(cluster.self(), recovery.incarnationNumber());
              if (recovery.persists() && LOG.isDebugEnabled()) {
                int count =
                    recovery.extents().stream().mapToInt(extent -> extent.items().size()).sum();
                LOG.debugf("%s recovered %d items", incarnation, count);
              }
              Replication replication =
                  new Replication(
                      bus,
                      scheduler,
                      config,
                      /* persistBeforeSending= */ isDurable() && recovery.persists(),
                      cluster,
                      new Incarnations(incarnation),
                      recovery,
                      createAndKeepItems);
              on.observe(replication);
              started.complete(replication);
              return state;
            });
    // After a success, started is already complete. This passes on only a failure.
    Deferred.forward(result.thenCompose(unused -> started), started);
    return result;
  }
}

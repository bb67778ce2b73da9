package dev.glomers.gossip;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Sync;
import dev.glomers.gossip.persistence.DiskJournal;
import dev.glomers.gossip.persistence.KvPersister;
import dev.glomers.gossip.persistence.Persister.Recovery;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Range;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Replication, for a challenge to inject: every item that one node has reaches all nodes. This is
 * the engine under broadcast, sets, counters, the replicated log and the transactions. Behind this
 * package, {@code logs} has what a node has, {@code peers} what it knows of the others, {@code
 * exchange} decides who sends what to whom, and {@code backup} keeps items for later lives.
 *
 * <p><b>What it replicates.</b> A <i>life</i> is a run of a node from start to kill. Each life has
 * a <i>log</i>, to which only that life appends. A version vector says how much of each log a node
 * has. A node keeps its own, and for each peer one of what that is known to have. There are two
 * messages:
 *
 * <ul>
 *   <li>{@code batch} brings everything that the receiver is not known to have, so a lost batch
 *       costs time and no extra message. Once the receiver has taken it in, it has all that the
 *       sender had, and acknowledges that by one number: how much it was, in the order in which it
 *       came to the sender.
 *   <li>{@code sync} also has the sender's version vector, and may ask for one in return. Nodes use
 *       it if they know nothing of each other, or if an expected message did not come.
 * </ul>
 *
 * <p>This is anti-entropy with version vectors (Petersen et al., <i>Flexible Update Propagation for
 * Weakly Consistent Replication</i>, 1997) in delta-intervals (Almeida, Shoker and Baquero,
 * <i>Delta State Replicated Data Types</i>, 2018). A challenge may drop an item that a later one
 * replaces; it then travels as null.
 *
 * <p><b>When it sends, and to whom.</b> In a mesh each node sends its clients' items to all others,
 * once an interval. In a star the first node is the hub, and sends everything to the others, the
 * leaves, once an interval. Each batch says when the next is due, and a leaf's own arrives just
 * before that. So a leaf costs one message up and one down in an interval, and each acknowledges
 * the other. What comes too late and cannot wait, the hub sends between. A node without news is
 * silent.
 *
 * <p><b>Why nothing is lost.</b> A leaf repeats what it has until its hub acknowledges it, and a
 * hub until all others do; in a mesh each node does so for all others. When an acknowledgement is
 * overdue, a node asks by {@code sync}, and suspects a peer that does not answer. The hub is the
 * first node that is not suspected (the <a href="https://doi.org/10.1109/TC.1982.1675885">bully
 * algorithm</a>). Nodes may disagree on that, and a leaf may serve others as their hub. A node's
 * hub always comes before it in the order, so there is no cycle, and two hubs cost messages but no
 * items. A hub goes on asking suspects, and also nodes that answer, which may know what came from
 * beyond a cut.
 *
 * <p><b>Time-outs are learnt.</b> Every message tells the sender's clock and echoes the receiver's,
 * so every answer measures the round trip, a late one too. A node repeats a question after the
 * median of the recent round trips, and suspects a peer when the time-out of RFC 6298 has passed
 * twice in a row; before the first measurement after 10 s, for a slow network is not a broken one.
 *
 * <p><b>Restarts.</b> A node ignores messages of a life once it knows of one with a greater number.
 * If a clock went back, so that a new life has a lesser number, the others tell it so, and it takes
 * a greater one. A batch names the life that it is meant for, and a node that gets one for its
 * former life asks for everything. A node that has started and hears nobody asks one after another.
 *
 * <p><b>What is promised.</b> An acknowledgement promises that this node has the item, or its
 * store, another node, the reachable peers that it sends to, or all nodes: {@link Acknowledge}. A
 * leaf sends only to its hub, so only {@link Acknowledge#ALL} waits for the other leaves.
 *
 * <p><b>Durable</b> is what a later life will find. A journal on disk keeps all that the node has;
 * a key-value store keeps what clients added at each node, and a later life reads all of that.
 * Others are sent, and get acknowledged, only what is durable, in the order in which it came
 * (except with a store while an acknowledgement promises no more than receipt). So a later life has
 * all that a former one told, no number is used twice, and the promises hold for disks as for
 * memories.
 *
 * <p><b>Stable</b> is an item at a node that knows that all nodes have it. What a peer has counts
 * only while this node has all that the peer had when it said so, and only if the peer knows the
 * latest life of every node. So nothing that a peer had before a stable item turns up after it: the
 * log needs this for its order. A hub tells its leaves, which do not hear each other, what is
 * stable.
 *
 * <p><b>What it costs.</b> With <i>n</i> nodes, an interval <i>T</i>, a latency <i>L</i> and
 * <i>&lambda;</i> items a second on each node: in a star (n - 1)/T messages a second down and (n -
 * 1)(1 - e<sup>-&lambda;T</sup>)/T up; in a mesh n times that. A single item in an idle star costs
 * 2(n - 1) messages, including the acknowledgements. In an idle mesh it costs 2(n - 1)<sup>2</sup>,
 * because every receiver also relays it to the other receivers, in case a partition kept it from
 * them. In a star the last batch with an item is sent between L and T + L + a guard after the item
 * came, and arrives L later. An algorithm in which that takes at most D needs at least n/(D - L)
 * messages a second, because each node must hear what came after its last message. Of those with
 * two hops the star is the cheapest, because the hub must hear from every node that has something.
 */
@Singleton
public final class Gossip {
  private final MessageBus bus;
  private final Scheduler scheduler;
  private final Provider<Storage> storage;
  private final GossipConfig config;

  public Gossip(
      MessageBus bus, Scheduler scheduler, Provider<Storage> storage, GossipConfig config) {
    this.bus = bus;
    this.scheduler = scheduler;
    this.storage = storage;
    this.config = config;
    String prefix = "glomers.gossip.";
    Range.atLeast(Duration.ZERO, config.interval(), prefix + "interval");
    Range.atLeast(Duration.ZERO, config.guard(), prefix + "guard");
    Range.atLeast(Duration.ZERO, config.ackDelay(), prefix + "ack-delay");
    Range.atLeast(Duration.ZERO, config.storeDelay(), prefix + "store-delay");
    Range.atLeast(Duration.ofMillis(1), config.retryInterval(), prefix + "retry-interval");
    Range.atLeast(Duration.ZERO, config.catchUpDelay(), prefix + "catch-up-delay");
  }

  /** What {@link Replication#add} promises. */
  public Acknowledge acknowledge() {
    return config.acknowledge();
  }

  /** Whether a restarted node has everything again that it told others before it was killed. */
  public boolean isDurable() {
    // With RECEIVED a node tells others of an item before the store has it.
    return config.durability() == Durability.DISK
        || (config.durability() != Durability.MEMORY && acknowledge() != Acknowledge.RECEIVED);
  }

  /**
   * Begins a life. If nothing is kept that tells its number, the clock does.
   *
   * @param items makes the state that takes the items; the result is that state
   */
  public <I extends Items> CompletionStage<I> start(
      Cluster cluster, Handlers on, Function<Replication, I> items) {
    if (config.durability() == Durability.MEMORY) {
      long life = Incarnations.numberFromClock(scheduler.wallClock(), scheduler.random());
      return start(cluster, on, CompletableFuture.completedFuture(life), items);
    }
    Supplier<CompletionStage<Recovery>> backup = backup(cluster);
    CompletableFuture<Recovery> opened = new CompletableFuture<>();
    // A node sends nothing before it has answered init.
    scheduler.after(Duration.ZERO, () -> backup.get().thenAccept(opened::complete));
    return begin(cluster, on, opened, items);
  }

  private Supplier<CompletionStage<Recovery>> backup(Cluster cluster) {
    if (config.durability() == Durability.DISK) {
      Storage disk = storage.get();
      return () -> DiskJournal.open(disk, scheduler, cluster.self());
    }
    String store = config.durability() == Durability.SEQ_KV ? "seq-kv" : "lin-kv";
    KvClient kv = new KvClient(store, bus, scheduler);
    return new KvPersister(kv, scheduler, config.storeDelay(), cluster)::open;
  }

  /**
   * Begins a life of which nothing is kept. Until its number is known, messages wait.
   *
   * @param life a number that no former life had; if it is greater than theirs, a node that has
   *     heard of this life ignores late messages of a former one
   */
  public <I extends Items> CompletionStage<I> start(
      Cluster cluster, Handlers on, CompletionStage<Long> life, Function<Replication, I> items) {
    return begin(cluster, on, life.thenApply(Recovery::new), items);
  }

  private <I extends Items> CompletionStage<I> begin(
      Cluster cluster,
      Handlers on,
      CompletionStage<Recovery> opened,
      Function<Replication, I> items) {
    CompletableFuture<Replication> begun = new CompletableFuture<>();
    on.message(Batch.class, begun, Replication::onBatch);
    on.message(Sync.class, begun, Replication::onSync);
    CompletableFuture<I> made = new CompletableFuture<>();
    return opened.thenCompose(
        kept -> {
          Replication replication =
              new Replication(
                  bus,
                  scheduler,
                  config,
                  isDurable(),
                  cluster,
                  new Incarnations(Incarnations.name(cluster.self(), kept.life())),
                  kept,
                  begin -> {
                    made.complete(items.apply(begin));
                    return made.join();
                  });
          on.observe(replication);
          begun.complete(replication);
          return made;
        });
  }
}

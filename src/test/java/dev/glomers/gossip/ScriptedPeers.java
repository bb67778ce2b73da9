package dev.glomers.gossip;

import static dev.glomers.gossip.BatchBuilder.batchFrom;

import dev.glomers.challenge.Configs;
import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Sync;
import dev.glomers.gossip.persistence.Persister;
import dev.glomers.gossip.persistence.Persister.Recovery;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.TestScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * The base class of tests that run the gossip engine on one node, n1, and script its peers n0 and
 * n2 message by message. The node's incarnation is {@code n1.1}, its interval is 100 ms, and its
 * ack delay is 600 ms. In a star, n0 is the hub.
 */
abstract class ScriptedPeers {
  static final Json ITEM = Json.of("a");

  final TestScheduler time = new TestScheduler();

  /** A description of each message that the node has sent, such as "batch to n0". */
  final List<String> sent = new ArrayList<>();

  /** The batch messages that the node has sent, excluding batches inside sync messages. */
  final List<Batch> batches = new ArrayList<>();

  /** The stable length of each log, as the engine last reported it to the application. */
  final Map<String, Integer> stableLengths = new HashMap<>();

  final ManualPersister persister = new ManualPersister();

  // A test may change the following settings before it starts the node.
  Cluster cluster = new Cluster("n1", List.of("n0", "n1", "n2"));
  List<Extent> recovered = List.of();
  boolean isRestart;
  boolean persistBeforeSending;
  boolean wantStability;
  boolean replaceOthers;

  /** A persister whose writes complete only when the test calls {@link #completeWrite}. */
  static final class ManualPersister implements Persister {
    boolean isFull;

    /** The number of arrivals that the node held when it last asked for a write. */
    int requestedCount;

    private Replica replica = new Replica(new Incarnations("n1.1"), () -> false);
    private IntConsumer onDurable = count -> {};

    private Persister attach(Replica replica, boolean storesCauses, IntConsumer onDurable) {
      this.replica = replica;
      this.onDurable = onDurable;
      return this;
    }

    /** Reports to the node that its first {@code count} arrivals have been persisted. */
    void completeWrite(int count) {
      onDurable.accept(count);
    }

    @Override
    public void persist() {
      requestedCount = replica.arrivalCount();
    }

    @Override
    public void requireRoom() {
      if (isFull) {
        throw new RpcException(ErrorCode.TEMPORARILY_UNAVAILABLE, "the disk is full");
      }
    }

    @Override
    public void coveragePoints(Invariants always) {
      always.reaches("a coverage point of the persister", () -> true);
    }
  }

  private final MessageBus bus =
      new MessageBus() {
        @Override
        public void send(String dest, Record body) {
          if (body instanceof Batch batch) {
            batches.add(batch);
            sent.add("batch to " + dest);
          } else {
            sent.add((((Sync) body).asks() ? "sync request to " : "sync reply to ") + dest);
          }
        }

        @Override
        public <R extends Record> CompletionStage<R> request(
            String dest, Record body, Class<R> reply) {
          throw new AssertionError("the gossip engine must not send RPC requests: " + body);
        }
      };

  Replication startMeshNode() {
    return startNode(Topology.MESH, Acknowledge.RECEIVED);
  }

  Replication startLeaf() {
    return startNode(Topology.STAR, Acknowledge.RECEIVED);
  }

  Replication startNode(Topology topology, Acknowledge acknowledge) {
    return startNode(topology, acknowledge, unused -> application());
  }

  Replication startNode(
      Topology topology, Acknowledge acknowledge, Function<Replication, Items> createItems) {
    Map<String, String> properties = GossipCluster.config(topology, 100, acknowledge);
    properties.put("durability", "memory");
    return new Replication(
        bus,
        time,
        Configs.withOverrides(GossipConfig.class, properties),
        persistBeforeSending,
        cluster,
        new Incarnations("n1.1"),
        new Recovery(isRestart ? 1 : 0, recovered, persister::attach),
        createItems);
  }

  /** Returns an application that ignores all items and records which items are stable. */
  Items application() {
    return new Items() {
      @Override
      public void apply(String log, int end, Json item) {}

      @Override
      public void stable(String log, int end) {
        stableLengths.put(log, end);
      }

      @Override
      public void invariants(Invariants always) {
        always.reaches("a coverage point of the application", () -> true);
      }

      @Override
      public boolean wantStability() {
        return wantStability;
      }

      @Override
      public boolean replaceOthers() {
        return replaceOthers;
      }
    };
  }

  /** Advances the clock by some milliseconds, and returns the messages sent during that time. */
  List<String> advanceMillis(long millis) {
    sent.clear();
    time.advance(Duration.ofMillis(millis));
    return List.copyOf(sent);
  }

  /**
   * Starts an empty batch from the peer's incarnation 1. The batch echoes the current time, so the
   * node measures a round-trip time of zero.
   */
  BatchBuilder timedBatchFrom(String peer) {
    long now = time.now().toMillis();
    return batchFrom(peer + ".1").at(now).echo(now);
  }

  /** Starts a batch that carries the item at the given position of the peer's own log. */
  BatchBuilder itemBatchFrom(String peer, int position) {
    Extent item = new Extent(peer + ".1", position - 1, List.of(Json.of(position)));
    return timedBatchFrom(peer).end(position).log(List.of(item));
  }

  /** Delivers a batch with the item at the given position of the peer's own log. */
  void deliverItem(Replication node, String peer, int position) {
    node.onBatch(peer, itemBatchFrom(peer, position).build());
  }

  void deliverEmptyBatch(Replication node, String peer) {
    node.onBatch(peer, timedBatchFrom(peer).build());
  }

  /** Delivers a sync reply in which the peer reports that it holds no items. */
  void deliverSyncReply(Replication node, String peer) {
    deliverSyncReply(node, peer, Map.of());
  }

  /** Delivers a sync reply with the peer's version vector and without items. */
  void deliverSyncReply(Replication node, String peer, Map<String, Integer> version) {
    node.onSync(
        peer,
        new Sync(false, version, timedBatchFrom(peer).build(), Optional.empty(), Optional.empty()));
  }

  /** Returns an empty batch in which n2 names the node under test, n1, as its hub. */
  static Batch emptyBatchFromFollower() {
    return batchFrom("n2.1").hub("n1").at(1).build();
  }

  /** Returns a batch with one item and one stability notice, in which n2 names n1 as its hub. */
  static Batch itemBatchFromFollower() {
    List<Extent> log =
        List.of(new Extent("n2.1", 0, List.of(ITEM)), new Extent("=n9.1", 1, List.of()));
    return batchFrom("n2.1").hub("n1").end(1).at(1).log(log).build();
  }
}

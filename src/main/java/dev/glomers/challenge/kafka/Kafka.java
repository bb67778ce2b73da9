package dev.glomers.challenge.kafka;

import dev.glomers.challenge.kafka.MergedLogs.Entry;
import dev.glomers.config.ConfigChecks;
import dev.glomers.gossip.Gossip;
import dev.glomers.gossip.GossipConfig;
import dev.glomers.gossip.Replication;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Store;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The solution to challenge 5: a Kafka-style append-only log for each key, replicated on all nodes
 * without a leader.
 *
 * <h2>Problem</h2>
 *
 * <p>A client sends a message to a key's log at any node, and gets the offset of the new entry in
 * reply. Consumers poll a log from an offset on, and commit the offset up to which they have
 * processed the log. Offsets may have gaps, but two entries of a key must never share an offset,
 * and a consumer must never skip an entry.
 *
 * <h2>Algorithm</h2>
 *
 * <ol>
 *   <li>A node assigns offsets on its own, from a Lamport clock for each key. A new offset is
 *       greater than every offset of that key that the node has seen, and is congruent to the
 *       node's index modulo the number of nodes, so no other node can choose it. Offsets are
 *       therefore known at once, unique and small, but not consecutive.
 *   <li>The node records its clients' appends and commits in its own gossip log, which {@link
 *       Gossip} replicates to all nodes. Each incarnation of a node (one run of its process, from
 *       start to crash) has a separate gossip log.
 *   <li>An entry is <i>stable</i> at a node once that node knows that every node holds the entry.
 *       <b>A node makes an entry visible to polls only when the entry is stable</b>, and makes the
 *       entries of a key visible in the order of their offsets.
 * </ol>
 *
 * <p>This is the total order of L. Lamport, <a
 * href="https://lamport.azurewebsites.net/pubs/time-clocks.pdf">Time, Clocks, and the Ordering of
 * Events in a Distributed System</a> (1978). An entry corresponds to the paper's request, and a
 * node's confirmation that it holds the entry corresponds to the acknowledgement. The difference is
 * that the client receives the offset before the order is settled.
 *
 * <h2>Guarantees</h2>
 *
 * <p><b>No entry ever appears below a visible entry</b>, so no consumer skips an entry. Let entry E
 * be visible at node X, and let F be an entry of the same key with a smaller offset, which node Z
 * assigned. Because E is stable at X, some incarnation of Z has confirmed that it holds E, and X
 * holds everything that this incarnation held at that moment. There are four cases:
 *
 * <ol>
 *   <li>One incarnation of Z created both entries. Then F precedes E in that incarnation's gossip
 *       log. X holds a prefix of that log that includes E, so X holds F.
 *   <li>The confirming incarnation created F. After receiving E, it assigns only offsets above E's.
 *       So it created F before it confirmed E, and X holds F.
 *   <li>A later incarnation of Z created F. This is impossible, because a restarted node assigns
 *       only offsets above those that it may have seen before its crash (see below).
 *   <li>An earlier incarnation of Z created F. Every node that confirmed E already knew of the
 *       later incarnation, and has ignored messages from the earlier one ever since. If any of
 *       these nodes had received F by then, X holds F. Otherwise F never reaches any node.
 * </ol>
 *
 * <p>So X holds every such F that can ever become visible, and makes F visible before E. For each
 * key, all nodes therefore serve prefixes of one log. Every node holds every visible entry, so a
 * visible entry survives as long as one node does.
 *
 * <p><b>No entry ever appears at or below a committed offset</b>, so a consumer that resumes there
 * misses nothing. To ensure this, a node caps a commit at its last visible entry, whichever offset
 * the client names. The client may have polled further at another node, or at an earlier
 * incarnation of this node. All nodes have held those entries, so this node holds them or can fetch
 * them, and the commit waits until they are visible here too.
 *
 * <p><b>Sends and polls wait for no other node</b>, with the default acknowledgement level. A slow
 * or partitioned node only delays the visibility of new entries. A node that never returns delays
 * their visibility forever.
 *
 * <h2>Crashes</h2>
 *
 * <p>A restarted node must assign only offsets above those that it may have seen:
 *
 * <ul>
 *   <li>In part 5b, lin-kv holds each entry before any client or peer sees it. A restarted node
 *       reads the logs of all nodes from there, and so finds every such offset.
 *   <li>Memory and journals (part 5c) can be lost. A node that relies on them restarts at a ceiling
 *       that lin-kv keeps above every offset in use ({@link OffsetReservation}). The only node of a
 *       cluster reserves no offsets, and so reuses those of the entries that it has lost.
 * </ul>
 *
 * <p>A node that has {@linkplain Replication#hasRecovered recovered} its state lists its committed
 * offsets at once. Any other restarted node first catches up with its peers. The durability and
 * {@link GossipConfig.Acknowledge} decide which acknowledged entries a crash may lose. Case 4
 * assumes that such an entry stays lost, so a lost journal must not be put back.
 *
 * <h2>Cost</h2>
 *
 * <p>In the star topology, n busy nodes exchange 2(n - 1) messages in each gossip interval. An
 * entry becomes visible after two intervals plus the round trip between a leaf and the hub. Each
 * write to lin-kv costs two more messages. All appends and commits that arrive within {@code
 * glomers.gossip.store-delay}, or during the previous write, share one write.
 */
@Singleton
@Named("kafka")
public final class Kafka implements Challenge {
  /** With blocks of this size, the offsets overflow only after a thousand restarts. */
  private static final long MAX_OFFSET_BLOCK = 1L << 52;

  /** Of n nodes, each uses every n-th offset of a block. A smaller share causes a warning. */
  private static final long MIN_OFFSETS_PER_NODE = 4;

  private final KafkaConfig config;
  private final Gossip gossip;
  private final Scheduler scheduler;
  private final KvClient linKv;

  public Kafka(
      KafkaConfig config, Gossip gossip, Scheduler scheduler, @Store("lin-kv") KvClient linKv) {
    ConfigChecks.requireAtLeast(1, config.maxPollEntries(), "glomers.kafka.max-poll-entries");
    ConfigChecks.requireAtLeast(1L, config.offsetBlock(), "glomers.kafka.offset-block");
    ConfigChecks.requireAtMost(
        MAX_OFFSET_BLOCK, config.offsetBlock(), "glomers.kafka.offset-block");
    this.config = config;
    this.gossip = gossip;
    this.scheduler = scheduler;
    this.linKv = linKv;
  }

  record Send(String key, Json msg) {}

  record SendOk(long offset) {}

  record Poll(Map<String, Long> offsets) {
    Poll {
      requireValidOffsets(offsets);
    }
  }

  record PollOk(Map<String, List<Entry>> msgs) {}

  record CommitOffsets(Map<String, Long> offsets) {
    CommitOffsets {
      requireValidOffsets(offsets);
    }
  }

  record CommitOffsetsOk() {}

  record ListCommittedOffsets(List<String> keys) {
    ListCommittedOffsets {
      if (keys.stream().anyMatch(Objects::isNull)) {
        throw new RpcException(ErrorCode.MALFORMED_REQUEST, "keys: a key must not be null");
      }
    }
  }

  record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

  @Override
  public void start(Cluster cluster, Handlers on) {
    MergedLogs logs = new MergedLogs(cluster.index(), cluster.size());
    CompletionStage<KafkaReplica> started = startReplica(cluster, on, logs);
    on.request(
        Send.class,
        request ->
            started
                .thenCompose(replica -> replica.append(request.key(), request.msg()))
                .thenApply(SendOk::new));
    on.request(
        Poll.class,
        request ->
            started.thenApply(
                unused -> new PollOk(logs.poll(request.offsets(), config.maxPollEntries()))));
    on.request(
        CommitOffsets.class,
        request ->
            started
                .thenCompose(replica -> replica.commit(request.offsets()))
                .thenApply(unused -> new CommitOffsetsOk()));
    on.request(
        ListCommittedOffsets.class,
        request ->
            started
                .thenCompose(KafkaReplica::whenCaughtUp)
                .thenApply(
                    unused -> new ListCommittedOffsetsOk(logs.committedOffsets(request.keys()))));
  }

  private CompletionStage<KafkaReplica> startReplica(
      Cluster cluster, Handlers on, MergedLogs logs) {
    OffsetReservation reservation = new OffsetReservation(linKv, scheduler, config.offsetBlock());
    Function<Replication, KafkaReplica> newReplica =
        replication ->
            new KafkaReplica(replication, gossip.acknowledge(), scheduler, reservation, logs);
    Durability durability = gossip.durability();
    boolean usesStore = durability == Durability.SEQ_KV || durability == Durability.LIN_KV;
    if ((usesStore && gossip.isDurable()) || cluster.size() == 1) {
      return gossip.start(cluster, on, newReplica).thenApply(KafkaReplica::beginRecovery);
    }
    offsetBlockWarnings(config, cluster.size()).forEach(ConfigChecks::warn);
    CompletionStage<Long> firstOffset = reservation.start(cluster.self());
    // Case 4 needs ordered incarnations. Without a disk or a store, only lin-kv can order them.
    CompletionStage<KafkaReplica> started =
        usesStore || durability == Durability.DISK
            ? gossip.start(cluster, on, newReplica)
            : gossip.start(cluster, on, firstOffset, newReplica);
    return started.thenApply(KafkaReplica::beginRecovery);
  }

  /** Returns a warning if the nodes would compete for the ceiling in lin-kv at most sends. */
  public static List<String> offsetBlockWarnings(KafkaConfig config, int nodeCount) {
    long minBlock = MIN_OFFSETS_PER_NODE * nodeCount;
    if (config.offsetBlock() >= minBlock) {
      return List.of();
    }
    return List.of(
        "with glomers.kafka.offset-block="
            + config.offsetBlock()
            + " and "
            + nodeCount
            + " nodes, most sends wait for lin-kv, so clients may time out; choose at least "
            + minBlock);
  }

  private static void requireValidOffsets(Map<String, Long> offsets) {
    offsets.forEach(
        (key, offset) -> {
          if (offset == null || offset < 0) {
            throw new RpcException(
                ErrorCode.MALFORMED_REQUEST,
                "offsets." + key + ": an offset must be 0 or greater, but is " + offset);
          }
        });
  }
}

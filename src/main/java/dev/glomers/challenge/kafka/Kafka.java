package dev.glomers.challenge.kafka;

import dev.glomers.challenge.kafka.MergedLogs.Entry;
import dev.glomers.challenge.kafka.MergedLogs.Item;
import dev.glomers.gossip.Gossip;
import dev.glomers.gossip.GossipConfig;
import dev.glomers.gossip.Items;
import dev.glomers.gossip.Replication;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Range;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Store;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Part 5: an append-only log for each key, on all nodes.
 *
 * <p>Each node has a log of its clients' appends and commits, which {@link Gossip} brings to all
 * nodes. It numbers its own appends by a Lamport clock for each key: an offset is greater than all
 * of that key that the node has seen, and congruent to the node's index, so no other node ever
 * chooses it. So offsets are known at once, unique, sparse and small. <b>A node shows an entry once
 * it is stable</b>: once it knows that all have it. It shows a key's entries by offset.
 *
 * <p>Then <b>nothing ever turns up below an entry that is shown</b>, so no reader skips anything.
 * For let e be shown at x, and let f be an entry of the same key with a smaller offset, of node z.
 *
 * <ul>
 *   <li>If one life of z numbered both, f is before e in its log, of which x has a prefix.
 *   <li>If the life of z that x heard numbered f, that life had e when it said so, and it has
 *       numbered only greater offsets since. So f was in its log by then, and x has f.
 *   <li>A later life of z numbers above every offset that was used before, see below.
 *   <li>A former life of z numbered f. All nodes that x heard knew of the later life, so they have
 *       ignored the former one since. What they had of the former life by then, x has.
 * </ul>
 *
 * <p>So x has f, and shows f first. All nodes show prefixes of one log, and all have an entry that
 * is shown, so it survives as long as one node does. That is the total order of L. Lamport, <a
 * href="https://lamport.azurewebsites.net/pubs/time-clocks.pdf">Time, Clocks, and the Ordering of
 * Events in a Distributed System</a> (1978): an entry is the request, and to say that one has it is
 * the acknowledgement. New is that the client is told the number before the order is settled.
 *
 * <p>Sends and polls wait for no other node. A node that is slow or cut off delays only when
 * entries are shown; one that is gone for ever delays that for ever.
 *
 * <p>A <b>commit</b> counts only up to the last entry that its node shows, whatever the client
 * names. So nothing ever turns up at or below a committed offset, and a consumer that starts there
 * misses nothing. If another node or a former life showed the client more, all nodes have had it,
 * so this one has it or can ask for it, and the commit waits until it is shown here too.
 *
 * <p><b>When a node is killed</b>, it depends on where its log is kept:
 *
 * <ul>
 *   <li>In lin-kv (5b): a node writes its log there before it acknowledges an entry or tells others
 *       of it. A later life reads the logs of all nodes before it numbers anything, so it finds
 *       everything that a former life may have seen.
 *   <li>On disk: a node acknowledges only what its disk has, so its next life needs no other node.
 *   <li>In memory (5c): the next life numbers from a ceiling in lin-kv on, above every offset that
 *       any node has used ({@link OffsetReservation}), and the ceiling is that life's number. So it
 *       reuses no offset, not even one that only a client knows, and needs no peer to go on. {@code
 *       list_committed_offsets} waits until the node has caught up and its knowledge is as safe as
 *       an acknowledgement promises, because a former life may have told a client of it. {@link
 *       GossipConfig.Acknowledge} chooses what a kill may lose. A node that is alone has no
 *       ceiling: a kill ends its log, commits and all, and the next life begins at 0.
 * </ul>
 *
 * <p><b>What it costs</b>: in a star 2(n - 1) messages an interval. An entry is shown after two
 * intervals and the way from leaf to hub and back. With lin-kv each write costs two more messages,
 * shared by all items that arrive within {@code glomers.gossip.store-delay} or during a write.
 */
@Singleton
@Named("kafka")
public final class Kafka implements Challenge {
  /** How often a commit looks whether what it waits for is shown. */
  static final Duration PAUSE = Duration.ofMillis(20);

  private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

  private final KafkaConfig config;
  private final Gossip gossip;
  private final Scheduler scheduler;
  private final KvClient linKv;

  public Kafka(
      KafkaConfig config, Gossip gossip, Scheduler scheduler, @Store("lin-kv") KvClient linKv) {
    Range.atLeast(1, config.maxPollEntries(), "glomers.kafka.max-poll-entries");
    Range.atLeast(1L, config.offsetBlock(), "glomers.kafka.offset-block");
    this.config = config;
    this.gossip = gossip;
    this.scheduler = scheduler;
    this.linKv = linKv;
  }

  record Send(String key, Json msg) {}

  record SendOk(long offset) {}

  record Poll(Map<String, Long> offsets) {
    Poll {
      requireOffsets(offsets);
    }
  }

  record PollOk(Map<String, List<Entry>> msgs) {}

  record CommitOffsets(Map<String, Long> offsets) {
    CommitOffsets {
      requireOffsets(offsets);
    }
  }

  record CommitOffsetsOk() {}

  record ListCommittedOffsets(List<String> keys) {
    ListCommittedOffsets {
      if (keys.stream().anyMatch(Objects::isNull)) {
        throw new RpcException(ErrorCode.MALFORMED_REQUEST, "keys: null");
      }
    }
  }

  record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

  @Override
  public void start(Cluster cluster, Handlers on) {
    boolean remembers = gossip.isDurable() || cluster.size() == 1;
    OffsetReservation offsets = new OffsetReservation(linKv, scheduler, config.offsetBlock());
    MergedLogs logs = new MergedLogs(cluster.index(), cluster.size());
    Function<Replication, OwnLog> items =
        own -> new OwnLog(gossip, scheduler, own, offsets, logs, new HashMap<>());
    CompletionStage<OwnLog> begun =
        remembers
            ? gossip.start(cluster, on, items)
            : gossip.start(cluster, on, offsets.start(cluster.self()), items);
    CompletionStage<OwnLog> informed = begun.thenCompose(OwnLog::informed);
    on.request(
        Send.class,
        send -> begun.thenCompose(log -> log.send(send.key(), send.msg())).thenApply(SendOk::new));
    on.request(
        Poll.class,
        poll ->
            begun.thenApply(log -> new PollOk(logs.poll(poll.offsets(), config.maxPollEntries()))));
    on.request(
        CommitOffsets.class,
        commit ->
            // What is not shown here may have been shown by a former life.
            (logs.haveShown(commit.offsets()) ? begun : informed)
                .thenCompose(log -> log.commit(commit.offsets()))
                .thenApply(done -> new CommitOffsetsOk()));
    on.request(
        ListCommittedOffsets.class,
        list -> informed.thenApply(log -> new ListCommittedOffsetsOk(logs.committed(list.keys()))));
  }

  private static void requireOffsets(Map<String, Long> offsets) {
    offsets.forEach(
        (key, offset) -> {
          if (offset == null || offset < 0) {
            throw new RpcException(ErrorCode.MALFORMED_REQUEST, "offsets." + key + ": " + offset);
          }
        });
  }

  /**
   * Adds this node's appends and commits to its log, and takes those of the others.
   *
   * @param addedCommits for each key, the highest commit in this node's log, safe or not
   */
  private record OwnLog(
      Gossip gossip,
      Scheduler scheduler,
      Replication own,
      OffsetReservation offsets,
      MergedLogs logs,
      Map<String, Long> addedCommits)
      implements Items {
    /** Done once this node knows every committed offset that a former life may have told. */
    CompletionStage<OwnLog> informed() {
      CompletionStage<Void> informed =
          offsets.floor == 0 ? DONE : own.catchUp().thenCompose(done -> own.add(Json.NULL));
      return informed.thenApply(done -> this);
    }

    /** Appends a message; returns its offset once the entry is as safe as promised. */
    CompletionStage<Long> send(String key, Json msg) {
      long next = logs.nextOffset(key, offsets.floor);
      if (!offsets.covers(next)) {
        return offsets.cover(next).thenCompose(covered -> send(key, msg));
      }
      offsets.coverSoon(next);
      Item append = logs.number(key, msg, offsets.floor);
      return add(append).thenApply(done -> append.offset());
    }

    /** Raises committed offsets; waits for what others may have shown before this node. */
    CompletionStage<Void> commit(Map<String, Long> processed) {
      if (logs.willShow(processed)) {
        CompletableFuture<Void> later = new CompletableFuture<>();
        scheduler.after(PAUSE, () -> later.complete(null));
        return later.thenCompose(done -> commit(processed));
      }
      List<Item> raised = logs.raised(processed);
      try {
        raised.forEach(this::addCommit);
      } catch (RpcException full) {
        // The error is indefinite: after a refused commit Maelstrom's client has moved on past its
        // poll, while its checker takes the poll back.
        throw new RpcException(ErrorCode.CRASH, String.valueOf(full.getMessage()));
      }
      CompletionStage<Void> safe = raised.isEmpty() ? DONE : own.safe();
      return safe.thenRun(() -> raised.forEach(logs::commit));
    }

    /** Skips a commit that an earlier one covers, so that its client waits for no second write. */
    private void addCommit(Item commit) {
      if (commit.offset() > addedCommits.getOrDefault(commit.key(), -1L)) {
        add(commit);
        addedCommits.put(commit.key(), commit.offset());
      }
    }

    private CompletionStage<Void> add(Item item) {
      own.requireRoom();
      logs.add(own.origin(), own.length(own.origin()) + 1, item);
      return own.add(Json.of(item));
    }

    @Override
    public void take(String life, int end, Json json) {
      if (!json.isNull()) {
        Item item = json.as(Item.class);
        logs.add(life, end, item);
        if (gossip.acknowledge() != GossipConfig.Acknowledge.ALL) {
          // Otherwise it is shown only once all nodes have it.
          logs.commit(item);
        }
      }
    }

    @Override
    public boolean wantStability() {
      return true;
    }

    @Override
    public void stable(String life, int end) {
      logs.stable(life, end);
    }

    @Override
    public void invariants(Invariants always) {
      logs.invariants(always);
    }

    @Override
    public Map<String, ?> shows() {
      return logs.shows();
    }
  }
}

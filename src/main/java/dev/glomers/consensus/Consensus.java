package dev.glomers.consensus;

import dev.glomers.consensus.Follower.Appended;
import dev.glomers.consensus.Leader.AppendEntries;
import dev.glomers.consensus.Raft.RequestVote;
import dev.glomers.consensus.Raft.Vote;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Range;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Agreement, for a challenge to inject: all nodes run the same commands in the same order, as long
 * as a majority answers.
 *
 * <p>This is Raft, to be read beside the paper (Ongaro and Ousterhout, <i>In Search of an
 * Understandable Consensus Algorithm</i>, extended version, 2014) and Ongaro's thesis
 * (<i>Consensus: Bridging Theory and Practice</i>, 2014). Sections and figures are the paper's,
 * unless the thesis is named. {@link Raft} is a server of figure 2, {@link PersistentState} what it
 * stores. {@link Leader} and {@link Follower} replicate the log. {@link Agreement} runs committed
 * commands and answers. {@link Figure3} claims the invariants.
 *
 * <p><b>When messages are sent.</b> Once an interval the leader sends every other node the new
 * entries and the commit index, each node at its own time. A follower answers shortly before the
 * next message is due: it acknowledges the entries and adds its clients' requests. Everything
 * together costs 2(n - 1) messages an interval, and the leader commits n - 1 times.
 *
 * <p>Batching gives way in two cases. Under load, a node sends as soon as all of its clients are
 * waiting ({@link Agreement#submitFor}), so the interval does not limit the throughput. On a slow
 * network, the interval shrinks if {@link ConsensusConfig#shortInterval} is set.
 *
 * <p>Reads are commands too, which cost no message of their own. A read index (thesis, 6.4) would
 * take as long, and a lease would rely on clocks that run at one speed: safety relies on none here.
 *
 * <p><b>Why a request runs once.</b> Each life of a node is a client session (thesis, 6.3), which
 * numbers its requests. The node sends the leader all requests that are not in its own log, again
 * and again, until they are. A leader appends a request only if it is the session's next one after
 * those in its log. So every log has each request once, in order and without gaps; a snapshot keeps
 * one number for each session. A new leader has all committed entries (§5.4), so it does not append
 * those again; requests lost with the old leader are sent again. The replicated state need not keep
 * results (thesis, 6.3): the node that sent a request runs it too, and it alone knows the client. A
 * node that gets a snapshot instead of the entry does not know the result, and says so.
 *
 * <p>A node refuses a request for certain only if it has not sent it to anyone, after two elections
 * without a leader, and within one heartbeat. A request that was sent is answered once it has run,
 * or else never.
 *
 * <p><b>What is stored.</b> Votes, answers and the leader's own share in a majority wait until the
 * state behind them is durable; entries are sent before (thesis, 10.2.1). Once a log is twice as
 * long as the last snapshot, a new snapshot replaces it (§7; thesis, 5.1.2).
 */
@Singleton
public final class Consensus {
  private final MessageBus bus;
  private final Scheduler scheduler;
  private final Provider<Storage> storage;
  private final ConsensusConfig config;

  public Consensus(
      MessageBus bus, Scheduler scheduler, Provider<Storage> storage, ConsensusConfig config) {
    this.bus = bus;
    this.scheduler = scheduler;
    this.storage = storage;
    this.config = config;
    Range.atLeast(Duration.ZERO, config.interval(), "glomers.consensus.interval");
    Range.atLeast(Duration.ZERO, config.shortInterval(), "glomers.consensus.short-interval");
    if (config.durability().compareTo(Durability.DISK) > 0) {
      throw new IllegalArgumentException(
          "glomers.durability: not for consensus: " + config.durability());
    }
  }

  /**
   * Runs a replicated state machine (§2). Every node must start the same one.
   *
   * @param <R> the result of a command
   * @param machine applies a command (second argument) to the state (first argument), which it may
   *     change; it depends on nothing else. If it throws an {@link RpcException} as the result, the
   *     code must be definite and the state unchanged
   */
  public <R> Agreement<R> start(
      Cluster cluster, Handlers on, BiFunction<Map<Json, Json>, Json, R> machine) {
    Storage disk = config.durability() == Durability.DISK ? storage.get() : null;
    PersistentState state = new PersistentState(disk, scheduler);
    String session = cluster.self() + "." + scheduler.random().nextLong(Long.MAX_VALUE);
    CompletableFuture<Raft> open = new CompletableFuture<>();
    Runnable submitted =
        () -> {
          if (open.isDone()) {
            open.join().submitted();
          }
        };
    Agreement<R> agreement =
        new Agreement<>(
            machine,
            state,
            new ActiveClients(scheduler),
            session,
            config.snapshotBytes(),
            submitted);
    Pace pace = new Pace(config.interval(), config.shortInterval(), cluster.size());
    Raft raft = new Raft(cluster, bus, scheduler, agreement, pace);
    on.observe(new Figure3(raft));
    on.message(RequestVote.class, open, Raft::requestVote);
    on.message(Vote.class, open, Raft::vote);
    on.message(AppendEntries.class, open, Raft::appendEntries);
    on.message(Appended.class, open, Raft::appended);
    open.thenAccept(Raft::begin);
    // The node can send only after it has answered init.
    scheduler.after(
        Duration.ZERO, () -> state.open(cluster.self()).thenRun(() -> open.complete(raft)));
    return agreement;
  }
}

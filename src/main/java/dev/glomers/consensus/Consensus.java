package dev.glomers.consensus;

import dev.glomers.config.ConfigChecks;
import dev.glomers.consensus.Messages.AppendEntries;
import dev.glomers.consensus.Messages.Appended;
import dev.glomers.consensus.Messages.RequestVote;
import dev.glomers.consensus.Messages.Vote;
import dev.glomers.consensus.PersistentState.JournalRecord;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Deferred;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.host.ReplyDeadline;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.support.error.InvalidSettingException;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jboss.logging.Logger;

/**
 * The Raft consensus algorithm, as a service that a challenge injects to run a replicated state
 * machine. All nodes apply the same changes in the same order, and make progress as long as a
 * majority of them can communicate.
 *
 * <pre>{@code
 * StateMachine register =
 *     new StateMachine().on(Write.class, (state, write) -> {
 *       state.put(KEY, write.value());
 *       return new WriteOk();
 *     });
 * Agreement<Record> raft = consensus.start(cluster, on, register);
 * on.request(Write.class, raft::submitFor);
 * }</pre>
 *
 * <ul>
 *   <li>{@link Messages} and {@link PersistentState} are the RPCs and the state of figure 2.
 *   <li>{@link Raft} is one server. It runs elections, for which {@link Terms} chooses the term and
 *       {@link VoteTally} counts the votes.
 *   <li>{@link Leader} and {@link Follower} are the two sides of log replication.
 *   <li>{@link Agreement} accepts commands, applies the committed {@link Changes}, and takes
 *       snapshots.
 *   <li>{@link Execution} runs one command of a {@link Machine} on a {@link Draft} of the state.
 *   <li>{@link TimingPolicy} and {@link ActiveClients} decide when messages are sent, and {@link
 *       MessageLimits} bounds their size.
 *   <li>{@link SafetyInvariants} lets the simulator check the safety properties of figure 3.
 * </ul>
 *
 * <h2>The log holds changes</h2>
 *
 * <p>Unlike in the paper, an entry holds no command. The leader runs a command on the state at the
 * end of its log, and appends the keys that the command has written and removed, as ZooKeeper and
 * CockroachDB do. Followers and restarted nodes only apply these changes, so a new version of a
 * handler cannot give an earlier command another effect. A command that throws has no changes.
 *
 * <p>The node that received a command computes the result with its own handler, from the same state
 * as the leader. If the two handlers make different changes, the command fails with an error.
 *
 * <h2>Batching</h2>
 *
 * <p>At most once in each interval, the leader sends a follower the new entries and the commit
 * index. The follower replies shortly before the leader's next message may be due. The reply
 * acknowledges the entries and forwards the commands of the follower's clients. With n nodes, an
 * interval therefore costs at most 2(n - 1) messages, unless all of a node's clients are waiting
 * and the node sends early ({@link Agreement#submitFor}).
 *
 * <p>Apart from heartbeats, a message is sent only if a client is waiting for its effect (see
 * {@link Leader}). With three nodes, even a command that shares no batch costs only two messages:
 *
 * <pre>{@code
 * a command at the leader:  leader --- entry ---> one follower --- acknowledgement ---> leader
 * a command at a follower:  follower --- command ---> leader --- entry and commit ---> follower
 * }</pre>
 *
 * <p>Reads go through the log like any other command, and cost no extra message. A read index
 * (dissertation, 6.4) would be no faster. A lease would require clocks that run at the same rate,
 * whereas the safety of this implementation does not depend on clocks.
 *
 * <h2>Why a command is applied at most once</h2>
 *
 * <ol>
 *   <li>Each incarnation of a node (one run of its process, from start to crash) is a client
 *       session (dissertation, 6.3), and gives its commands consecutive serial numbers. A node
 *       whose applied commands are rolled back abandons its session, and begins another.
 *   <li>The node keeps proposing a command to the leader until the command is in the node's own
 *       log. Commands that were lost with a leader are thus proposed to the next leader.
 *   <li>A leader appends a command only if its serial number directly follows the session's last
 *       serial number in the leader's log. So every log contains a session's commands once, in
 *       order and without gaps. A snapshot keeps the last serial number of each session.
 *   <li>A new leader holds all committed entries (§5.4), so it appends none of them again.
 * </ol>
 *
 * <p>Unlike in the dissertation, the state machine does not have to store results. The node that
 * proposed a command computes the result itself, and is the only node that knows the client. If
 * that node receives a snapshot instead of the entry, it reports that the result is unknown.
 *
 * <p>A node rejects a command with a definite error only if it has never sent the command to
 * another node or put it in its log. It does so while its disk is full, and within one heartbeat
 * interval once it has started two elections without finding a leader. Any other command gets its
 * reply once it has been applied, or an indefinite error once the node's disk has refused a write
 * and its retry. The commands of an abandoned session get an indefinite error too.
 *
 * <h2>Persistence</h2>
 *
 * <p>A node sends a vote or an acknowledgement only after persisting the state that the message
 * depends on. The leader likewise counts itself toward a quorum only for its durable entries.
 *
 * <p>Raft's proof assumes that a node never forgets what it has persisted. If a node does forget,
 * the leader repairs its log, and {@link VoteTally} guards the elections until then. That guard
 * depends on a timeout, so a leader may still lack committed entries. Even then the replicas
 * converge: {@link Terms} makes every conflict between logs visible, and a follower rolls back what
 * its leader contradicts. The manual's {@code solutions.md} lists the guarantees.
 */
@Singleton
public final class Consensus {
  static final Logger LOG = Logger.getLogger(Consensus.class);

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
    if (config.durability() == Durability.SEQ_KV || config.durability() == Durability.LIN_KV) {
      throw new InvalidSettingException(
          "glomers.consensus.durability",
          "consensus supports only temporary, disk and memory, not "
              + config.durability()
              + " (it follows glomers.durability by default)");
    }
  }

  /**
   * Starts this node's replica of a state machine (§2). Every node must start the same machine.
   *
   * <p>The function receives only the JSON of a submitted record's components, without the record's
   * type. A {@link StateMachine} keeps the type, and decodes the command.
   *
   * @param <R> the type of a command's result
   * @param machine runs a command (its second argument) on the state (its first argument), and
   *     returns the result. It may modify the state, which holds no null, and must have no other
   *     effect. It runs at the leader and at the submitting node, and must make the same changes at
   *     both. If it throws, the state stays unchanged, and the exception is the command's result
   * @return the handle through which this node submits commands
   */
  public <R> Agreement<R> start(
      Cluster cluster, Handlers on, BiFunction<Map<Json, Json>, Json, R> machine) {
    return start(cluster, on, ReplyDeadline.MAX_AGE, machine);
  }

  /**
   * Starts a replica like {@link #start(Cluster, Handlers, BiFunction)}, for clients with another
   * timeout than Maelstrom's usual one.
   *
   * @param clientTimeout the node prints a warning if its batching can delay a reply for this long
   */
  public <R> Agreement<R> start(
      Cluster cluster,
      Handlers on,
      Duration clientTimeout,
      BiFunction<Map<Json, Json>, Json, R> machine) {
    return startReplica(cluster, on, clientTimeout, Machine.of(machine));
  }

  /**
   * Starts a replica of a machine with typed commands. Its handlers follow the rules for the
   * function of {@link #start(Cluster, Handlers, BiFunction)}.
   */
  public Agreement<Record> start(Cluster cluster, Handlers on, StateMachine machine) {
    return start(cluster, on, ReplyDeadline.MAX_AGE, machine);
  }

  /** Starts a replica of a machine with typed commands, for clients with another timeout. */
  public Agreement<Record> start(
      Cluster cluster, Handlers on, Duration clientTimeout, StateMachine machine) {
    return startReplica(cluster, on, clientTimeout, machine.toMachine());
  }

  private <R> Agreement<R> startReplica(
      Cluster cluster, Handlers on, Duration clientTimeout, Machine<R> machine) {
    Storage journal =
        switch (config.durability()) {
          case TEMPORARY -> storage.get().temporaryJournal("raft").orElse(null);
          case DISK -> storage.get();
          case MEMORY, SEQ_KV, LIN_KV -> null;
        };
    if (journal != null) {
      storage
          .get()
          .requireSameDurability(cluster.self(), "raft", config.durability(), JournalRecord.class);
    }
    PersistentState state = new PersistentState(journal, scheduler);
    ActiveClients clients = new ActiveClients(scheduler);
    long incarnation = scheduler.random().nextLong(Long.MAX_VALUE);
    String session = cluster.self() + "." + incarnation;

    // Messages and commands wait until the node has recovered its persistent state.
    CompletableFuture<Raft> recovered = new NonBlockingFuture<>();
    Runnable onSubmit =
        () -> {
          if (recovered.isDone() && !recovered.isCompletedExceptionally()) {
            recovered.join().onCommandSubmitted();
          }
        };
    Agreement<R> agreement =
        new Agreement<>(machine, state, clients, session, config.snapshotBytes(), onSubmit);
    TimingPolicy timing =
        new TimingPolicy(config.interval(), config.shortInterval(), cluster.size());
    timing.timeoutWarning(clientTimeout).ifPresent(ConfigChecks::warn);
    Raft raft = new Raft(cluster, bus, scheduler, state, agreement, timing, new Terms(incarnation));

    on.observe(new SafetyInvariants(raft));
    on.message(RequestVote.class, recovered, Raft::onRequestVote);
    on.message(Vote.class, recovered, Raft::onVote);
    on.message(AppendEntries.class, recovered, Raft::onAppendEntries);
    on.message(Appended.class, recovered, Raft::onAppended);
    CompletionStage<Raft> ready = recovered;
    ready.whenComplete(
        (unused, failure) -> {
          if (failure == null) {
            Deferred.runReportingExceptions(raft::start);
          } else {
            // A timer rejects the commands, so a callback that retries cannot loop forever.
            scheduler.every(
                timing.maxHeartbeatInterval(),
                () -> agreement.rejectQueuedCommands("cannot recover: " + failure.getMessage()));
          }
        });
    // The start is deferred, because a node must reply to init before it sends anything.
    CompletionStage<Void> restored = Deferred.start(scheduler, () -> state.recover(cluster.self()));
    Deferred.forward(
        restored
            .thenRun(() -> OldEntries.requireDecodable(machine, state))
            .thenApply(unused -> raft),
        recovered);
    return agreement;
  }
}

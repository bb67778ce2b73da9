package dev.glomers.consensus;

import static java.util.Objects.requireNonNull;

import dev.glomers.consensus.Messages.Proposal;
import dev.glomers.consensus.PersistentState.LogEntry;
import dev.glomers.consensus.PersistentState.Snapshot;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One node's replica of a Raft state machine (§2), through which a challenge submits commands. The
 * leader runs each command, and all nodes apply the commands' changes in the same order. {@link
 * Consensus#start} creates the replica.
 *
 * <p>A command that is submitted at this node is first <i>queued</i>. It becomes <i>proposed</i>
 * when it is handed to a leader, and from then on its changes may be in some node's log. Once the
 * changes are committed, this node applies them and completes the command's result.
 *
 * @param <R> the type of a command's result
 */
public final class Agreement<R> {
  /** A snapshot is due once the entries after the last one are this many times its size. */
  private static final long SNAPSHOT_EXPANSION_FACTOR = 2;

  /**
   * The number of waiting commands whose outcomes a leader keeps. A small entry can have a large
   * result, so the leader runs the further commands of a burst again when it applies them.
   */
  private static final int MAX_KEPT_OUTCOMES = 8;

  private final Machine<R> machine;
  private final PersistentState state;
  private final ActiveClients clients;

  /** The ID of this node's current client session. No other session ever has the same ID. */
  private String session;

  /** No snapshot is taken until the entries after the last one exceed this size, in bytes. */
  private final long minBytesBetweenSnapshots;

  /** Notifies the Raft server that a newly submitted command is waiting to be proposed. */
  private final Runnable onSubmit;

  /** The contents of the state machine after applying the log up to {@link #commitIndex}. */
  private final Map<Json, Json> machineState = new LinkedHashMap<>();

  /**
   * The index of the highest log entry that is known to be committed (figure 2). It is also the
   * paper's lastApplied, because this node applies an entry as soon as the entry is committed.
   */
  private long commitIndex;

  /**
   * The index up to which {@link #commitUpTo} is applying entries, or 0 while it is not running.
   */
  private long applyingUpTo;

  /** The submitted commands that have not been handed to any leader yet, oldest first. */
  private final Queue<Submission<R>> queued = new ArrayDeque<>();

  /** The commands that have been handed to a leader and not applied yet, by serial number. */
  private final Map<Long, Submission<R>> proposed = new LinkedHashMap<>();

  /** Whether a handler is running, in which case the log must not change. */
  private boolean isExecuting;

  /** The serial number of the last applied command of this node's session, or 0 if none is. */
  private long lastAppliedSerialNumber;

  /**
   * The most recent snapshot. The log keeps the entries that this snapshot covers until the next
   * snapshot is taken, unless the snapshot came from the journal or from the leader.
   */
  private Snapshot latestSnapshot = Snapshot.EMPTY;

  /** The total size, in bytes, of the entries that were applied after the latest snapshot. */
  private long bytesSinceSnapshot;

  /** A command that was submitted at this node, and the future that receives its result. */
  private static final class Submission<R> {
    final Json command;
    final CompletableFuture<R> result = new NonBlockingFuture<>();

    /** The outcome of the command when this node last ran it as the leader, if it has done so. */
    @Nullable Execution<R> execution;

    /** The term of the entry that holds the changes of {@link #execution}. */
    long executionTerm;

    Submission(Json command) {
      this.command = command;
    }

    void fail(ErrorCode code, String message) {
      result.completeExceptionally(new RpcException(code, message));
    }
  }

  Agreement(
      Machine<R> machine,
      PersistentState state,
      ActiveClients clients,
      String session,
      long minBytesBetweenSnapshots,
      Runnable onSubmit) {
    this.machine = machine;
    this.state = state;
    this.clients = clients;
    this.session = session;
    this.minBytesBetweenSnapshots = minBytesBetweenSnapshots;
    this.onSubmit = onSubmit;
  }

  /**
   * Submits a command to the replicated state machine. The command is applied at most once, and
   * after every command whose result any node had returned before this call.
   *
   * @param command a value that {@link Json#ofPayload} accepts, and for a {@link StateMachine} a
   *     record that has a handler, and that can be read from its own JSON; this method throws for
   *     any other
   * @return a stage that completes with the command's result, and stays incomplete while no
   *     majority is reachable. It fails with the exception that the state machine threw, with
   *     {@link ErrorCode#TEMPORARILY_UNAVAILABLE} if the command will never be applied, with {@link
   *     ErrorCode#CRASH} if the command may still be applied but this node cannot write its journal
   *     or has rolled back its earlier commands, or with {@link ErrorCode#TIMEOUT} if the command
   *     was applied but its result is unknown. It also fails if the leader's handler disagrees with
   *     this node's, and that error is definite only if the state is unchanged
   */
  public CompletionStage<R> submit(Object command) {
    return enqueue(encode(command));
  }

  /** Refuses a command that does not read back, because no leader could run it. */
  private Json encode(Object command) {
    if (isExecuting) {
      throw new IllegalStateException(
          "a state machine's handler cannot submit a command; use the stage that submit returns");
    }
    Json encoded = Json.ofPayload(machine.encoder().apply(command));
    try {
      var unused = machine.decoder().apply(encoded);
    } catch (RuntimeException e) {
      throw new RpcException(
          ErrorCode.MALFORMED_REQUEST,
          "the command cannot be read from its own JSON, %.200s: %s"
              .formatted(encoded, e.getMessage()));
    }
    return encoded;
  }

  private CompletionStage<R> enqueue(Json command) {
    Submission<R> submission = new Submission<>(command);
    queued.add(submission);
    onSubmit.run();
    return submission.result;
  }

  /**
   * Submits a command like {@link #submit(Object)}, on behalf of a client that has one request in
   * flight at a time. Once all such clients of this node are waiting for replies, the batch cannot
   * grow, and the node sends it without further delay.
   *
   * @param client the ID of the client that sent the request
   */
  public CompletionStage<R> submitFor(String client, Object command) {
    // A command that cannot be encoded must not leave its client marked as waiting.
    Json encoded = encode(command);
    Runnable endRequest = clients.beginRequest(client);
    return enqueue(encoded).whenComplete((result, failure) -> endRequest.run());
  }

  /** Returns whether a command that was submitted at this node is missing from its log. */
  boolean hasCommandsToPropose() {
    return lastSubmittedSerialNumber() > state.lastSerialNumber(session);
  }

  /** Returns whether every active client of this node is waiting for a reply. */
  boolean allClientsWaiting() {
    return clients.allWaiting();
  }

  /**
   * Marks all queued commands as proposed, and returns the command with a serial number, if there
   * is one. A proposed command can no longer be rejected, because a leader may append it.
   */
  @Nullable Json propose(long serialNumber) {
    while (!queued.isEmpty()) {
      proposed.put(lastAppliedSerialNumber + proposed.size() + 1, queued.remove());
    }
    Submission<R> submission = proposed.get(serialNumber);
    return submission == null ? null : submission.command;
  }

  /** Proposes the commands that this node's log lacks, and returns their first batch. */
  Proposal prepareProposal() {
    long lastLogged = state.lastSerialNumber(session);
    List<Json> commands = new ArrayList<>();
    for (long number = lastLogged + 1; number <= lastSubmittedSerialNumber(); number++) {
      commands.add(requireNonNull(propose(number)));
    }
    return new Proposal(session, lastLogged, MessageLimits.firstBatch(commands, json -> json));
  }

  /** Fails the commands that no leader has seen with a definite error: they are never applied. */
  void rejectQueuedCommands(String reason) {
    // A callback may retry its command. Rejecting that retry here too could loop forever.
    List<Submission<R>> rejected = List.copyOf(queued);
    queued.clear();
    rejected.forEach(submission -> submission.fail(ErrorCode.TEMPORARILY_UNAVAILABLE, reason));
  }

  /**
   * Fails all commands that wait for a result. A proposed command gets an indefinite error and
   * stays proposed, because it may still be applied.
   */
  void failPendingCommands(String reason) {
    rejectQueuedCommands(reason);
    List.copyOf(proposed.values()).forEach(submission -> submission.fail(ErrorCode.CRASH, reason));
  }

  /** Returns a copy of the state after the last committed entry. */
  Map<Json, Json> copyOfState() {
    return new LinkedHashMap<>(machineState);
  }

  /** Returns a copy of the state after the last entry of the log, whether committed or not. */
  Map<Json, Json> stateAtEndOfLog() {
    Map<Json, Json> latestState = copyOfState();
    for (LogEntry entry : state.entriesFrom(commitIndex + 1)) {
      changesOf(entry, latestState).applyTo(latestState);
    }
    return latestState;
  }

  private Changes changesOf(LogEntry entry, Map<Json, Json> stateBefore) {
    return entry.version().isPresent()
        ? entry.content().as(Changes.class)
        : OldEntries.changesOf(entry, machine, stateBefore);
  }

  /** Runs a command at the leader, and returns its changes without applying them. */
  Changes executeAsLeader(
      String proposer, long serialNumber, Json command, Map<Json, Json> latestState) {
    Execution<R> execution = execute(command, latestState);
    if (proposer.equals(session) && serialNumber <= lastAppliedSerialNumber + MAX_KEPT_OUTCOMES) {
      Submission<R> own = requireNonNull(proposed.get(serialNumber));
      own.execution = execution;
      own.executionTerm = state.currentTerm();
    }
    return execution.changes();
  }

  private Execution<R> execute(Json command, Map<Json, Json> stateBefore) {
    Draft draft = new Draft(stateBefore);
    isExecuting = true;
    try {
      return Execution.of(machine, command, draft);
    } finally {
      isExecuting = false;
      // A result may hold a view of the map, such as its key set. The result is handed out just
      // after its entry has been applied, and the view must then show the state of that moment.
      draft.resetTo(machineState);
    }
  }

  /**
   * Records that the log is committed up to an index, and applies the new entries (§5.3).
   *
   * @param discardableIndex the index of the last entry that a snapshot may remove from the log
   */
  void commitUpTo(long index, long discardableIndex) {
    if (applyingUpTo > 0) {
      // The callback of a result has submitted a command. The outer call applies the remaining
      // entries, because one nested call for each entry could overflow the stack.
      applyingUpTo = Math.max(applyingUpTo, index);
      return;
    }
    if (commitIndex < index && latestSnapshot.lastIncludedIndex() <= discardableIndex) {
      takeSnapshotIfDue();
    }
    applyingUpTo = index;
    try {
      while (commitIndex < applyingUpTo) {
        applyNextEntry();
      }
    } finally {
      applyingUpTo = 0;
    }
  }

  private void applyNextEntry() {
    if (OldEntries.endAt(state, commitIndex)) {
      discardAppliedEntries();
      state.whenDurable(() -> {});
    }
    LogEntry entry = state.entry(commitIndex + 1);
    Changes changes = changesOf(entry, machineState);
    if (!entry.session().equals(session)) {
      apply(entry, changes);
      return;
    }
    // Only the node that proposed a command has a client waiting for the result. Unless this node
    // has kept the outcome, it runs the command now, on the same state as the leader did.
    Submission<R> own = removeOldestProposed();
    Execution<R> execution =
        own.execution != null && own.executionTerm == entry.term()
            ? own.execution
            : execute(own.command, machineState);
    apply(entry, changes);
    execution.complete(own.result, changes);
  }

  private void apply(LogEntry entry, Changes changes) {
    changes.applyTo(machineState);
    commitIndex++;
    bytesSinceSnapshot += entry.content().length();
  }

  /** Removes the submission that is next to be applied. A session's commands apply in order. */
  private Submission<R> removeOldestProposed() {
    lastAppliedSerialNumber++;
    return requireNonNull(proposed.remove(lastAppliedSerialNumber));
  }

  /** Takes a snapshot if the log has grown enough since the last one (§7; dissertation, 5.1.2). */
  private void takeSnapshotIfDue() {
    long threshold =
        Math.max(
            minBytesBetweenSnapshots, SNAPSHOT_EXPANSION_FACTOR * latestSnapshot.data().length());
    if (bytesSinceSnapshot > threshold) {
      // Truncate only up to the previous snapshot. A follower that lags a little can then still
      // catch up from the log.
      discardLogUpToLatestSnapshot();
      takeSnapshot();
    }
  }

  /** Replaces all applied entries of the log with a snapshot. */
  void discardAppliedEntries() {
    if (commitIndex > state.snapshot().lastIncludedIndex()) {
      takeSnapshot();
      discardLogUpToLatestSnapshot();
    }
  }

  private void discardLogUpToLatestSnapshot() {
    state.replaceLog(latestSnapshot, state.entriesFrom(latestSnapshot.lastIncludedIndex() + 1));
  }

  private void takeSnapshot() {
    setLatestSnapshot(state.createSnapshot(commitIndex, machineState));
    Consensus.LOG.debugf("took a snapshot at log index %s", commitIndex);
  }

  /** Resets the state machine to the snapshot that precedes the log (§7). */
  void restoreFromSnapshot() {
    setLatestSnapshot(state.snapshot());
    commitIndex = latestSnapshot.lastIncludedIndex();
    machineState.clear();
    machineState.putAll(latestSnapshot.decodeMachineState());
    long lastIncluded = latestSnapshot.lastSerialNumbers().getOrDefault(session, 0L);
    if (lastIncluded < lastAppliedSerialNumber) {
      replaceSession();
      return;
    }
    while (lastAppliedSerialNumber < lastIncluded) {
      removeOldestProposed()
          .fail(
              ErrorCode.TIMEOUT,
              "the command was applied, but this node received a snapshot instead of the result");
    }
  }

  /** Abandons a session whose applied commands are lost, because no leader could continue it. */
  private void replaceSession() {
    List<Submission<R>> abandoned = List.copyOf(proposed.values());
    proposed.clear();
    session += "+";
    lastAppliedSerialNumber = 0;
    for (Submission<R> submission : abandoned) {
      submission.fail(ErrorCode.CRASH, "the cluster has lost earlier commands of this node");
    }
  }

  private void setLatestSnapshot(Snapshot snapshot) {
    latestSnapshot = snapshot;
    bytesSinceSnapshot = 0;
  }

  long commitIndex() {
    return commitIndex;
  }

  /** Returns the number of keys in this node's state machine. */
  int keyCount() {
    return machineState.size();
  }

  String session() {
    return session;
  }

  /** Returns the serial number that belongs to the last command submitted at this node. */
  long lastSubmittedSerialNumber() {
    return lastAppliedSerialNumber + proposed.size() + queued.size();
  }
}

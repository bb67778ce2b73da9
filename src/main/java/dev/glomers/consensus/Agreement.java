package dev.glomers.consensus;

import dev.glomers.consensus.Messages.Proposal;
import dev.glomers.consensus.PersistentState.LogEntry;
import dev.glomers.consensus.PersistentState.Snapshot;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.watchdog.ApplyError;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * One node's replica of a Raft state machine (§2), through which a challenge submits commands. All
 * nodes apply all submitted commands in the same order. {@link Consensus#start} creates the
 * replica.
 *
 * <p>A command that is submitted at this node is first <i>queued</i>. It becomes <i>proposed</i>
 * when it is handed to a leader, and from then on may be in some node's log. Once the command is
 * committed, this node applies it and completes its result.
 *
 * @param <R> the type of a command's result
 */
public final class Agreement<R> {
  /** A snapshot is due once the commands after the last one are this many times its size. */
  private static final long SNAPSHOT_EXPANSION_FACTOR = 2;

  private final Machine<R> machine;
  private final PersistentState state;
  private final ActiveClients clients;

  /** The ID of this node's current client session. No other session ever has the same ID. */
  private String session;

  /** No snapshot is taken until the commands after the last one exceed this size, in bytes. */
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

  /** The commands that have been handed to a leader and have not been applied yet, oldest first. */
  private final Queue<Submission<R>> proposed = new ArrayDeque<>();

  /** The serial number of the last applied command of this node's session, or 0 if none is. */
  private long lastAppliedSerialNumber;

  /**
   * The most recent snapshot. The log keeps the entries that this snapshot covers until the next
   * snapshot is taken, unless the snapshot came from the journal or from the leader.
   */
  private Snapshot latestSnapshot = Snapshot.EMPTY;

  /** The total size, in bytes, of the commands that were applied after the latest snapshot. */
  private long bytesSinceSnapshot;

  /** A command that was submitted at this node, and the future that receives its result. */
  private record Submission<R>(Json command, CompletableFuture<R> result) {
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
   *     was applied but its result is unknown
   */
  public CompletionStage<R> submit(Object command) {
    return enqueue(encode(command));
  }

  /** Refuses a command that does not read back, because it would stop every node. */
  private Json encode(Object command) {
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

  /** Stops the node before it changes its journal, if it cannot decode a recovered command. */
  void requireDecodableLog() {
    for (LogEntry entry : state.entriesFrom(state.snapshot().lastIncludedIndex() + 1)) {
      if (!entry.isNoOp()) {
        var unused = decode(entry.command());
      }
    }
  }

  private Function<Map<Json, Json>, R> decode(Json command) {
    try {
      return machine.decoder().apply(command);
    } catch (RuntimeException e) {
      throw ApplyError.stopNode(
          "the command",
          command,
          e,
          "Give the bean a record that reads this command: restore the old record, or upgrade this"
              + " node. A new component must be Optional.");
    }
  }

  private CompletionStage<R> enqueue(Json command) {
    Submission<R> submission = new Submission<>(command, new NonBlockingFuture<>());
    queued.add(submission);
    onSubmit.run();
    return submission.result();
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
   * Marks all queued commands as proposed, and returns every proposed command that this node's log
   * does not contain. These commands can no longer be rejected, because a leader may append them.
   */
  Proposal prepareProposal() {
    proposed.addAll(queued);
    queued.clear();
    long lastLogged = state.lastSerialNumber(session);
    long loggedButNotApplied = lastLogged - lastAppliedSerialNumber;
    List<Json> commands =
        proposed.stream().skip(loggedButNotApplied).map(Submission::command).toList();
    return new Proposal(session, lastLogged, commands);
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
    List.copyOf(proposed).forEach(submission -> submission.fail(ErrorCode.CRASH, reason));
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
    LogEntry entry = state.entry(commitIndex + 1);
    // Decoding comes first, so that no snapshot can cover a command that has stopped the node.
    Function<Map<Json, Json>, R> command = entry.isNoOp() ? null : decode(entry.command());
    commitIndex++;
    bytesSinceSnapshot += entry.command().length();
    if (command == null) {
      return;
    }
    // Only the node that proposed a command has a client waiting for the result.
    CompletableFuture<R> result =
        entry.session().equals(session)
            ? removeOldestProposed().result()
            : new NonBlockingFuture<>();
    try {
      result.complete(command.apply(machineState));
    } catch (RuntimeException e) {
      // The machine is deterministic, so even after a bug all nodes continue from the same state.
      result.completeExceptionally(e);
    }
  }

  /** Removes the submission that is next to be applied. A session's commands apply in order. */
  private Submission<R> removeOldestProposed() {
    lastAppliedSerialNumber++;
    return proposed.remove();
  }

  /** Takes a snapshot if the log has grown enough since the last one (§7; dissertation, 5.1.2). */
  private void takeSnapshotIfDue() {
    long threshold =
        Math.max(
            minBytesBetweenSnapshots, SNAPSHOT_EXPANSION_FACTOR * latestSnapshot.data().length());
    if (bytesSinceSnapshot > threshold) {
      // Truncate only up to the previous snapshot. A follower that lags a little can then still
      // catch up from the log.
      state.replaceLog(latestSnapshot, state.entriesFrom(latestSnapshot.lastIncludedIndex() + 1));
      setLatestSnapshot(state.createSnapshot(commitIndex, machineState));
    }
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
    List<Submission<R>> abandoned = List.copyOf(proposed);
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

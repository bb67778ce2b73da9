package dev.glomers.consensus;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.GroupCommit;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The state that a Raft server must keep across crashes (figure 2): currentTerm, votedFor and the
 * log. A snapshot may have replaced the beginning of the log (§7).
 *
 * <p>A change takes effect in memory at once. A caller that needs the change to be durable, for
 * example before it sends a reply, calls {@link #whenDurable}, which writes the change to the
 * node's journal.
 */
final class PersistentState {
  /** The value of votedFor while the server has not voted in its current term. */
  static final String NO_VOTE = "";

  /** The session of the no-op entry that a leader appends at the start of its term. */
  static final String NO_OP_SESSION = "";

  /**
   * The version of the journal's records and of the log's entries. Version 1 lacks this element,
   * and its readers refuse a tuple that has it. They therefore never take changes for a command.
   */
  private static final Optional<Integer> VERSION = Optional.of(2);

  /** The disk that holds the journal, or null if the state is kept in memory only. */
  private final @Nullable Storage storage;

  private final GroupCommit journal;

  private long currentTerm;
  private String votedFor = NO_VOTE;

  /** The snapshot that precedes the log. A new server has an empty snapshot at index 0. */
  private Snapshot snapshot = Snapshot.EMPTY;

  /** The log entries that follow the snapshot, in the order of their indices. */
  private final List<LogEntry> log = new ArrayList<>();

  /** For each session, the serial number of its last entry in the log or the snapshot. */
  private final Map<String, Long> lastSerialNumbers = new HashMap<>();

  /** Whether the term, the vote or an entry has changed since the last write to the journal. */
  private boolean hasUnwrittenChanges;

  /** The index of the first log entry that has not been handed to the journal yet. */
  private long firstUnwrittenIndex = 1;

  /** Whether the next write must replace the whole journal, because the snapshot has changed. */
  private boolean mustRewriteJournal;

  private boolean hasDeletedConflictingEntries;

  /**
   * An entry of the Raft log: the changes of a client's command, or the no-op with which a leader
   * begins its term.
   *
   * @param term the term of the leader that created the entry
   * @param session identifies the client session of the node that received the command from a
   *     client
   * @param serialNumber the position of the command among its session's commands, from 1
   * @param content the JSON of the {@link Changes}, or the command of one of the {@link OldEntries}
   * @param version {@link #VERSION}, or absent in an old entry
   */
  record LogEntry(
      long term, String session, long serialNumber, Json content, Optional<Integer> version)
      implements Tuple {
    static LogEntry of(long term, String session, long serialNumber, Changes changes) {
      return new LogEntry(term, session, serialNumber, Json.of(changes), VERSION);
    }

    boolean isNoOp() {
      return session.equals(NO_OP_SESSION);
    }
  }

  /**
   * A copy of the state machine that replaces all log entries up to and including an index (§7).
   *
   * @param lastSerialNumbers for each session, the serial number of its last replaced command
   * @param data the contents of the state machine, as {@code {"pairs": [[key, value], ...]}}
   */
  record Snapshot(
      long lastIncludedIndex, long lastIncludedTerm, Map<String, Long> lastSerialNumbers, Json data)
      implements Tuple {
    static final Snapshot EMPTY = new Snapshot(0, 0, Map.of(), encode(Map.of()));

    static Json encode(Map<Json, Json> machineState) {
      List<KeyValue> pairs = new ArrayList<>();
      machineState.forEach((key, value) -> pairs.add(new KeyValue(key, value)));
      return Json.of(new SnapshotData(pairs));
    }

    Map<Json, Json> decodeMachineState() {
      Map<Json, Json> machineState = new LinkedHashMap<>();
      for (KeyValue pair : data.as(SnapshotData.class).pairs()) {
        machineState.put(pair.key(), pair.value());
      }
      return machineState;
    }
  }

  /** A state machine's map as a list of pairs, because its keys need not be strings. */
  private record SnapshotData(List<KeyValue> pairs) {}

  record KeyValue(Json key, Json value) implements Tuple {}

  /**
   * One record of the journal. Recovery replays the records in order.
   *
   * @param snapshot a snapshot that replaces the whole log; empty in most records
   * @param entries the entries that replace the log from {@code firstIndex} on
   * @param version {@link #VERSION}, or absent in version 1
   */
  record JournalRecord(
      long currentTerm,
      String votedFor,
      List<Snapshot> snapshot,
      long firstIndex,
      List<LogEntry> entries,
      Optional<Integer> version)
      implements Tuple {}

  PersistentState(@Nullable Storage storage, Scheduler scheduler) {
    this.storage = storage;
    journal = new GroupCommit(storage, scheduler, this::takeUnwrittenChanges);
  }

  /** Restores the state that this node wrote to its journal before it restarted. */
  CompletionStage<Void> recover(String nodeId) {
    if (storage == null) {
      return NonBlockingFuture.done();
    }
    return storage
        .open(nodeId, record -> replay(record.as(JournalRecord.class)))
        .thenRun(this::markAllWritten);
  }

  private void replay(JournalRecord record) {
    if (record.version().isPresent() && !record.version().equals(VERSION)) {
      throw new StorageException("a later release of Glomers has written this node's Raft journal");
    }
    currentTerm = record.currentTerm();
    votedFor = record.votedFor();
    record.snapshot().forEach(recovered -> replaceLog(recovered, List.of()));
    overwriteFrom(record.firstIndex(), record.entries());
  }

  /** Writes all changes made so far to the journal, and runs an action once they are durable. */
  void whenDurable(Runnable action) {
    journal.whenDurable(action);
  }

  /** Returns whether the disk refused the last write to the journal, as a full disk does. */
  boolean isDiskFull() {
    return journal.isFull();
  }

  /** Returns why the disk refused the last write. Requires {@link #isDiskFull}. */
  String writeFailure() {
    return journal.writeFailure().orElseThrow();
  }

  /** Sets the listener that runs whenever the retry of a write fails too. */
  void onRetryFailure(Runnable listener) {
    journal.onRetryFailure(listener);
  }

  /** Returns the journal's next write, and from then on regards all current changes as written. */
  private GroupCommit.Changes takeUnwrittenChanges() {
    // After a failed write, writing the whole state also restores the changes of that write.
    boolean rewrite = mustRewriteJournal || isDiskFull();
    List<JournalRecord> records = List.of();
    if (rewrite) {
      records = List.of(journalRecord(List.of(snapshot), snapshot.lastIncludedIndex() + 1));
    } else if (hasUnwrittenChanges) {
      records = List.of(journalRecord(List.of(), firstUnwrittenIndex));
    }
    markAllWritten();
    return new GroupCommit.Changes(rewrite, records, () -> {});
  }

  private JournalRecord journalRecord(List<Snapshot> newSnapshot, long firstIndex) {
    return new JournalRecord(
        currentTerm, votedFor, newSnapshot, firstIndex, entriesFrom(firstIndex), VERSION);
  }

  private void markAllWritten() {
    hasUnwrittenChanges = false;
    mustRewriteJournal = false;
    firstUnwrittenIndex = lastLogIndex() + 1;
  }

  long currentTerm() {
    return currentTerm;
  }

  /** Returns the candidate that got this server's vote in the current term, or {@link #NO_VOTE}. */
  String votedFor() {
    return votedFor;
  }

  void setTermAndVote(long term, String candidate) {
    currentTerm = term;
    votedFor = candidate;
    hasUnwrittenChanges = true;
  }

  /** Returns the snapshot that precedes the first entry that is still in the log. */
  Snapshot snapshot() {
    return snapshot;
  }

  /** Returns the index of the last entry in the log or the snapshot. Indices start at 1. */
  long lastLogIndex() {
    return snapshot.lastIncludedIndex() + log.size();
  }

  long lastLogTerm() {
    return termAt(lastLogIndex());
  }

  LogEntry entry(long index) {
    return log.get(listPosition(index));
  }

  /** Returns the term of an entry that is in the log or is the last entry of the snapshot. */
  long termAt(long index) {
    return index == snapshot.lastIncludedIndex()
        ? snapshot.lastIncludedTerm()
        : entry(index).term();
  }

  List<LogEntry> entriesFrom(long index) {
    return List.copyOf(log.subList(listPosition(index), log.size()));
  }

  /** Returns as many entries from an index on as fit into one message. */
  List<LogEntry> batchFrom(long index) {
    return MessageLimits.firstBatch(
        log.subList(listPosition(index), log.size()), LogEntry::content);
  }

  /** Converts a Raft log index to a position in the list of entries that follow the snapshot. */
  private int listPosition(long index) {
    return (int) (index - snapshot.lastIncludedIndex() - 1);
  }

  /**
   * Returns whether a candidate's log, which ends with the given index and term, is at least as
   * up-to-date as this server's log (§5.4.1).
   */
  boolean isCandidateUpToDate(long candidateLastLogIndex, long candidateLastLogTerm) {
    return candidateLastLogTerm == lastLogTerm()
        ? candidateLastLogIndex >= lastLogIndex()
        : candidateLastLogTerm > lastLogTerm();
  }

  /**
   * Returns whether this log contains the leader's entry with the given index and term (§5.3).
   * Entries inside the snapshot are assumed to match, because they are committed.
   */
  boolean containsEntry(long index, long term) {
    return index < snapshot.lastIncludedIndex()
        || (index <= lastLogIndex() && termAt(index) == term);
  }

  /** Puts an entry at an index, and deletes any existing entries from that index on (§5.3). */
  void appendAt(long index, LogEntry entry) {
    hasDeletedConflictingEntries |= index <= lastLogIndex();
    overwriteFrom(index, List.of(entry));
    firstUnwrittenIndex = Math.min(firstUnwrittenIndex, index);
    hasUnwrittenChanges = true;
  }

  private void overwriteFrom(long index, List<LogEntry> entries) {
    List<LogEntry> deleted = log.subList(listPosition(index), log.size());
    for (LogEntry entry : deleted) {
      // A session's serial numbers have no gaps, so its first deleted entry gives the new number.
      lastSerialNumbers.merge(entry.session(), entry.serialNumber() - 1, Math::min);
    }
    deleted.clear();
    for (LogEntry entry : entries) {
      log.add(entry);
      lastSerialNumbers.put(entry.session(), entry.serialNumber());
    }
  }

  /** Returns whether a leader's entry has replaced entries of this log since the node started. */
  boolean hasDeletedConflictingEntries() {
    return hasDeletedConflictingEntries;
  }

  /**
   * Returns the serial number of a session's last command in the log or the snapshot, or 0 if there
   * is none. All earlier commands of the session precede that command.
   */
  long lastSerialNumber(String session) {
    return lastSerialNumbers.getOrDefault(session, 0L);
  }

  /** Returns, for each session, the serial number of its last command at or before a log index. */
  Map<String, Long> lastSerialNumbersAt(long index) {
    Map<String, Long> serialNumbers = new TreeMap<>(snapshot.lastSerialNumbers());
    for (LogEntry entry : log.subList(0, listPosition(index + 1))) {
      serialNumbers.put(entry.session(), entry.serialNumber());
    }
    return serialNumbers;
  }

  /**
   * Creates a snapshot of a state machine that has applied the log up to the given index (§7). The
   * log stays unchanged.
   */
  Snapshot createSnapshot(long lastApplied, Map<Json, Json> machineState) {
    return new Snapshot(
        lastApplied,
        termAt(lastApplied),
        lastSerialNumbersAt(lastApplied),
        Snapshot.encode(machineState));
  }

  /** Replaces the whole log with a snapshot and the entries that follow the snapshot (§7). */
  void replaceLog(Snapshot newSnapshot, List<LogEntry> followingEntries) {
    snapshot = newSnapshot;
    log.clear();
    lastSerialNumbers.clear();
    lastSerialNumbers.putAll(newSnapshot.lastSerialNumbers());
    overwriteFrom(lastLogIndex() + 1, followingEntries);
    mustRewriteJournal = true;
  }
}

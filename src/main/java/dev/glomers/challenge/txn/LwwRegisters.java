package dev.glomers.challenge.txn;

import dev.glomers.challenge.MicroOperation;
import dev.glomers.gossip.Items;
import dev.glomers.gossip.Replication;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Inspectable.Version;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One node's replica of a map of last-writer-wins registers. Each key has the value from the commit
 * with the greatest Lamport timestamp, among all commits that this node has made or received.
 */
final class LwwRegisters implements Items {
  private final Replication replication;
  private final Map<Json, Register> registers = new LinkedHashMap<>();

  /** The Lamport clock: the greatest counter of all commits that this node has applied. */
  private long clock;

  /** This node's latest commit. Decoding it again from its item makes a write 9 % slower. */
  private CommitItem ownCommit = new CommitItem(0, List.of());

  /** The current value of a key, and the commit that wrote this value. */
  private record Register(Json value, Commit writer) {}

  /** A Lamport timestamp. The name of the committing incarnation breaks ties between counters. */
  private record Timestamp(long counter, String incarnation) {
    boolean isBefore(Timestamp other) {
      return counter == other.counter
          ? incarnation.compareTo(other.incarnation) < 0
          : counter < other.counter;
    }

    /**
     * Returns the counter followed by the characters of the incarnation's name. The lexicographic
     * order of these lists is the order of the timestamps.
     */
    List<Long> toNumbers() {
      Long[] numbers = new Long[1 + incarnation.length()];
      numbers[0] = counter;
      for (int i = 0; i < incarnation.length(); i++) {
        numbers[1 + i] = (long) incarnation.charAt(i);
      }
      return List.of(numbers);
    }
  }

  /** A transaction that wrote at least one key and that this node has applied. */
  private static final class Commit {
    final Timestamp timestamp;

    /** The commit's position, from 1, in the gossip log of the incarnation that made it. */
    final int position;

    /** The number of this commit's writes that no commit with a later timestamp has overwritten. */
    int liveWrites;

    Commit(Timestamp timestamp, int position) {
      this.timestamp = timestamp;
      this.position = position;
    }
  }

  /** A commit as it is stored in the gossip log: {@code [counter, [[key, value], ...]]}. */
  private record CommitItem(long counter, List<Write> writes) implements Tuple {}

  private record Write(Json key, Json value) implements Tuple {}

  LwwRegisters(Replication replication) {
    this.replication = replication;
  }

  /** Waits for the commits that the peers hold, unless this node has recovered its own state. */
  CompletionStage<Void> catchUp() {
    return replication.hasRecovered() ? NonBlockingFuture.done() : replication.catchUp();
  }

  /**
   * Runs a transaction. Completes with its operations, in which each read carries its result, once
   * this node's commits are stored or replicated as the configured acknowledgement level requires.
   */
  CompletionStage<List<MicroOperation>> execute(List<MicroOperation> transaction) {
    Map<Json, Json> writeSet = new LinkedHashMap<>(transaction.size());
    List<MicroOperation> results = new ArrayList<>(transaction.size());
    for (MicroOperation operation : transaction) {
      Json key = operation.key();
      if (operation.isRead()) {
        Json ownWrite = writeSet.get(key);
        results.add(operation.withValue(ownWrite != null ? ownWrite : committedValue(key)));
      } else {
        writeSet.put(key, operation.value());
        results.add(operation);
      }
    }
    // A read-only transaction waits too, because it may have read a commit that a crash can undo.
    CompletionStage<Void> acknowledged =
        writeSet.isEmpty() ? replication.whenAllReplicated() : commit(writeSet);
    ErrorCode code = writeSet.isEmpty() ? ErrorCode.TEMPORARILY_UNAVAILABLE : ErrorCode.CRASH;
    return replication.failOnFullDisk(acknowledged, code).thenApply(unused -> results);
  }

  private Json committedValue(Json key) {
    Register register = registers.get(key);
    return register == null ? Json.NULL : register.value();
  }

  private CompletionStage<Void> commit(Map<Json, Json> writeSet) {
    List<Write> writes = new ArrayList<>(writeSet.size());
    writeSet.forEach((key, value) -> writes.add(new Write(key, value)));
    ownCommit = new CommitItem(clock + 1, writes);
    return replication.add(Json.of(ownCommit));
  }

  /** Applies each write of a commit, unless the write's key already has a newer value. */
  @Override
  public void apply(String incarnation, int position, Json json) {
    if (json.isNull()) {
      return;
    }
    boolean isOwn = incarnation.equals(replication.incarnation());
    CommitItem item = isOwn ? ownCommit : json.as(CommitItem.class);
    Commit commit = new Commit(new Timestamp(item.counter(), incarnation), position);
    clock = Math.max(clock, item.counter());
    for (Write write : item.writes()) {
      Register current = registers.get(write.key());
      if (current == null || current.writer().timestamp.isBefore(commit.timestamp)) {
        registers.put(write.key(), new Register(write.value(), commit));
        commit.liveWrites++;
        if (current != null) {
          current.writer().liveWrites--;
          dropIfOverwritten(current.writer());
        }
      }
    }
    dropIfOverwritten(commit);
  }

  /** Drops a commit from the gossip log once all of its writes have been overwritten. */
  private void dropIfOverwritten(Commit commit) {
    if (commit.liveWrites == 0) {
      replication.drop(commit.timestamp.incarnation(), commit.position);
    }
  }

  /** Later writes can overwrite a whole write set, which batches may then omit. */
  @Override
  public boolean replaceOthers() {
    return true;
  }

  Set<Json> keys() {
    return registers.keySet();
  }

  /** Returns a key's current value with its timestamp, or null if the key was never written. */
  @Nullable Version version(Json key) {
    Register register = registers.get(key);
    return register == null
        ? null
        : new Version(register.value(), register.writer().timestamp.toNumbers());
  }

  @Override
  public Map<String, ?> shows() {
    return Map.of("clock", clock);
  }

  @Override
  public void invariants(Invariants always) {
    always.grows("the Lamport clock", clock);
  }
}

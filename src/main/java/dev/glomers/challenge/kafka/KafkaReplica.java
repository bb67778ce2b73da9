package dev.glomers.challenge.kafka;

import dev.glomers.challenge.kafka.MergedLogs.Item;
import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.Items;
import dev.glomers.gossip.Replication;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.NonBlockingFuture;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One node's replica of the Kafka-style logs. It hands the appends and commits of this node's
 * clients to the gossip engine, and passes those of all nodes on to {@link MergedLogs}.
 */
final class KafkaReplica implements Items {
  /** The time between two checks by a commit that is waiting for an entry to become visible. */
  static final Duration COMMIT_RECHECK_INTERVAL = Duration.ofMillis(20);

  private final Replication replication;
  private final Acknowledge acknowledge;
  private final Durability durability;
  private final Scheduler scheduler;
  private final OffsetReservation reservation;
  private final MergedLogs logs;

  /**
   * For each key, the highest offset that this node has written to its gossip log as a commit,
   * whether or not that commit has been acknowledged to the client yet.
   */
  private final Map<String, Long> highestLoggedCommits = new HashMap<>();

  /** Whether another incarnation's commit has taken effect here without waiting for stability. */
  private boolean hasAppliedCommitOnArrival;

  KafkaReplica(
      Replication replication,
      Acknowledge acknowledge,
      Durability durability,
      Scheduler scheduler,
      OffsetReservation reservation,
      MergedLogs logs) {
    this.replication = replication;
    this.acknowledge = acknowledge;
    this.durability = durability;
    this.scheduler = scheduler;
    this.reservation = reservation;
    this.logs = logs;
  }

  /**
   * Fetches the peers' state if this node has lost its memory in a crash. Completes once the node
   * knows every committed offset that it may have reported to a client before the crash.
   */
  CompletionStage<Void> catchUp() {
    return reservation.whenStarted().thenCompose(unused -> catchUpIfRestarted());
  }

  private CompletionStage<Void> catchUpIfRestarted() {
    boolean hasLostState = reservation.floor() > 0;
    if (!hasLostState) {
      return NonBlockingFuture.done();
    }
    // The empty item is a barrier. Once it meets the acknowledgement level, so does everything
    // that this node has fetched before it.
    return replication.catchUp().thenCompose(unused -> replication.add(Json.NULL));
  }

  /**
   * Appends a message to a key's log. Completes with the entry's offset once the entry is stored or
   * replicated as the configured acknowledgement level requires.
   */
  CompletionStage<Long> append(String key, Json message) {
    long offset = logs.nextOffset(key, reservation.floor());
    if (!reservation.isReserved(offset)) {
      return reservation.reserve(offset).thenCompose(unused -> append(key, message));
    }
    reservation.reserveAhead(offset);
    Item append = logs.assignOffset(key, message, reservation.floor());
    return replication.failOnFullDisk(
        addToGossipLog(append).thenApply(unused -> append.offset()), ErrorCode.CRASH);
  }

  /**
   * Raises the committed offsets of the given keys. If the client names an entry that this node
   * holds but has not made visible yet, the commit first waits until that entry is visible.
   */
  CompletionStage<Void> commit(Map<String, Long> offsets) {
    if (durability != Durability.DISK || logs.isVisibleUpTo(offsets)) {
      return commitOnceVisible(offsets);
    }
    // The client may name an entry that this node has lost with its journal.
    return reservation
        .whenStarted()
        .thenCompose(
            unused -> reservation.floor() > 0 ? replication.catchUp() : NonBlockingFuture.done())
        .thenCompose(unused -> commitOnceVisible(offsets));
  }

  private CompletionStage<Void> commitOnceVisible(Map<String, Long> offsets) {
    if (logs.hasPendingEntryAt(offsets)) {
      CompletableFuture<Void> recheck = new NonBlockingFuture<>();
      scheduler.after(COMMIT_RECHECK_INTERVAL, () -> recheck.complete(null));
      return replication
          .failOnFullDisk(recheck, ErrorCode.CRASH)
          .thenCompose(unused -> commitOnceVisible(offsets));
    }
    List<Item> commits = logs.effectiveCommits(offsets);
    boolean needsBarrier = commits.size() < offsets.size() && mayHaveCommitBelowLevel();
    try {
      commits.forEach(this::logCommit);
      if (needsBarrier) {
        replication.add(Json.NULL);
      }
    } catch (RpcException diskFull) {
      // The error must be indefinite. After a definite failure of a commit, Maelstrom's checker
      // discards the preceding poll, although Maelstrom's client has already moved past it.
      throw new RpcException(ErrorCode.CRASH, String.valueOf(diskFull.getMessage()));
    }
    CompletionStage<Void> acknowledged =
        commits.isEmpty() && !needsBarrier
            ? NonBlockingFuture.done()
            : replication.whenAllReplicated();
    return replication.failOnFullDisk(
        acknowledged.thenRun(() -> commits.forEach(logs::applyCommit)), ErrorCode.CRASH);
  }

  /**
   * Returns whether a commit that has taken effect here may still be missing from this node's
   * neighbors or journal, although the level requires it there. A client that repeats such a commit
   * must wait for a barrier.
   */
  private boolean mayHaveCommitBelowLevel() {
    return acknowledge == Acknowledge.REACHABLE
        || (durability == Durability.DISK && hasAppliedCommitOnArrival);
  }

  /**
   * Writes a commit to this node's gossip log, unless the log already has a commit of the same or a
   * higher offset for that key. A repeated commit thus does not wait for a second write.
   */
  private void logCommit(Item commit) {
    Long highestLogged = highestLoggedCommits.get(commit.key());
    if (highestLogged == null || commit.offset() > highestLogged) {
      addToGossipLog(commit);
      highestLoggedCommits.put(commit.key(), commit.offset());
    }
  }

  private CompletionStage<Void> addToGossipLog(Item item) {
    // A full disk must reject the item before the merged logs receive it.
    replication.requireRoom();
    String incarnation = replication.incarnation();
    logs.add(incarnation, replication.length(incarnation) + 1, item);
    return replication.add(Json.of(item));
  }

  /** Receives a message or a commit that another incarnation has appended to its log. */
  @Override
  public void take(String incarnation, int position, Json json) {
    if (json.isNull()) {
      return;
    }
    Item item = json.as(Item.class);
    logs.add(incarnation, position, item);
    // At level ALL, a commit takes effect only when it becomes stable: when all nodes hold it.
    if (item.isCommit() && acknowledge != Acknowledge.ALL) {
      logs.applyCommit(item);
      hasAppliedCommitOnArrival = true;
    }
  }

  @Override
  public boolean wantStability() {
    return true;
  }

  /** Receives the news that every node holds the first items of a log. */
  @Override
  public void stable(String incarnation, int length) {
    logs.markStable(incarnation, length);
  }

  @Override
  public void invariants(Invariants always) {
    logs.checkInvariants(always);
  }

  @Override
  public Map<String, ?> shows() {
    return logs.summary();
  }
}

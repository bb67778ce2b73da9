package dev.glomers.challenge.kafka;

import dev.glomers.challenge.kafka.MergedLogs.Item;
import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.Items;
import dev.glomers.gossip.Replication;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Deferred;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One node's replica of the Kafka-style logs. It hands the appends and commits of this node's
 * clients to the gossip engine, and passes those of all nodes on to {@link MergedLogs}.
 *
 * <p>The invariant of commits is this: the node acknowledges a commit only once the same or a
 * higher commit is stable, or has met the acknowledgement level in the node's own gossip log. A
 * commit that has merely arrived from a peer proves nothing about its copies.
 */
final class KafkaReplica implements Items {
  private static final Duration BARRIER_RETRY_DELAY = Duration.ofSeconds(1);

  private final Replication replication;
  private final Acknowledge acknowledge;
  private final Scheduler scheduler;
  private final OffsetReservation reservation;
  private final MergedLogs logs;

  /**
   * For each key, the highest offset that this node has written to its gossip log as a commit,
   * whether or not that commit has been acknowledged to the client yet.
   */
  private final Map<String, Long> highestLoggedCommits = new HashMap<>();

  /** The commits that name an entry which is not visible yet, oldest first. */
  private final List<WaitingCommit> waitingCommits = new ArrayList<>();

  /**
   * Completes once this node may list commits. A node that has recovered its journal waits for no
   * peer. Until it has caught up, it may therefore list a lower commit than a peer's commit that it
   * listed before the crash.
   */
  private final CompletableFuture<Void> caughtUp = new NonBlockingFuture<>();

  /** Whether the gossip engine is still passing the recovered items to this replica. */
  private boolean isReplaying = true;

  /**
   * Whether this node holds every surviving entry that a poll has returned at any node. Only then
   * may the node cap a commit whose offset it does not know.
   */
  private boolean holdsAllPolledEntries;

  private record WaitingCommit(Map<String, Long> offsets, CompletableFuture<Void> visible) {}

  KafkaReplica(
      Replication replication,
      Acknowledge acknowledge,
      Scheduler scheduler,
      OffsetReservation reservation,
      MergedLogs logs) {
    this.replication = replication;
    this.acknowledge = acknowledge;
    this.scheduler = scheduler;
    this.reservation = reservation;
    this.logs = logs;
  }

  /** Begins to fetch whatever this node may have forgotten, once the gossip engine has started. */
  KafkaReplica beginRecovery() {
    isReplaying = false;
    // A journal can be older than lin-kv's ceiling, which must cover the recovered offsets too.
    reservation.reserve(logs.highestOffset());
    if (replication.hasRecovered()) {
      caughtUp.complete(null);
    }
    reservation.whenStarted().thenRun(this::catchUpIfNeeded);
    return this;
  }

  private void catchUpIfNeeded() {
    if (!reservation.mayHaveForgottenOffsets()) {
      caughtUp.complete(null);
      endRecovery();
    } else if (replication.hasRecovered()) {
      // If this node's journal is outdated, the journals of its neighbors have the missing entries.
      replication.catchUp().thenRun(this::endRecovery);
    } else {
      replication.catchUp().thenRun(this::addBarrier);
    }
  }

  private void endRecovery() {
    if (!holdsAllPolledEntries) {
      holdsAllPolledEntries = true;
      logs.markEndOfRecovery();
      recheckWaitingCommits();
    }
  }

  /** Once this empty item meets the level, so does everything that the node has fetched before. */
  private void addBarrier() {
    try {
      Deferred.forward(replication.add(Json.NULL), caughtUp);
    } catch (RpcException diskFull) {
      scheduler.after(BARRIER_RETRY_DELAY, this::addBarrier);
    }
  }

  /** Waits until this node may list its commits, or fails if the disk is full meanwhile. */
  CompletionStage<Void> whenCaughtUp() {
    replication.requireReadable();
    return replication.failOnFullDisk(caughtUp, ErrorCode.TEMPORARILY_UNAVAILABLE);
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
    CompletionStage<Void> added = replication.add(Json.of(Item.append(key, offset, message)));
    return replication.failOnFullDisk(added.thenApply(unused -> offset), ErrorCode.CRASH);
  }

  /**
   * Raises the committed offsets of the given keys. If the client names an entry that this node has
   * not made visible yet or may have forgotten, the commit first waits until that entry is visible.
   */
  CompletionStage<Void> commit(Map<String, Long> offsets) {
    if (canCommit(offsets)) {
      return commitVisible(offsets);
    }
    CompletableFuture<Void> visible = new NonBlockingFuture<>();
    waitingCommits.add(new WaitingCommit(offsets, visible));
    return replication
        .failOnFullDisk(visible, ErrorCode.CRASH)
        .thenCompose(unused -> commitVisible(offsets));
  }

  private boolean canCommit(Map<String, Long> offsets) {
    return holdsAllPolledEntries ? !logs.mustDelayCommit(offsets) : logs.isVisibleUpTo(offsets);
  }

  private void releaseWaitingCommits() {
    List<WaitingCommit> ready =
        waitingCommits.stream().filter(each -> canCommit(each.offsets())).toList();
    waitingCommits.removeIf(each -> canCommit(each.offsets()));
    ready.forEach(each -> each.visible().complete(null));
  }

  private CompletionStage<Void> commitVisible(Map<String, Long> offsets) {
    List<Item> commits = logs.unstableCommits(offsets);
    if (commits.isEmpty()) {
      return NonBlockingFuture.done();
    }
    try {
      commits.forEach(this::logCommit);
    } catch (RpcException diskFull) {
      // The error must be indefinite. After a definite failure of a commit, Maelstrom's checker
      // discards the preceding poll, although Maelstrom's client has already moved past it.
      throw new RpcException(ErrorCode.CRASH, String.valueOf(diskFull.getMessage()));
    }
    return replication.failOnFullDisk(
        replication.whenAllReplicated().thenRun(() -> commits.forEach(logs::applyCommit)),
        ErrorCode.CRASH);
  }

  /**
   * Writes a commit to this node's gossip log, unless the log already has a commit of the same or a
   * higher offset for that key. A repeated commit thus does not wait for a second write.
   */
  private void logCommit(Item commit) {
    Long highestLogged = highestLoggedCommits.get(commit.key());
    if (highestLogged == null || commit.offset() > highestLogged) {
      replication.add(Json.of(commit));
      highestLoggedCommits.put(commit.key(), commit.offset());
    }
  }

  /** Receives a message or a commit that any incarnation has appended to its log. */
  @Override
  public void apply(String incarnation, int position, Json json) {
    if (json.isNull()) {
      return;
    }
    Item item = json.as(Item.class);
    logs.add(incarnation, position, item);
    // This node's new commit takes effect when it is acknowledged, in commitVisible.
    boolean isOwn = incarnation.equals(replication.incarnation());
    // At level ALL, a commit takes effect only when it becomes stable: when all nodes hold it.
    // A recovered commit may have been stable, and listed, before the crash.
    if (item.isCommit() && !isOwn && (acknowledge != Acknowledge.ALL || isReplaying)) {
      logs.applyCommit(item);
    }
  }

  /** Offsets and stability order the entries, whatever the order of their arrival. */
  @Override
  public boolean wantCausalOrder() {
    return false;
  }

  @Override
  public boolean wantStability() {
    return true;
  }

  /** Receives the news that every node holds the first items of a log. */
  @Override
  public void stable(String incarnation, int length) {
    logs.markStable(incarnation, length);
    if (incarnation.equals(replication.incarnation())) {
      // Every peer has confirmed an item of this incarnation, and has sent all that it held then.
      endRecovery();
    }
    recheckWaitingCommits();
  }

  private void recheckWaitingCommits() {
    if (!waitingCommits.isEmpty()) {
      // The commits add items, which must wait until the engine has applied its whole batch.
      scheduler.after(Duration.ZERO, this::releaseWaitingCommits);
    }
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

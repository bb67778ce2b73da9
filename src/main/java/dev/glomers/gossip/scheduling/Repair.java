package dev.glomers.gossip.scheduling;

import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Finds out which messages were lost and which nodes are silent, and does without those nodes. */
public final class Repair {
  public static final Duration REVIEW_INTERVAL = Duration.ofMillis(80);

  private final Scheduler scheduler;
  private final SchedulingConfig config;
  private final Replica logs;
  private final Membership members;
  private final Outbox outbox;

  /** Whether this node has just started and has heard of no items. */
  private boolean newborn = true;

  /** When to start asking for items if no peer is heard until then. */
  private final Duration catchUpAt;

  /** Done when {@link #catchUp} is; null if nothing waits for that. */
  private @Nullable CompletableFuture<Void> caughtUp;

  private boolean ofThoseThere;
  private int turn;

  public Repair(
      Scheduler scheduler,
      SchedulingConfig config,
      Replica logs,
      Membership members,
      Outbox outbox) {
    this.scheduler = scheduler;
    this.config = config;
    this.logs = logs;
    this.members = members;
    this.outbox = outbox;
    catchUpAt = scheduler.now().plus(config.catchUpDelay());
    scheduler.every(config.retryInterval(), this::probe);
  }

  /**
   * Asks the guarded peers what they have; done once they have answered. With {@code thoseThere},
   * suspects need not answer if at least one peer does.
   */
  public CompletionStage<Void> catchUp(boolean thoseThere) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    caughtUp = done;
    ofThoseThere = thoseThere;
    members.targets().forEach(each -> ask(each, "it catches up"));
    checkCaughtUp();
    return done;
  }

  public void checkCaughtUp() {
    if (caughtUp != null && haveTold(members.targets())) {
      newborn = false;
      caughtUp.complete(null);
      caughtUp = null;
    }
  }

  public void situations(Invariants always) {
    always.reaches("a node knows of nothing", () -> newborn);
  }

  private boolean haveTold(List<Peer> peers) {
    List<Peer> silent = peers.stream().filter(peer -> !peer.progress().hasAppliedBatch()).toList();
    return silent.isEmpty()
        || (ofThoseThere
            && silent.size() < peers.size()
            && silent.stream().allMatch(peer -> peer.detector().isSuspected()));
  }

  /** Records who speaks; false if that is a former life. */
  public boolean hear(Peer peer, Batch batch) {
    if (peer.isFromOldIncarnation(batch)) {
      // The batch is late, or the peer's clock went back before it named its life: tell it.
      ask(peer, "a former life of the peer spoke");
      return false;
    }
    Role role = members.role();
    boolean followed = peer.follows(role.self());
    if (peer.recordHeader(batch, scheduler.now())) {
      // A question to the former life gets no answer.
      outbox.ask(peer, "the peer has restarted");
    } else if (peer.detector().isSuspected()) {
      // Only an answer proves that the peer hears this node.
      ask(peer, "a suspected peer spoke again");
    }
    if (!followed && peer.follows(role.self()) && !role.isHub()) {
      // The peer has lost the hub; has this node lost it too?
      ask(Objects.requireNonNull(members.peer(role.hub())), "another node has lost the hub");
    }
    return true;
  }

  /** A batch from a peer was taken in: has the peer missed the last one to it? */
  public void heard(Peer peer) {
    newborn = false;
    if (members.role().isTarget(peer)
        && !peer.progress().hasAckedAllSent()
        && peer.timing().missed(scheduler.now(), config.guard())) {
      peer.progress().requestBatch();
      outbox.offer();
    }
  }

  /** Asks the peers whose acknowledgement is overdue, and for items that are. */
  public void review() {
    Duration now = scheduler.now();
    boolean missing = true;
    // Peers that are met meanwhile wait for the next review.
    for (int i = 0, count = members.met().size(); i < count; i++) {
      Peer peer = members.met().get(i);
      if (peer.detector().hasTimedOut(now)) {
        silent(peer);
      } else if (!peer.detector().isSuspected()) {
        if (peer.detector().isRetryDue(now)) {
          outbox.ask(peer, "the peer's answer is overdue");
        } else if (members.role().isTarget(peer) && (isAwaited(peer) || isOverdue(peer, now))) {
          ask(peer, isAwaited(peer) ? "it catches up" : "the peer's acknowledgement is overdue");
        } else if (missing && isMissing(peer, now)) {
          // As a rule several peers have the missing items, and one of them is enough.
          ask(peer, "the peer has something that has not come");
          missing = false;
        }
      }
    }
  }

  private boolean isOverdue(Peer peer, Duration now) {
    return !peer.progress().hasAckedAllSent() && members.role().isAckOverdue(peer, now);
  }

  /** Whether {@link #catchUp} waits for the peer. */
  private boolean isAwaited(Peer peer) {
    return caughtUp != null && !peer.progress().hasAppliedBatch();
  }

  /** Whether an item that the peer has should have come by now, from any peer. */
  private boolean isMissing(Peer peer, Duration now) {
    Optional<Duration> since = peer.progress().aheadSince();
    return since.isPresent()
        && now.minus(since.get()).minus(peer.timing().timeout()).toNanos()
            > 2 * config.interval().toNanos();
  }

  public void ask(Peer peer, String reason) {
    if (!peer.detector().isAwaitingReply()) {
      outbox.ask(peer, reason);
    }
  }

  /** A peer has answered, and this node has taken in the answer. */
  public void answered(Peer peer) {
    newborn &= logs.durableCount() == 0;
    if (peer.detector().recordReply()) {
      choose();
      // The fault that cut this peer off may have cut off others.
      members.suspects().forEach(each -> ask(each, "another suspect is back"));
    }
    checkCaughtUp();
    if (members.role().isTarget(peer) && peer.progress().isBehind()) {
      outbox.send(peer);
    }
  }

  private void silent(Peer peer) {
    if (peer.detector().recordTimeout(scheduler.now())) {
      if (peer.id().equals(members.role().hub())) {
        // Finds out at once which of the nodes before this one answer.
        members.before().forEach(each -> ask(each, "the hub is silent"));
      }
      choose();
      checkCaughtUp();
    } else if (!peer.detector().isSuspected()) {
      ask(peer, "the peer's answer is overdue");
    }
  }

  private void choose() {
    if (members.electHub(scheduler.now())) {
      members.targets().stream()
          .filter(peer -> !peer.detector().isSuspected())
          .forEach(each -> ask(each, "the hub has changed"));
      outbox.offer(scheduler.now());
    }
  }

  /** Asks a peer for items if none was heard; while a peer is cut off, asks whether it is back. */
  private void probe() {
    if (newborn && scheduler.now().compareTo(catchUpAt) >= 0 && members.peerCount() > 0) {
      ask(members.other(turn++), "it has heard of no item since its start");
      newborn = turn < members.peerCount();
    }
    List<Peer> suspects = members.suspects();
    if (members.role().isHub()
        && suspects.stream().anyMatch(peer -> peer.progress().isBehind() || isAwaited(peer))) {
      next(suspects);
      next(members.met().stream().filter(peer -> !peer.detector().isSuspected()).toList());
    }
  }

  /** Asks the next of them in turn, even if a question is open: that one may be lost. */
  private void next(List<Peer> ones) {
    if (!ones.isEmpty()) {
      outbox.ask(ones.get(turn++ % ones.size()), "a suspect may be back");
    }
  }
}

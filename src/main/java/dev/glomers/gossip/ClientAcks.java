package dev.glomers.gossip;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.scheduling.Membership;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Delays the replies to clients until their items are replicated as widely as the configured {@link
 * Acknowledge} level requires. Replies are released in the order of the requests.
 */
final class ClientAcks {
  private final Acknowledge level;
  private final boolean usesJournal;
  private final Replica replica;
  private final Membership membership;
  private final StabilityTracker stability;

  /** The requests that still wait for replication, oldest first. */
  private final Queue<Waiter> waiters = new ArrayDeque<>();

  /**
   * A request that waits for the replication of the first {@code end} items of a log.
   *
   * @param arrivalCount the number of arrivals that the request may have read
   */
  private record Waiter(String log, int end, int arrivalCount, CompletableFuture<Void> done) {}

  ClientAcks(
      Acknowledge level,
      boolean usesJournal,
      Replica replica,
      Membership membership,
      StabilityTracker stability) {
    this.level = level;
    this.usesJournal = usesJournal;
    this.replica = replica;
    this.membership = membership;
    this.stability = stability;
  }

  /**
   * Returns a stage that completes once the first {@code end} items of a log meet the
   * acknowledgement level, and all earlier requests have completed.
   */
  CompletionStage<Void> await(String log, int end) {
    CompletableFuture<Void> done = new NonBlockingFuture<>();
    waiters.add(new Waiter(log, end, replica.arrivalCount(), done));
    completeSatisfied();
    return done;
  }

  /** Completes the waiting requests in order, until one does not meet the acknowledgement level. */
  void completeSatisfied() {
    if (!waiters.isEmpty() && readsPeerProgress()) {
      membership.knownPeers().forEach(Peer::refresh);
    }
    while (!waiters.isEmpty() && isSatisfied(waiters.element())) {
      waiters.remove().done().complete(null);
    }
  }

  private boolean readsPeerProgress() {
    return level == Acknowledge.REPLICATED || level == Acknowledge.REACHABLE;
  }

  private boolean isSatisfied(Waiter waiter) {
    // A node restarts from its journal alone, so a reply must not show an item that is not there
    // yet.
    if (usesJournal && replica.durableCount() < waiter.arrivalCount()) {
      return false;
    }
    String log = waiter.log();
    int end = waiter.end();
    boolean isDurableHere = replica.durableVersion().length(log) >= end;
    return switch (level) {
      case RECEIVED, STORED -> isDurableHere;
      case REPLICATED ->
          membership.peerCount() == 0
              ? isDurableHere
              : membership.knownPeers().stream().anyMatch(peer -> peer.confirmedLength(log) >= end);
      case REACHABLE -> stability.commonLength(log, membership.responsiveTargets()) >= end;
      case ALL -> replica.stableLength(log) >= end;
    };
  }
}

package dev.glomers.gossip;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.scheduling.Membership;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Invariants;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds out what is stable and what is as safe as promised, from what each node has. */
final class StabilityTracker {
  private final GossipConfig config;
  private final Items items;
  private final Replica logs;
  private final Membership members;

  /** Acknowledgements that wait until their items are safe, in the order of the items. */
  private final Queue<Promise> promises = new ArrayDeque<>();

  private record Promise(String life, int end, CompletableFuture<Void> kept) {}

  StabilityTracker(GossipConfig config, Items items, Replica logs, Membership members) {
    this.config = config;
    this.items = items;
    this.logs = logs;
    this.members = members;
  }

  boolean isWanted() {
    return items.wantStability() || config.acknowledge() == Acknowledge.ALL;
  }

  /** Takes so much of a log for stable; returns whether that is news. */
  boolean learn(String life, int end) {
    boolean news = logs.markStable(life, end);
    if (news) {
      items.stable(life, end);
    }
    return news;
  }

  /** Works out what is stable from what peers are known to have; returns whether that is news. */
  boolean settle() {
    boolean news = false;
    if (isWanted()
        && members.met().size() == members.peerCount()
        && (!items.wantStability() || allLivesAreKnown())) {
      for (String life : logs.logNames()) {
        news |=
            logs.length(life) > logs.stableLength(life) && learn(life, held(life, members.met()));
      }
    }
    keep();
    return news;
  }

  /** Done once the item is as safe as promised. */
  CompletionStage<Void> await(String life, int end) {
    if (promises.isEmpty() && isSafe(life, end)) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> kept = new CompletableFuture<>();
    promises.add(new Promise(life, end, kept));
    keep();
    return kept;
  }

  void keep() {
    while (!promises.isEmpty() && isSafe(promises.element().life(), promises.element().end())) {
      promises.remove().kept().complete(null);
    }
  }

  void situations(Invariants always) {
    if (config.durability() == Durability.DISK || config.acknowledge() != Acknowledge.RECEIVED) {
      always.reaches("a request waits until it is safe", () -> !promises.isEmpty());
    }
  }

  private boolean isSafe(String life, int end) {
    boolean isHere = logs.durableVersion().length(life) >= end;
    return switch (config.acknowledge()) {
      case RECEIVED, STORED -> isHere;
      case REPLICATED ->
          members.peerCount() == 0
              ? isHere
              : members.met().stream().anyMatch(peer -> peer.knownLength(life) >= end);
      case REACHABLE ->
          held(
                  life,
                  members.targets().stream()
                      .filter(peer -> !peer.detector().isSuspected())
                      .toList())
              >= end;
      case ALL -> logs.stableLength(life) >= end;
    };
  }

  /**
   * How much of a log this node and these peers have. A peer counts only while this node has
   * everything that the peer has: so nothing that the peer had before turns up here later.
   */
  private int held(String life, List<Peer> peers) {
    int held = logs.durableVersion().length(life);
    for (Peer peer : peers) {
      held = Math.min(held, peer.progress().aheadSince().isEmpty() ? peer.knownLength(life) : 0);
    }
    return held;
  }

  /**
   * Whether all others know the latest life of every node. Only then do they ignore late messages
   * of former lives, which might bring them items.
   */
  private boolean allLivesAreKnown() {
    for (String life : logs.incarnations().latest()) {
      if (!Incarnations.isFirst(life)
          && members.met().stream().anyMatch(peer -> peer.knownLength(life) == 0)) {
        return false;
      }
    }
    return true;
  }
}

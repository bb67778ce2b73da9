package dev.glomers.gossip;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.exchange.Members;
import dev.glomers.gossip.logs.Lives;
import dev.glomers.gossip.logs.Logs;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Invariants;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds out what is stable and what is as safe as promised, from what each node has. */
final class Stability {
  private final GossipConfig config;
  private final Items items;
  private final Logs logs;
  private final Members members;

  /** Acknowledgements that wait until their items are safe, in the order of the items. */
  private final Queue<Promise> promises = new ArrayDeque<>();

  private record Promise(String life, int end, CompletableFuture<Void> kept) {}

  Stability(GossipConfig config, Items items, Logs logs, Members members) {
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
    boolean news = logs.stable(life, end);
    if (news) {
      items.stable(life, end);
    }
    return news;
  }

  /** Works out what is stable from what peers are known to have; returns whether that is news. */
  boolean settle() {
    boolean news = false;
    if (isWanted()
        && members.met().size() == members.others()
        && (!items.wantStability() || allLivesAreKnown())) {
      for (String life : logs.names()) {
        news |= logs.length(life) > logs.stable(life) && learn(life, held(life, members.met()));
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
    boolean isHere = logs.durable().length(life) >= end;
    return switch (config.acknowledge()) {
      case RECEIVED, STORED -> isHere;
      case REPLICATED ->
          members.others() == 0
              ? isHere
              : members.met().stream().anyMatch(peer -> peer.has(life) >= end);
      case REACHABLE ->
          held(
                  life,
                  members.guarded().stream().filter(peer -> !peer.presence().isSuspect()).toList())
              >= end;
      case ALL -> logs.stable(life) >= end;
    };
  }

  /**
   * How much of a log this node and these peers have. A peer counts only while this node has
   * everything that the peer has: so nothing that the peer had before turns up here later.
   */
  private int held(String life, List<Peer> peers) {
    int held = logs.durable().length(life);
    for (Peer peer : peers) {
      held = Math.min(held, peer.knowledge().aheadSince().isEmpty() ? peer.has(life) : 0);
    }
    return held;
  }

  /**
   * Whether all others know the latest life of every node. Only then do they ignore late messages
   * of former lives, which might bring them items.
   */
  private boolean allLivesAreKnown() {
    for (String life : logs.lives().latest()) {
      if (!Lives.isFirst(life) && members.met().stream().anyMatch(peer -> peer.has(life) == 0)) {
        return false;
      }
    }
    return true;
  }
}

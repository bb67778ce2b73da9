package dev.glomers.gossip;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.scheduling.Membership;
import java.util.List;

/**
 * Determines which items are stable, which means that every node is known to hold them.
 *
 * <p>Stability also gives an ordering guarantee. If item e is stable at node x, then x holds every
 * item that any peer p held when p confirmed e:
 *
 * <ol>
 *   <li>Peer p confirms e in a batch or in a version vector. Both describe everything that p held
 *       at that moment.
 *   <li>Node x counts p's confirmation only once x itself holds all of that. {@link
 *       dev.glomers.gossip.peers.Confirmations} keeps this invariant, and says why the wait ends.
 *   <li>If the application asks for stability, x also waits until p knows the latest incarnation of
 *       every node. From then on p ignores delayed messages from crashed incarnations, which could
 *       otherwise deliver old items to p after e.
 *   <li>A leaf learns of stability from its hub's stability notice. The notice comes after the
 *       items of step 2 in the hub's arrival order, so the leaf applies those items first.
 * </ol>
 */
final class StabilityTracker {
  private final GossipConfig config;
  private final Items items;
  private final Replica replica;
  private final Membership membership;

  StabilityTracker(GossipConfig config, Items items, Replica replica, Membership membership) {
    this.config = config;
    this.items = items;
    this.replica = replica;
    this.membership = membership;
  }

  /** Returns whether the application or the acknowledgement level needs to know what is stable. */
  boolean isEnabled() {
    return items.wantStability() || config.acknowledge() == Acknowledge.ALL;
  }

  /**
   * Marks the first {@code end} items of a log as stable, and notifies the application. Returns
   * false if those items were stable already.
   */
  private boolean markStable(String log, int end) {
    boolean advanced = replica.markStable(log, end);
    if (advanced) {
      items.stable(log, end);
    }
    return advanced;
  }

  /**
   * Marks as stable the items that all peers have confirmed. Returns whether any stable length
   * grew.
   */
  boolean update() {
    List<Peer> peers = membership.knownPeers();
    if (!isEnabled() || peers.size() < membership.peerCount()) {
      return false;
    }
    peers.forEach(Peer::refresh);
    if (items.wantStability() && !allPeersKnowLatestIncarnations()) {
      return false;
    }
    boolean advanced = false;
    // Iterate over a copy, because the application may begin its own log in Items.stable.
    for (String log : List.copyOf(replica.logNames())) {
      if (replica.length(log) > replica.stableLength(log)) {
        advanced |= markStable(log, commonLength(log, peers));
      }
    }
    return advanced;
  }

  /**
   * Returns how many items of a log this node and all the given peers hold durably. Callers must
   * {@link Peer#refresh} the peers first.
   */
  int commonLength(String log, List<Peer> peers) {
    int length = replica.durableVersion().length(log);
    for (Peer peer : peers) {
      length = Math.min(length, peer.confirmedLength(log));
    }
    return length;
  }

  /**
   * Returns whether every peer holds an item from the latest incarnation of every restarted node,
   * which proves that the peer knows about the restart.
   */
  private boolean allPeersKnowLatestIncarnations() {
    for (String incarnation : replica.incarnations().latest()) {
      if (!Incarnations.isFirst(incarnation)
          && membership.knownPeers().stream()
              .anyMatch(peer -> peer.confirmedLength(incarnation) == 0)) {
        return false;
      }
    }
    return true;
  }
}

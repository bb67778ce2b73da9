package dev.glomers.gossip;

import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.VersionVector;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Sync;
import dev.glomers.runtime.StorageException;
import java.util.List;

/**
 * Keeps a journal that has been put back from spreading items that the cluster has given up.
 *
 * <p>Stability assumes that an incarnation's items reach a peer no later than the first item of the
 * node's next incarnation, unless they are lost. A journal that returns after the node has run
 * without it breaks that assumption. A node therefore exchanges no items before it has compared its
 * recovered state with a peer's version vector, and stops for good if the comparison fails.
 *
 * <p>One peer is enough. An entry can have become stable without the journal only after every node
 * had received an item of the incarnation that ran without the journal. That item arrived with all
 * that its incarnation held, so a recovered item that the peer lacks has been given up. The check
 * misses this only if that peer has lost its own items too.
 */
final class HistoryCheck {
  private static final String CAUSE =
      "this node has recovered entries that the cluster has given up, because it has meanwhile run"
          + " without its journal or with another durability; restart it without the journal, or"
          + " with that durability";

  private final Replication replication;
  private final Items items;
  private final VersionVector recovered = new VersionVector();

  /** The logs of this node's earlier incarnations, if the application relies on stability. */
  private final List<String> earlierLogs;

  /** Whether the recovered state is one journal. A store also has newer items of other nodes. */
  private final boolean isFromJournal;

  private boolean hasPassed;
  private boolean hasFailed;

  HistoryCheck(
      Replication replication, Items items, List<Extent> recoveredItems, boolean isFromJournal) {
    this.isFromJournal = isFromJournal;
    this.replication = replication;
    this.items = items;
    if (items.wantStability()) {
      Encoding.decode(recoveredItems).forEach(recovered::include);
    }
    earlierLogs = recovered.logNames().stream().filter(this::isOfThisNode).toList();
    hasPassed = earlierLogs.isEmpty();
  }

  void onBatch(String sender, Batch batch) {
    if (hasPassed) {
      replication.onBatch(sender, batch);
    }
  }

  void onSync(String sender, Sync sync) {
    if (!hasPassed && !hasFailed) {
      VersionVector ofPeer = Encoding.decodeVersion(sync.have());
      hasFailed = recovered.logNames().stream().anyMatch(log -> isGivenUp(log, ofPeer));
      hasPassed = !hasFailed;
      if (hasFailed) {
        items.stopped(CAUSE);
        throw new StorageException(CAUSE);
      }
    }
    if (hasPassed) {
      replication.onSync(sender, sync);
    }
  }

  /**
   * Returns whether a peer lacks items of a log that a later incarnation of this node lacked too.
   */
  private boolean isGivenUp(String log, VersionVector ofPeer) {
    if (ofPeer.length(log) >= recovered.length(log)) {
      return false;
    } else if (isOfThisNode(log)) {
      return holdsUnknownSuccessorOf(log, ofPeer);
    }
    return isFromJournal
        && earlierLogs.stream().anyMatch(own -> holdsUnknownSuccessorOf(own, ofPeer));
  }

  private boolean holdsUnknownSuccessorOf(String ownLog, VersionVector ofPeer) {
    return ofPeer.logNames().stream()
        .filter(other -> isOfThisNode(other) && !earlierLogs.contains(other))
        .anyMatch(other -> Incarnations.isNewer(other, ownLog));
  }

  private boolean isOfThisNode(String log) {
    return Incarnations.nodeOf(log).equals(Incarnations.nodeOf(replication.incarnation()));
  }
}

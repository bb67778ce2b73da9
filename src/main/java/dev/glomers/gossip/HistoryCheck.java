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

  private boolean hasPassed;
  private boolean hasFailed;

  HistoryCheck(Replication replication, Items items, List<Extent> recoveredItems) {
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
      hasFailed = earlierLogs.stream().anyMatch(log -> isGivenUp(log, ofPeer));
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

  /** Returns whether a peer lacks items of a log, but holds those of an unknown successor. */
  private boolean isGivenUp(String log, VersionVector ofPeer) {
    return ofPeer.length(log) < recovered.length(log)
        && ofPeer.logNames().stream()
            .filter(other -> isOfThisNode(other) && !earlierLogs.contains(other))
            .anyMatch(other -> Incarnations.isNewer(other, log));
  }

  private boolean isOfThisNode(String log) {
    return Incarnations.nodeOf(log).equals(Incarnations.nodeOf(replication.incarnation()));
  }
}

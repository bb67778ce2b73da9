package dev.glomers.gossip;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Observed;

/**
 * The application's side of the gossip engine: callbacks that receive the items which other nodes
 * added. After a restart, the callbacks also receive the items that this node added earlier.
 */
public interface Items extends Observed {
  /**
   * The engine calls this method to deliver one item. Each item is delivered at most once, and the
   * items of one log are delivered in order. An item is skipped only if it was dropped before it
   * reached this node.
   *
   * @param incarnation names the run of the node that added the item, and that run's log. It is
   *     that node's {@link Replication#incarnation}.
   * @param position the item's position in the log, counted from 1
   * @param item the item, or {@link Json#NULL} for a dropped item or for the placeholder with which
   *     a restarted node announces itself if {@link #wantStability} is true. A node also adds that
   *     placeholder at its first start if it cannot rule out an earlier run: without a key-value
   *     store, or if it has to retry its first request to the store.
   */
  void take(String incarnation, int position, Json item);

  /**
   * The engine calls this method once every node holds the first {@code length} items of an
   * incarnation's log, which may be this node's own log. By then, this node has received everything
   * that each peer held when that peer acknowledged those items.
   */
  default void stable(String incarnation, int length) {}

  /**
   * Returns whether the engine should find out which items every node holds, and report them to
   * {@link #stable}. In a cluster of n nodes, this costs n more messages after the last item.
   */
  default boolean wantStability() {
    return false;
  }

  /**
   * Returns whether later items can replace earlier items, so that the application {@linkplain
   * Replication#drop drops} the earlier items and batches may omit them.
   */
  default boolean replaceOthers() {
    return false;
  }

  /**
   * Returns whether a node that recovers an item from a key-value store must also recover all items
   * that the item's author held. Each node then stores the other nodes' items with its own. Batches
   * and journals always keep this causal order.
   */
  default boolean wantCausalOrder() {
    return false;
  }
}

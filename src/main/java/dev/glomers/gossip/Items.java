package dev.glomers.gossip;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Observed;

/**
 * The application's side of the gossip engine: the replicated state, which changes only when the
 * engine passes it an item.
 */
public interface Items extends Observed {
  /**
   * The engine calls this method once for each item: the items of other nodes, the items that a
   * restarted node recovers, and each new item of this node, before {@link Replication#add}
   * returns. An item is skipped only if it was dropped before it reached this node.
   *
   * <p>The items of one log arrive in order. By default, an item also arrives after every item that
   * its author had applied ({@link #wantCausalOrder}). Concurrent items arrive in different orders
   * at different nodes, so their effects must commute.
   *
   * <p>This method may refuse a new item of its own node, by throwing an {@code RpcException}
   * before it changes its state or calls {@link Replication#add}, {@link Replication#drop} or
   * {@link Replication#whenAllReplicated}. Any other exception stops the node, because its state
   * would be wrong.
   *
   * <p>If this method adds an item, it must change its state first, because {@link Replication#add}
   * calls this method again. It must also catch the refusal of that item by a full disk.
   *
   * @param incarnation names the run of the node that added the item, and that run's log. It is
   *     that node's {@link Replication#incarnation}.
   * @param position the item's position in the log, counted from 1
   * @param item the item, or {@link Json#NULL} for a dropped item or for the placeholder with which
   *     a restarted node announces itself if {@link #wantStability} is true. A node also adds that
   *     placeholder at its first start if it cannot rule out an earlier run: without a key-value
   *     store, or if it has to retry its first request to the store.
   */
  void apply(String incarnation, int position, Json item);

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
   * Returns whether an item must arrive after all items that its author held. An application whose
   * items all commute can return false.
   *
   * <p>Batches and journals always keep this causal order. In a key-value store, the order has a
   * price: each node stores the other nodes' items with its own.
   */
  default boolean wantCausalOrder() {
    return true;
  }
}

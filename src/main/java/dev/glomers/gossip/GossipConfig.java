package dev.glomers.gossip;

import dev.glomers.gossip.scheduling.SchedulingConfig;
import dev.glomers.runtime.Durability;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/**
 * The {@code glomers.gossip.*} properties, which trade message count against latency and choose the
 * guarantee behind a reply to a client. All challenges that use gossip share these properties.
 */
@ConfigMapping(prefix = "glomers.gossip")
public interface GossipConfig extends SchedulingConfig {
  /** Which nodes send their batches of items to each other. */
  @WithDefault("star")
  Topology topology();

  /** Where a node persists its items. */
  @WithDefault("${glomers.durability:memory}")
  Durability durability();

  /**
   * How long a new item waits so that later items can share its write to {@code seq-kv} or {@code
   * lin-kv}. The other durabilities ignore this property.
   */
  @WithDefault("0s")
  Duration storeDelay();

  /** The condition that a new item must meet before the node replies to the client's request. */
  @WithDefault("received")
  Acknowledge acknowledge();

  /** The pattern in which nodes exchange batches of items. */
  enum Topology {
    /**
     * Every node sends directly to every other node. With n nodes, an interval costs up to n(n - 1)
     * messages.
     */
    MESH,
    /**
     * The first responsive node, the hub, relays items between all other nodes, the leaves. With n
     * nodes, an interval costs about 2(n - 1) messages.
     */
    STAR
  }

  /** The condition that a new item must meet before the client's request is acknowledged. */
  enum Acknowledge {
    /**
     * The node replies as soon as it holds the item. <b>A crash loses the items that have reached
     * neither a peer nor the key-value store.</b> These are normally the items of the last
     * interval, but more during a partition. With the durability {@code disk}, the node syncs the
     * item before it replies, so a crash loses nothing.
     */
    RECEIVED,
    /**
     * The node replies once its disk or the key-value store holds the item. <b>A crash loses
     * nothing, even if all nodes crash.</b> With the durability {@code memory}, however, this level
     * is the same as {@link #RECEIVED}.
     */
    STORED,
    /**
     * The node replies once the item is {@link #STORED} and one other node holds it too. <b>Even in
     * memory, the item survives the crash of any single node</b>, but not the crash of both nodes
     * that hold it. Requests wait while the node can reach no peer. The only node of a cluster
     * waits for no peer.
     */
    REPLICATED,
    /**
     * The node replies once the item is {@link #STORED} and every responsive peer that the node
     * sends to holds it. Those peers are all other nodes in a mesh, the hub for a leaf, and all
     * leaves for the hub. A node that can reach no peer still replies, so <b>in memory, a crash
     * during a partition can lose the item</b>.
     */
    REACHABLE,
    /**
     * The node replies once the item is {@link #STORED} and every node holds it. <b>In memory, the
     * item is lost only if all nodes crash</b> before any of them has recovered it from a peer.
     * Requests wait while any node is unreachable.
     */
    ALL;

    /** Returns whether a reply at this level waits for the acks of other nodes. */
    boolean waitsForPeers() {
      return this != RECEIVED && this != STORED;
    }
  }
}

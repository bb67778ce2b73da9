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
  @WithDefault("star")
  Topology topology();

  /** Where a node keeps its items: in memory only, on disk, or in a key-value store. */
  @WithDefault("${glomers.durability:memory}")
  Durability durability();

  /** How long a new item waits so that later items can share its write to the key-value store. */
  @WithDefault("0s")
  Duration storeDelay();

  /** How widely a new item must be replicated before the client's request is acknowledged. */
  @WithDefault("received")
  Acknowledge acknowledge();

  /** The pattern in which nodes exchange batches of items. */
  enum Topology {
    /** Every node sends directly to every other node: n(n - 1) messages per interval. */
    MESH,
    /**
     * The first responsive node, the hub, relays between all other nodes, the leaves: 2(n - 1)
     * messages per interval.
     */
    STAR
  }

  /** The condition that a new item must meet before the client's request is acknowledged. */
  enum Acknowledge {
    /**
     * This node holds the item, on its disk if it uses one. Without a disk, a crash may lose the
     * item before the node has sent it.
     */
    RECEIVED,
    /**
     * The disk or key-value store holds the item, so the item survives a crash of all nodes.
     * Without persistence, this is the same as {@link #RECEIVED}.
     */
    STORED,
    /**
     * The item is {@link #STORED}, and one other node holds it too, on its disk if it uses one. The
     * item survives the crash of any single node.
     */
    REPLICATED,
    /**
     * Every responsive peer that this node sends to holds the item. Those peers are all other nodes
     * in a mesh, the hub for a leaf, and all leaves for the hub. While no peer responds, a crash
     * can lose acknowledged items.
     */
    REACHABLE,
    /**
     * Every node holds the item, so the item survives as long as any node does. Requests block
     * while any node is unreachable.
     */
    ALL
  }
}

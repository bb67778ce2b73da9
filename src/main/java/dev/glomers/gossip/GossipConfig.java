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
  @WithDefault("${glomers.durability:temporary}")
  Durability durability();

  /**
   * How long a new item waits so that later items can share its write to {@code seq-kv} or {@code
   * lin-kv}.
   *
   * <p>The other durabilities ignore this property.
   */
  @WithDefault("0s")
  Duration storeDelay();

  /** The condition that a new item must meet before the node replies to the client's request. */
  @WithDefault("received")
  Acknowledge acknowledge();

  /** The pattern in which nodes exchange batches of items. */
  enum Topology {
    /**
     * Every node sends directly to every other node.
     *
     * <p>With n nodes, an interval costs up to n(n - 1) messages.
     */
    MESH,
    /**
     * The first responsive node, the hub, relays items between all other nodes, the leaves.
     *
     * <p>With n nodes, an interval costs about 2(n - 1) messages.
     */
    STAR
  }

  /**
   * The condition that a new item must meet before the client's request is acknowledged. A table in
   * {@code src/docs/solutions.md} lists the failures that the item then survives.
   */
  enum Acknowledge {
    /**
     * The node replies as soon as it holds the item, and writes to a key-value store afterward.
     * With the durability {@code temporary} or {@code disk}, this level is the same as {@link
     * #STORED}.
     */
    RECEIVED,
    /**
     * The node replies once its journal or the key-value store holds the item. With the durability
     * {@code memory}, this level is the same as {@link #RECEIVED}.
     */
    STORED,
    /**
     * The node replies once the item is {@link #STORED} and one other node holds it too. Requests
     * wait while the node can reach no peer. The only node of a cluster waits for no peer.
     */
    REPLICATED,
    /**
     * The node replies once the item is {@link #STORED} and every responsive peer that the node
     * sends to holds it. A node that can reach no peer still replies.
     *
     * <p>A mesh node sends to all other nodes, a leaf to the hub, and the hub to all leaves. A peer
     * whose disk or store accepts nothing is not responsive.
     */
    REACHABLE,
    /**
     * The node replies once the item is {@link #STORED} and every node holds it. Requests wait
     * while any node is unreachable.
     */
    ALL;

    /** Returns whether a reply at this level waits for the acks of other nodes. */
    boolean waitsForPeers() {
      return this != RECEIVED && this != STORED;
    }
  }
}

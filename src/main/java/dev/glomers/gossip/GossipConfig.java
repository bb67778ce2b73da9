package dev.glomers.gossip;

import dev.glomers.gossip.scheduling.SchedulingConfig;
import dev.glomers.runtime.Durability;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** How many messages to trade for latency, and what to promise; the same for every part. */
@ConfigMapping(prefix = "glomers.gossip")
public interface GossipConfig extends SchedulingConfig {
  @WithDefault("star")
  Topology topology();

  /** Where a node keeps its items. */
  @WithDefault("${glomers.durability:memory}")
  Durability durability();

  /** How long a new item waits for others to share its write to a key-value store. */
  @WithDefault("0s")
  Duration storeDelay();

  /** When a client's request is acknowledged. */
  @WithDefault("received")
  Acknowledge acknowledge();

  /** Who sends to whom, and how many messages n nodes send in an interval. */
  enum Topology {
    /** Everybody to everybody: n(n - 1). */
    MESH,
    /** Everybody through the first node that answers: 2(n - 1). */
    STAR
  }

  /** What an acknowledgement promises. */
  enum Acknowledge {
    /**
     * This node has it, on its disk if it has one. If not, a kill may lose it before it is sent.
     */
    RECEIVED,
    /** The disk or the store has it, if there is one: survives the kill of all nodes. */
    STORED,
    /** As that, and another node has it, on its disk too: survives the kill of any node. */
    REPLICATED,
    /**
     * Every peer that this node sends to and that answers has it: in a mesh all others, on a leaf
     * the hub, on the hub all leaves. While no peer answers, a kill loses what is acknowledged.
     */
    REACHABLE,
    /** All nodes have it: survives as long as one node does; waits while one is cut off. */
    ALL
  }
}

package dev.glomers.gossip;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.runtime.Durability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Finds the settings with which clients can time out, although no node or link has failed. */
public final class TuningWarnings {
  /** A node withholds a reply after 4.5 s. The rest of that time is left for the network. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(4);

  private TuningWarnings() {}

  /** Returns a warning that names the settings, or nothing if every write is answered in time. */
  public static List<String> of(GossipConfig config, int nodeCount) {
    Duration storeWait = waitsForStore(config) ? config.storeDelay() : Duration.ZERO;
    int steps = nodeCount == 1 ? 0 : gossipSteps(config);
    // In each step, a node may wait for a write of its own and then for an interval.
    Duration wait = storeWait.plus(storeWait.plus(config.interval()).multipliedBy(steps));
    if (wait.compareTo(MAX_WAIT) <= 0) {
      return List.of();
    }
    List<String> delays = new ArrayList<>();
    if (steps > 0 && !config.interval().isZero()) {
      delays.add("glomers.gossip.interval=" + config.interval().toMillis() + "ms");
    }
    if (!storeWait.isZero()) {
      delays.add("glomers.gossip.store-delay=" + storeWait.toMillis() + "ms");
    }
    return List.of(
        "with glomers.gossip.acknowledge="
            + config.acknowledge().name().toLowerCase(Locale.ROOT)
            + " and "
            + String.join(" and ", delays)
            + ", a write can wait for up to "
            + wait.toMillis()
            + " ms, so clients may time out; choose a shorter delay or a weaker level");
  }

  private static boolean waitsForStore(GossipConfig config) {
    return config.acknowledge() != Acknowledge.RECEIVED
        && (config.durability() == Durability.SEQ_KV || config.durability() == Durability.LIN_KV);
  }

  /** Counts the item's delivery, its ack and, for a leaf at the level ALL, the stability notice. */
  private static int gossipSteps(GossipConfig config) {
    if (!config.acknowledge().waitsForPeers()) {
      return 0;
    }
    return config.acknowledge() == Acknowledge.ALL && config.topology() == Topology.STAR ? 3 : 2;
  }
}

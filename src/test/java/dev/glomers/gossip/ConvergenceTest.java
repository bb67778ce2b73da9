package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.GroundTruth.Mode;
import java.time.Duration;
import java.util.Map;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;

/**
 * Property tests under random faults. Each node must receive each item once and in log order, must
 * never overestimate what its peers hold, and must not acknowledge an item too early.
 */
class ConvergenceTest {
  /**
   * The time after the last fault by which the cluster must have converged, even after long pauses.
   */
  private static final Duration SETTLE_TIME = Duration.ofMinutes(1);

  @Property(seed = "1", shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
  void clusterConvergesAndFallsSilentAfterRandomFaults(
      @ForAll @IntRange(min = 2, max = 5) int nodes,
      @ForAll Topology topology,
      @ForAll boolean hasInterval,
      @ForAll Acknowledge acknowledge,
      @ForAll long seed) {
    GossipCluster cluster =
        GossipCluster.of(
            nodes, seed, GossipCluster.config(topology, hasInterval ? 100 : 0, acknowledge));
    cluster.runWithRandomFaults(100);
    cluster.run(SETTLE_TIME);
    cluster.assertConverged();
    // REACHABLE is exempt, because a leaf of a star cannot tell which nodes are reachable.
    assertThat(cluster.nodes())
        .allMatch(node -> node.pendingAcks() == 0 || acknowledge == Acknowledge.REACHABLE);
    cluster.assertQuiescent();
  }

  @Property(seed = "1", shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
  void temporaryJournalsKeepEveryAcknowledgedItemUnderRandomFaults(
      @ForAll @IntRange(min = 2, max = 5) int nodes,
      @ForAll Topology topology,
      @ForAll Acknowledge acknowledge,
      @ForAll Mode mode,
      @ForAll long seed) {
    Map<String, String> config = GossipCluster.config(topology, 100, acknowledge);
    config.put("durability", "temporary");
    GossipCluster cluster = GossipCluster.of(nodes, seed, config, mode);
    cluster.runWithRandomFaults(100);
    cluster.run(SETTLE_TIME);
    cluster.assertConverged();
    cluster.assertNoAcknowledgedItemIsLost();
    cluster.assertFallsSilent();
  }

  /** In this sample, a leaf is left with a former follower that it suspects. */
  @Example
  void leavesFallSilentAfterOneOfThemHasRelayedForOthers() {
    clusterConvergesAndFallsSilentAfterRandomFaults(
        4, Topology.STAR, false, Acknowledge.RECEIVED, -7398861L);
  }

  /** In these samples, two incarnations of a node rename themselves above the same number. */
  @Example
  void clusterConvergesAfterAClockHasGoneBackwardTwice() {
    clusterConvergesAndFallsSilentAfterRandomFaults(
        3, Topology.STAR, true, Acknowledge.RECEIVED, 10018L);
    clusterConvergesAndFallsSilentAfterRandomFaults(
        4, Topology.STAR, true, Acknowledge.REACHABLE, 78488L);
  }

  @Property(seed = "1", shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
  void afterRandomFaultsEveryItemIsKnownToBeOnAllNodesAndNoOlderItemArrivesLater(
      @ForAll @IntRange(min = 2, max = 5) int nodes,
      @ForAll Topology topology,
      @ForAll boolean hasInterval,
      @ForAll long seed) {
    GossipCluster cluster =
        GossipCluster.trackingStability(
            nodes, seed, GossipCluster.config(topology, hasInterval ? 100 : 0));
    cluster.runWithRandomFaults(100);
    cluster.run(SETTLE_TIME);
    cluster.assertConverged();
    assertThat(cluster.nodes()).allMatch(GossipNode::isAllStable);
    cluster.assertQuiescent();
  }
}

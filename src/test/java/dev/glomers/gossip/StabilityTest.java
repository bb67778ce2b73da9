package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Topology;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests when an item becomes stable at a node, which means that the node knows that every node
 * holds the item.
 */
class StabilityTest {
  private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

  private static GossipCluster cluster(int nodes, Topology topology) {
    GossipCluster cluster =
        GossipCluster.trackingStability(nodes, 1, GossipCluster.config(topology, 100));
    cluster.delay(Duration.ofMillis(10));
    return cluster;
  }

  @ParameterizedTest
  @EnumSource
  void itemBecomesStableEverywhereWithinFiveIntervalsUnderLoad(Topology topology) {
    GossipCluster cluster = cluster(5, topology);
    cluster.addItems(200, Duration.ofSeconds(2));
    int end = cluster.gossip(4).replication().length(cluster.gossip(4).replication().incarnation());
    cluster.addItems(50, Duration.ofMillis(500));
    String origin = cluster.gossip(4).replication().incarnation();
    assertThat(cluster.nodes()).allMatch(node -> node.stableLength(origin) >= end);
    cluster.assertNoViolations();
  }

  @ParameterizedTest
  @EnumSource
  void lastItemsBecomeStableEverywhereWithoutFurtherAdds(Topology topology) {
    GossipCluster cluster = cluster(5, topology);
    IntStream.range(0, 5).forEach(cluster::add);
    cluster.run(SETTLE_TIME);
    assertThat(cluster.nodes()).allMatch(GossipNode::isAllStable);
    cluster.assertQuiescent();
  }

  @ParameterizedTest
  @EnumSource
  void itemIsNotStableWhilePartitionedNodeLacksIt(Topology topology) {
    GossipCluster cluster = cluster(3, topology);
    cluster.run(SETTLE_TIME);
    cluster.cut(0, 2);
    cluster.cut(1, 2);
    cluster.add(0);
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.nodes()).allMatch(node -> node.stableLength("n0.0") == 0);
    cluster.heal();
    cluster.run(SETTLE_TIME);
    assertThat(cluster.nodes()).allMatch(node -> node.stableLength("n0.0") == 1);
  }

  @ParameterizedTest
  @EnumSource
  void itemBecomesStableOnlyAfterPeersEarlierItemHasArrived(Topology topology) {
    GossipCluster cluster = cluster(2, topology);
    cluster.run(SETTLE_TIME);
    cluster.cut(0, 1);
    long peersItem = cluster.add(1);
    cluster.add(0);
    cluster.run(SETTLE_TIME);
    cluster.heal();
    for (int ms = 0; cluster.gossip(0).stableLength("n0.0") == 0; ms++) {
      assertThat(ms).isLessThan(10_000);
      cluster.run(Duration.ofMillis(1));
    }
    assertThat(cluster.gossip(0).holds(peersItem)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void restartedNodeLearnsWhichItemsAreStable(Topology topology) {
    GossipCluster cluster = cluster(3, topology);
    cluster.add(0);
    cluster.add(1);
    cluster.run(SETTLE_TIME);
    cluster.node(1).restart();
    cluster.run(SETTLE_TIME);
    assertThat(cluster.nodes()).allMatch(GossipNode::isAllStable);
    assertThat(cluster.gossip(1).stableLength("n0.0")).isEqualTo(1);
    assertThat(cluster.gossip(1).stableLength("n1.0")).isEqualTo(1);
    cluster.assertNoViolations();
  }

  @ParameterizedTest
  @EnumSource
  void delayedItemFromCrashedIncarnationIsNeverApplied(Topology topology) {
    GossipCluster cluster = cluster(3, topology);
    cluster.run(SETTLE_TIME);
    cluster.hold(0, 2);
    cluster.hold(1, 2);
    long delayedItem = cluster.add(2);
    cluster.run(Duration.ofSeconds(1));
    cluster.node(2).restart();
    cluster.heal();
    long itemAfterRestart = cluster.add(2);
    cluster.run(Duration.ofSeconds(1));
    cluster.release();
    cluster.run(Duration.ofSeconds(10));
    cluster.assertAllNodesHold(itemAfterRestart);
    assertThat(cluster.nodes()).noneMatch(node -> node.holds(delayedItem));
    assertThat(cluster.nodes()).allMatch(GossipNode::isAllStable);
  }

  @Test
  void itemIsNotStableWhileIsolatedNodeIsUnawareOfARestart() {
    GossipCluster cluster = cluster(3, Topology.MESH);
    cluster.run(SETTLE_TIME);
    cluster.node(2).restart();
    cluster.cut(1, 2);
    cluster.cut(0, 1);
    cluster.add(0);
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.gossip(0).stableLength("n0.0")).isZero();
    cluster.heal();
    cluster.run(SETTLE_TIME);
    assertThat(cluster.nodes()).allMatch(GossipNode::isAllStable);
  }
}

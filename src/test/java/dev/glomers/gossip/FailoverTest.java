package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Topology;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a star topology whose hub is down, or is unreachable for some of the nodes. */
class FailoverTest {
  private static final Duration LATENCY = Duration.ofMillis(20);

  /** A time long enough to suspect an unresponsive node and to continue without that node. */
  private static final Duration FAILOVER_TIME = Duration.ofSeconds(4);

  /** The time after the last fault by which every node must hold every item. */
  private static final Duration RECOVERY_TIME = Duration.ofSeconds(2);

  /** The delivery time in a healthy star: one interval plus two network latencies, rounded up. */
  private static final Duration DELIVERY_TIME = Duration.ofMillis(150);

  private static GossipCluster star(int nodes, int intervalMs) {
    GossipCluster cluster =
        GossipCluster.of(nodes, 1, GossipCluster.config(Topology.STAR, intervalMs));
    cluster.delay(LATENCY);
    cluster.addItems(50, Duration.ofSeconds(2));
    cluster.run(RECOVERY_TIME);
    return cluster;
  }

  private static void assertHeldBy(GossipCluster cluster, long item, int... nodes) {
    assertThat(IntStream.of(nodes)).allMatch(node -> cluster.gossip(node).holds(item));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void secondNodeTakesOverAsHubWhenFirstIsPaused(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    cluster.node(0).pause();
    long item = cluster.add(3);
    cluster.run(FAILOVER_TIME);
    assertHeldBy(cluster, item, 1, 2);
    item = cluster.add(3);
    cluster.run(DELIVERY_TIME);
    assertHeldBy(cluster, item, 1, 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void thirdNodeTakesOverAsHubWhenFirstTwoArePaused(int intervalMs) {
    GossipCluster cluster = star(5, intervalMs);
    cluster.node(0).pause();
    cluster.node(1).pause();
    long item = cluster.add(4);
    cluster.run(FAILOVER_TIME);
    assertHeldBy(cluster, item, 2, 3);
    item = cluster.add(3);
    cluster.run(DELIVERY_TIME);
    assertHeldBy(cluster, item, 2, 4);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void resumedFirstNodeBecomesHubAgain(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    cluster.node(0).pause();
    long item = cluster.add(3);
    cluster.run(FAILOVER_TIME);
    cluster.node(0).resume();
    cluster.run(RECOVERY_TIME);
    cluster.assertAllNodesHold(item);
    cluster.addItems(20, Duration.ofSeconds(2));
    cluster.run(RECOVERY_TIME);
    int sentBefore = cluster.sent().size();
    cluster.addItems(50, Duration.ofSeconds(2));
    assertThat(cluster.sent().stream().skip(sentBefore))
        .allMatch(message -> "n0".equals(message.src()) || "n0".equals(message.dest()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void restartedHubRecoversAllItemsAndRelaysNewOnes(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    cluster.node(0).restart();
    long item = cluster.add(3);
    cluster.run(FAILOVER_TIME);
    cluster.assertConverged();
    cluster.assertAllNodesHold(item);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void leafPartitionedFromHubExchangesItemsThroughAnotherLeaf(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    cluster.cut(0, 3);
    long leafItem = cluster.add(3);
    long outsideItem = cluster.add(0);
    cluster.run(FAILOVER_TIME);
    cluster.assertAllNodesHold(leafItem);
    cluster.assertAllNodesHold(outsideItem);
    long laterItem = cluster.add(3);
    cluster.run(Duration.ofMillis(400));
    cluster.assertAllNodesHold(laterItem);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void isolatedNodeCatchesUpAfterPartitionHeals(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    IntStream.range(0, 3).forEach(other -> cluster.cut(other, 3));
    long leafItem = cluster.add(3);
    long outsideItem = cluster.add(1);
    cluster.run(FAILOVER_TIME);
    assertHeldBy(cluster, outsideItem, 0, 2);
    cluster.heal();
    cluster.run(RECOVERY_TIME);
    cluster.assertAllNodesHold(leafItem);
    cluster.assertAllNodesHold(outsideItem);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void eachSideOfPartitionReplicatesThroughItsOwnHub(int intervalMs) {
    GossipCluster cluster = star(5, intervalMs);
    for (int other = 2; other < 5; other++) {
      cluster.cut(0, other);
      cluster.cut(1, other);
    }
    long minorityItem = cluster.add(1);
    long majorityItem = cluster.add(4);
    cluster.run(FAILOVER_TIME);
    assertHeldBy(cluster, minorityItem, 0);
    assertHeldBy(cluster, majorityItem, 2, 3);
    cluster.heal();
    cluster.run(RECOVERY_TIME);
    cluster.assertAllNodesHold(minorityItem);
    cluster.assertAllNodesHold(majorityItem);
  }

  @Test
  void pausedNodeIsProbedAboutOncePerRetryInterval() {
    GossipCluster cluster = star(3, 100);
    cluster.node(2).pause();
    cluster.add(0);
    cluster.run(FAILOVER_TIME);
    int sentBefore = cluster.sent().size();
    cluster.run(Duration.ofSeconds(70));
    long probes =
        cluster.sent().stream()
            .skip(sentBefore)
            .filter(message -> "n2".equals(message.dest()))
            .count();
    assertThat(probes).isBetween(50L, 101L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void idleLeafGetsAnItemThatTheHubAcknowledgedBeforeItFailedForGood(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    cluster.cut(0, 2);
    long item = cluster.add(3);
    cluster.run(Duration.ofSeconds(5));
    cluster.node(0).kill();
    cluster.run(Duration.ofSeconds(5));
    assertHeldBy(cluster, item, 1, 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void hubThatNeverRepliedIsReplacedWithinTheGracePeriod(int deadCount) {
    GossipCluster cluster = GossipCluster.of(5, 1, GossipCluster.config(Topology.STAR, 100));
    cluster.delay(LATENCY);
    IntStream.range(0, deadCount).forEach(node -> cluster.node(node).kill());
    long item = cluster.add(4);
    cluster.run(Duration.ofSeconds(9));
    assertHeldBy(cluster, item, 2, 3);
  }
}

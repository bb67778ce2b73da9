package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Topology;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that a cluster repairs a lost message or a lost memory as soon as any node can notice the
 * loss.
 */
class RepairTest {
  private static final Duration LATENCY = Duration.ofMillis(10);
  private static final Duration SETTLE_TIME = Duration.ofSeconds(3);

  /**
   * A time shorter than the ack delay. A repair within this time cannot have waited for an overdue
   * ack.
   */
  private static final Duration SOON = Duration.ofMillis(500);

  private static GossipCluster cluster(Topology topology) {
    GossipCluster cluster = GossipCluster.of(3, 1, GossipCluster.config(topology, 100));
    cluster.delay(LATENCY);
    cluster.addItems(30, Duration.ofSeconds(1));
    cluster.run(SETTLE_TIME);
    return cluster;
  }

  /** Adds an item at n0, loses the first batches that carry the item, and returns the item. */
  private static long addItemAndLoseItsBatch(GossipCluster cluster) {
    cluster.disturb(LATENCY, 1, 0);
    long item = cluster.add(0);
    cluster.run(Duration.ofMillis(100));
    cluster.calm();
    cluster.delay(LATENCY);
    return item;
  }

  @ParameterizedTest
  @EnumSource
  void lostBatchIsResentWhenPeersNextBatchRevealsTheLoss(Topology topology) {
    GossipCluster cluster = cluster(topology);
    long item = addItemAndLoseItsBatch(cluster);
    cluster.add(1);
    cluster.add(2);
    cluster.run(SOON);
    cluster.assertAllNodesHold(item);
  }

  @ParameterizedTest
  @EnumSource
  void lostBatchIsRepairedAfterAckIsOverdue(Topology topology) {
    GossipCluster cluster = cluster(topology);
    long item = addItemAndLoseItsBatch(cluster);
    cluster.run(SOON.multipliedBy(3));
    cluster.assertAllNodesHold(item);
  }

  @ParameterizedTest
  @EnumSource
  void restartedNodeRecoversAllItemsWhenNextBatchReachesIt(Topology topology) {
    GossipCluster cluster = cluster(topology);
    cluster.node(2).restart();
    cluster.add(1);
    cluster.run(SOON);
    cluster.assertConverged();
  }

  @ParameterizedTest
  @EnumSource
  void restartedNodeInIdleClusterRecoversAllItemsAfterCatchUpDelay(Topology topology) {
    GossipCluster cluster = cluster(topology);
    cluster.node(2).restart();
    cluster.run(Duration.ofMillis(4900));
    assertThat(cluster.gossip(2).items()).isEmpty();
    cluster.run(Duration.ofSeconds(2));
    cluster.assertConverged();
  }

  @ParameterizedTest
  @EnumSource
  void restartedNodeHoldsAllItemsWhenCatchUpCompletes(Topology topology) {
    GossipCluster cluster = cluster(topology);
    cluster.node(0).restart();
    CompletableFuture<Boolean> holdsAllItems =
        cluster
            .gossip(0)
            .replication()
            .catchUp()
            .thenApply(unused -> cluster.gossip(0).items().equals(cluster.gossip(1).items()))
            .toCompletableFuture();
    cluster.run(SOON);
    assertThat(holdsAllItems).isCompletedWithValue(true);
  }
}

package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that a client's item is acknowledged as soon as it is replicated as widely as the
 * configured {@link Acknowledge} level requires, and no sooner.
 */
class AcknowledgementTest {
  private static final Duration LATENCY = Duration.ofMillis(10);

  /** A time long enough for replication plus one delayed ack from a peer. */
  private static final Duration SOON = Duration.ofSeconds(1);

  /** A time long enough to suspect an unresponsive node and to continue without that node. */
  private static final Duration FAILOVER_TIME = Duration.ofSeconds(5);

  private static GossipCluster cluster(Topology topology, Acknowledge acknowledge) {
    GossipCluster cluster =
        GossipCluster.of(3, 1, GossipCluster.config(topology, 100, acknowledge));
    cluster.delay(LATENCY);
    for (int node = 0; node < 3; node++) {
      cluster.add(node);
    }
    cluster.run(FAILOVER_TIME);
    return cluster;
  }

  private static CompletableFuture<Void> add(GossipCluster cluster, int node) {
    return cluster.gossip(node).add().toCompletableFuture();
  }

  @ParameterizedTest
  @EnumSource
  void ackReceivedCompletesImmediately(Topology topology) {
    assertThat(add(cluster(topology, Acknowledge.RECEIVED), 1)).isDone();
  }

  @ParameterizedTest
  @CsvSource({
    "STAR, REPLICATED",
    "STAR, REACHABLE",
    "STAR, ALL",
    "MESH, REPLICATED",
    "MESH, REACHABLE",
    "MESH, ALL"
  })
  void ackThatNeedsPeersCompletesWithinOneSecondOnHealthyNetwork(
      Topology topology, Acknowledge acknowledge) {
    GossipCluster cluster = cluster(topology, acknowledge);
    for (int node = 0; node < 3; node++) {
      CompletableFuture<Void> acknowledged = add(cluster, node);
      assertThat(acknowledged).isNotDone();
      cluster.run(SOON);
      assertThat(acknowledged).isDone();
      cluster.run(FAILOVER_TIME);
    }
    cluster.assertNoViolations();
  }

  @ParameterizedTest
  @CsvSource({"STAR, REPLICATED", "STAR, ALL", "MESH, REPLICATED", "MESH, ALL"})
  void ackAtIsolatedNodeBlocksUntilPartitionHeals(Topology topology, Acknowledge acknowledge) {
    GossipCluster cluster = cluster(topology, acknowledge);
    cluster.cut(1, 0);
    cluster.cut(1, 2);
    CompletableFuture<Void> acknowledged = add(cluster, 1);
    cluster.run(Duration.ofMinutes(1));
    assertThat(acknowledged).isNotDone();
    cluster.heal();
    cluster.run(FAILOVER_TIME);
    assertThat(acknowledged).isDone();
    cluster.assertNoViolations();
  }

  @ParameterizedTest
  @EnumSource
  void ackReplicatedNeedsOnlyOneOtherNode(Topology topology) {
    GossipCluster cluster = cluster(topology, Acknowledge.REPLICATED);
    cluster.node(2).pause();
    CompletableFuture<Void> acknowledged = add(cluster, 1);
    cluster.run(SOON);
    assertThat(acknowledged).isDone();
  }

  @ParameterizedTest
  @EnumSource
  void ackAllBlocksWhileOneNodeIsPaused(Topology topology) {
    GossipCluster cluster = cluster(topology, Acknowledge.ALL);
    cluster.node(2).pause();
    CompletableFuture<Void> acknowledged = add(cluster, 1);
    cluster.run(Duration.ofMinutes(1));
    assertThat(acknowledged).isNotDone();
    cluster.node(2).resume();
    cluster.run(FAILOVER_TIME);
    assertThat(acknowledged).isDone();
  }

  @ParameterizedTest
  @EnumSource
  void ackReachableCompletesOncePausedNodeIsSuspected(Topology topology) {
    GossipCluster cluster = cluster(topology, Acknowledge.REACHABLE);
    cluster.node(2).pause();
    CompletableFuture<Void> acknowledged = add(cluster, 0);
    cluster.run(Duration.ofMillis(200));
    assertThat(acknowledged).isNotDone();
    cluster.run(FAILOVER_TIME);
    assertThat(acknowledged).isDone();
  }

  @ParameterizedTest
  @EnumSource
  void ackReachableWaitsAgainForNodeThatHasResumed(Topology topology) {
    GossipCluster cluster = cluster(topology, Acknowledge.REACHABLE);
    cluster.node(2).pause();
    cluster.add(0);
    cluster.run(Duration.ofMinutes(1));
    cluster.node(2).resume();
    cluster.run(FAILOVER_TIME);
    long item = cluster.gossip(0).nextItem();
    CompletableFuture<Boolean> allHoldItem =
        add(cluster, 0).thenApply(unused -> cluster.nodes().allMatch(node -> node.holds(item)));
    cluster.run(SOON);
    assertThat(allHoldItem).isCompletedWithValue(true);
  }

  @Test
  void ackReachableAtLeafWaitsForHubButNotForOtherLeaves() {
    GossipCluster cluster = cluster(Topology.STAR, Acknowledge.REACHABLE);
    cluster.node(2).pause();
    long item = cluster.gossip(1).nextItem();
    CompletableFuture<Boolean> hubHoldsItem =
        add(cluster, 1).thenApply(unused -> cluster.gossip(0).holds(item));
    cluster.run(SOON);
    assertThat(hubHoldsItem).isCompletedWithValue(true);
  }

  @Test
  void ackReachableCompletesAtLeafOfLongIdleCluster() {
    GossipCluster cluster =
        GossipCluster.of(3, 1, GossipCluster.config(Topology.STAR, 100, Acknowledge.REACHABLE));
    cluster.run(Duration.ofMinutes(1));
    CompletableFuture<Void> acknowledged = add(cluster, 1);
    cluster.run(Duration.ofMinutes(1));
    assertThat(acknowledged).isDone();
  }

  @ParameterizedTest
  @EnumSource
  void ackReachableCompletesWhenAllPeersArePaused(Topology topology) {
    GossipCluster cluster = cluster(topology, Acknowledge.REACHABLE);
    cluster.node(1).pause();
    cluster.node(2).pause();
    CompletableFuture<Void> acknowledged = add(cluster, 0);
    cluster.run(Duration.ofMinutes(1));
    assertThat(acknowledged).isDone();
  }

  @Test
  void everyAckLevelCompletesImmediatelyInSingleNodeCluster() {
    for (Acknowledge acknowledge : Acknowledge.values()) {
      GossipCluster alone =
          GossipCluster.of(1, 1, GossipCluster.config(Topology.STAR, 100, acknowledge));
      assertThat(add(alone, 0)).isDone();
    }
  }

  @Test
  void safeWaitsUntilEarlierItemsAreAcknowledged() {
    GossipCluster cluster = cluster(Topology.STAR, Acknowledge.REPLICATED);
    CompletableFuture<Void> acknowledged = add(cluster, 1);
    CompletableFuture<Void> earlierItemsSafe =
        cluster.gossip(1).replication().whenAllReplicated().toCompletableFuture();
    assertThat(earlierItemsSafe).isNotDone();
    cluster.run(SOON);
    assertThat(acknowledged).isDone();
    assertThat(earlierItemsSafe).isDone();
    assertThat(cluster.gossip(1).replication().whenAllReplicated().toCompletableFuture()).isDone();
  }
}

package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.GroundTruth.Mode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that a star converges and falls silent after faults, although no client writes again.
 * {@link IdleSearchTest} searches for further sequences of this kind.
 */
class IdleClusterTest {
  private static GossipCluster star(int nodes, int latencyMs) {
    GossipCluster cluster =
        GossipCluster.of(
            nodes, 1, GossipCluster.config(Topology.STAR, 100), Mode.INCREASING_INCARNATIONS);
    cluster.delay(Duration.ofMillis(latencyMs));
    return cluster;
  }

  private static void assertRecovers(GossipCluster cluster, long item) {
    cluster.calm();
    cluster.run(Duration.ofMinutes(1));
    cluster.assertAllNodesHold(item);
    cluster.assertConverged();
    cluster.assertQuiescent();
  }

  private static long countSent(GossipCluster cluster, String src, String dest) {
    return cluster.sent().stream()
        .filter(message -> src.equals(message.src()) && dest.equals(message.dest()))
        .count();
  }

  /**
   * Node n2 suspects n0 and asks n1, which is empty too. Node n0 does not see the restart of n2.
   */
  @Test
  void restartedLeafCatchesUpAfterItFollowedAnotherEmptyLeaf() {
    GossipCluster cluster = star(3, 0);
    long item = cluster.add(0);
    cluster.run(Duration.ofSeconds(10));
    cluster.cut(0, 2);
    cluster.node(2).restart();
    cluster.run(Duration.ofSeconds(3));
    cluster.node(1).restart();
    cluster.run(Duration.ofSeconds(5));
    assertRecovers(cluster, item);
  }

  /**
   * Node n2 restarts just after it has answered n1, and so receives a batch for its earlier
   * incarnation. Node n1 then restarts too, and answers the sync request of n2 without items.
   */
  @Test
  void restartedLeafCatchesUpAfterABatchForItsEarlierIncarnation() {
    GossipCluster cluster = star(3, 20);
    long item = cluster.add(0);
    cluster.run(Duration.ofSeconds(10));
    cluster.cut(0, 1);
    cluster.add(1);
    for (int ms = 0; countSent(cluster, "n2", "n1") == 0; ms++) {
      assertThat(ms).isLessThan(10_000);
      cluster.run(Duration.ofMillis(1));
    }
    cluster.node(2).restart();
    cluster.run(Duration.ofMillis(25));
    cluster.node(1).restart();
    cluster.run(Duration.ofSeconds(1));
    assertRecovers(cluster, item);
  }

  /**
   * Only n1 keeps the item. Node n0 restarts while n2 still owes it an ack, and so receives an
   * empty batch before it has asked n1 for items.
   */
  @Test
  void restartedFirstNodeCatchesUpAfterAnEmptyBatch() {
    GossipCluster cluster = star(3, 100);
    long item = cluster.add(0);
    cluster.run(Duration.ofSeconds(20));
    cluster.cut(1, 2);
    cluster.cut(0, 1);
    cluster.node(2).restart();
    cluster.run(Duration.ofMillis(6100));
    cluster.node(0).restart();
    cluster.run(Duration.ofMillis(500));
    cluster.cut(0, 2);
    cluster.run(Duration.ofMillis(300));
    cluster.node(2).restart();
    cluster.heal();
    cluster.cut(1, 2);
    cluster.run(Duration.ofSeconds(40));
    assertRecovers(cluster, item);
  }

  /** Only n4 still holds the item, and n0 suspects n1 before it has asked all peers. */
  @Test
  void restartedFirstNodeAsksEveryPeerWhileItProbesASuspect() {
    GossipCluster cluster = star(5, 0);
    long item = cluster.add(0);
    cluster.run(Duration.ofSeconds(10));
    List.of(1, 2, 3).forEach(node -> cluster.cut(node, 4));
    cluster.cut(0, 1);
    List.of(1, 2, 3).forEach(node -> cluster.node(node).restart());
    cluster.run(Duration.ofSeconds(1));
    cluster.node(0).restart();
    cluster.run(Duration.ofSeconds(7));
    cluster.heal();
    List.of(1, 2, 3).forEach(node -> cluster.cut(node, 4));
    cluster.run(Duration.ofSeconds(20));
    assertRecovers(cluster, item);
  }

  @Test
  void leavesFallSilentAlthoughOneSuspectsAFormerFollower() {
    GossipCluster cluster = star(4, 0);
    cluster.cut(0, 2);
    cluster.add(2);
    cluster.run(Duration.ofSeconds(10));
    long item = cluster.add(0);
    cluster.heal();
    cluster.cut(1, 2);
    cluster.run(Duration.ofSeconds(1));
    cluster.cut(0, 3);
    cluster.run(Duration.ofSeconds(3));
    assertRecovers(cluster, item);
  }

  @Test
  void leafProbesAFirstNodeThatIsDownSixTimesAMinute() {
    GossipCluster cluster = star(3, 20);
    cluster.node(0).kill();
    cluster.add(2);
    cluster.run(Duration.ofMinutes(1));
    cluster.sent().clear();
    cluster.run(Duration.ofMinutes(1));
    assertThat(countSent(cluster, "n2", "n0")).isEqualTo(6);
  }

  @Test
  void leafAsksNobodyForItemsBeforeALongCatchUpDelayIsOver() {
    GossipCluster cluster = GossipCluster.of(3, 1, Map.of("catch-up-delay", "90s"));
    cluster.assertQuiescent();
  }
}

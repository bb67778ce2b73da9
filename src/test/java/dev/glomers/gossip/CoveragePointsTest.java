package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.runtime.TestInvariants;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the gossip engine's coverage points, which are named states that a sweep of simulated runs
 * should reach. A node must report each point exactly while it is in that state.
 */
class CoveragePointsTest {
  private static final String PEER_SUSPECTED = "a node suspects a peer of having failed";
  private static final String BACKUP_HUB = "a node other than the first acts as the hub";

  /** A time after which all replication and failover have finished. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(10);

  private static List<String> reached(GossipCluster cluster, int node) {
    TestInvariants invariants = new TestInvariants();
    cluster.node(node).claim(invariants);
    return invariants.reachedCoveragePoints();
  }

  @Test
  void pausedHubLeadsToReportsOfSuspicionAndOfABackupHub() {
    GossipCluster cluster = GossipCluster.of(3, 1, GossipCluster.config(Topology.STAR, 100));
    cluster.addItems(20, Duration.ofSeconds(2));
    cluster.run(SETTLE_TIME);
    cluster.node(0).pause();
    cluster.add(1);
    assertThat(reached(cluster, 1)).isEmpty();
    cluster.run(SETTLE_TIME);
    assertThat(reached(cluster, 1)).containsExactlyInAnyOrder(BACKUP_HUB, PEER_SUSPECTED);
    assertThat(reached(cluster, 2)).containsExactly(PEER_SUSPECTED);
    cluster.node(0).resume();
    cluster.run(SETTLE_TIME);
    assertThat(reached(cluster, 0)).isEmpty();
    assertThat(reached(cluster, 1)).isEmpty();
  }

  @Test
  void idleMeshNodeDoesNotReportActingAsHub() {
    GossipCluster cluster = GossipCluster.of(2, 1, GossipCluster.config(Topology.MESH, 100));
    cluster.run(SETTLE_TIME);
    assertThat(reached(cluster, 1)).isEmpty();
  }
}

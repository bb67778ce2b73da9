package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.TestInvariants;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the gossip engine's coverage points, which are named states that a sweep of simulated runs
 * should reach. A node must report each point exactly while it is in that state.
 */
class CoveragePointsTest {
  private static final String BOOTSTRAPPING = "a node has received no items since its start";
  private static final String PEER_SUSPECTED = "a node suspects a peer of having failed";
  private static final String PEER_BEHIND = "a peer has not acknowledged all items";
  private static final String BACKUP_HUB = "a node other than the first acts as the hub";
  private static final String REQUEST_WAITING =
      "a client's request waits for persistence or replication";
  private static final String NOT_DURABLE = "an item or stability notice waits to be persisted";

  /** A time after which all replication and failover have finished. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(10);

  private static List<String> reached(GossipCluster cluster, int node) {
    TestInvariants invariants = new TestInvariants();
    cluster.node(node).claim(invariants);
    return invariants.reachedCoveragePoints();
  }

  @Test
  void bootstrappingIsReportedOnlyRightAfterStart() {
    GossipCluster cluster = GossipCluster.of(3, 1, GossipCluster.config(Topology.STAR, 100));
    assertThat(reached(cluster, 0)).containsExactly(BOOTSTRAPPING);
    cluster.run(SETTLE_TIME);
    assertThat(reached(cluster, 0)).isEmpty();
  }

  @Test
  void pausedHubLeadsToReportsOfSuspicionBackupHubAndLaggingPeer() {
    GossipCluster cluster = GossipCluster.of(3, 1, GossipCluster.config(Topology.STAR, 100));
    cluster.addItems(20, Duration.ofSeconds(2));
    cluster.run(SETTLE_TIME);
    cluster.node(0).pause();
    cluster.add(1);
    assertThat(reached(cluster, 1)).containsExactly(PEER_BEHIND);
    cluster.run(SETTLE_TIME);
    assertThat(reached(cluster, 1))
        .containsExactlyInAnyOrder(BACKUP_HUB, PEER_SUSPECTED, PEER_BEHIND);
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

  @Test
  void waitingRequestIsReportedUntilItemIsReplicated() {
    GossipCluster cluster =
        GossipCluster.of(2, 1, GossipCluster.config(Topology.MESH, 100, Acknowledge.REPLICATED));
    cluster.run(SETTLE_TIME);
    cluster.add(0);
    assertThat(reached(cluster, 0)).containsExactlyInAnyOrder(REQUEST_WAITING, PEER_BEHIND);
    cluster.run(SETTLE_TIME);
    assertThat(reached(cluster, 0)).isEmpty();
  }

  @Test
  void unpersistedItemIsReportedUntilDiskWriteCompletes() {
    GossipCluster cluster =
        GossipCluster.persistent(Topology.MESH, Durability.DISK, Acknowledge.RECEIVED);
    cluster.run(SETTLE_TIME);
    cluster.add(0);
    assertThat(reached(cluster, 0)).containsExactlyInAnyOrder(REQUEST_WAITING, NOT_DURABLE);
    cluster.run(SETTLE_TIME);
    assertThat(reached(cluster, 0)).isEmpty();
  }
}

package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.TestInvariants;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a sweep counts as reached is so. */
class CoveragePointsTest {
  private static final String NEWBORN = "a node knows of nothing";
  private static final String SUSPECT = "a node is suspected";
  private static final String LACK = "a node does not have all";
  private static final String OTHER_HUB = "another node than the first is the hub";
  private static final String WAITING = "a request waits until it is safe";
  private static final String NOT_DURABLE = "something is not durable yet";

  /** Long enough for all that is to happen. */
  private static final Duration SETTLED = Duration.ofSeconds(10);

  private static List<String> reached(GossipCluster cluster, int node) {
    TestInvariants situations = new TestInvariants();
    cluster.node(node).claim(situations);
    return situations.reached();
  }

  @Test
  void aNodeThatHasJustStartedKnowsOfNothing() {
    GossipCluster cluster = GossipCluster.of(3, 1, GossipCluster.config(Topology.STAR, 100));
    assertThat(reached(cluster, 0)).containsExactly(NEWBORN);
    cluster.run(SETTLED);
    assertThat(reached(cluster, 0)).isEmpty();
  }

  @Test
  void whereTheHubIsSilentTheNextIsTheHubAndLackingIsWhoIsSuspected() {
    GossipCluster cluster = GossipCluster.of(3, 1, GossipCluster.config(Topology.STAR, 100));
    cluster.addItems(20, Duration.ofSeconds(2));
    cluster.run(SETTLED);
    cluster.node(0).pause();
    cluster.add(1);
    assertThat(reached(cluster, 1)).containsExactly(LACK);
    cluster.run(SETTLED);
    assertThat(reached(cluster, 1)).containsExactlyInAnyOrder(OTHER_HUB, SUSPECT, LACK);
    assertThat(reached(cluster, 2)).containsExactly(SUSPECT);
    cluster.node(0).resume();
    cluster.run(SETTLED);
    assertThat(reached(cluster, 0)).isEmpty();
    assertThat(reached(cluster, 1)).isEmpty();
  }

  @Test
  void inAMeshNobodyIsTheHub() {
    GossipCluster cluster = GossipCluster.of(2, 1, GossipCluster.config(Topology.MESH, 100));
    cluster.run(SETTLED);
    assertThat(reached(cluster, 1)).isEmpty();
  }

  @Test
  void aRequestWaitsUntilItIsSafe() {
    GossipCluster cluster =
        GossipCluster.of(2, 1, GossipCluster.config(Topology.MESH, 100, Acknowledge.REPLICATED));
    cluster.run(SETTLED);
    cluster.add(0);
    assertThat(reached(cluster, 0)).containsExactlyInAnyOrder(WAITING, LACK);
    cluster.run(SETTLED);
    assertThat(reached(cluster, 0)).isEmpty();
  }

  @Test
  void whatIsNotOnDiskIsNotDurable() {
    GossipCluster cluster =
        GossipCluster.persistent(Topology.MESH, Durability.DISK, Acknowledge.RECEIVED);
    cluster.run(SETTLED);
    cluster.add(0);
    assertThat(reached(cluster, 0)).containsExactlyInAnyOrder(WAITING, NOT_DURABLE);
    cluster.run(SETTLED);
    assertThat(reached(cluster, 0)).isEmpty();
  }
}

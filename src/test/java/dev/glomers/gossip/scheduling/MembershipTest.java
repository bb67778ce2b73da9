package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.BatchBuilder.batchFrom;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.gossip.GossipCluster;
import dev.glomers.gossip.GossipConfig;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class MembershipTest {
  private static final Duration NOW = Duration.ofSeconds(1);

  private final Replica replica = new Replica(new Incarnations("n2.1"), () -> false);
  private final Membership leaf = membership("n2", Topology.STAR);
  private final Membership mesh = membership("n2", Topology.MESH);

  private Membership membership(String self, Topology topology) {
    Cluster cluster = new Cluster(self, List.of("n0", "n1", "n2", "n3"));
    GossipConfig config =
        Configs.withOverrides(GossipConfig.class, GossipCluster.config(topology, 100));
    return topology == Topology.STAR
        ? Membership.star(cluster, config, replica, NOW)
        : Membership.mesh(cluster, config, replica, NOW);
  }

  private static Peer peer(Membership membership, String id) {
    return Objects.requireNonNull(membership.meetIfPeer(id));
  }

  private void acknowledgeAll(Peer peer) {
    peer.progress().recordVersion(replica.durableVersion());
  }

  private static void makeSuspected(Peer peer) {
    peer.detector().recordRequest(NOW);
    assertThat(peer.detector().recordTimeout(NOW.plusSeconds(10))).isTrue();
  }

  @Test
  void firstUnsuspectedNodeIsElectedHub() {
    assertThat(leaf.electHub(NOW)).isFalse();
    assertThat(leaf.role().hub()).isEqualTo("n0");
    makeSuspected(peer(leaf, "n0"));
    assertThat(leaf.electHub(NOW)).isTrue();
    assertThat(leaf.electHub(NOW)).isFalse();
    assertThat(leaf.role().hub()).isEqualTo("n1");
    makeSuspected(peer(leaf, "n1"));
    assertThat(leaf.electHub(NOW)).isTrue();
    assertThat(leaf.role().isOwnHub()).isTrue();
    peer(leaf, "n0").detector().recordReply();
    assertThat(leaf.electHub(NOW)).isTrue();
    assertThat(leaf.role().hub()).isEqualTo("n0");
  }

  @Test
  void leafTargetsOnlyItsHubWhileHubAndMeshNodeTargetAllPeers() {
    assertThat(leaf.knownPeers()).extracting(Peer::id).containsExactly("n0");
    assertThat(leaf.targets()).extracting(Peer::id).containsExactly("n0");
    assertThat(membership("n0", Topology.STAR).targets()).hasSize(3);
    assertThat(mesh.targets()).hasSize(3);
  }

  @Test
  void ownIdAndClientIdAreNotPeers() {
    assertThat(leaf.meetIfPeer("n2")).isNull();
    assertThat(leaf.meetIfPeer("c1")).isNull();
    assertThat(peer(leaf, "n3")).isSameAs(leaf.meetIfPeer("n3"));
  }

  @Test
  void meetPeerAtCyclesThroughOtherNodesInOrder() {
    assertThat(List.of(0, 1, 2, 3))
        .extracting(index -> leaf.meetPeerAt(index).id())
        .containsExactly("n0", "n1", "n3", "n0");
  }

  @Test
  void hubCandidatesAreTheUnsuspectedNodesThatPrecedeThisNode() {
    assertThat(leaf.meetHubCandidates()).extracting(Peer::id).containsExactly("n0", "n1");
    makeSuspected(peer(leaf, "n0"));
    assertThat(leaf.meetHubCandidates()).extracting(Peer::id).containsExactly("n1");
  }

  @Test
  void nodeReportsLaggingTargetUntilAllTargetsHoldAllItems() {
    assertThat(mesh.isAnyTargetBehind()).isFalse();
    replica.appendOwn(Json.of("a"));
    assertThat(leaf.isAnyTargetBehind()).isTrue();
    assertThat(leaf.isAnyTargetBehindExcept(peer(leaf, "n0"))).isFalse();
    acknowledgeAll(peer(leaf, "n0"));
    assertThat(peer(leaf, "n3").progress().isBehind()).isTrue();
    assertThat(leaf.isAnyTargetBehind()).isFalse();
    acknowledgeAll(peer(mesh, "n0"));
    acknowledgeAll(peer(mesh, "n1"));
    assertThat(mesh.isAnyTargetBehind()).isTrue();
    assertThat(mesh.isAnyTargetBehindExcept(peer(mesh, "n3"))).isFalse();
  }

  @Test
  void leafIsRelayingWhileItsHubLacksAnArrival() {
    replica.appendOwn(Json.of("a"));
    assertThat(leaf.isRelayingFor(peer(leaf, "n3"))).isTrue();
    acknowledgeAll(peer(leaf, "n0"));
    assertThat(leaf.isRelayingFor(peer(leaf, "n3"))).isFalse();
  }

  @Test
  void leafIsRelayingWhileItsHubIsRelaying() {
    Peer hub = peer(leaf, "n0");
    hub.recordHeader(batchFrom("n0.1").at(1).relaying().build(), NOW);
    assertThat(leaf.isRelayingFor(peer(leaf, "n3"))).isTrue();
    hub.recordHeader(batchFrom("n0.1").at(2).build(), NOW);
    assertThat(leaf.isRelayingFor(peer(leaf, "n3"))).isFalse();
  }

  @Test
  void descriptionShowsRoleAndSuspects() {
    assertThat(mesh.describe()).containsEntry("role", "mesh node");
    assertThat(membership("n0", Topology.STAR).describe()).containsEntry("role", "hub");
    assertThat(leaf.describe())
        .containsEntry("role", "leaf of n0")
        .containsEntry("suspects", List.of());
    peer(leaf, "n1");
    makeSuspected(peer(leaf, "n0"));
    assertThat(leaf.describe()).containsEntry("suspects", List.of("n0"));
  }
}

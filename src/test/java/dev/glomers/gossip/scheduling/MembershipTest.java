package dev.glomers.gossip.scheduling;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class MembershipTest {
  private static final Duration NOW = Duration.ofSeconds(1);

  private final Replica logs = new Replica(new Incarnations("n2.1"), () -> false);
  private final Membership leaf = members("n2", Topology.STAR);
  private final Membership mesh = members("n2", Topology.MESH);

  private Membership members(String self, Topology topology) {
    return new Membership(
        new Cluster(self, List.of("n0", "n1", "n2", "n3")),
        Configs.with(GossipConfig.class, GossipCluster.config(topology, 100)),
        topology == Topology.STAR,
        logs,
        NOW);
  }

  private static Peer peer(Membership members, String id) {
    return Objects.requireNonNull(members.peer(id));
  }

  private void acknowledgeAll(Peer peer) {
    peer.progress().recordVersion(logs.durableVersion(), NOW);
  }

  private static void silence(Peer peer) {
    peer.detector().recordRequest(NOW);
    assertThat(peer.detector().recordTimeout(NOW.plusSeconds(10))).isTrue();
  }

  private static Map<String, Object> shown(Membership members) {
    Map<String, Object> shown = new LinkedHashMap<>();
    members.show(shown);
    return shown;
  }

  @Test
  void theFirstNodeThatIsNotSuspectedIsTheHub() {
    assertThat(leaf.electHub(NOW)).isFalse();
    assertThat(leaf.role().hub()).isEqualTo("n0");
    silence(peer(leaf, "n0"));
    assertThat(leaf.electHub(NOW)).isTrue();
    assertThat(leaf.electHub(NOW)).isFalse();
    assertThat(leaf.role().hub()).isEqualTo("n1");
    silence(peer(leaf, "n1"));
    assertThat(leaf.electHub(NOW)).isTrue();
    assertThat(leaf.role().isHub()).isTrue();
    peer(leaf, "n0").detector().recordReply();
    assertThat(leaf.electHub(NOW)).isTrue();
    assertThat(leaf.role().hub()).isEqualTo("n0");
  }

  @Test
  void aLeafDealsWithItsHubAndAHubWithAll() {
    assertThat(leaf.met()).extracting(Peer::id).containsExactly("n0");
    assertThat(leaf.targets()).extracting(Peer::id).containsExactly("n0");
    assertThat(members("n0", Topology.STAR).targets()).hasSize(3);
    assertThat(mesh.targets()).hasSize(3);
  }

  @Test
  void whoIsNoMemberIsNoPeer() {
    assertThat(leaf.peer("n2")).isNull();
    assertThat(leaf.peer("c1")).isNull();
    assertThat(peer(leaf, "n3")).isSameAs(leaf.peer("n3"));
  }

  @Test
  void theOthersHaveTheirTurnsInTheirOrder() {
    assertThat(List.of(0, 1, 2, 3))
        .extracting(turn -> leaf.other(turn).id())
        .containsExactly("n0", "n1", "n3", "n0");
  }

  @Test
  void beforeANodeAreThoseOfTheNodesBeforeItThatAreNotSuspected() {
    assertThat(leaf.before()).extracting(Peer::id).containsExactly("n0", "n1");
    silence(peer(leaf, "n0"));
    assertThat(leaf.before()).extracting(Peer::id).containsExactly("n1");
  }

  @Test
  void oneIsLackingUntilAllThatAreGuardedHaveAll() {
    assertThat(mesh.anyLacks(null)).isFalse();
    logs.appendOwn(Json.of("a"));
    assertThat(leaf.anyLacks(null)).isTrue();
    assertThat(leaf.anyLacks(peer(leaf, "n0"))).isFalse();
    acknowledgeAll(peer(leaf, "n0"));
    assertThat(peer(leaf, "n3").progress().isBehind()).isTrue();
    assertThat(leaf.anyLacks(null)).isFalse();
    acknowledgeAll(peer(mesh, "n0"));
    acknowledgeAll(peer(mesh, "n1"));
    assertThat(mesh.anyLacks(null)).isTrue();
    assertThat(mesh.anyLacks(peer(mesh, "n3"))).isFalse();
  }

  @Test
  void aNodeShowsItsRoleAndWhomItSuspects() {
    assertThat(shown(mesh)).containsEntry("role", "one of a mesh");
    assertThat(shown(members("n0", Topology.STAR))).containsEntry("role", "hub");
    assertThat(shown(leaf))
        .containsEntry("role", "leaf of n0")
        .containsEntry("suspects", List.of());
    peer(leaf, "n1");
    silence(peer(leaf, "n0"));
    assertThat(shown(leaf)).containsEntry("suspects", List.of("n0"));
  }
}

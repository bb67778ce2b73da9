package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the replication of a grow-only set among three nodes. */
class GSetTest {
  /** Enough time for all nodes that can reach each other to converge. */
  private static final Duration CONVERGENCE_TIME = Duration.ofSeconds(10);

  private record ReadOk(Json value) {}

  private static TestCluster<GSet> startCluster(String acknowledge) {
    Map<String, String> config =
        Map.of("durability", "memory", "interval", "500ms", "acknowledge", acknowledge);
    return new TestCluster<>(3, Configs.gossip(config).andThen(GSet::new));
  }

  private static TestReply add(TestCluster<GSet> cluster, int node, String element) {
    return cluster.request(node, "{'type':'add','element':%s}".formatted(element));
  }

  private static String read(TestCluster<GSet> cluster, int node) {
    return cluster.request(node, "{'type':'read'}").body(ReadOk.class).value().toString();
  }

  @Test
  void jsonElementAddedSeveralTimesAppearsOnceAtEveryNode() {
    TestCluster<GSet> cluster = startCluster("received");
    add(cluster, 1, "{'a':[1,null]}");
    add(cluster, 1, "{'a':[1,null]}");
    add(cluster, 2, "{'a':[1,null]}");
    cluster.run(Duration.ofSeconds(1));
    for (int node = 0; node < 3; node++) {
      assertThat(read(cluster, node)).isEqualTo("[{\"a\":[1,null]}]");
    }
  }

  @Test
  void elementsAddedDuringAPartitionReachAllNodesAfterItHeals() {
    TestCluster<GSet> cluster = startCluster("received");
    cluster.cut(0, 1);
    cluster.cut(0, 2);
    assertThat(add(cluster, 0, "1").arrived()).isTrue();
    assertThat(add(cluster, 2, "2").arrived()).isTrue();
    cluster.run(CONVERGENCE_TIME);
    assertThat(read(cluster, 0)).isEqualTo("[1]");
    assertThat(read(cluster, 1)).isEqualTo("[2]");
    cluster.heal();
    cluster.run(CONVERGENCE_TIME);
    for (int node = 0; node < 3; node++) {
      assertThat(read(cluster, node)).isIn("[1,2]", "[2,1]");
    }
  }

  @Test
  void withAcknowledgeReplicatedAnElementIsReadOnlyOnceItWouldSurviveARestart() {
    TestCluster<GSet> cluster = startCluster("replicated");
    TestReply added = add(cluster, 1, "1");
    TestReply repeated = add(cluster, 1, "1");
    assertThat(read(cluster, 1)).isEqualTo("[]");
    cluster.run(CONVERGENCE_TIME);
    assertThat(added.arrived()).isTrue();
    assertThat(repeated.arrived()).isTrue();
    assertThat(read(cluster, 1)).isEqualTo("[1]");
    cluster.node(1).restart();
    cluster.run(CONVERGENCE_TIME);
    assertThat(read(cluster, 1)).isEqualTo("[1]");
  }

  @Test
  void nodeThatNeverReturnsDoesNotKeepAnotherSuspectFromBeingProbed() {
    var gossip = Configs.gossip(Map.of("topology", "mesh"));
    for (int dead = 2; dead <= 3; dead++) {
      int isolated = dead == 2 ? 3 : 2;
      TestCluster<GSet> nodes = new TestCluster<>(4, node -> new GSet(gossip.apply(node)));
      nodes.request(0, "{'type':'add','element':1}");
      nodes.run(Duration.ofSeconds(10));
      nodes.node(dead).kill();
      nodes.cut(0, isolated);
      nodes.cut(1, isolated);
      nodes.request(0, "{'type':'add','element':2}");
      nodes.run(Duration.ofSeconds(30));

      nodes.heal();
      nodes.run(Duration.ofSeconds(10));

      assertThat(nodes.request(isolated, "{'type':'read'}").body(GSet.ReadOk.class).value())
          .hasSize(2);
    }
  }
}

package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.Victims;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that broadcast values reach all nodes, in both the star and the mesh topology, despite
 * partitions, pauses, restarts and lost messages. In a star, node 0 is the hub.
 */
class BroadcastTest {
  private static final int SEEDS = Suite.seeds(40);
  private static final Duration LATENCY = Duration.ofMillis(100);

  /**
   * Enough time for the nodes to suspect a silent peer and to route around it, even if they have
   * not measured that peer's round-trip time yet.
   */
  private static final Duration FAILOVER_TIME = Duration.ofSeconds(20);

  /**
   * Enough time for all nodes to converge after the last fault has ended. After messages were
   * delayed by seconds, the nodes' adaptive timeouts are longer, and they need twice this time.
   */
  private static final Duration CONVERGENCE_TIME = Duration.ofSeconds(2);

  /** A gossip topology, with the gossip interval that the tests use for it. */
  enum Topology {
    /** All values pass through a hub in periodic batches, as in part 3d. */
    STAR("440ms"),
    /** Every node sends each value to all other nodes at once, as in parts 3b and 3c. */
    MESH("0ms");

    final String interval;

    Topology(String interval) {
      this.interval = interval;
    }

    TestCluster<Broadcast> startCluster(int nodes) {
      return startCluster(nodes, "received");
    }

    TestCluster<Broadcast> startCluster(int nodes, String acknowledge) {
      TestCluster<Broadcast> cluster = new TestCluster<>(nodes, nodeFactory(acknowledge));
      cluster.delay(LATENCY);
      return cluster;
    }

    Function<Collaborators, Broadcast> nodeFactory(String acknowledge) {
      return Configs.gossip(
              Map.of(
                  "durability",
                  "memory",
                  "interval",
                  interval,
                  "topology",
                  name(),
                  "acknowledge",
                  acknowledge))
          .andThen(Broadcast::new);
    }
  }

  private record TopologyOk() {}

  private record BroadcastOk() {}

  private record ReadOk(Json messages) {}

  private static TestReply send(TestCluster<Broadcast> cluster, int node, String value) {
    return cluster.request(node, "{'type':'broadcast','message':%s}".formatted(value));
  }

  private static String read(TestCluster<Broadcast> cluster, int node) {
    return cluster.request(node, "{'type':'read'}").body(ReadOk.class).messages().toString();
  }

  private static void assertAllRead(
      TestCluster<Broadcast> cluster, IntStream nodes, String... values) {
    nodes.forEach(
        node ->
            assertThat(read(cluster, node).replaceAll("[\\[\\]]", "").split(",", -1))
                .as("values read at n%d", node)
                .containsExactlyInAnyOrder(values));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5, 25, 100})
  void starDeliversAValueToAllNodesWithinOneIntervalAndTwoHops(int nodes) {
    TestCluster<Broadcast> cluster = Topology.STAR.startCluster(nodes);
    send(cluster, nodes - 1, "1");
    cluster.run(Duration.ofMillis(440).plus(LATENCY.multipliedBy(2)));
    assertAllRead(cluster, IntStream.range(0, nodes), "1");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5, 25, 100})
  void meshDeliversAValueToAllNodesInOneHop(int nodes) {
    TestCluster<Broadcast> cluster = Topology.MESH.startCluster(nodes);
    send(cluster, nodes - 1, "1");
    cluster.run(LATENCY);
    assertAllRead(cluster, IntStream.range(0, nodes), "1");
  }

  @Test
  void jsonValueBroadcastAtTwoNodesIsReadOnceAndUnchanged() {
    TestCluster<Broadcast> cluster = Topology.STAR.startCluster(2);
    send(cluster, 0, "{'a':[1.50,null]}");
    send(cluster, 1, "{'a':[1.50,null]}");
    cluster.run(CONVERGENCE_TIME);
    assertThat(read(cluster, 0)).isEqualTo("[{\"a\":[1.50,null]}]");
    assertThat(read(cluster, 1)).isEqualTo("[{\"a\":[1.50,null]}]");
  }

  @ParameterizedTest
  @EnumSource
  void idleClusterSendsNoMessages(Topology topology) {
    TestCluster<Broadcast> cluster = topology.startCluster(25);
    send(cluster, 3, "1");
    cluster.run(Duration.ofSeconds(10));
    int sentBefore = cluster.sent().size();
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.sent()).hasSize(sentBefore);
  }

  @ParameterizedTest
  @EnumSource
  void otherNodesKeepReplicatingWhileTheFirstNodeIsPaused(Topology topology) {
    TestCluster<Broadcast> cluster = topology.startCluster(5);
    send(cluster, 1, "1");
    cluster.run(CONVERGENCE_TIME);
    cluster.node(0).pause();
    send(cluster, 4, "2");
    cluster.run(FAILOVER_TIME);
    assertAllRead(cluster, IntStream.range(1, 5), "1", "2");
    cluster.node(0).resume();
    cluster.run(CONVERGENCE_TIME);
    assertAllRead(cluster, IntStream.range(0, 5), "1", "2");
  }

  @ParameterizedTest
  @EnumSource
  void eachSideOfAPartitionConvergesAndAllNodesConvergeAfterItHeals(Topology topology) {
    TestCluster<Broadcast> cluster = topology.startCluster(5);
    send(cluster, 2, "0");
    cluster.run(CONVERGENCE_TIME);
    IntStream.range(2, 5)
        .forEach(
            node -> {
              cluster.cut(0, node);
              cluster.cut(1, node);
            });
    send(cluster, 1, "1");
    send(cluster, 3, "3");
    cluster.run(FAILOVER_TIME);
    assertAllRead(cluster, IntStream.range(0, 2), "0", "1");
    assertAllRead(cluster, IntStream.range(2, 5), "0", "3");
    cluster.heal();
    cluster.run(CONVERGENCE_TIME);
    assertAllRead(cluster, IntStream.range(0, 5), "0", "1", "3");
  }

  @ParameterizedTest
  @EnumSource
  void thirdNodeRelaysValuesBetweenTwoNodesThatCannotReachEachOther(Topology topology) {
    TestCluster<Broadcast> cluster = topology.startCluster(3);
    cluster.run(CONVERGENCE_TIME);
    cluster.cut(0, 2);
    send(cluster, 0, "0");
    send(cluster, 2, "2");
    cluster.run(FAILOVER_TIME);
    assertAllRead(cluster, IntStream.range(0, 3), "0", "2");
  }

  @Test
  void leafStopsRelayingToAPeerOnceThatPeerCanReachTheHubAgain() {
    TestCluster<Broadcast> cluster = Topology.STAR.startCluster(3);
    cluster.cut(0, 2);
    broadcastContinuously(cluster, Duration.ofSeconds(10));
    cluster.heal();
    broadcastContinuously(cluster, Duration.ofSeconds(5));
    int sentBefore = cluster.sent().size();
    broadcastContinuously(cluster, Duration.ofSeconds(10));
    assertThat(cluster.sent().stream().skip(sentBefore))
        .noneMatch(message -> "n1".equals(message.src()) && "n2".equals(message.dest()));
  }

  /**
   * Broadcasts a new value at n0 or n1 every 100 ms, so that n2 always has values to receive but
   * none of its own to send.
   */
  private static void broadcastContinuously(TestCluster<Broadcast> cluster, Duration duration) {
    for (long elapsed = 0; elapsed < duration.toMillis(); elapsed += 100) {
      int value = cluster.random().nextInt();
      send(cluster, value & 1, String.valueOf(value));
      cluster.run(Duration.ofMillis(100));
    }
  }

  @ParameterizedTest
  @EnumSource
  void restartedNodesCatchUpEvenIfNoNewValueIsBroadcast(Topology topology) {
    TestCluster<Broadcast> cluster = topology.startCluster(3);
    send(cluster, 0, "0");
    send(cluster, 1, "1");
    cluster.run(CONVERGENCE_TIME);
    cluster.node(0).restart();
    cluster.node(1).restart();
    cluster.run(Duration.ofSeconds(7));
    assertAllRead(cluster, IntStream.range(0, 3), "0", "1");
  }

  @ParameterizedTest
  @EnumSource
  void valuesBroadcastBeforeAndJustAfterARestartReachAllNodes(Topology topology) {
    TestCluster<Broadcast> cluster = topology.startCluster(3);
    send(cluster, 0, "0");
    cluster.run(CONVERGENCE_TIME);
    cluster.node(0).restart();
    send(cluster, 0, "1");
    send(cluster, 1, "2");
    cluster.run(CONVERGENCE_TIME);
    assertAllRead(cluster, IntStream.range(0, 3), "0", "1", "2");
  }

  @ParameterizedTest
  @EnumSource
  void delayedMessagesFromBeforeARestartDoNotBlockTheNodesNewValues(Topology topology) {
    TestCluster<Broadcast> cluster = topology.startCluster(3);
    cluster.hold(0, 2);
    cluster.hold(1, 2);
    send(cluster, 2, "1");
    cluster.run(Duration.ofSeconds(1));
    cluster.node(2).restart();
    cluster.heal();
    send(cluster, 2, "2");
    cluster.run(LATENCY);
    cluster.release();
    cluster.run(CONVERGENCE_TIME);
    send(cluster, 2, "3");
    cluster.run(CONVERGENCE_TIME);
    IntStream.range(0, 3)
        .forEach(
            node ->
                assertThat(read(cluster, node)).as("values read at n%d", node).contains("2", "3"));
  }

  @ParameterizedTest
  @EnumSource
  void allValuesReachAllNodesDespiteLostAndDuplicatedMessages(Topology topology) {
    TestCluster<Broadcast> cluster = topology.startCluster(5);
    cluster.disturb(LATENCY, 0.3, 0.3);
    for (int i = 0; i < 50; i++) {
      send(cluster, i % 5, String.valueOf(i));
      cluster.run(Duration.ofMillis(50));
    }
    cluster.calm();
    cluster.run(CONVERGENCE_TIME);
    assertAllRead(
        cluster,
        IntStream.range(0, 5),
        IntStream.range(0, 50).mapToObj(String::valueOf).toArray(String[]::new));
  }

  @Test
  void topologyRequestIsAcknowledged() {
    TestReply reply =
        Topology.STAR.startCluster(2).request(0, "{'type':'topology','topology':{'n0':['n1']}}");
    assertThat(reply.body(TopologyOk.class)).isNotNull();
  }

  @Test
  void withAcknowledgeReceivedAValueIsAcknowledgedAndReadableAtOnce() {
    TestCluster<Broadcast> cluster = Topology.STAR.startCluster(2);
    assertThat(send(cluster, 0, "1").body(BroadcastOk.class)).isNotNull();
    assertThat(read(cluster, 0)).isEqualTo("[1]");
  }

  @ParameterizedTest
  @EnumSource
  void withAcknowledgeReplicatedAValueIsAcknowledgedAndReadableOnceAPeerHoldsIt(Topology topology) {
    TestCluster<Broadcast> cluster = topology.startCluster(2, "replicated");
    cluster.cut(0, 1);
    TestReply reply = send(cluster, 0, "1");
    cluster.run(CONVERGENCE_TIME);
    assertThat(reply.arrived()).isFalse();
    assertThat(read(cluster, 0)).isEqualTo("[]");
    cluster.heal();
    cluster.run(CONVERGENCE_TIME);
    assertThat(reply.arrived()).isTrue();
    assertThat(read(cluster, 0)).isEqualTo("[1]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "STAR | partition",
        "STAR | kill",
        "STAR | pause",
        "STAR | loss",
        "STAR | one-way,reordering,duplication,latency,clock",
        "STAR | partition,kill,pause,loss",
        "MESH | partition",
        "MESH | kill",
        "MESH | pause",
        "MESH | loss",
        "MESH | one-way,reordering,duplication,latency,clock",
        "MESH | partition,kill,pause,loss"
      })
  void acknowledgedValuesReachAllNodesAfterSimulatedFaultsEnd(Topology topology, String faults) {
    OfficialTest test = Tests.of("broadcast", 5, 20, 10, 100, faults.split(",", -1));
    Simulation simulation =
        Simulation.of(test, topology.nodeFactory("replicated")::apply)
            .killing(Victims.ONE)
            .recovering(
                faults.contains("latency") ? CONVERGENCE_TIME.multipliedBy(2) : CONVERGENCE_TIME);
    assertThat(Tests.invalidRuns(simulation, SEEDS)).isEmpty();
  }
}

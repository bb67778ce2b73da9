package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.challenge.Configs;
import dev.glomers.gossip.logs.Arrival;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a backlog of several megabytes travels in bounded messages, and arrives as a whole.
 */
class BacklogTest {
  private static final Json ITEM = Json.of("x".repeat(300_000));
  private static final int BACKLOG = 13;

  private static final class CountingNode implements Challenge, Items {
    private final Gossip gossip;
    Replication replication;
    int itemCount;

    CountingNode(Gossip gossip) {
      this.gossip = gossip;
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      gossip.start(
          cluster,
          on,
          started -> {
            replication = started;
            return this;
          });
    }

    void addBacklog() {
      for (int i = 0; i < BACKLOG; i++) {
        replication.add(ITEM);
      }
    }

    @Override
    public void apply(String incarnation, int position, Json item) {
      itemCount++;
    }
  }

  private static TestCluster<CountingNode> start(int nodes, int seed, Map<String, String> tuning) {
    Function<Collaborators, Gossip> gossip = Configs.gossip(tuning);
    TestCluster<CountingNode> cluster =
        new TestCluster<>(nodes, seed, gossip.andThen(CountingNode::new));
    cluster.run(Duration.ofSeconds(1));
    return cluster;
  }

  private static void assertMessagesAreBounded(TestCluster<?> cluster) {
    assertThat(
            cluster.sent().stream().mapToInt(message -> message.bodyLength()).max().orElseThrow())
        .isBetween(ITEM.length(), Arrival.FULL_PAYLOAD_BYTES + ITEM.length());
  }

  static IntStream seeds() {
    return IntStream.range(0, Suite.choose(4, 8, 24));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void backlogsArriveInOneStepDespiteLossReorderingAndARestart(int seed) {
    TestCluster<CountingNode> cluster =
        start(3, seed, Map.of("durability", "memory", "topology", seed % 2 == 0 ? "star" : "mesh"));
    cluster.disturb(Duration.ofMillis(200), 0.2, 0.2);
    int restarting = seed % 3;
    cluster.node((restarting + 1) % 3).challenge().addBacklog();
    cluster.node((restarting + 2) % 3).challenge().addBacklog();
    int restartStep = cluster.random().nextInt(100);

    for (int step = 0; step < 3000; step++) {
      if (step == restartStep) {
        cluster.node(restarting).restart();
      }
      cluster.run(Duration.ofMillis(20));
      assertThat(cluster.node(step % 3).challenge().itemCount).isIn(0, BACKLOG, 2 * BACKLOG);
    }

    for (int node = 0; node < 3; node++) {
      assertThat(cluster.node(node).challenge().itemCount).isEqualTo(2 * BACKLOG);
    }
    assertThat(cluster.logged()).isEmpty();
    assertMessagesAreBounded(cluster);
    cluster.sent().clear();
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.sent().size()).as("messages of the idle cluster").isZero();
  }

  @Test
  void backlogIsStoredInBoundedChunks() {
    TestCluster<CountingNode> cluster = start(1, 1, Map.of("durability", "lin-kv"));
    cluster.node(0).challenge().addBacklog();
    cluster.run(Duration.ofSeconds(1));
    cluster.node(0).restart();
    cluster.run(Duration.ofSeconds(1));

    assertThat(cluster.node(0).challenge().itemCount).isEqualTo(BACKLOG);
    assertMessagesAreBounded(cluster);
  }
}

package dev.glomers.challenge.guarantee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Durability;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Measures how long a single write waits for its reply in an idle cluster. */
class ReplyLatencyTest {
  private static final Duration STEP = Duration.ofMillis(10);
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration SETTLING_TIME = Duration.ofSeconds(40);

  /** Two runs differ by the random durations of their disks' syncs. */
  private static final Duration TOLERANCE = Duration.ofMillis(20);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Suite.choose(5, Scenario.COMBINATIONS));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void weakerLevelIsNotSlowerThanStrongerLevel(long seed) {
    Scenario scenario = Scenario.draw(seed);
    int nodeCount = scenario.test().nodeCount();
    // With a tiny block, a Kafka node warns that its sends wait for lin-kv at the weakest level.
    Settings settings = scenario.settings().withOffsetBlock(512);
    Duration weakerLatency = Duration.ZERO;
    for (Acknowledge level : Acknowledge.values()) {
      TestCluster<Challenge> cluster =
          new TestCluster<>(
              nodeCount, node -> scenario.challenge().create(node, settings.with(level)));
      cluster.delay(Duration.ofMillis(scenario.test().latency()));
      cluster.run(SETTLING_TIME);
      Duration latency = measure(cluster, (int) (seed % nodeCount), scenario.challenge().write(1));
      assertThat(latency.plus(TOLERANCE))
          .as("the latency at the level %s of %s", level, scenario)
          .isGreaterThanOrEqualTo(weakerLatency);
      weakerLatency = latency;
    }
  }

  @ParameterizedTest
  @CsvSource({"REPLICATED, STAR", "REPLICATED, MESH", "REACHABLE, STAR", "REACHABLE, MESH"})
  void writesSucceedAgainOnceAMissingNodeIsSuspected(Acknowledge level, Topology topology) {
    Duration delay = Duration.ofMillis(300);
    Settings settings =
        new Settings(Durability.MEMORY, level, topology, delay, delay, delay, delay, 512);
    TestCluster<Challenge> cluster =
        new TestCluster<>(3, node -> GossipChallenge.G_SET.create(node, settings));
    cluster.node(0).kill();
    cluster.request(2, GossipChallenge.G_SET.write(1));
    cluster.run(SETTLING_TIME);

    assertThat(measure(cluster, 2, GossipChallenge.G_SET.write(2)))
        .isLessThan(Duration.ofSeconds(1));
  }

  private static Duration measure(TestCluster<?> cluster, int node, String request) {
    TestReply reply = cluster.request(node, request);
    Duration latency = Duration.ZERO;
    while (!(reply.arrived() && reply.isOk()) && latency.compareTo(CLIENT_TIMEOUT) < 0) {
      cluster.run(STEP);
      latency = latency.plus(STEP);
    }
    return latency;
  }
}

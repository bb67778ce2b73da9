package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Topology;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that timeouts adapt to the network. Each run has two phases, which may differ in latency.
 * The cluster must converge with less than 1.5 times the messages that it needs at zero latency.
 */
class AdaptiveTimeoutsTest {
  private static final Duration PHASE_DURATION = Duration.ofSeconds(15);
  private static final int ITEMS_PER_PHASE = 60;

  @ParameterizedTest
  @CsvSource({
    "STAR, 100, 20, 20",
    "STAR, 100, 500, 500",
    "STAR, 100, 5000, 5000",
    "STAR, 0, 500, 500",
    "STAR, 0, 5000, 5000",
    "MESH, 0, 500, 500",
    "MESH, 100, 500, 500",
    "MESH, 100, 5000, 5000",
    "STAR, 100, 10, 1000",
    "STAR, 100, 1000, 10",
    "STAR, 100, 5000, 10",
    "MESH, 100, 1000, 10",
  })
  @Tag("long")
  void highOrChangingLatencyRaisesMessageCountByLessThanHalf(
      Topology topology, int intervalMs, int firstMs, int secondMs) {
    assertFewRetransmissions(
        topology, intervalMs, () -> Duration.ofMillis(firstMs), () -> Duration.ofMillis(secondMs));
  }

  @ParameterizedTest
  @CsvSource({
    "STAR, 100, 20, 20",
    "STAR, 100, 2000, 2000",
    "STAR, 0, 500, 500",
    "MESH, 0, 500, 500",
    "MESH, 100, 1000, 1000",
    "STAR, 100, 100, 1000",
    "MESH, 100, 1000, 100",
  })
  void exponentiallyDistributedLatencyRaisesMessageCountByLessThanHalf(
      Topology topology, int intervalMs, int firstMs, int secondMs) {
    SplittableRandom random = new SplittableRandom(1);
    assertFewRetransmissions(
        topology, intervalMs, exponential(random, firstMs), exponential(random, secondMs));
  }

  private static Supplier<Duration> exponential(SplittableRandom random, int meanMs) {
    return () -> Duration.ofNanos((long) (-Math.log(1 - random.nextDouble()) * meanMs * 1e6));
  }

  private static void assertFewRetransmissions(
      Topology topology,
      int intervalMs,
      Supplier<Duration> firstLatency,
      Supplier<Duration> secondLatency) {
    int atZeroLatency =
        countMessages(topology, intervalMs, () -> Duration.ZERO, () -> Duration.ZERO);
    assertThat(countMessages(topology, intervalMs, firstLatency, secondLatency))
        .isLessThan(atZeroLatency * 3 / 2);
  }

  private static int countMessages(
      Topology topology,
      int intervalMs,
      Supplier<Duration> firstLatency,
      Supplier<Duration> secondLatency) {
    GossipCluster cluster = GossipCluster.of(5, 1, GossipCluster.config(topology, intervalMs));
    cluster.delay(firstLatency);
    cluster.addItems(ITEMS_PER_PHASE, PHASE_DURATION);
    cluster.delay(secondLatency);
    cluster.addItems(ITEMS_PER_PHASE, PHASE_DURATION);
    cluster.run(Duration.ofMinutes(1));
    cluster.assertConverged();
    cluster.assertQuiescent();
    return cluster.sent().size();
  }
}

package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.challenge.Broadcast;
import dev.glomers.challenge.Configs;
import dev.glomers.runtime.Scheduler;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.world.Violation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Tests the limits of delivery in the manual's section "The gossip protocol" that begin with a node
 * that restarts without its items. Each sequence of faults reaches its limit with the durability
 * {@code memory}, and does no harm with the default durability.
 */
class DeliveryLimitsTest {
  private static final Map<String, String> MEMORY = Map.of("durability", "memory");
  private static final Map<String, String> DEFAULTS = Map.of();

  private static final Duration SETTLE_TIME = Duration.ofSeconds(10);
  private static final Duration FAILOVER_TIME = Duration.ofSeconds(30);

  /** A time that is far longer than any timeout or probe interval of the engine. */
  private static final Duration LONG_TIME = Duration.ofMinutes(5);

  record ReadOk(List<Integer> messages) {}

  @Test
  void onlyNodeWithoutAJournalLacksItemsIfTheFirstNodeNeverReturns() {
    TestCluster<Broadcast> forgetful = restartWithoutTheFirstNode(MEMORY);
    assertThat(read(forgetful, 1)).containsExactly(1);
    assertThat(read(forgetful, 3)).isEmpty();
    broadcast(forgetful, 1, 2);
    forgetful.run(LONG_TIME);
    assertThat(read(forgetful, 3)).as("after the next write").containsExactlyInAnyOrder(1, 2);

    assertThat(read(restartWithoutTheFirstNode(DEFAULTS), 3)).containsExactly(1);
  }

  /**
   * Node n1 replaces n0 as the hub. Nodes n2 and n3 restart in a partition, where n3 follows n2.
   * Node n2 then restarts again and forgets its follower, so n1 never learns of the restart of n3.
   */
  private static TestCluster<Broadcast> restartWithoutTheFirstNode(Map<String, String> properties) {
    TestCluster<Broadcast> cluster = start(4, properties, UnaryOperator.identity());
    broadcast(cluster, 1, 1);
    cluster.run(SETTLE_TIME);
    cluster.node(0).kill();
    // This restart reveals the failure of n0 without a write, which would keep n1 probing its
    // peers.
    cluster.node(2).restart();
    cluster.run(FAILOVER_TIME);
    assertThat(read(cluster, 3)).as("before the restart").containsExactly(1);
    for (int node : List.of(2, 3)) {
      cluster.cut(1, node);
      cluster.node(node).restart();
    }
    cluster.run(FAILOVER_TIME);
    cluster.node(2).restart();
    cluster.heal();
    cluster.run(LONG_TIME);
    return cluster;
  }

  @Test
  void onlyNodeWithoutAJournalReusesTheNameOfItsPreviousIncarnation() {
    // The simulator ends the run as soon as two logs of one name differ.
    assertThatThrownBy(() -> restartWithTheSameClockAndRandomNumbers(MEMORY))
        .isInstanceOf(Violation.class)
        .hasMessageFindingMatch("item 0 of n1\\.\\w+ is 2, but another node has 1 there");

    TestCluster<Broadcast> journaled = restartWithTheSameClockAndRandomNumbers(DEFAULTS);
    assertThat(read(journaled, 0)).containsExactly(1, 2);
    assertThat(read(journaled, 1)).containsExactly(1, 2);
  }

  /** Two incarnations of n1 each add a value as the first item of their log. */
  private static TestCluster<Broadcast> restartWithTheSameClockAndRandomNumbers(
      Map<String, String> properties) {
    TestCluster<Broadcast> cluster = start(2, properties, RepeatingScheduler::new);
    broadcast(cluster, 1, 1);
    cluster.run(SETTLE_TIME);
    cluster.node(1).restart();
    broadcast(cluster, 1, 2);
    cluster.run(LONG_TIME);
    return cluster;
  }

  @Test
  void onlyNodeWithoutAJournalLacksItemsAfterADelayedFirstBatch() {
    TestCluster<Broadcast> forgetful = delayTheFirstBatchPastARestart(MEMORY);
    assertThat(read(forgetful, 1)).containsExactly(1);
    broadcast(forgetful, 0, 3);
    forgetful.run(LONG_TIME);
    assertThat(read(forgetful, 1)).as("after the next write").containsExactly(1, 2, 3);

    assertThat(read(delayTheFirstBatchPastARestart(DEFAULTS), 1)).containsExactly(1, 2);
  }

  /**
   * The first batch of n0 names no incarnation of n1, so n1 accepts that batch after its restart. A
   * partition then drops the ack, which would have revealed the restart to n0.
   */
  private static TestCluster<Broadcast> delayTheFirstBatchPastARestart(
      Map<String, String> properties) {
    TestCluster<Broadcast> cluster = start(2, properties, UnaryOperator.identity());
    cluster.hold(0, 1);
    broadcast(cluster, 0, 1);
    cluster.run(Duration.ofMillis(200));
    cluster.heal();
    cluster.run(SETTLE_TIME);
    broadcast(cluster, 0, 2);
    cluster.run(SETTLE_TIME);
    assertThat(read(cluster, 1)).as("before the restart").containsExactly(1, 2);
    cluster.node(1).restart();
    cluster.release();
    cluster.run(Duration.ofMillis(50));
    cluster.cut(0, 1);
    cluster.run(Duration.ofSeconds(2));
    cluster.heal();
    cluster.run(LONG_TIME);
    return cluster;
  }

  private static TestCluster<Broadcast> start(
      int nodes, Map<String, String> properties, UnaryOperator<Scheduler> wrap) {
    TestCluster<Broadcast> cluster =
        new TestCluster<>(
            nodes,
            Configs.gossip(properties)
                .<Collaborators>compose(
                    node ->
                        new Collaborators(node.bus(), wrap.apply(node.scheduler()), node.storage()))
                .andThen(Broadcast::new));
    cluster.delay(Duration.ofMillis(20));
    return cluster;
  }

  private static void broadcast(TestCluster<?> cluster, int node, int value) {
    String request = "{'type':'broadcast','message':%d}".formatted(value);
    assertThat(cluster.request(node, request).isOk()).isTrue();
  }

  private static List<Integer> read(TestCluster<?> cluster, int node) {
    return cluster.request(node, "{'type':'read'}").body(ReadOk.class).messages();
  }

  /** Gives every incarnation the same wall-clock time and the same random numbers. */
  private record RepeatingScheduler(Scheduler simulated, RandomGenerator random)
      implements Scheduler {
    RepeatingScheduler(Scheduler simulated) {
      this(simulated, new SplittableRandom(1));
    }

    @Override
    public Duration now() {
      return simulated.now();
    }

    @Override
    public Instant wallClock() {
      return Instant.ofEpochSecond(1);
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      return simulated.after(delay, task);
    }
  }
}

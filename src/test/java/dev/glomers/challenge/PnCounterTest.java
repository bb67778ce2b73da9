package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests three counter nodes that replicate their totals by gossip alone, without a key-value store.
 */
class PnCounterTest {
  /** Enough time for all nodes that can reach each other to converge. */
  private static final Duration CONVERGENCE_TIME = Duration.ofSeconds(10);

  /** Enough time for a restarted node to give up on a peer that has never replied to it. */
  private static final Duration FAILURE_DETECTION_TIME = Duration.ofSeconds(15);

  private record ReadOk(BigInteger value) {}

  private static TestCluster<Counter> startCluster(String acknowledge) {
    Map<String, String> config =
        Map.of("durability", "memory", "interval", "500ms", "acknowledge", acknowledge);
    return new TestCluster<>(3, Configs.gossip(config).andThen(Counter::new));
  }

  private static TestReply add(TestCluster<Counter> cluster, int node, long delta) {
    return cluster.request(node, "{'type':'add','delta':%d}".formatted(delta));
  }

  private static TestReply read(TestCluster<Counter> cluster, int node) {
    return cluster.request(node, "{'type':'read'}");
  }

  private static void assertAllRead(TestCluster<Counter> cluster, long sum) {
    for (int node = 0; node < 3; node++) {
      assertThat(read(cluster, node).body(ReadOk.class).value()).isEqualTo(sum);
    }
  }

  @Test
  void everyNodeReadsTheSumOfTheAddsAtAllNodes() {
    TestCluster<Counter> cluster = startCluster("received");
    add(cluster, 0, 5);
    add(cluster, 1, -7);
    add(cluster, 2, 4);
    add(cluster, 2, 4);
    cluster.run(Duration.ofSeconds(1));
    assertAllRead(cluster, 6);
  }

  @Test
  void eachAddCountsOnceDespiteLostAndDuplicatedMessages() {
    TestCluster<Counter> cluster = startCluster("received");
    cluster.disturb(Duration.ofSeconds(1), 0.2, 0.5);
    for (int i = 1; i <= 100; i++) {
      add(cluster, i % 3, i % 2 == 0 ? i : -2L * i);
      cluster.run(Duration.ofMillis(100));
    }
    cluster.calm();
    cluster.run(CONVERGENCE_TIME);
    assertAllRead(cluster, -2450);
  }

  /** The nodes forget replaced totals several times, also while a peer lags or is down. */
  @Test
  @Tag("long")
  void nodesAgreeAfterTheyHaveForgottenMostOfTheirItems() {
    TestCluster<Counter> cluster =
        new TestCluster<>(3, Configs.gossip(Map.of()).andThen(Counter::new));
    cluster.disturb(Duration.ofMillis(300), 0.1, 0.1);
    for (int round = 0; round < 150; round++) {
      switch (round) {
        case 20 -> cluster.node(2).kill();
        case 70 -> cluster.node(2).start();
        case 110 -> cluster.node(0).restart();
        default -> {}
      }
      for (int i = 0; i < 1000; i++) {
        assertThat(add(cluster, i % 2, 1).isOk()).isTrue();
      }
      cluster.run(Duration.ofMillis(100));
    }
    cluster.calm();
    cluster.run(CONVERGENCE_TIME.multipliedBy(3));
    assertAllRead(cluster, 150_000);
  }

  @Test
  void addsFromBeforeAndAfterARestartBothCount() {
    TestCluster<Counter> cluster = startCluster("received");
    add(cluster, 1, 5);
    cluster.run(CONVERGENCE_TIME);
    cluster.node(1).restart();
    add(cluster, 1, 3);
    cluster.run(CONVERGENCE_TIME);
    assertAllRead(cluster, 8);
  }

  @Test
  void supersededTotalsAreNotSentToARestartedNode() {
    TestCluster<Counter> cluster = startCluster("received");
    for (int i = 0; i < 100; i++) {
      add(cluster, 1, 1000);
    }
    cluster.run(CONVERGENCE_TIME);
    int sentBefore = cluster.sent().size();
    cluster.node(2).restart();
    add(cluster, 0, 1);
    cluster.run(CONVERGENCE_TIME);
    assertAllRead(cluster, 100_001);
    assertThat(cluster.sent().subList(sentBefore, cluster.sent().size()))
        .noneMatch(message -> message.toString().contains("99000"))
        .anyMatch(message -> message.toString().contains("100000"));
  }

  @Test
  void withAcknowledgeReplicatedAnAddIsReadOnlyOnceAPeerHoldsIt() {
    TestCluster<Counter> cluster = startCluster("replicated");
    cluster.run(CONVERGENCE_TIME);
    cluster.cut(2, 0);
    cluster.cut(2, 1);
    TestReply added = add(cluster, 2, 5);
    cluster.run(Duration.ofSeconds(2));
    assertThat(added.arrived()).isFalse();
    assertThat(read(cluster, 2).body(ReadOk.class).value()).isZero();
    cluster.heal();
    cluster.run(CONVERGENCE_TIME);
    assertThat(added.arrived()).isTrue();
    assertAllRead(cluster, 5);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 0", "1, 2", "2, 0"})
  void restartedNodeServesReadsEvenIfOnePeerNeverReplies(int restarted, int paused) {
    TestCluster<Counter> cluster = startCluster("replicated");
    cluster.run(CONVERGENCE_TIME);
    add(cluster, restarted, 5);
    cluster.run(CONVERGENCE_TIME);
    cluster.node(paused).pause();
    cluster.node(restarted).restart();
    cluster.run(FAILURE_DETECTION_TIME);
    assertThat(read(cluster, restarted).body(ReadOk.class).value()).isEqualTo(5);
  }

  @Test
  void withAcknowledgeReplicatedARestartedNodeDelaysReadsUntilItHasCaughtUp() {
    TestCluster<Counter> cluster = startCluster("replicated");
    cluster.run(CONVERGENCE_TIME);
    add(cluster, 2, 5);
    cluster.run(CONVERGENCE_TIME);
    cluster.cut(2, 0);
    cluster.cut(2, 1);
    cluster.node(2).restart();
    TestReply reply = read(cluster, 2);
    cluster.run(Duration.ofSeconds(1));
    assertThat(reply.arrived()).isFalse();
    cluster.heal();
    cluster.run(CONVERGENCE_TIME);
    assertThat(reply.body(ReadOk.class).value()).isEqualTo(5);
  }
}

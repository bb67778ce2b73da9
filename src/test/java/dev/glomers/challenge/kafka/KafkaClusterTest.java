package dev.glomers.challenge.kafka;

import static dev.glomers.challenge.kafka.KafkaCluster.LATENCY;
import static dev.glomers.challenge.kafka.KafkaCluster.SETTLE_TIME;
import static dev.glomers.challenge.kafka.KafkaCluster.offsetsIn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.kafka.MergedLogs.Entry;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests when appended entries and committed offsets become visible in a cluster of three Kafka
 * nodes.
 */
class KafkaClusterTest {
  private record PollOk(Map<String, List<Entry>> msgs) {}

  /** Polls node 0 from the beginning of the log, and returns the number of entries in the reply. */
  private static int visibleEntryCount(KafkaCluster cluster) {
    return cluster
        .request(0, "{'type':'poll','offsets':{'k':0}}")
        .body(PollOk.class)
        .msgs()
        .getOrDefault("k", List.of())
        .size();
  }

  private static Map<String, Long> committedOffsets(KafkaCluster cluster, int node) {
    return offsetsIn(cluster.listCommittedOffsets(node));
  }

  @Test
  void eachEntryBecomesVisibleOnlyOnceAllNodesHoldIt() {
    KafkaCluster cluster = new KafkaCluster("received");
    cluster.send();
    cluster.run(LATENCY.dividedBy(2));
    cluster.send();
    assertThat(visibleEntryCount(cluster)).isZero();
    while (visibleEntryCount(cluster) == 0) {
      cluster.run(Duration.ofMillis(1));
    }
    assertThat(visibleEntryCount(cluster)).isEqualTo(1);
    cluster.run(SETTLE_TIME);
    assertThat(visibleEntryCount(cluster)).isEqualTo(2);
  }

  @Test
  void sendsNeverWaitForLinKvBecauseOffsetsAreReservedAhead() {
    KafkaCluster cluster = new KafkaCluster("received");
    for (int i = 0; i < 20; i++) {
      assertThat(cluster.send().isOk()).isTrue();
      cluster.run(SETTLE_TIME);
    }
  }

  @Test
  void commitIsListedByItsNodeOnAcknowledgementAndByPeersOnReceipt() {
    KafkaCluster cluster = new KafkaCluster("received");
    cluster.send();
    cluster.run(SETTLE_TIME);
    assertThat(cluster.commit(0, 0).isOk()).isTrue();
    assertThat(committedOffsets(cluster, 0)).isEqualTo(Map.of("k", 0L));
    cluster.run(LATENCY);
    assertThat(committedOffsets(cluster, 1)).isEqualTo(Map.of("k", 0L));
  }

  @Test
  void repeatedCommitIsAcknowledgedTogetherWithTheOriginalCommit() {
    KafkaCluster cluster = new KafkaCluster("replicated");
    cluster.send();
    cluster.run(SETTLE_TIME);
    TestReply first = cluster.commit(0, 0);
    cluster.run(LATENCY);
    TestReply repeated = cluster.commit(0, 0);
    assertThat(repeated.arrived()).isFalse();
    while (!first.arrived()) {
      cluster.run(Duration.ofMillis(1));
    }
    assertThat(repeated.isOk()).isTrue();
  }

  @Test
  void commitOfAPendingEntryWaitsUntilTheEntryIsVisible() {
    KafkaCluster cluster = new KafkaCluster("received");
    cluster.send();
    TestReply commit = cluster.commit(0, 0);
    while (visibleEntryCount(cluster) == 0) {
      assertThat(commit.arrived()).isFalse();
      assertThat(committedOffsets(cluster, 0)).isEmpty();
      cluster.run(Duration.ofMillis(1));
    }
    cluster.run(Duration.ofMillis(1));
    assertThat(commit.isOk()).isTrue();
    assertThat(committedOffsets(cluster, 0)).isEqualTo(Map.of("k", 0L));
  }

  @Test
  void commitBeyondTheEndOfTheLogDoesNotCoverLaterEntries() {
    KafkaCluster cluster = new KafkaCluster("received");
    assertThat(cluster.commit(1, 999).isOk()).isTrue();
    cluster.send();
    cluster.run(SETTLE_TIME);
    assertThat(committedOffsets(cluster, 0)).isEmpty();
    assertThat(visibleEntryCount(cluster)).isEqualTo(1);
  }

  @Test
  void withAcknowledgeAllACommitIsListedOnlyOnceAllNodesHoldIt() {
    KafkaCluster cluster = new KafkaCluster("all");
    cluster.send();
    cluster.run(SETTLE_TIME);
    cluster.commit(0, 0);
    assertThat(committedOffsets(cluster, 0)).isEmpty();
    cluster.run(LATENCY);
    assertThat(committedOffsets(cluster, 1)).isEmpty();
    cluster.run(SETTLE_TIME);
    assertThat(committedOffsets(cluster, 1)).isEqualTo(Map.of("k", 0L));
  }
}

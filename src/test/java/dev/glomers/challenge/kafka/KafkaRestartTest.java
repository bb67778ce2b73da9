package dev.glomers.challenge.kafka;

import static dev.glomers.challenge.kafka.KafkaCluster.SETTLE_TIME;
import static dev.glomers.challenge.kafka.KafkaCluster.offsetsIn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a Kafka node that lost its memory in a restart still reports and accepts the offsets
 * that clients saw before the restart.
 */
class KafkaRestartTest {
  private static void sendAndSettle(KafkaCluster cluster) {
    cluster.send();
    cluster.run(SETTLE_TIME);
  }

  @ParameterizedTest
  @ValueSource(strings = {"received", "all"})
  void restartedNodeListsCommittedOffsetsOnlyAfterCatchingUp(String acknowledge) {
    KafkaCluster cluster = new KafkaCluster(acknowledge);
    sendAndSettle(cluster);
    cluster.commit(0, 0);
    cluster.run(SETTLE_TIME);
    cluster.node(0).restart();
    TestReply reply = cluster.listCommittedOffsets(0);
    assertThat(reply.arrived()).isFalse();
    cluster.run(SETTLE_TIME);
    assertThat(offsetsIn(reply)).isEqualTo(Map.of("k", 0L));
  }

  @Test
  void restartedHubStillListsACommitThatOnlyTheHubKnewToBeOnAllNodes() {
    KafkaCluster cluster = new KafkaCluster("all");
    sendAndSettle(cluster);
    cluster.commit(1, 0);
    while (offsetsIn(cluster.listCommittedOffsets(0)).isEmpty()) {
      cluster.run(Duration.ofMillis(1));
    }
    cluster.node(0).restart();
    TestReply reply = cluster.listCommittedOffsets(0);
    cluster.run(SETTLE_TIME);
    assertThat(offsetsIn(reply)).isEqualTo(Map.of("k", 0L));
  }

  @Test
  void commitAtARestartedNodeWaitsUntilTheEntryIsVisibleThereAgain() {
    KafkaCluster cluster = new KafkaCluster("received");
    sendAndSettle(cluster);
    cluster.node(0).restart();
    TestReply commit = cluster.commit(0, 0);
    assertThat(commit.arrived()).isFalse();
    cluster.run(SETTLE_TIME);
    assertThat(commit.isOk()).isTrue();
    assertThat(offsetsIn(cluster.listCommittedOffsets(0))).isEqualTo(Map.of("k", 0L));
  }
}

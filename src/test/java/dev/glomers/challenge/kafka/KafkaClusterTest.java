package dev.glomers.challenge.kafka;

import static dev.glomers.challenge.kafka.KafkaCluster.LATENCY;
import static dev.glomers.challenge.kafka.KafkaCluster.SETTLED;
import static dev.glomers.challenge.kafka.KafkaCluster.listed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.kafka.MergedLogs.Entry;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When the nodes of a star, of which the first is the hub, show what one of them was told. */
class KafkaClusterTest {
  private record PollOk(Map<String, List<Entry>> msgs) {}

  private static int shown(KafkaCluster cluster) {
    return cluster
        .request(0, "{'type':'poll','offsets':{'k':0}}")
        .body(PollOk.class)
        .msgs()
        .getOrDefault("k", List.of())
        .size();
  }

  private static Map<String, Long> committed(KafkaCluster cluster, int node) {
    return listed(cluster.list(node));
  }

  @Test
  void anEntryIsShownOnceAllHaveItAndNotTogetherWithOneThatTheyHaveLater() {
    KafkaCluster cluster = new KafkaCluster("received");
    cluster.send();
    cluster.run(LATENCY.dividedBy(2));
    cluster.send();
    assertThat(shown(cluster)).isZero();
    while (shown(cluster) == 0) {
      cluster.run(Duration.ofMillis(1));
    }
    assertThat(shown(cluster)).isEqualTo(1);
    cluster.run(SETTLED);
    assertThat(shown(cluster)).isEqualTo(2);
  }

  @Test
  void noSendWaitsThoughOffsetsAreReservedInSmallBlocks() {
    KafkaCluster cluster = new KafkaCluster("received");
    for (int number = 0; number < 20; number++) {
      assertThat(cluster.send().isOk()).isTrue();
      cluster.run(SETTLED);
    }
  }

  @Test
  void aCommitIsListedHereOnceItIsAcknowledgedAndByAnotherAsSoonAsItComes() {
    KafkaCluster cluster = new KafkaCluster("received");
    cluster.send();
    cluster.run(SETTLED);
    assertThat(cluster.commit(0, 0).isOk()).isTrue();
    assertThat(committed(cluster, 0)).isEqualTo(Map.of("k", 0L));
    cluster.run(LATENCY);
    assertThat(committed(cluster, 1)).isEqualTo(Map.of("k", 0L));
  }

  @Test
  void aRepeatedCommitIsAcknowledgedTogetherWithTheFirst() {
    KafkaCluster cluster = new KafkaCluster("replicated");
    cluster.send();
    cluster.run(SETTLED);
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
  void aCommitOfAnEntryThatIsNotShownYetWaitsUntilItIs() {
    KafkaCluster cluster = new KafkaCluster("received");
    cluster.send();
    TestReply commit = cluster.commit(0, 0);
    while (shown(cluster) == 0) {
      assertThat(commit.arrived()).isFalse();
      assertThat(committed(cluster, 0)).isEmpty();
      cluster.run(Duration.ofMillis(1));
    }
    cluster.run(Kafka.PAUSE);
    assertThat(commit.isOk()).isTrue();
    assertThat(committed(cluster, 0)).isEqualTo(Map.of("k", 0L));
  }

  @Test
  void aCommitBeyondTheEndHidesNothingThatComesLater() {
    KafkaCluster cluster = new KafkaCluster("received");
    assertThat(cluster.commit(1, 999).isOk()).isTrue();
    cluster.send();
    cluster.run(SETTLED);
    assertThat(committed(cluster, 0)).isEmpty();
    assertThat(shown(cluster)).isEqualTo(1);
  }

  @Test
  void ifAllAreToHaveWhatIsAcknowledgedACommitIsListedOnlyOnceAllHaveIt() {
    KafkaCluster cluster = new KafkaCluster("all");
    cluster.send();
    cluster.run(SETTLED);
    cluster.commit(0, 0);
    assertThat(committed(cluster, 0)).isEmpty();
    cluster.run(LATENCY);
    assertThat(committed(cluster, 1)).isEmpty();
    cluster.run(SETTLED);
    assertThat(committed(cluster, 1)).isEqualTo(Map.of("k", 0L));
  }
}

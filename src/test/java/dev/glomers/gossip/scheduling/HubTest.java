package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.BatchBuilder.batchFrom;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.gossip.GossipCluster;
import dev.glomers.gossip.GossipConfig;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.peers.RttEstimator;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests when the hub of a star sends its batches. The hub starts at 1000 ms, with an interval of
 * 100 ms and a guard of 20 ms.
 */
class HubTest {
  private final Hub hub =
      new Hub(
          "n1",
          Configs.withOverrides(GossipConfig.class, GossipCluster.config(Topology.STAR, 100)),
          ms(1000));

  private static Duration ms(long ms) {
    return Duration.ofMillis(ms);
  }

  private Duration sendTime(long deadline, long now) {
    return hub.sendTime(ms(deadline), ms(now));
  }

  @Test
  void idleHubSendsAtOnceAndThenWaitsOneInterval() {
    assertThat(sendTime(1150, 1050)).isEqualTo(ms(1000));
    hub.onFlush(ms(1050));
    assertThat(hub.timeToNextRound(ms(1050))).isEqualTo(ms(100));
    assertThat(sendTime(1160, 1060)).isEqualTo(ms(1150));
    assertThat(hub.timeToNextRound(ms(1060))).isEqualTo(ms(90));
  }

  @Test
  void itemWaitsForNextRoundUnlessThatOverrunsItsDeadlineByMoreThanFourGuards() {
    hub.onFlush(ms(1050));
    assertThat(sendTime(1070, 1060)).isEqualTo(ms(1150));
    assertThat(sendTime(1069, 1060)).isEqualTo(ms(1069));
  }

  @Test
  void longIntervalIsShortenedOnceAfterLeafFirstResponds() {
    Hub slow =
        new Hub(
            "n1",
            Configs.withOverrides(GossipConfig.class, GossipCluster.config(Topology.STAR, 2000)),
            ms(0));
    Peer leaf =
        new Peer(
            "n2", new Replica(new Incarnations("n1.1"), () -> false), RttEstimator.newEstimate());
    Batch response = batchFrom("n2.1").hub("n1").at(1).echo(1).build();
    slow.onBatch(leaf, response);
    slow.onFlush(ms(2000));
    assertThat(slow.timeToNextRound(ms(2000))).isEqualTo(ms(1500));
    slow.onBatch(leaf, response);
    slow.onFlush(ms(3500));
    assertThat(slow.timeToNextRound(ms(3500))).isEqualTo(ms(2000));
  }

  @Test
  void extraBatchBetweenRoundsDoesNotMoveNextRound() {
    hub.onFlush(ms(1050));
    hub.onFlush(ms(1149));
    assertThat(hub.timeToNextRound(ms(1149))).isEqualTo(ms(1));
    hub.onFlush(ms(1150));
    assertThat(hub.timeToNextRound(ms(1150))).isEqualTo(ms(100));
  }
}

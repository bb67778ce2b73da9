package dev.glomers.gossip.scheduling;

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
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a hub sends that began at 1000 ms, whose interval is 100 ms, and whose guard is 20 ms. */
class HubTest {
  private final Hub hub =
      new Hub(
          "n1",
          Configs.with(GossipConfig.class, GossipCluster.config(Topology.STAR, 100)),
          ms(1000));

  private static Duration ms(long ms) {
    return Duration.ofMillis(ms);
  }

  private Duration due(long deadline, long now) {
    return hub.sendTime(ms(deadline), ms(now));
  }

  @Test
  void theFirstItemIsSentAtOnceAndTheNextAfterAnInterval() {
    assertThat(due(1150, 1050)).isEqualTo(ms(1000));
    hub.onFlush(ms(1050));
    assertThat(hub.timeToNextRound(ms(1050))).isEqualTo(ms(100));
    assertThat(due(1160, 1060)).isEqualTo(ms(1150));
    assertThat(hub.timeToNextRound(ms(1060))).isEqualTo(ms(90));
  }

  @Test
  void whatIsLateByLessThanFourGuardsWaitsForTheInterval() {
    hub.onFlush(ms(1050));
    assertThat(due(1070, 1060)).isEqualTo(ms(1150));
    assertThat(due(1069, 1060)).isEqualTo(ms(1069));
  }

  @Test
  void aLongIntervalIsShorterOnceAfterALeafHasGuessedItsRoundTrip() {
    Hub slow =
        new Hub(
            "n1",
            Configs.with(GossipConfig.class, GossipCluster.config(Topology.STAR, 2000)),
            ms(0));
    Peer leaf =
        new Peer(
            "n2", new Replica(new Incarnations("n1.1"), () -> false), RttEstimator.roundTrip());
    Batch answer = new Batch("n2.1", "n1", "n1.1", 0, 0, 1, 1, 0, 0, 0, List.of());
    slow.onBatch(leaf, answer, ms(1500));
    slow.onFlush(ms(2000));
    assertThat(slow.timeToNextRound(ms(2000))).isEqualTo(ms(1500));
    slow.onBatch(leaf, answer, ms(3480));
    slow.onFlush(ms(3500));
    assertThat(slow.timeToNextRound(ms(3500))).isEqualTo(ms(2000));
  }

  @Test
  void whatIsSentBetweenLeavesTheRhythmAsItIs() {
    hub.onFlush(ms(1050));
    hub.onFlush(ms(1149));
    assertThat(hub.timeToNextRound(ms(1149))).isEqualTo(ms(1));
    hub.onFlush(ms(1150));
    assertThat(hub.timeToNextRound(ms(1150))).isEqualTo(ms(100));
  }
}

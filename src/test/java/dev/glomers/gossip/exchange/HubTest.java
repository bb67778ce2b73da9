package dev.glomers.gossip.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.gossip.GossipCluster;
import dev.glomers.gossip.GossipConfig;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.logs.Lives;
import dev.glomers.gossip.logs.Logs;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.peers.Timing;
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
    return hub.due(ms(deadline), ms(now));
  }

  @Test
  void theFirstItemIsSentAtOnceAndTheNextAfterAnInterval() {
    assertThat(due(1150, 1050)).isEqualTo(ms(1000));
    hub.flushed(ms(1050));
    assertThat(hub.next(ms(1050))).isEqualTo(ms(100));
    assertThat(due(1160, 1060)).isEqualTo(ms(1150));
    assertThat(hub.next(ms(1060))).isEqualTo(ms(90));
  }

  @Test
  void whatIsLateByLessThanFourGuardsWaitsForTheInterval() {
    hub.flushed(ms(1050));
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
    Peer leaf = new Peer("n2", new Logs(new Lives("n1.1"), () -> false), Timing.roundTrip());
    Batch answer = new Batch("n2.1", "n1", "n1.1", 0, 0, 1, 1, 0, 0, 0, List.of());
    slow.heard(leaf, answer, ms(1500));
    slow.flushed(ms(2000));
    assertThat(slow.next(ms(2000))).isEqualTo(ms(1500));
    slow.heard(leaf, answer, ms(3480));
    slow.flushed(ms(3500));
    assertThat(slow.next(ms(3500))).isEqualTo(ms(2000));
  }

  @Test
  void whatIsSentBetweenLeavesTheRhythmAsItIs() {
    hub.flushed(ms(1050));
    hub.flushed(ms(1149));
    assertThat(hub.next(ms(1149))).isEqualTo(ms(1));
    hub.flushed(ms(1150));
    assertThat(hub.next(ms(1150))).isEqualTo(ms(100));
  }
}

package dev.glomers.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the fate of the messages for a node that is down. Packets are numbered from 0. */
class OutageTest {
  private static final long NANOS_PER_MS = 1_000_000;

  private final Clock clock = new Clock();
  private final ActiveFaults faults = new ActiveFaults();
  private final Network network =
      new Network(
          clock, LatencyDistribution.of("constant", 100), faults, new RandomStreams(1), Trace.NONE);
  private final List<Long> received = new ArrayList<>();

  OutageTest() {
    start();
  }

  @AfterEach
  void noPacketVanishesOrIsLeftBehind() {
    assertThat(network.accountsForAllPackets()).isTrue();
    assertThat(network.inFlightCount()).isZero();
  }

  private void start() {
    network.connect("n0", packet -> received.add(packet.id()));
  }

  private void send(String src, int count, int byteCount) {
    for (int i = 0; i < count; i++) {
      network.send(src, "n0", new byte[byteCount]);
    }
  }

  private void runMillis(long millis) {
    clock.runUntil(clock.nowNanos() + millis * NANOS_PER_MS);
  }

  private void restartAndRedeliver() {
    start();
    network.inboxOf("n0").redeliverBacklog(packet -> false);
    runMillis(1000);
  }

  private static List<Long> ids(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  @Test
  void killedNodeGetsNewMessagesAtItsRestartAndTenOldOnesWithTheRedelivery() {
    network.inboxOf("n0").beginOutage(Outage.KILL);
    runMillis(2000);
    send("n1", 15, 1);
    runMillis(2000);
    start();
    send("c0", 1, 1);
    runMillis(2000);
    assertThat(received).containsExactly(15L);

    received.clear();
    network.inboxOf("n0").redeliverBacklog(packet -> false);
    runMillis(1);
    assertThat(received).isEqualTo(ids(0, 9));
    assertThat(faults.effectCounts()).containsEntry("dead: dropped", 5L);
  }

  @Test
  void firstMessageSoonAfterAKillIsLost() {
    network.inboxOf("n0").beginOutage(Outage.KILL);
    send("n1", 3, 1);
    restartAndRedeliver();
    assertThat(received).isEqualTo(ids(1, 2));
  }

  @Test
  void killLosesTheMessageThatTheReaderHoldsAndKeepsTenOfThoseInFlight() {
    send("n1", 15, 1);
    network.inboxOf("n0").beginOutage(Outage.KILL);
    restartAndRedeliver();
    assertThat(received).isEqualTo(ids(1, 10));
  }

  @Test
  void secondKillBeforeTheRedeliveryLosesTheBacklog() {
    send("n1", 3, 1);
    network.inboxOf("n0").beginOutage(Outage.KILL);
    start();
    network.inboxOf("n0").beginOutage(Outage.KILL);
    restartAndRedeliver();
    assertThat(received).isEmpty();
  }

  @Test
  void disconnectionLosesEveryMessage() {
    send("n1", 3, 1);
    network.inboxOf("n0").beginOutage(Outage.DISCONNECTION);
    runMillis(2000);
    send("n1", 3, 1);
    restartAndRedeliver();
    assertThat(received).isEmpty();
  }

  @Test
  void pausedNodeLosesNothingWhileItsQueueDrainsIntoThePipe() {
    network.inboxOf("n0").beginOutage(Outage.PAUSE);
    for (int i = 0; i < 50; i++) {
      send("n1", 1, 100);
      runMillis(101);
    }
    assertThat(received).isEqualTo(ids(0, 49));
  }

  @Test
  void pausedNodeLosesMessagesWhileTenWaitForTheirLatency() {
    network.inboxOf("n0").beginOutage(Outage.PAUSE);
    send("n1", 15, 1);
    runMillis(1000);
    assertThat(received).isEqualTo(ids(0, 10));
    assertThat(faults.effectCounts()).containsEntry("pause: dropped", 4L);
  }

  @Test
  void fullPipeKeepsTenMessagesInTheQueueUntilThePauseEnds() {
    network.inboxOf("n0").beginOutage(Outage.PAUSE);
    send("c0", 1, 64 * 1024);
    runMillis(1);
    send("c0", 15, 1);
    runMillis(1000);
    assertThat(received).containsExactly(0L);

    network.inboxOf("n0").endOutage();
    send("c0", 1, 1);
    runMillis(1);
    assertThat(received).hasSize(12).endsWith(10L, 16L);
  }
}

package dev.glomers.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NetworkTest {
  private static final long NANOS_PER_MS = 1_000_000;

  private final Clock clock = new Clock();
  private final ActiveFaults faults = new ActiveFaults();
  private final Network network =
      new Network(
          clock, LatencyDistribution.of("constant", 100), faults, new RandomStreams(1), Trace.NONE);
  private final List<String> arrivals = new ArrayList<>();

  NetworkTest() {
    List.of("n0", "n1", "c0", "seq-kv").forEach(this::connect);
  }

  private void connect(String id) {
    network.connect(
        id,
        packet ->
            arrivals.add(
                packet.src() + " -> " + packet.dest() + " at " + clock.nowNanos() / NANOS_PER_MS));
  }

  private void send(int atMillis, String src, String dest) {
    clock.runUntil(atMillis * NANOS_PER_MS);
    byte[] line = "{}".getBytes(StandardCharsets.UTF_8);
    network.send(src, dest, line);
  }

  /** Runs the first second, and asserts that exactly these messages arrived, in this order. */
  private void assertArrivals(String... expected) {
    clock.runUntil(1000 * NANOS_PER_MS);
    assertThat(arrivals).containsExactly(expected);
  }

  @Test
  void messageBetweenNodesArrivesAfterTheLatency() {
    send(0, "n0", "n1");
    assertArrivals("n0 -> n1 at 100");
  }

  @Test
  void messagesFromAndToClientsHaveNoLatency() {
    send(0, "c0", "n1");
    send(0, "n1", "c0");
    assertArrivals("c0 -> n1 at 0", "n1 -> c0 at 0");
  }

  @Test
  void clientRequestWaitsBehindAnEarlierMessageThatIsStillInFlight() {
    send(0, "n0", "n1");
    send(50, "c0", "n1");
    assertArrivals("n0 -> n1 at 100", "c0 -> n1 at 100");
  }

  @Test
  void queuedMessagesAreDeliveredInOrderOfTheirDueTimes() {
    send(0, "n0", "n1");
    send(50, "n0", "n1");
    send(60, "c0", "n1");
    assertArrivals("n0 -> n1 at 100", "c0 -> n1 at 100", "n0 -> n1 at 150");
  }

  @Test
  void newPartitionDropsQueuedMessagesButNotTheOneAtTheHeadOfTheInbox() {
    send(0, "n0", "n1");
    send(10, "n0", "n1");
    faults.partition("partition", Map.of("n1", Set.of("n0")));
    assertArrivals("n0 -> n1 at 100");
    assertThat(faults.effectCounts()).containsEntry("partition: dropped", 1L);
  }

  @Test
  void messageToADisconnectedNodeIsLost() {
    network.disconnect("n1");
    send(0, "n0", "n1");
    assertArrivals();
  }

  @Test
  void messageInFlightIsLostIfItsReceiverDisconnectsAndReconnects() {
    send(0, "n0", "n1");
    network.disconnect("n1");
    connect("n1");
    assertArrivals();
  }

  @Test
  void serverMessageCountExcludesClientMessagesButTotalCountIncludesThem() {
    send(0, "c0", "n0");
    send(0, "n0", "n1");
    send(0, "n0", "seq-kv");
    assertThat(network.messageCount()).isEqualTo(3);
    assertThat(network.serverMessageCount()).isEqualTo(2);
  }

  @Test
  void jitterKeepsTheOrderOfASenderOnAClockThatMovesBetweenReadings() {
    Random drift = new Random(1);
    Clock moving =
        new Clock() {
          @Override
          public long nowNanos() {
            waitUntil(super.nowNanos() + drift.nextInt(1000));
            return super.nowNanos();
          }
        };
    Network jittery =
        new Network(
            moving,
            LatencyDistribution.of("constant", 0),
            faults,
            new RandomStreams(1),
            Trace.NONE);
    jittery.setMaxJitterMillis(10);
    List<Packet> received = new ArrayList<>();
    List.of("n0", "n1").forEach(id -> jittery.connect(id, received::add));

    for (int message = 0; message < 100; message++) {
      jittery.send("n0", "n1", "{}".getBytes(StandardCharsets.UTF_8));
    }
    moving.runUntil(1000 * NANOS_PER_MS);

    assertThat(received).extracting(Packet::id).hasSize(100).isSorted();
  }
}

package dev.glomers.session.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the probe tells traffic that grows without bound from traffic that is only heavy. */
class StormProbeTest {
  record Topology() {}

  record TopologyOk() {}

  record Broadcast(long message) {}

  record BroadcastOk() {}

  record Read() {}

  record ReadOk(List<Long> messages) {}

  record Relay(int hopsLeft) {}

  /** Relays each broadcast to all peers for some hops, and then also sends from a timer. */
  private record Relayer(MessageBus bus, Scheduler scheduler, int hops, int messagesPerTick)
      implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(Topology.class, request -> new TopologyOk());
      on.request(Read.class, request -> new ReadOk(List.of()));
      Runnable tick =
          () -> IntStream.range(0, messagesPerTick).forEach(unused -> relay(cluster, 1));
      on.request(
          Broadcast.class,
          request -> {
            relay(cluster, hops);
            scheduler.after(
                Duration.ofMillis(500), () -> scheduler.every(Duration.ofMillis(1), tick));
            return new BroadcastOk();
          });
      on.message(Relay.class, (sender, message) -> relay(cluster, message.hopsLeft()));
    }

    private void relay(Cluster cluster, int hopsLeft) {
      if (hopsLeft > 0) {
        cluster.peers().forEach(peer -> bus.send(peer, new Relay(hopsLeft - 1)));
      }
    }
  }

  private static Optional<Run> probe(int hops, int messagesPerTick) {
    Simulation simulation =
        Simulation.of(
            Parts.find().get("3b").tests().get(0),
            node -> new Relayer(node.bus(), node.scheduler(), hops, messagesPerTick));
    return StormProbe.run(simulation, 1).findUnboundedGrowth(simulation);
  }

  @Test
  void messagesThatMultiplyAreAStorm() {
    assertThat(probe(/* hops= */ Integer.MAX_VALUE, /* messagesPerTick= */ 0)).isPresent();
  }

  @Test
  @Tag("long")
  void heavyTrafficOfTimersIsNoStormAlthoughOtherMessagesAreForwarded() {
    assertThat(probe(/* hops= */ 3, /* messagesPerTick= */ 10)).isEmpty();
  }
}

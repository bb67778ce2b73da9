package dev.glomers.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.MessageBus;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.StarBroadcast;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.NodeKind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DeterminismCheckTest {
  record Note(int value) {}

  @Test
  void sameSeedGivesTheSameTraceWithAllFaultsEnabled() {
    Simulation simulation =
        Simulation.of(
            Tests.of("broadcast", Fault.idsFor(NodeKind.JAVA).toArray(String[]::new)),
            StarBroadcast.nodes(0, 100));
    assertThat(DeterminismCheck.findDivergence(simulation, 1)).isEmpty();
  }

  @Test
  void differentSeedsGiveDifferentRuns() {
    Simulation simulation = Simulation.of(Tests.of("broadcast"), StarBroadcast.nodes(0, 100));
    assertThat(simulation.run(1).history().orElseThrow().operations().size())
        .isNotEqualTo(simulation.run(2).history().orElseThrow().operations().size());
  }

  @Test
  void stateThatIsSharedBetweenRunsIsDetectedAsADivergence() {
    AtomicInteger sharedCounter = new AtomicInteger();
    NodeFactory nodesWithSharedState =
        collaborators ->
            (cluster, on) ->
                collaborators
                    .scheduler()
                    .after(
                        Duration.ofSeconds(5),
                        () ->
                            sendNotes(
                                collaborators.bus(),
                                cluster.peers(),
                                sharedCounter.incrementAndGet()));
    Simulation simulation = Simulation.of(Tests.of("broadcast"), nodesWithSharedState);
    assertThat(DeterminismCheck.findDivergence(simulation, 1))
        .hasValueSatisfying(
            divergence ->
                assertThat(divergence)
                    .isInstanceOfSatisfying(
                        DeterminismCheck.DifferentEvent.class,
                        event -> assertThat(event.traceLine()).contains("\"type\":\"note\"")));
  }

  private static void sendNotes(MessageBus bus, List<String> peers, int value) {
    peers.forEach(peer -> bus.send(peer, new Note(value)));
  }
}

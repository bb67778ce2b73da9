package dev.glomers.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that endless runs end, and that a large but finite burst ends no run. */
@Tag("long")
class StormGuardTest {
  record Echo(String echo) {}

  record EchoOk(String echo) {}

  record Pass() {}

  /** Passes every message on to all peers. */
  private record Flood(MessageBus bus) implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      Runnable pass = () -> cluster.peers().forEach(peer -> bus.send(peer, new Pass()));
      on.message(Pass.class, (sender, message) -> pass.run());
      on.request(
          Echo.class,
          request -> {
            pass.run();
            return new EchoOk(request.echo());
          });
    }
  }

  private static String stormOf(int nodeCount, int latencyMillis) {
    OfficialTest test = OfficialTest.of("echo").nodeCount(nodeCount).latency(latencyMillis).build();
    Run run = Simulation.of(test, node -> new Flood(node.bus())).run(1);
    assertThat(run.gravestAnomaly().kind()).isEqualTo("storm");
    return run.gravestAnomaly().evidence().description();
  }

  /** Creates nodes that answer a request, and then run a chain of timers without any delay. */
  private static TestCluster<Challenge> spinningCluster(int nodeCount, int timersPerRequest) {
    return new TestCluster<>(
        nodeCount,
        node ->
            (cluster, on) ->
                on.request(
                    Echo.class,
                    request -> {
                      spin(node.scheduler(), timersPerRequest);
                      return new EchoOk(request.echo());
                    }));
  }

  private static void spin(Scheduler scheduler, int timers) {
    if (timers > 0) {
      scheduler.after(Duration.ZERO, () -> spin(scheduler, timers - 1));
    }
  }

  @Test
  void aMessageThatCirculatesWithoutLatencyIsAStorm() {
    assertThat(stormOf(2, 0)).contains("in one instant", "the message \"pass\"");
  }

  @Test
  void messagesThatMultiplyAreAStormAlthoughTimePasses() {
    assertThat(stormOf(25, 100)).contains("piled up");
  }

  @Test
  void aLoopOfTimersEndsTheRunOfATestCluster() {
    var cluster = spinningCluster(1, 2_000_000);
    cluster.request(0, new Echo("a"));

    assertThatThrownBy(() -> cluster.run(Duration.ofSeconds(1)))
        .hasMessageContaining("a timer of n0");
  }

  @Test
  void aBurstMayHaveTwoEventsForEachOperationAndLink() {
    var cluster = spinningCluster(25, 2 * 25 * 24);
    for (int i = 0; i < 1000; i++) {
      cluster.request(0, new Echo("a"));
    }
    cluster.run(Duration.ofSeconds(1));

    assertThat(cluster.request(0, new Echo("a")).isOk()).isTrue();
  }
}

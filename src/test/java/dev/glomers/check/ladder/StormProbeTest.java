package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.EnginePool;
import dev.glomers.guest.wasm.WasmPlatform;
import dev.glomers.history.Evidence;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Flooder;
import dev.glomers.simulation.Flooder.Broadcast;
import dev.glomers.simulation.Flooder.BroadcastOk;
import dev.glomers.simulation.Flooder.Read;
import dev.glomers.simulation.Flooder.ReadOk;
import dev.glomers.simulation.Flooder.Relay;
import dev.glomers.simulation.Flooder.Topology;
import dev.glomers.simulation.Flooder.TopologyOk;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.workload.evidence.FailedOperation.InEndlessLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the probe tells traffic that grows without bound from traffic that is only heavy. */
class StormProbeTest {
  record Tick() {}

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

  private static StormProbe probe(int hops, int messagesPerTick) {
    Simulation simulation =
        Simulation.of(
            Parts.find().get("3b").tests().get(0),
            node -> new Relayer(node.bus(), node.scheduler(), hops, messagesPerTick));
    return StormProbe.run(simulation, /* runsBeans= */ true, 1);
  }

  @Test
  void messagesThatMultiplyAreAStormWhoseRowsHaveNoReads() {
    StormProbe probe = probe(/* hops= */ Integer.MAX_VALUE, /* messagesPerTick= */ 0);
    Run storm = probe.findUnboundedGrowth().orElseThrow();

    assertThat(Explainer.explain(storm, probe.transcript, Figures.NONE).orElseThrow().rows())
        .anyMatch(row -> row.text().contains("broadcast"))
        .noneMatch(row -> row.text().contains("read"));
  }

  @Test
  @Tag("long")
  void heavyTrafficOfTimersIsNoStormAlthoughOtherMessagesAreForwarded() {
    assertThat(probe(/* hops= */ 3, /* messagesPerTick= */ 10).findUnboundedGrowth()).isEmpty();
  }

  /** Probes nodes that relay for some hops, beside timers that fire each millisecond in vain. */
  private static StormProbe probeWithIdleTimers(int hops, int timersPerNode) {
    Simulation simulation =
        Simulation.of(
            Parts.find().get("3b").tests().get(0),
            node ->
                (cluster, on) -> {
                  for (int timer = 0; timer < timersPerNode; timer++) {
                    node.scheduler().every(Duration.ofMillis(1), () -> {});
                  }
                  new Flooder(node.bus(), 4, hops, () -> {}).start(cluster, on);
                });
    return StormProbe.run(simulation, /* runsBeans= */ true, 1);
  }

  @Test
  void timersThatExceedEveryLimitAreNoStorm() {
    assertThat(probeWithIdleTimers(/* hops= */ 0, 100).findUnboundedGrowth()).isEmpty();
  }

  @Test
  @Tag("long")
  void timersThatOnlyFireOftenDoNotMultiply() {
    Simulation simulation =
        Simulation.of(
            Parts.find().get("3b").tests().get(0),
            node ->
                (cluster, on) -> {
                  node.scheduler().every(Duration.ofNanos(1000), () -> {});
                  new Flooder(node.bus(), 4, 0, () -> {}).start(cluster, on);
                });

    assertThat(StormProbe.findMultiplyingTimers(simulation, 1)).isEmpty();
  }

  @Test
  @Tag("long")
  void timersBesideFiniteForwardingAreNoStorm() {
    assertThat(probeWithIdleTimers(/* hops= */ 4, 12).findUnboundedGrowth()).isEmpty();
  }

  @Test
  @Tag("long")
  void timersDoNotHideMessagesThatMultiply() {
    Optional<Run> storm = probeWithIdleTimers(Integer.MAX_VALUE, 20).findUnboundedGrowth();

    assertThat(storm.orElseThrow().gravestAnomaly().evidence().messageIds()).hasSizeGreaterThan(3);
  }

  @Test
  @Tag("long")
  void stormBesideTimersHasItsSendingLine() {
    StormProbe probe = probeWithIdleTimers(Integer.MAX_VALUE, 4);

    Evidence loop = probe.findUnboundedGrowth().orElseThrow().gravestAnomaly().evidence();

    assertThat(loop.messageIds())
        .map(id -> probe.transcript.messages().get(id.intValue()))
        .filteredOn(RecordedMessage::isBetweenServers)
        .flatMap(message -> message.origin().stack())
        .anyMatch(line -> line.path().endsWith("Flooder.java"));
  }

  @Test
  @Tag("long")
  void noticeOfHeavyTrafficSuggestsNoLoopThatTheProbesHaveRuledOut() {
    FactoryNodes nodes =
        new FactoryNodes(node -> new Relayer(node.bus(), node.scheduler(), 0, 100));
    TestSpec spec = TestSpec.of("3b").build();

    try (TrialRunner runner = new TrialRunner(spec, Parts.find().get("3b"), nodes)) {
      assertThatThrownBy(() -> runner.run(runner.ladder().tiny(), Trace.NONE))
          .isInstanceOfSatisfying(
              CannotSimulateException.class,
              notice ->
                  assertThat(notice.reason())
                      .contains("messages or timers")
                      .doesNotContain("forwarded"));
    }
  }

  @ParameterizedTest
  @CsvSource({"3b, true, true", "3b, false, false", "3c, true, false"})
  void timeoutIsBlamedOnAKnownLoopOnlyWithoutFaults(
      String part, boolean hasKnownLoop, boolean isBlamed) {
    OfficialTest test = Parts.find().get(part).tests().get(0).but().timeLimit(1).build();
    Simulation silent =
        Simulation.of(
            test,
            node ->
                (cluster, on) -> {
                  on.request(Topology.class, request -> new TopologyOk());
                  on.request(Read.class, request -> new ReadOk(List.of()));
                  on.request(Broadcast.class, request -> new CompletableFuture<BroadcastOk>());
                });

    Run run = (hasKnownLoop ? silent.knowingOfLoop() : silent).run(1);

    assertThat(run.anomalies().stream().anyMatch(each -> each.evidence() instanceof InEndlessLoop))
        .isEqualTo(isBlamed);
  }

  /** Starts another repeating timer whenever a timer fires. */
  private static void multiply(Scheduler scheduler, Duration interval, Runnable task) {
    task.run();
    scheduler.every(interval, () -> multiply(scheduler, interval, task));
  }

  @Tag("long")
  @ParameterizedTest(name = "every {0} ms, sending: {1}")
  @CsvSource({"500, false", "100, true"})
  void checkFailsTimersThatMultiply(int millis, boolean sends, @TempDir Path directory)
      throws IOException {
    FactoryNodes nodes =
        new FactoryNodes(
            node ->
                (cluster, on) -> {
                  new Flooder(node.bus(), 4, 0, () -> {}).start(cluster, on);
                  on.message(Tick.class, (sender, tick) -> {});
                  List<String> receivers = sends ? cluster.peers() : List.of();
                  multiply(
                      node.scheduler(),
                      Duration.ofMillis(millis),
                      () -> receivers.forEach(peer -> node.bus().send(peer, new Tick())));
                });

    assertThat(nodes.explainedAnomaly("3b", directory).kind()).isEqualTo("storm");
  }

  @ParameterizedTest(name = "part {0}, fan-out {1}")
  @CsvSource({"3b, 4", "3d, 1"})
  void checkFindsEndlessForwardingWithFewMessages(String part, int fanOut, @TempDir Path directory)
      throws IOException {
    AtomicInteger sent = new AtomicInteger();
    FactoryNodes nodes =
        new FactoryNodes(node -> new Flooder(node.bus(), fanOut, sent::incrementAndGet));

    assertThat(nodes.explainedAnomaly(part, directory).kind()).isEqualTo("storm");
    assertThat(sent).hasValueLessThan(50_000);
  }

  @ParameterizedTest(name = "{0} hops")
  @CsvSource({"0, starting", "2147483647, testing whether a flood of messages ends"})
  void progressNamesTheProbeOnlyIfTheNodesFlood(int hops, String activity) {
    FactoryNodes nodes = new FactoryNodes(node -> new Flooder(node.bus(), 1, hops, () -> {}));
    TestSpec spec = TestSpec.of("3b").build();

    try (TrialRunner runner = new TrialRunner(spec, Parts.find().get("3b"), nodes)) {
      runner.findEarlyStorm();

      assertThat(runner.progress().position().text()).isEqualTo(activity);
    }
  }

  @Test
  void stormOfRustNeedsNoNativeRun() {
    UserProgram program = new UserProgram(Path.of("node"), UserProgram.Kind.CARGO, null, List.of());
    TestSpec spec = TestSpec.of("3b").program(program).build();
    FactoryNodes nodes = new FactoryNodes(node -> new Flooder(node.bus(), 1, () -> {}));

    try (TrialRunner runner = new TrialRunner(spec, Parts.find().get("3b"), nodes)) {
      Trial.Outcome storm = runner.findEarlyStorm().orElseThrow();

      assertThat(PlatformDoubt.about(storm, runner)).isEmpty();
    }
  }

  @Tag("long")
  @ParameterizedTest(name = "{0} with {1} nodes")
  @CsvSource({"storm, 5", "storm, 25", "queued-storm, 5", "queued-storm, 25"})
  @Requires({Tool.GO, Tool.NODE})
  void stormOfAModuleHasItsSendingLine(String behavior, int nodeCount) throws IOException {
    try (EnginePool engines = GoNodes.engines(behavior)) {
      OfficialTest test = OfficialTest.of("echo").nodeCount(nodeCount).build();
      Simulation simulation = Simulation.of(test, new WasmPlatform(engines));
      StormProbe probe = StormProbe.run(simulation, /* runsBeans= */ false, 1);

      Evidence loop = probe.findUnboundedGrowth().orElseThrow().gravestAnomaly().evidence();

      assertThat(loop.messageIds())
          .flatMap(id -> probe.transcript.messages().get(id.intValue()).origin().stack())
          .anyMatch(line -> line.path().endsWith("limits.go"));
    }
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void searchForProgramsSurvivesAStormInTheSimulator() throws IOException {
    Part part = Parts.find().get("1").with(Map.of("glomers.part.node-count", "5"));
    PartTester tester = LadderClimb.tester(new FindingFiles(Optional.empty()), Duration.ZERO);
    try (EnginePool engines = GoNodes.engines("storm")) {
      NodesUnderTest.Simulated nodes =
          (unused, test) -> Simulation.of(test, new WasmPlatform(engines));

      assertThat(tester.probe(nodes, List.of(part)).answered()).containsExactly(part);
    }
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void hugeWaveOfAModuleEndsTheRunBeforeTheModulesOwnLimit() throws IOException {
    try (EnginePool engines = GoNodes.engines("storm")) {
      OfficialTest test = OfficialTest.of("echo").nodeCount(25).latency(100).rate(1).build();
      Simulation simulation = Simulation.of(test, new WasmPlatform(engines));

      assertThat(simulation.limitingEventsPerSecond(30_000).run(1))
          .matches(StormProbe::endedInStorm);
    }
  }
}

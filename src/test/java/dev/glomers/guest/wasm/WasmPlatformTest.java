package dev.glomers.guest.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.engine.NodeJs;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.network.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@link GoNodes} in the simulator, without the command line. */
@Requires({Tool.GO, Tool.NODE})
class WasmPlatformTest {
  private static final int SEEDS = 5;

  /** The seeds that expose a race differ between versions of Go, so the tests try this many. */
  private static final int SEEDS_FOR_RACES = 40;

  private static final OfficialTest ECHO = Tests.of("echo", 1, 10, 1, 0);

  private static final OfficialTest MANY_FAULTS =
      broadcast("partition,loss,duplication,reordering,kill,pause,clock");

  /** One node whose many clients keep several of its handlers running at once. */
  private static final OfficialTest CONCURRENT_BROADCASTS =
      Tests.of("broadcast", 1, 200, 1, 0).but().concurrency("10").build();

  private static final OfficialTest PREEMPTED_BROADCASTS =
      CONCURRENT_BROADCASTS.but().nemesis(List.of("preemption")).nemesisInterval(100).build();

  private static final OfficialTest INTERLEAVED_IDS =
      Tests.of("unique-ids", 1, 200, 1, 0, "interleaving")
          .but()
          .concurrency("2")
          .nemesisInterval(86_400)
          .build();

  /** Starting an engine takes longer than most of these tests, so they share their engines. */
  private static final Map<List<String>, EnginePool> POOLS = new HashMap<>();

  @AfterAll
  static void closeEngines() {
    POOLS.values().forEach(EnginePool::close);
    POOLS.clear();
  }

  private static EnginePool shared(String... arguments) throws IOException {
    EnginePool pool = POOLS.get(List.of(arguments));
    if (pool == null) {
      pool = GoNodes.engines(arguments);
      POOLS.put(List.of(arguments), pool);
    }
    return pool;
  }

  private static OfficialTest broadcast(String faults) {
    return Tests.of("broadcast", 2, 10, 2, 10, faults).but().nemesisInterval(0.3).build();
  }

  private static Simulation simulation(OfficialTest test, EnginePool engines) {
    return Simulation.of(test, new WasmPlatform(engines)).recovering(Duration.ofSeconds(5));
  }

  /** Returns a lazy stream, so that a search for one run stops at the first match. */
  private static Stream<Run> sweep(OfficialTest test, String behavior) throws IOException {
    return LongStream.range(0, SEEDS).mapToObj(simulation(test, shared(behavior))::run);
  }

  /** Returns a lazy stream of the runs whose anomalies mention a symptom. */
  private static Stream<Run> failures(Simulation simulation, String symptom) {
    return LongStream.range(0, SEEDS_FOR_RACES)
        .mapToObj(simulation::run)
        .filter(run -> run.anomalies().toString().contains(symptom));
  }

  /** Returns the lines that the nodes write to stderr in the runs of {@link #sweep}. */
  private static List<String> logOfSweep(OfficialTest test, String... arguments)
      throws IOException {
    return logOfSweep(simulation(test, shared(arguments)));
  }

  private static List<String> logOfSweep(Simulation simulation) {
    List<String> log = new ArrayList<>();
    Trace logger =
        new Trace() {
          @Override
          public void logged(long timeNanos, String node, String line) {
            log.add(line);
          }
        };
    LongStream.range(0, SEEDS).forEach(seed -> simulation.run(seed, logger));
    return log;
  }

  private static List<String> trace(OfficialTest test, EnginePool engines, long seed) {
    List<String> lines = new ArrayList<>();
    simulation(test, engines).run(seed, new JsonLinesTrace(lines::add));
    return lines;
  }

  @Test
  void reusedEngineRepeatsTheTraceOfASeed() throws IOException {
    assertThat(trace(MANY_FAULTS, shared("broadcast"), 1))
        .anyMatch(line -> line.contains("read_ok"))
        .isEqualTo(trace(MANY_FAULTS, shared("broadcast"), 1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"none", "partition,loss", "kill", "pause", "clock", "preemption", "interleaving"})
  @Tag("long")
  void reusedEngineGivesTheSameTraceAsANewOne(String faults) throws IOException {
    trace(broadcast(faults), shared("broadcast"), 2);
    try (EnginePool unused = GoNodes.engines("broadcast")) {
      assertThat(trace(broadcast(faults), shared("broadcast"), 1))
          .isEqualTo(trace(broadcast(faults), unused, 1));
    }
  }

  /** Node.js 22 and earlier cannot switch stacks. Hiding that feature imitates those versions. */
  @Test
  @Tag("long")
  void engineWithAThreadForEachNodeGivesTheSameTrace(@TempDir Path directory) throws IOException {
    List<String> expected = trace(MANY_FAULTS, shared("broadcast"), 1);
    Files.writeString(directory.resolve("old.cjs"), "delete WebAssembly.Suspending;");
    String script = "#!/bin/sh\nexec node --require \"${0%/*}/old.cjs\" \"$@\"\n";
    Path wrapper = Files.writeString(directory.resolve("old-node"), script);
    assertThat(wrapper.toFile().setExecutable(true)).isTrue();
    NodeJs old = new NodeJs(wrapper.toString(), 22, List.of());
    try (EnginePool engines = new EnginePool(old, GoNodes.module(), List.of("broadcast"))) {
      assertThat(trace(MANY_FAULTS, engines, 1)).isEqualTo(expected);
    }
  }

  @Test
  void eachSeedAndNodeHasItsOwnRandomNumbers() throws IOException {
    assertThat(logOfSweep(ECHO.but().nodeCount(2).build(), "reporting-echo"))
        .filteredOn(line -> line.contains("random="))
        .map(line -> line.substring(line.indexOf("random=")))
        .hasSize(2 * SEEDS)
        .doesNotHaveDuplicates();
  }

  @Test
  @Tag("long")
  void nodeUsuallyRepliesAtOnceButSometimesStalls() throws IOException {
    Run run = simulation(ECHO.but().rate(500).build(), shared("reporting-echo")).run(1);
    List<Long> latencyNanos =
        run.history().orElseThrow().operations().stream()
            .map(op -> op.completedAtNanos() - op.invokedAtNanos())
            .sorted()
            .toList();
    assertThat(latencyNanos.get(latencyNanos.size() / 2)).isLessThan(1_000_000);
    assertThat(latencyNanos).anyMatch(nanos -> nanos > 1_000_000);
  }

  @Test
  void variationChangesTheTraceOfASeed() throws IOException {
    List<String> varied = new ArrayList<>();
    Simulation.of(ECHO, new WasmPlatform(shared("reporting-echo"), 1))
        .run(1, new JsonLinesTrace(varied::add));
    List<String> plain = new ArrayList<>();
    Simulation.of(ECHO, new WasmPlatform(shared("reporting-echo")))
        .run(1, new JsonLinesTrace(plain::add));
    assertThat(varied).isNotEqualTo(plain);
  }

  @Test
  void correctNodeWithstandsPartitionsAndPreemption() throws IOException {
    assertThat(sweep(broadcast("partition,preemption"), "broadcast"))
        .allSatisfy(run -> assertThat(run.anomalies()).isEmpty())
        .anySatisfy(
            run ->
                assertThat(run.effects())
                    .containsKeys("partition: dropped", "preemption: preempted"));
  }

  @Test
  @Tag("long")
  void retryingBroadcastToleratesPartitionsAndPauses() throws IOException {
    assertThat(sweep(broadcast("partition,duplication,pause,clock"), "broadcast"))
        .allSatisfy(run -> assertThat(run.anomalies()).isEmpty())
        .anyMatch(run -> run.effects().containsKey("partition: dropped"));
  }

  @Test
  @Tag("long")
  void killErasesTheMemoryOfANode() throws IOException {
    Stream<Run> runs = sweep(broadcast("kill"), "broadcast");
    assertThat(runs.anyMatch(run -> Tests.anomalyKinds(run).contains("lost"))).isTrue();
  }

  @Test
  void nodeIsNotSilencedForAnsweringARedeliveredRequest() throws IOException {
    List<Intervention> restart =
        List.of(Intervention.parse("3 kill n0"), Intervention.parse("15 start n0"));
    List<String> lines = new ArrayList<>();
    Run run =
        simulation(Tests.of("echo", 1, 1, 16, 0), shared("echo"))
            .with(restart)
            .run(1, new JsonLinesTrace(lines::add));
    assertThat(run.anomalies()).isEmpty();
    assertThat(lines).anyMatch(line -> line.matches(".*\"dropped\".*\"src\":\"n0\".*"));
  }

  @Test
  @Tag("long")
  void filesSurviveAKill() throws IOException {
    List<Intervention> restarts =
        Stream.of("4 kill n0", "4.1 start n0", "14 kill n0", "14.1 start n0")
            .map(Intervention::parse)
            .toList();
    Simulation simulation =
        simulation(Tests.of("broadcast", 1, 4, 16, 0), shared("durable")).with(restarts);
    assertThat(simulation.run(1).anomalies()).isEmpty();
    assertThat(logOfSweep(simulation)).anyMatch(line -> line.contains("found 2 segments"));
  }

  @Test
  @Tag("long")
  void filesDoNotSurviveTheEndOfARun() throws IOException {
    assertThat(logOfSweep(broadcast("none").but().nodeCount(1).build(), "durable"))
        .hasSize(SEEDS)
        .allMatch(line -> line.contains("found 0 segments"));
  }

  @Test
  void wallClockJumpsOnlyUnderTheClockFault() throws IOException {
    assertThat(logOfSweep(ECHO, "reporting-echo")).noneMatch(line -> line.contains("has jumped"));
    assertThat(logOfSweep(ECHO.but().nemesis(List.of("clock")).build(), "reporting-echo"))
        .anyMatch(line -> line.contains("has jumped"));
  }

  @Test
  void nodeThatRepliesToInitLateIsValid() throws IOException {
    Run run = simulation(Tests.totallyAvailable(ECHO), shared("reporting-echo")).run(1);
    assertThat(run.anomalies()).isEmpty();
  }

  @Test
  @Tag("long")
  void deadlockIsAFailureOfTheNodeAndNoLimitOfTheSimulator() throws IOException {
    Run run = simulation(broadcast("none"), shared("deadlock")).run(1);
    assertThat(Tests.anomalyKinds(run)).contains("lost");
  }

  @Test
  @Tag("long")
  void endlessRetryLeavesItsClientUnanswered() throws IOException {
    Run run = simulation(ECHO, shared("endless-retry")).run(1);
    assertThat(Tests.anomalyKinds(run)).contains("unanswered");
  }

  @Test
  @Tag("long")
  void busyWaitThatEndsIsValid() throws IOException {
    assertThat(simulation(ECHO, shared("busy-wait")).run(1).anomalies()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "read-after-unlock, duplicate",
    "load-then-store, duplicate",
    "escaping-map, concurrent map"
  })
  void interleavingExposesARaceOfTwoClientsRepeatably(String behavior, String symptom)
      throws IOException {
    Simulation simulation = simulation(INTERLEAVED_IDS, shared(behavior));
    Run failed = failures(simulation, symptom).findFirst().orElseThrow();
    assertThat(simulation.run(failed.seed()).anomalies())
        .hasToString(failed.anomalies().toString());
  }

  @Test
  void explanationOfARaceShowsOnlyThePreemptionThatItNeeds() throws IOException {
    Simulation simulation = simulation(INTERLEAVED_IDS, shared("read-after-unlock"));

    assertThat(failures(simulation, "duplicate").limit(3))
        .map(failed -> preemptedLines(simulation, failed.seed()))
        .hasSize(3)
        .containsOnly(List.of("s.mu.Unlock()"));
  }

  /** The nodes count separately, so their IDs collide whatever their goroutines do. */
  @Test
  void explanationShowsNoPreemptionIfTheFailureNeedsNone() throws IOException {
    OfficialTest twoNodes = INTERLEAVED_IDS.but().nodeCount(2).concurrency("4").rate(50).build();
    Simulation simulation = simulation(twoNodes, shared("spinlock"));

    assertThat(simulation.run(1).effects()).containsKey("interleaving: preempted");
    assertThat(Explainer.explain(simulation, 1, Figures.NONE).orElseThrow().rows())
        .noneMatch(row -> row.text().contains("preempts"));
  }

  private static List<String> preemptedLines(Simulation simulation, long seed) {
    return Explainer.explain(simulation, seed, Figures.NONE).orElseThrow().rows().stream()
        .filter(row -> row.text().matches("n0 preempts c\\d+'s \\w+ and runs c\\d+'s \\w+"))
        .flatMap(row -> row.stack().stream().limit(1))
        .map(line -> SourceFiles.read(line).orElseThrow().strip())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"spinlock", "large-frame", "pending-request"})
  void correctNodeWithstandsInterleaving(String behavior) throws IOException {
    Run run = simulation(INTERLEAVED_IDS, shared(behavior)).run(1);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.effects()).containsKey("interleaving: preempted");
  }

  @Test
  void preemptionExposesAnUnguardedMapRepeatably() throws IOException {
    Simulation simulation = simulation(PREEMPTED_BROADCASTS, shared("unguarded-map"));
    Run failed = failures(simulation, "concurrent map").findFirst().orElseThrow();
    assertThat(simulation.run(failed.seed()).anomalies()).isEqualTo(failed.anomalies());

    // A reader of the map can be the preempted goroutine too, so only some failures show the write.
    Stream<String> lines =
        failures(simulation, "concurrent map")
            .flatMap(run -> preemptedLines(simulation, run.seed()).stream());
    assertThat(lines.filter(line -> line.contains("] = ")).findFirst()).isPresent();
  }

  @Test
  @Tag("long")
  void unguardedMapStaysHiddenWithoutPreemption() throws IOException {
    assertThat(sweep(CONCURRENT_BROADCASTS, "unguarded-map")).flatMap(Run::anomalies).isEmpty();
  }

  @Test
  @Tag("long")
  void guardedMapWithstandsPreemption() throws IOException {
    assertThat(sweep(PREEMPTED_BROADCASTS, "broadcast"))
        .allMatch(run -> run.effects().containsKey("preemption: preempted"))
        .flatMap(Run::anomalies)
        .isEmpty();
  }
}

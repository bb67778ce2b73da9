package dev.glomers.guest.rust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.guest.wasm.EnginePool;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.guest.wasm.WasmPlatform;
import dev.glomers.guest.wasm.engine.NodeJs;
import dev.glomers.history.Anomaly;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.evidence.SourceLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds the nodes in {@code src/test/rust}, and runs them in the simulator. */
@Requires({Tool.RUST, Tool.NODE_WITH_THREADS})
class CargoProjectTest {
  private static final Path THREADS = Path.of("src/test/rust/threads");
  private static final OfficialTest IDS =
      Tests.of("unique-ids", 2, 500, 1, 0).but().concurrency("8").build();
  private static final OfficialTest PREEMPTED_IDS =
      IDS.but().nemesis(List.of("preemption")).nemesisInterval(100).build();

  /** Keeps the builds out of the user's own cache. */
  @TempDir static Path cache;

  private static WasmModule threads;

  @BeforeAll
  static void build() throws IOException {
    threads = new CargoProject(THREADS, null, cache).buildModule();
  }

  private static Run run(WasmModule module, OfficialTest test, String bug, Transcript trace) {
    try (EnginePool engines = new EnginePool(NodeJs.find(), module, List.of(bug))) {
      return Simulation.of(test, new WasmPlatform(engines)).withOrigins().run(1, trace);
    }
  }

  private static Run run(OfficialTest test, String bug) {
    return run(threads, test, bug, new Transcript());
  }

  private static SourceLine lineThat(String comment) throws IOException {
    Path file = THREADS.resolve("src/main.rs").toRealPath();
    List<String> lines = Files.readAllLines(file);
    int index =
        IntStream.range(0, lines.size())
            .filter(each -> lines.get(each).endsWith("// " + comment))
            .findFirst()
            .orElseThrow();
    return new SourceLine(file.toString(), index + 1);
  }

  @Test
  void correctNodeIsValidUnderPreemption() {
    assertThat(run(PREEMPTED_IDS, "none").anomalies()).isEmpty();
  }

  @Test
  void interleavingFindsARaceOfTwoClientsAndSparesACorrectNode() {
    OfficialTest test =
        PREEMPTED_IDS.but().nodeCount(1).concurrency("2").nemesis(List.of("interleaving")).build();
    assertThat(run(test, "race").anomalies()).extracting(Anomaly::kind).contains("duplicate");
    assertThat(run(test, "none").anomalies()).isEmpty();
  }

  @Test
  void preemptionFindsARace() {
    assertThat(run(PREEMPTED_IDS, "race").anomalies())
        .extracting(Anomaly::kind)
        .contains("duplicate");
  }

  @ParameterizedTest
  @ValueSource(strings = {"preemption", "interleaving"})
  void raceIsExplainedByThePreemptionBetweenTwoLocks(String fault) throws IOException {
    OfficialTest test = PREEMPTED_IDS.but().nemesis(List.of(fault)).build();
    try (EnginePool engines = new EnginePool(NodeJs.find(), threads, List.of("race"))) {
      Simulation simulation = Simulation.of(test, new WasmPlatform(engines));

      assertThat(Explainer.explain(simulation, 1, Figures.NONE).orElseThrow().rows())
          .filteredOn(row -> row.text().contains(" preempts "))
          .singleElement()
          .satisfies(row -> assertThat(row.stack()).contains(lineThat("locks again")));
    }
  }

  @Test
  void messageCitesTheLineThatPrintedIt() throws IOException {
    Transcript transcript = new Transcript();
    run(threads, IDS, "none", transcript);
    SourceLine expected = lineThat("sends");
    assertThat(transcript.messages())
        .anySatisfy(message -> assertThat(message.origin().stack()).startsWith(expected));
  }

  @Test
  void blockedThreadCitesItsLock() throws IOException {
    Transcript transcript = new Transcript();
    run(threads, IDS.but().availability(Optional.of("total")).build(), "deadlock", transcript);
    assertThat(transcript.threadDumps().get("n0").stacks())
        .filteredOn(stack -> stack.activity() == Activity.WAITS_FOR_LOCK)
        .extracting(stack -> stack.origin().stack().get(0))
        .containsOnly(lineThat("waits"));
  }

  @Test
  void threadThatWaitsForStdoutIsShown() throws IOException {
    Transcript transcript = new Transcript();
    run(threads, IDS, "stdout-lock", transcript);

    assertThat(transcript.threadDumps().values())
        .flatMap(dump -> dump.stacks())
        .filteredOn(stack -> stack.activity() == ThreadDump.Activity.WAITS_FOR_LOCK)
        .flatMap(stack -> stack.origin().stack())
        .contains(lineThat("sends"));
  }

  @Test
  void busyLoopIsReportedWithItsLine() {
    assertThatThrownBy(() -> run(IDS, "spin")).hasMessageFindingMatch("::spin \\(main.rs:\\d+\\)");
  }

  @Test
  void panicOfTheMainThreadIsACrashAtItsLine() throws IOException {
    SourceLine expected = lineThat("panics");
    assertThat(run(IDS, "main-panic").anomalies().get(0).evidence())
        .isInstanceOfSatisfying(
            ProtocolViolation.Exited.class,
            exit -> assertThat(exit.sourceLines()).contains(expected));
  }

  @Test
  void panicOfAnotherThreadIsInDoubt() {
    Run run = run(IDS, "thread-panic");
    assertThat(run.doubt().orElseThrow()).contains("panicked in a thread or task");
    assertThat(run.gravestAnomaly().evidence())
        .isInstanceOfSatisfying(
            ProtocolViolation.Exited.class, exit -> assertThat(exit.sourceLines()).isNotEmpty());
  }

  @Test
  void failedAllocationNamesTheLimitOnMemory() {
    assertThatThrownBy(() -> run(IDS, "leak")).hasMessageContaining("ran out of memory");
  }

  @Test
  void endlessRecursionNamesTheStackAndTheFunction() {
    assertThatThrownBy(() -> run(IDS, "recursion")).hasMessageContainingAll("stack", "::recurse");
  }

  @Test
  void projectWithoutALockFileBuildsAndStaysUnchanged(@TempDir Path copy) throws IOException {
    copyWithoutLockFile(THREADS, copy);

    assertThat(new CargoProject(copy, null, cache).buildModule().sha256()).isNotEmpty();

    assertThat(copy.toFile().list()).containsExactlyInAnyOrder("Cargo.toml", "src");
  }

  /** This test downloads the newest tokio, so that a change of its sources is noticed. */
  @Test
  @Tag("long")
  void tokioRepliesDespiteItsTimerAndCatchesThePanicOfATask(@TempDir Path copy) throws Exception {
    copyWithoutLockFile(Path.of("src/test/rust/tokio"), copy);
    new ProcessBuilder("cargo", "generate-lockfile").directory(copy.toFile()).start().waitFor();
    WasmModule tokio = new CargoProject(copy, null, cache).buildModule();
    OfficialTest echo = Tests.of("echo", 1, 10, 1, 0);

    assertThat(run(tokio, echo, "none", new Transcript()).anomalies()).isEmpty();
    assertThat(run(tokio, echo, "task-panic", new Transcript()).doubt().orElseThrow())
        .startsWith("n0 panicked in a thread or task");
  }

  private static void copyWithoutLockFile(Path project, Path copy) throws IOException {
    Files.createDirectory(copy.resolve("src"));
    for (String file : List.of("Cargo.toml", "src/main.rs")) {
      Files.copy(project.resolve(file), copy.resolve(file));
    }
  }
}

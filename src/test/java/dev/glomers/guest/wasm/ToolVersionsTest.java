package dev.glomers.guest.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.GoToolchain;
import dev.glomers.guest.ToolVersions;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.engine.NodeJs;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Simulates the {@link GoNodes} with each pair of the {@link ToolVersions}. */
@Tag("long")
@Requires(Tool.VERSIONS)
class ToolVersionsTest {
  private static final Map<String, WasmModule> MODULES_BY_GO_VERSION = new HashMap<>();

  @AfterAll
  static void forgetModules() {
    MODULES_BY_GO_VERSION.clear();
  }

  static Stream<Arguments> versions() {
    return ToolVersions.ofGo().stream()
        .flatMap(go -> ToolVersions.ofNodeJs().stream().map(nodeJs -> Arguments.of(go, nodeJs)));
  }

  private static WasmModule module(String goVersion) throws IOException {
    WasmModule module = MODULES_BY_GO_VERSION.get(goVersion);
    if (module == null) {
      GoToolchain go = new GoToolchain(ToolVersions.go(goVersion));
      byte[] code = go.buildModule(GoNodes.SOURCE, List.of("build"), ".");
      assertThat(new WasmBinary(code).producerVersion("Go").orElseThrow())
          .startsWith("go" + goVersion);
      module = GoNodes.prepare(code, GoNodes.SOURCE);
      MODULES_BY_GO_VERSION.put(goVersion, module);
    }
    return module;
  }

  private static EnginePool engines(String goVersion, String nodeJsVersion, String behavior)
      throws IOException {
    WasmModule module = module(goVersion);
    NodeJs nodeJs = NodeJs.of(ToolVersions.nodeJs(nodeJsVersion).toString());
    assertThat(nodeJs.majorVersion()).hasToString(nodeJsVersion);
    // Other tests turn V8's optimizing compiler off, but the tuning options affect only that one.
    List<String> tuning = new ArrayList<>(nodeJs.tuning());
    tuning.remove("--liftoff-only");
    NodeJs asForUsers = new NodeJs(nodeJs.program(), nodeJs.majorVersion(), tuning);
    return new EnginePool(asForUsers, module, List.of(behavior));
  }

  /** Returns a test of one node whose handlers overlap, under a fault that never ends. */
  private static Simulation simulation(String workload, String fault, EnginePool engines) {
    OfficialTest test =
        Tests.of(workload, 1, 200, 1, 0, fault)
            .but()
            .concurrency("10")
            .nemesisInterval(86_400)
            .build();
    return Simulation.of(test, new WasmPlatform(engines)).recovering(Duration.ofSeconds(1));
  }

  /**
   * Searches the explanations of failed seeds for a switch at a line that contains some code. The
   * seeds that expose a race differ between versions of Go.
   */
  private static Optional<String> findPreemptedLine(Simulation simulation, String code) {
    return LongStream.range(0, 40)
        .mapToObj(seed -> Explainer.explain(simulation, seed, Figures.NONE))
        .flatMap(Optional::stream)
        .flatMap(explanation -> explanation.rows().stream())
        .filter(row -> row.text().startsWith("n0 preempts "))
        .flatMap(row -> row.stack().stream().limit(1))
        .map(line -> SourceFiles.read(line).orElseThrow().strip())
        .filter(line -> line.contains(code))
        .findFirst();
  }

  @ParameterizedTest(name = "Go {0}, Node.js {1}")
  @MethodSource("versions")
  void correctNodeWithstandsBothFaults(String go, String nodeJs) throws IOException {
    try (EnginePool engines = engines(go, nodeJs, "large-frame")) {
      for (String fault : List.of("interleaving", "preemption")) {
        Run run = simulation("unique-ids", fault, engines).run(1);

        assertThat(run.anomalies()).isEmpty();
        assertThat(run.effects()).containsKey(fault + ": preempted");
      }
    }
  }

  @ParameterizedTest(name = "Go {0}, Node.js {1}")
  @MethodSource("versions")
  void interleavingExposesARaceAtItsSourceLine(String go, String nodeJs) throws IOException {
    try (EnginePool engines = engines(go, nodeJs, "read-after-unlock")) {
      Simulation simulation = simulation("unique-ids", "interleaving", engines);

      assertThat(findPreemptedLine(simulation, "s.mu.Unlock()")).isPresent();
    }
  }

  @ParameterizedTest(name = "Go {0}, Node.js {1}")
  @MethodSource("versions")
  void preemptionExposesARaceAtItsSourceLine(String go, String nodeJs) throws IOException {
    try (EnginePool engines = engines(go, nodeJs, "unguarded-map")) {
      Simulation simulation = simulation("broadcast", "preemption", engines);

      assertThat(findPreemptedLine(simulation, "] = ")).isPresent();
    }
  }
}

package dev.glomers.guest.wasm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.ToolVersions;
import dev.glomers.guest.rust.RustModule;
import dev.glomers.guest.wasm.engine.Engine;
import dev.glomers.guest.wasm.engine.NodeJs;
import dev.glomers.guest.wasm.engine.Step;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the engine's threads with the guest in {@code src/test/wat/threads.wat}. */
@Requires({Tool.WAT2WASM, Tool.NODE_WITH_THREADS})
class ThreadsTest {
  private static final byte WHOLE_COUNT = 100;
  private static final byte GLOBAL_OF_MAIN = 7;
  private static final byte TIMED_OUT = 2;

  private static WasmModule module;
  private static Engine engine;

  @BeforeAll
  static void startEngine() throws IOException {
    Process assembler =
        new ProcessBuilder("wat2wasm", "--enable-threads", "--output=-", "src/test/wat/threads.wat")
            .redirectError(Redirect.INHERIT)
            .start();
    byte[] code = assembler.getInputStream().readAllBytes();
    module = WasmModule.of("threads.wasm", code, binary -> RustModule.prepare(binary, Path.of("")));
    engine = module.startEngine(NodeJs.find(), List.of());
  }

  @AfterAll
  static void closeEngine() {
    engine.close();
  }

  private static Step.Result step(String input, double preemption, long seed, long nanos)
      throws IOException {
    return engine.step(
        new Step.Request(
            0,
            1,
            preemption,
            false,
            Integer.MAX_VALUE,
            seed,
            nanos,
            1,
            Step.Mode.RUN,
            input.getBytes(UTF_8)));
  }

  private static Step.Result start(String command, double preemption, long seed)
      throws IOException {
    engine.beginRun();
    return step(command, preemption, seed, 1);
  }

  private static List<Byte> countsWithPreemption() throws IOException {
    List<Byte> counts = new ArrayList<>();
    for (long seed = 1; seed <= 10; seed++) {
      counts.add(start("c", 0.2, seed * 0x9e3779b9L).stdout()[0]);
    }
    return counts;
  }

  @Test
  void threadsShareTheMemoryButNotTheGlobals() throws IOException {
    assertThat(start("c", 0, 1).stdout()).containsExactly(WHOLE_COUNT, GLOBAL_OF_MAIN);
  }

  @Test
  void preemptionExposesALostUpdate() throws IOException {
    assertThat(countsWithPreemption()).anyMatch(count -> count < WHOLE_COUNT);
  }

  @Test
  void seedDeterminesTheInterleaving() throws IOException {
    List<Byte> counts = countsWithPreemption();
    assertThat(counts.stream().distinct()).hasSizeGreaterThan(1);
    assertThat(countsWithPreemption()).isEqualTo(counts);
  }

  @Test
  void spinningThreadLetsTheOthersRun() throws IOException {
    assertThat(start("s", 0, 1).stdout()).containsExactly(WHOLE_COUNT, GLOBAL_OF_MAIN);
  }

  @Test
  void waitEndsAtItsTimeoutOnTheVirtualClock() throws IOException {
    assertThat(start("w", 0, 1).timeoutNanos()).isEqualTo(5_000_000);
    assertThat(step("", 0, 1, 5_000_000).timeoutNanos()).isEqualTo(1);
    assertThat(step("", 0, 1, 5_000_001).stdout()).containsExactly(TIMED_OUT);
  }

  @Test
  void threadThatReadsStdinIsWokenByInput() throws IOException {
    assertThat(start("", 0, 1).outcome()).isEqualTo(Step.Outcome.POLLS_STDIN);
    assertThat(step("c", 0, 1, 2).outcome()).isEqualTo(Step.Outcome.EXITED);
  }

  @Test
  void trapOfAnotherThreadIsNotTheEndOfANativeProcess() throws IOException {
    Step.Result result = start("t", 0, 1);
    Observations observations = module.language().newObservations();
    observations.addReport(result.observations());
    assertThat(result.outcome()).isEqualTo(Step.Outcome.TRAPPED);
    assertThat(observations.wouldSurvivePanic()).isTrue();
  }

  /** Node.js 24 switches stacks only with an option, which later versions do not need. */
  @Test
  @Tag("long")
  @Requires(Tool.VERSIONS)
  void oldestNodeJsThatIsAcceptedRunsThreads() throws IOException {
    NodeJs oldest = NodeJs.of(ToolVersions.nodeJs("24").toString());
    Step.Request count =
        new Step.Request(0, 1, 0, false, 0, 1, 1, 1, Step.Mode.RUN, new byte[] {'c'});

    try (Engine oldEngine = module.startEngine(oldest, List.of())) {
      assertThat(oldEngine.step(count).stdout()).containsExactly(WHOLE_COUNT, GLOBAL_OF_MAIN);
    }
  }

  @Test
  void oldNodeJsIsRefused() {
    NodeJs old = new NodeJs("node", 22, List.of());
    assertThatThrownBy(() -> new EnginePool(old, module, List.of()))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("Node.js 24");
  }
}

package dev.glomers.guest.go.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.Instructions;
import dev.glomers.guest.wasm.binary.Opcodes;
import dev.glomers.guest.wasm.binary.TinyModules;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.binary.WasmFunction;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which edits are left out of a module whose version or runtime is unknown. */
@Requires(Tool.GO)
class GoEditsTest {
  private WasmBinary module;

  @BeforeEach
  void readModuleOfAFutureVersion() throws IOException {
    byte[] original = Files.readAllBytes(GoNodes.moduleFile());
    module = new WasmBinary(TinyModules.builtByGo("go1.999.0", original));
  }

  private void rewrite(String function) {
    module.function(function).orElseThrow().setInstructions(new byte[] {Opcodes.END});
  }

  private byte[] instructionsOf(String function) {
    return module.function(function).orElseThrow().instructions();
  }

  @Test
  void futureVersionWithTheKnownRuntimeGetsEveryEdit() {
    GoEdits edits = GoEdits.applyTo(module);

    assertThat(edits.preemptionObstacle()).isEmpty();
    assertThat(edits.mayHaveFixedProcessId()).isFalse();
    assertThat(edits.observationObstacle()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"runtime.morestack", "runtime.newstack", "runtime.main"})
  void changedRuntimeRulesOutPreemption(String function) {
    rewrite(function);

    assertThat(GoEdits.applyTo(module).preemptionObstacle().orElseThrow())
        .contains("runtime of go1.999.0");
  }

  @Test
  void oneStackCheckOfAnUnknownShapeRulesOutPreemption() {
    WasmFunction function = module.function("main.__sequence_.nextInLargeFrame").orElseThrow();
    GoStackCheck check = GoStackCheck.find(function).orElseThrow();
    int lastByte = check.position() + check.length() - 1;
    function.replace(lastByte, 1, new ByteOutput().bytes(Opcodes.I32_GE_U));

    assertThat(GoEdits.applyTo(module).preemptionObstacle()).isPresent();
  }

  @Test
  void stackCheckIsFoundInEveryFunctionThatGrowsItsStack() {
    List<Integer> morestack =
        Stream.of("runtime.morestack", GoInterleaving.MORESTACK)
            .map(name -> module.indexOf(module.function(name).orElseThrow()))
            .toList();

    assertThat(module.functions())
        .filteredOn(
            function -> !Collections.disjoint(Instructions.findCallees(function), morestack))
        .filteredOn(function -> GoStackCheck.find(function).isEmpty())
        .map(WasmFunction::name)
        .containsExactly(GoInterleaving.MORESTACK); // This function only jumps to the other one.
  }

  @ParameterizedTest
  @ValueSource(strings = {"syscall.Getpid", "syscall.Getenv"})
  void changedCallingConventionLeavesTheSystemCallsAlone(String function) {
    rewrite("runtime.memequal64");
    byte[] expected = instructionsOf(function);

    assertThat(GoEdits.applyTo(module).mayHaveFixedProcessId()).isTrue();
    assertThat(instructionsOf(function)).isEqualTo(expected);
  }

  @Test
  void variableThatTheSchedulerDoesNotReadIsNotTakenForTheProcessorCount() {
    rewrite("runtime.schedinit");
    byte[] original = instructionsOf("runtime.osinit");
    GoSystemCalls.raiseProcessorCount(module);

    assertThat(instructionsOf("runtime.osinit")).isEqualTo(original);
  }
}

package dev.glomers.guest.go;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.ByteOutput;
import dev.glomers.guest.wasm.Opcodes;
import dev.glomers.guest.wasm.TinyModules;
import dev.glomers.guest.wasm.WasmBinary;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the structure of Go's runtime, and not its version, decides about preemption. */
@Requires(Tool.GO)
class GoPreemptionTest {
  private WasmBinary module;

  @BeforeEach
  void readModuleOfAFutureVersion() throws IOException {
    GoNodes.assumePreemption();
    byte[] original = Files.readAllBytes(GoNodes.moduleFile());
    module = new WasmBinary(TinyModules.builtByGo("go1.999.0", original));
  }

  @Test
  void futureVersionWithTheKnownRuntimeCanBePreempted() {
    assertThat(GoPreemption.findObstacle(module)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"runtime.morestack", "runtime.newstack", "runtime.main"})
  void changedRuntimeRulesOutPreemption(String function) {
    int position = module.bodies().indexOf(module.body(function).orElseThrow());
    module.bodies().set(position, new ByteOutput().bytes(0, Opcodes.END).toByteArray());
    assertThat(GoPreemption.findObstacle(module).orElseThrow()).contains("runtime of go1.999.0");
  }
}

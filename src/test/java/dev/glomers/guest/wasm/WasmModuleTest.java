package dev.glomers.guest.wasm;

import static dev.glomers.guest.wasm.binary.TinyModules.WASI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.guest.go.GoModule;
import dev.glomers.guest.go.GoSourceTree;
import dev.glomers.guest.rust.RustModule;
import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.TinyModules;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.support.error.UserError;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Tests how modules are checked and prepared. These tests need neither Go nor Node.js. */
class WasmModuleTest {
  private static final int MAX_PAGES = WasmModule.MAX_MEMORY_MIB * 16;

  /** Returns the limits of a memory that has no maximum, in pages. */
  private static ByteOutput memory(int initial) {
    return new ByteOutput().bytes(0).unsigned(initial);
  }

  private static ByteOutput memory(int initial, int maximum) {
    return new ByteOutput().bytes(1).unsigned(initial).unsigned(maximum);
  }

  private static WasmModule prepare(byte[] bytes) {
    return WasmModule.of("node.wasm", bytes, binary -> RustModule.prepare(binary, Path.of("")));
  }

  @Test
  void moduleMentionsOnlyTheWordsInItsBytes() {
    WasmModule module = prepare(TinyModules.module(WASI, "_start", memory(1, 1)));

    assertThat(module.mentions()).accepts("_start").rejects("TERM_SESSION_ID");
  }

  private static void assertRejected(byte[] bytes, String reason) {
    assertThatThrownBy(() -> prepare(bytes))
        .isInstanceOf(UserError.class)
        .hasMessageContainingAll("node.wasm", reason);
  }

  private static void assertPreparedMemory(ByteOutput declared, ByteOutput expected) {
    assertThat(prepare(TinyModules.module(WASI, "_start", declared)).code())
        .isEqualTo(TinyModules.module(WASI, "_start", expected));
  }

  @Test
  void moduleWithoutEditsIsWrittenAsItWasRead() {
    assertThat(new WasmBinary(TinyModules.program()).toByteArray())
        .isEqualTo(TinyModules.program());
  }

  @Test
  void otherFileIsRejected() {
    assertRejected(new byte[] {'#', '!'}, "not a WebAssembly module");
  }

  @Test
  void truncatedModuleIsRejected() {
    byte[] whole = TinyModules.program();
    assertRejected(Arrays.copyOf(whole, whole.length - 1), "truncated");
  }

  @Test
  void importFromOutsideWasiIsRejected() {
    assertRejected(TinyModules.module("gojs", "_start", memory(1)), "gojs.fd_read");
  }

  @Test
  void libraryIsRejected() {
    assertRejected(TinyModules.module(WASI, "_initialize", memory(1)), "library");
  }

  @Test
  void memoryIsCapped() {
    assertPreparedMemory(memory(1), memory(1, MAX_PAGES));
    assertPreparedMemory(memory(1, MAX_PAGES + 1), memory(1, MAX_PAGES));
  }

  @Test
  void capReplacesALinkersLowMaximumAndNeverFallsBelowTheInitialSize() {
    assertPreparedMemory(memory(1, 2), memory(1, MAX_PAGES));
    assertPreparedMemory(memory(MAX_PAGES + 1), memory(MAX_PAGES + 1, MAX_PAGES + 1));
  }

  @Test
  void missingNamesRuleOutPreemption() {
    byte[] stripped = TinyModules.builtByGo("go1.24.1", TinyModules.program());
    assertThat(
            WasmModule.of(
                    "node.wasm", stripped, binary -> GoModule.prepare(binary, GoSourceTree.UNKNOWN))
                .preemptionObstacle()
                .orElseThrow())
        .contains("-ldflags=-s");
  }
}

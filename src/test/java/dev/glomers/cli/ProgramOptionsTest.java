package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.wasm.binary.TinyModules;
import io.quarkus.test.junit.main.LaunchResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the errors for a wrong use of {@code --go} and {@code --bin}. */
class ProgramOptionsTest extends ModuleFixture {
  @TempDir Path directory;

  private static void assertRefused(LaunchResult result, String pattern) {
    assertThat(outputWithStatus(2, result)).containsPattern(pattern);
    assertThat(result.getErrorStream()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "simulate 1 --go . --bin node.wasm, --go and --bin",
    "watch 1 --go . --bin node.wasm, --go and --bin",
    "simulate 3c --go . --solution textbook, --solution and --go",
    "simulate 1 stray, unexpected argument: stray",
    "simulate 1 --nemesis interleaving, Go or Rust node.*--go or --cargo",
    "simulate 1 --nemesis preemption, Go or Rust node.*--go or --cargo"
  })
  void wrongUseIsRefusedInOneLine(String command, String pattern) {
    assertRefused(glomers(command), pattern);
  }

  @Test
  @Requires(Tool.NODE)
  void preemptionIsRefusedForAModuleWithoutNames() throws IOException {
    byte[] module = TinyModules.builtByGo("go1.24.1", TinyModules.program());
    Path file = Files.write(directory.resolve("node.wasm"), module);
    assertRefused(
        glomers("simulate 1 --nemesis preemption --bin", file), "preemption.*-ldflags=-s");
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void compileErrorIsShown() throws IOException {
    Path file = Files.writeString(directory.resolve("main.go"), "package main\nfunc main() { x }");
    assertThat(outputWithStatus(2, glomers("simulate 1 --go", file)))
        .contains("main.go:2", "build failed");
  }

  @Test
  @Requires(Tool.NODE)
  void emptyDirectoryPointsToInit() {
    assertRefused(glomers("simulate 1 --go", directory), "glomers init go");
  }
}

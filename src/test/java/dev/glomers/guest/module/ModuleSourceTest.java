package dev.glomers.guest.module;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the errors for a path that {@code --go} or {@code --bin} cannot use. */
class ModuleSourceTest {
  @ParameterizedTest
  @CsvSource({
    "--bin, missing.wasm, does not exist",
    "--go, missing, does not exist",
    "--bin, src/test/go, did you mean --go",
    "--bin, pom.xml, not a WebAssembly module",
    "--go, pom.xml, not Go source"
  })
  void unusablePathIsRefused(String option, Path path, String reason) {
    assertThatThrownBy(new ModuleSource(path, option.equals("--go"), List.of())::load)
        .isInstanceOf(UserError.class)
        .hasMessageContainingAll(option, path.toString(), reason);
  }

  @Test
  void nativeGoExecutableIsRefusedWithAHint(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("node"), "\177ELF\4\0\0\0Go\0\0");
    assertThatThrownBy(new ModuleSource(file, /* isGoPackage= */ false, List.of())::load)
        .hasMessageContainingAll("native executable", "--go");
  }
}

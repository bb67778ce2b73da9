package dev.glomers.session.nodes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the errors for a path that {@code --go} or {@code --bin} cannot use. */
class ModuleLoaderTest {
  @ParameterizedTest
  @CsvSource({
    "--bin, missing.wasm, does not exist",
    "--go, missing, does not exist",
    "--bin, src/test/go, --go and --cargo build one",
    "--bin, pom.xml, not a WebAssembly module",
    "--go, pom.xml, not Go source"
  })
  void unusablePathIsRefused(String option, Path path, String reason) {
    assertThatThrownBy(
            () ->
                ModuleLoader.load(
                    new UserProgram(
                        path,
                        option.equals("--go") ? UserProgram.Kind.GO : UserProgram.Kind.FILE,
                        null,
                        List.of())))
        .isInstanceOf(UserError.class)
        .hasMessageContainingAll(path.toString(), reason);
  }
}

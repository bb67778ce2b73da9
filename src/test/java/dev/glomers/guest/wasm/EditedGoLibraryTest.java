package dev.glomers.guest.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Suite;
import dev.glomers.Tool;
import dev.glomers.guest.GoToolchain;
import dev.glomers.guest.wasm.GoTestBinary.Result;
import dev.glomers.guest.wasm.GoTestBinary.Switching;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that an edited Go module means what its source means, with programs that we did not write:
 * the tests of Go's standard library must pass under both faults that switch goroutines.
 *
 * <p>A test is left out only if it also fails in the unedited module, as those do that read the
 * directory {@code testdata}. The output of this class names the tests that were left out.
 */
@Tag("long")
@Requires({Tool.GO, Tool.NODE})
class EditedGoLibraryTest {
  /** These packages have large frames, deep stacks, and many goroutines that share locks. */
  private static final List<String> PACKAGES =
      List.of(
          "compress/flate",
          "context",
          "encoding/json",
          "regexp",
          "sort",
          "sync",
          "sync/atomic",
          "text/template");

  private static final List<String> FURTHER_PACKAGES =
      List.of(
          "container/heap",
          "container/list",
          "crypto/sha256",
          "go/scanner",
          "math/big",
          "text/template/parse");

  static Stream<String> packages() {
    List<String> further = Suite.choose(List.of(), List.of(), FURTHER_PACKAGES);
    return Stream.concat(PACKAGES.stream(), further.stream());
  }

  @ParameterizedTest
  @MethodSource("packages")
  void editsBreakNoTestOf(String packageName, @TempDir Path directory) throws IOException {
    GoToolchain go = new GoToolchain(Tool.GO.executable().orElseThrow());
    byte[] module = GoTestBinary.build(go, packageName, directory);

    try (GoTestBinary edited = GoTestBinary.edited(module, packageName);
        GoTestBinary unedited = GoTestBinary.unedited(module)) {
      List<String> names = edited.listNames();
      for (Switching switching : List.of(Switching.INTERLEAVING, Switching.PREEMPTION)) {
        List<String> leftOut = new ArrayList<>();
        long switches = 0;
        for (String name : names) {
          Result result = edited.run(name, switching);
          if (!result.passed() && !unedited.run(name, Switching.NONE).passed()) {
            leftOut.add(name);
            continue;
          }
          assertThat(result.passed()).as("%s, %s: %s", name, switching, result.output()).isTrue();
          switches += result.switches();
        }
        System.out.printf(
            "%s, %s: %d tests passed with %d switches; left out: %s%n",
            packageName, switching, names.size() - leftOut.size(), switches, leftOut);

        // A broken engine or an inactive fault must not make this test pass.
        assertThat(leftOut).hasSizeLessThanOrEqualTo(names.size() / 4);
        assertThat(switches).isGreaterThan(1_000);
      }
    }
  }
}

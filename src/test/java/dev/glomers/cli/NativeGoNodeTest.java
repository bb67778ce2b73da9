package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what {@code glomers test} says about a deadlock in a native Go program. */
@Tag("long") // The native build compiles the standard library a second time.
@Requires(Tool.GO)
class NativeGoNodeTest extends ModuleFixture {
  private static final String TEST =
      "test 3b --node-count 2 --time-limit 1 --rate 30 --recovery 2 --shrink 0s --bin";

  private static @Nullable String output;

  /** The test runs on the real clock, so it runs only once. */
  private static String output() throws IOException {
    if (output == null) {
      output = outputWithStatus(1, glomers(TEST, GoNodes.executable(), "--", "deadlock"));
    }
    return output;
  }

  @Test
  void explanationNamesTheLineAtWhichTheGoroutinesWait() throws IOException {
    assertThat(output())
        .containsPattern("waiting for a lock\\. (broadcast\\.go:\\d+) .* \\1 mutex\\.Lock\\(\\)");
  }
}

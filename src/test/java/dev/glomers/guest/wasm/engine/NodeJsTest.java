package dev.glomers.guest.wasm.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how an installation is examined. Shell scripts stand in for Node.js. */
class NodeJsTest {
  @TempDir Path directory;

  @Test
  void installationIsTunedIfItAcceptsTheOptions() throws IOException {
    NodeJs nodeJs = NodeJs.of(script("echo v99.0.0"));

    assertThat(nodeJs.command(Path.of("engine.mjs"), List.of()).command())
        .contains("--no-wasm-inlining");
  }

  @Test
  void installationThatLacksAnOptionRunsUntuned() throws IOException {
    String program =
        script(
            """
            case "$*" in *--no-wasm-inlining*) echo "node: bad option" >&2; exit 9;; esac
            echo v22.1.0
            """);

    assertThat(NodeJs.of(program).command(Path.of("engine.mjs"), List.of()).command())
        .containsExactly(program, "--no-warnings", "engine.mjs");
  }

  @Test
  void installationThatDoesNotStartIsQuoted() throws IOException {
    String program = script("echo 'No version is set for command node' >&2; exit 126");

    assertThatThrownBy(() -> NodeJs.of(program))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("No version is set for command node");
  }

  @Test
  void engineThatDoesNotStartIsQuoted() throws IOException {
    NodeJs nodeJs = new NodeJs(script("echo 'node: bad option: -x' >&2; exit 9"), 22, List.of());
    Step.Request request = new Step.Request(0, 1, 0, false, 0, 1, 1, 1, Step.Mode.RUN, new byte[0]);

    try (Engine engine = new Engine(nodeJs, List.of(), List.of())) {
      assertThatThrownBy(() -> engine.step(request)).hasMessageContaining("node: bad option: -x");
    }
  }

  private String script(String body) throws IOException {
    Path file = Files.writeString(directory.resolve("node"), "#!/bin/sh\n" + body + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file.toString();
  }
}

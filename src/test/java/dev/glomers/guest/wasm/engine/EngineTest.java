package dev.glomers.guest.wasm.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.rust.RustModule;
import dev.glomers.guest.wasm.binary.TinyModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what happens when the engine's process, or its parent, dies. */
@Requires(Tool.NODE)
class EngineTest {
  private Engine engine;

  /** A shell that has started the engine. Its death stands for that of the JVM. */
  private ProcessHandle parent;

  private ProcessHandle nodeProcess;

  /** Starts a guest that waits for input, and that will spin as soon as it gets some. */
  @BeforeEach
  void startEngine(@TempDir Path directory) throws IOException {
    String script = "#!/bin/sh\necho $$ > \"${0%/*}/pid\"\nnode \"$@\"\nexit\n";
    Path wrapper = Files.writeString(directory.resolve("node"), script);
    assertThat(wrapper.toFile().setExecutable(true)).isTrue();
    NodeJs nodeJs = NodeJs.of(wrapper.toString());
    engine =
        new Engine(nodeJs, RustModule.ADAPTER_SCRIPTS, List.of())
            .load(TinyModules.spinningProgram());
    assertThat(engine.step(request("")).outcome()).isEqualTo(Step.Outcome.BLOCKS_ON_STDIN);

    long parentId = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
    parent = ProcessHandle.of(parentId).orElseThrow();
    nodeProcess = GoNodes.enginesOf(parent).get(0);
  }

  @AfterEach
  void closeEngine() {
    engine.close();
    nodeProcess.destroyForcibly();
  }

  private static Step.Request request(String input) {
    return new Step.Request(0, 1, 0, false, 0, 1, 1, 1, Step.Mode.RUN, input.getBytes(UTF_8));
  }

  @Test
  void spinningEngineEndsWhenItsParentIsKilled() throws Exception {
    Path scripts = GoNodes.scriptDirectoryOf(nodeProcess);
    engine.beginStep(request("spin"));
    parent.destroyForcibly();

    nodeProcess.onExit().get(1, TimeUnit.MINUTES);
    assertThat(scripts).doesNotExist();
  }

  @Test
  void crashOfTheEngineIsExplained() {
    nodeProcess.destroyForcibly();
    assertThatThrownBy(() -> engine.step(request("spin")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("Node.js ended unexpectedly");
  }
}

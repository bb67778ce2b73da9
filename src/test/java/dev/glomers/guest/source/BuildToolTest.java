package dev.glomers.guest.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.guest.NamedPipe;
import dev.glomers.support.concurrent.Tasks;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BuildToolTest {
  private static ProcessBuilder shell(String script) {
    return new ProcessBuilder("/bin/sh", "-c", script);
  }

  @Test
  void toolGetsNoInputAndItsColorsAreRemoved() throws Exception {
    assertThat(BuildTool.run(shell("cat; printf '\\033[K\\033[31merror' >&2; exit 3"), ""))
        .isEqualTo(new BuildTool.Result(false, "", "error"));
  }

  @Test
  void missingToolSaysHowToInstallIt() {
    assertThatThrownBy(() -> BuildTool.run(new ProcessBuilder("/no/such/tool"), "install it"))
        .hasMessage("install it");
  }

  @Test
  void interruptKillsAHungToolAndItsChild(@TempDir Path directory) throws Exception {
    NamedPipe pipe = NamedPipe.createIn(directory);
    ProcessBuilder hung = shell(pipe.holderScript() + "; true");
    FutureTask<BuildTool.Result> build = new FutureTask<>(() -> BuildTool.run(hung, ""));
    Thread thread = Tasks.newDaemon("build", build);
    thread.start();

    try (InputStream fromChild = pipe.open()) {
      thread.interrupt();
      assertThat(fromChild.read()).isEqualTo(-1);
    }
    assertThatThrownBy(() -> Tasks.await(build)).isInstanceOf(CancellationException.class);
  }

  @Test
  void toolThatExitsByItselfKeepsItsDaemon(@TempDir Path directory) throws Exception {
    NamedPipe pipe = NamedPipe.createIn(directory);
    BuildTool.run(shell("sh -c 'echo alive >pipe' &").directory(directory.toFile()), "");

    try (InputStream fromDaemon = pipe.open()) {
      assertThat(fromDaemon).hasContent("alive");
    }
  }
}

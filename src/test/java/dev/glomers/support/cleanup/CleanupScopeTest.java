package dev.glomers.support.cleanup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.guest.NamedPipe;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

class CleanupScopeTest {
  private final CleanupScope scope = CleanupScope.open();

  @TempDir Path directory;

  @AfterEach
  void closeScope() {
    scope.close();
  }

  private static ProcessBuilder shell(String script) {
    return new ProcessBuilder("/bin/sh", "-c", script);
  }

  @Test
  void closingKillsTheChildOfAProcessThatHasExited() throws Exception {
    NamedPipe pipe = NamedPipe.createIn(directory);
    scope.start(shell(pipe.holderScript() + " &")).waitFor();

    try (InputStream fromOrphan = pipe.open()) {
      scope.close();
      assertThat(fromOrphan).isEmpty();
    }
  }

  @Test
  void closingSparesTheProcessesOfAnotherScope() throws IOException {
    ProcessBuilder command = new ProcessBuilder("cat");
    try (CleanupScope other = CleanupScope.open()) {
      scope.start(command);
      Process spared = other.start(command);
      scope.close();

      spared.getOutputStream().close();
      assertThat(spared.onExit().join().exitValue()).isZero();
    }
  }

  @Test
  void closedScopeStartsNothing() {
    scope.close();
    assertThatThrownBy(() -> scope.start(shell("true"))).isInstanceOf(IOException.class);
  }

  @Test
  void interruptedThreadStillDeletesReadOnlyDirectoriesButFollowsNoLink() throws IOException {
    Path usersFile = Files.createFile(directory.resolve("mine"));
    Path temporary = scope.newDirectoryIn(directory);
    Path readOnly = Files.createDirectory(temporary.resolve("read-only"));
    Files.createSymbolicLink(readOnly.resolve("link"), directory);
    assertThat(readOnly.toFile().setWritable(false)).isTrue();

    Thread.currentThread().interrupt();
    scope.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(temporary).doesNotExist();
    assertThat(usersFile).exists();
  }

  static boolean hasPs() {
    return Files.isExecutable(Path.of("/bin/ps"));
  }

  @Test
  @EnabledIf("hasPs")
  void psFindsTheMarkOnASystemWithoutProc() throws Exception {
    NamedPipe pipe = NamedPipe.createIn(directory);
    ProcessMark mark = ProcessMark.random();
    Process marked = mark.start(new ProcessBuilder(pipe.holderCommand()));
    try {
      pipe.open().close(); // The holder now runs.
      assertThat(mark.selectWithPs(List.of(ProcessHandle.current(), marked.toHandle())))
          .containsExactly(marked.toHandle());
    } finally {
      marked.destroy();
    }
  }

  @Test
  void processIsStillSignaledIfItsDescendantsCannotBeListed() {
    ProcessHandle root =
        (ProcessHandle)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ProcessHandle.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("isAlive")) {
                    return true;
                  }
                  throw new RuntimeException("sysctl failed: Cannot allocate memory");
                });

    assertThat(Processes.treeOf(root).get(0)).isSameAs(root);
  }
}

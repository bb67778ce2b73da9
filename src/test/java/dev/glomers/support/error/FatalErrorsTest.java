package dev.glomers.support.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FatalErrorsTest {
  @TempDir Path directory;

  @Test
  void sideThreadThatRunsOutOfMemoryEndsTheProcessAlthoughTheHeapStaysFull() throws Exception {
    assertThat(stderrOfFailingProcess("memory"))
        .containsOnlyOnce("glomers: out of memory")
        .doesNotContain("Exception");
  }

  @Test
  void anyOtherErrorEndsTheProcessButAnExceptionDoesNot() throws Exception {
    assertThat(stderrOfFailingProcess("error"))
        .containsSubsequence(
            "IllegalStateException: survivable", "LinkageError: fatal", "hook ran");
  }

  /** Runs the {@link Program}, checks that it exits with status 2, and returns its stderr. */
  private String stderrOfFailingProcess(String failure) throws IOException, InterruptedException {
    Path stderr = directory.resolve("stderr");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx8m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName(),
                failure)
            .redirectError(stderr.toFile())
            .start();
    try {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(stderr)).isEqualTo(2);
      return Files.readString(stderr);
    } finally {
      process.destroyForcibly();
    }
  }

  /** A program whose main thread never ends, and whose side threads fail. */
  static final class Program {
    private static Object[] leak = {};

    public static void main(String[] arguments) throws InterruptedException {
      FatalErrors.install();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> System.err.println("hook ran")));
      if (arguments[0].equals("memory")) {
        runInSideThread(Program::fillHeap);
      } else {
        runInSideThread(
            () -> {
              throw new IllegalStateException("survivable");
            });
        runInSideThread(
            () -> {
              throw new LinkageError("fatal");
            });
      }
      while (true) {
        LockSupport.park();
      }
    }

    private static void runInSideThread(Runnable action) throws InterruptedException {
      Thread thread = new Thread(action);
      thread.start();
      thread.join();
    }

    private static void fillHeap() {
      while (true) {
        leak = new Object[] {leak, new byte[64]};
      }
    }
  }
}

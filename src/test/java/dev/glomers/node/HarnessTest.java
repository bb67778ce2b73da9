package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests from which process's start a restarted node counts the age of its first messages. */
@EnabledOnOs(OS.LINUX)
@Tag("long")
class HarnessTest {
  /** Stands in for a node, and prints its own process ID and that of the launched process. */
  static final class Probe {
    public static void main(String[] arguments) {
      System.out.println(ProcessHandle.current().pid());
      System.out.println(Harness.launchedProcess().pid());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      quoteCharacter = '`',
      textBlock =
          """
          "$@"; exit                              ! true
          timeout 60 sh -c '"$@"; exit' - "$@"; : ! true
          "$@" | cat                              ! true
          echo init | "$@"                        ! false
          exec </dev/null; "$@"; exit             ! false
          """)
  void scriptCountsOnlyIfTheNodeReadsTheScriptsPipe(String script, boolean counts)
      throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = location(Harness.class) + File.pathSeparator + location(Probe.class);
    Process shell =
        new ProcessBuilder("sh", "-c", script, "-", java, "-cp", classPath, Probe.class.getName())
            .start();

    List<String> pids = shell.inputReader(StandardCharsets.UTF_8).lines().toList();

    assertThat(pids.get(1)).isEqualTo(counts ? String.valueOf(shell.pid()) : pids.get(0));
  }

  private static Path location(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }
}

package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.NamedPipe;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that SIGTERM leaves no process, no temporary file and no false report behind. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CleanupIT {
  @TempDir Path project;
  @TempDir Path temporary;
  @TempDir Path outside;

  @ParameterizedTest
  @ValueSource(strings = {"1.bin=hang.sh\n1.build=./hang.sh", "1.bin=hang.sh"})
  void terminatedCheckEndsItsBuildOrItsNodesWithTheirOrphans(String settings) throws Exception {
    NamedPipe pipe = NamedPipe.createIn(outside);
    Path script = project.resolve("hang.sh");
    Files.writeString(script, "#!/bin/sh\n(" + pipe.holderScript() + " &)\nsleep 40\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    Files.writeString(project.resolve("glomers.properties"), settings);
    Path output = outside.resolve("output");

    Process check = startCheck(output);
    try (InputStream fromOrphan = pipe.open()) {
      check.destroy();
      check.waitFor();
      assertThat(fromOrphan).isEmpty();
    }

    assertThat(temporary).isEmptyDirectory();
    assertThat(output).content().doesNotContain("Exception", "failed", "FAILED");
  }

  private Process startCheck(Path output) throws IOException {
    String option = "-Djava.io.tmpdir=" + temporary;
    ProcessBuilder command =
        new ProcessBuilder(
            Shell.isNative()
                ? Shell.glomersCommand(option, "check", "1")
                : Shell.glomersCommand("check", "1"));
    command.environment().put("JAVA_TOOL_OPTIONS", option);
    return command
        .directory(project.toFile())
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }
}

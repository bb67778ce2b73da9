package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the script with which the build creates a launcher for each part. */
class LaunchersScriptTest {
  @Test
  void everyProfileInAKeyGetsALauncher(@TempDir Path project) throws Exception {
    Path target = project.resolve("target");
    Files.createFile(
        Files.createDirectories(target.resolve("quarkus-app/launcher")).resolve("glomers"));
    Files.writeString(
        Files.createDirectory(project.resolve("config")).resolve("application.properties"),
        """
        %a,b.glomers.challenge=echo
        #%c,d.glomers.challenge=echo
        %e.glomers.challenge=echo
        """);
    String script = Path.of("src/main/launcher/launchers.sh").toAbsolutePath().toString();

    Process process = new ProcessBuilder("sh", script).directory(target.toFile()).start();

    assertThat(process.waitFor()).isZero();
    assertThat(target.resolve("nodes").toFile().list()).containsExactlyInAnyOrder("a", "b", "e");
  }
}

package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.EchoProgram;
import dev.glomers.guest.EchoProgram.Behavior;
import io.quarkus.test.junit.main.LaunchResult;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@code glomers test} and {@code glomers serve} treat the store that they are given. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class StoreOptionsTest {
  @TempDir Path directory;

  @Test
  void everyRunIsStoredAndOneLineNamesTheLast(QuarkusMainLauncher launcher) throws IOException {
    Path store = directory.resolve("new/runs");
    Path report = directory.resolve("report.html");
    LaunchResult result = testTwice(launcher, "--store=" + store, "--report=" + report);
    Path last = store.resolve(Files.readSymbolicLink(store.resolve("latest")));
    assertThat(result.getErrorOutput())
        .contains("glomers: stored 2 runs, the last in")
        .endsWith(last.toString());
    assertThat(store.resolve("echo").toFile().list()).hasSize(3).contains("latest");
    assertThat(last.resolve("report.html")).hasSameBinaryContentAs(report);
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void unwritableStoreCausesOneWarningAndNoFailure(QuarkusMainLauncher launcher)
      throws IOException {
    // Permissions would not stop a test that runs as root.
    Path file = Files.createFile(directory.resolve("file"));
    LaunchResult result = testTwice(launcher, "--store=" + file);
    assertThat(result.getErrorStream())
        .filteredOn(line -> line.startsWith("glomers:"))
        .containsExactly("glomers: warning: cannot write " + file + ": not a directory");
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void noStoreWritesNothing(QuarkusMainLauncher launcher) {
    LaunchResult result =
        launcher.launch("test", "1", "--bin=true", "--store=" + directory, "--no-store");
    assertThat(result.getOutput()).contains("n0 exited");
    assertThat(result.getErrorOutput()).doesNotContain("stored");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void runsThatDetectTheWorkloadAreNotStored(QuarkusMainLauncher launcher) {
    launcher.launch("test", "all", "--bin=true", "--store=" + directory);
    assertThat(directory.toFile().list()).containsOnly("echo", "current", "latest");
    assertThat(directory.resolve("echo").toFile().list()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "test 1 --store=, --store needs the name of a directory",
    "serve --store=, --store needs the name of a directory",
    "serve --store=pom.xml, not a directory: pom.xml",
    "serve --store=runs --maelstrom=., cannot be combined with --maelstrom",
  })
  void unusableStoreOptionIsRejected(String command, String error, QuarkusMainLauncher launcher) {
    LaunchResult result = launcher.launch(command.split(" "));
    assertThat(result.getErrorStream()).singleElement().asString().contains(error);
    assertThat(result.exitCode()).isEqualTo(2);
  }

  @Test
  void serveReportsAPortInUse(QuarkusMainLauncher launcher) throws IOException {
    try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      LaunchResult result = launcher.launch("serve", "--port=" + occupied.getLocalPort());
      assertThat(result.getErrorOutput()).startsWith("glomers: cannot listen on 127.0.0.1:");
      assertThat(result.exitCode()).isEqualTo(2);
    }
  }

  private static LaunchResult testTwice(QuarkusMainLauncher launcher, String... options) {
    List<String> arguments = new ArrayList<>(List.of("test", "1", "--time-limit=1"));
    arguments.addAll(List.of(options));
    arguments.addAll(List.of("--test-count=2", "--bin=" + EchoProgram.program(), "--"));
    arguments.addAll(EchoProgram.arguments(Behavior.CORRECT));
    return launcher.launch(arguments.toArray(String[]::new));
  }
}

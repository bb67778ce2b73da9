package dev.glomers.cli;

import static dev.glomers.cli.InProcess.unwrapped;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.main.Launch;
import io.quarkus.test.junit.main.LaunchResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the simple commands, and the error messages for invalid command lines. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class MainTest {
  @Test
  @Launch("parts")
  void partsCommandPrintsAPartsNameBesideItsChallenge(LaunchResult result) {
    assertThat(result.getOutputStream()).anyMatch(line -> line.matches("1-echo +echo"));
  }

  @Test
  @Launch("--version")
  void versionOptionPrintsTheVersionAndTheCommit(LaunchResult result) {
    assertThat(result.getOutput()).matches("glomers \\S+ \\([^$]+\\)");
  }

  @Test
  @Launch(
      value = {"node", "7"},
      exitCode = 2)
  void nodeCommandListsTheKnownPartsForAnUnknownPart(LaunchResult result) {
    assertThat(unwrapped(result.getErrorOutput()))
        .startsWith("glomers: unknown part: 7; the parts are 1-echo 2-unique-ids");
  }

  @Test
  @Launch(
      value = {"node", "1-echo", "surplus"},
      exitCode = 2)
  void nodeCommandRejectsAnExtraArgument(LaunchResult result) {
    assertThat(unwrapped(result.getErrorOutput()))
        .contains("unexpected argument: surplus", "see glomers node --help");
  }

  @Test
  @Launch(value = "frobnicate", exitCode = 2)
  void unknownCommandIsRejected(LaunchResult result) {
    assertThat(unwrapped(result.getErrorOutput())).contains("frobnicate", "see glomers --help");
  }

  @Test
  @Launch(
      value = {"watch", "http://x/#part=3c&color=red"},
      exitCode = 2)
  void watchRejectsAUrlWithAnUnknownOption(LaunchResult result) {
    assertThat(result.getErrorStream()).singleElement().asString().contains("--color");
  }

  @Test
  @Launch(
      value = {"watch", "http://x/#part=3c&do=50%"},
      exitCode = 2)
  void watchRejectsAUrlWithInvalidPercentEncoding(LaunchResult result) {
    assertThat(result.getErrorStream()).singleElement().asString().endsWith("do=50%");
  }
}

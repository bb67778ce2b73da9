package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.EchoProgram;
import dev.glomers.guest.EchoProgram.Behavior;
import io.quarkus.test.junit.main.LaunchResult;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code glomers test}, including the options that users paste from Maelstrom commands. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class TestCommandTest {
  /** Runs {@code glomers test} on a correct echo node, with additional space-separated options. */
  private static LaunchResult testEchoNode(QuarkusMainLauncher launcher, String options) {
    return testEchoNode(launcher, options, Behavior.CORRECT);
  }

  private static LaunchResult testEchoNode(
      QuarkusMainLauncher launcher, String options, Behavior behavior) {
    List<String> arguments = new ArrayList<>(List.of("test", "-w", "echo", "--node-count", "1"));
    arguments.addAll(List.of("--bin", EchoProgram.program().toString()));
    arguments.addAll(Stream.of(options.split(" ")).filter(option -> !option.isEmpty()).toList());
    arguments.add("--");
    arguments.addAll(EchoProgram.arguments(behavior));
    return launcher.launch(arguments.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--nodes-file no-file   | --nodes-file: cannot read no-file",
        "--leave-db-running     | nodes always end with the test",
        "\u2013-nemesis partition | type ASCII hyphens",
        "--go .                 | --go and --bin both select",
        "--test-count 0         | --test-count must be positive",
        "--rate -1              | rate: .*-1",
        "--availability lots    | availability: .*total.*lots",
        "--availability NaN     | availability: .*NaN",
        "--availability 1.1     | availability: .*1[.]1",
        "--do kill              | --do: not an intervention",
        "--color red            | --color",
      })
  void unsupportedOrInvalidOptionIsRejectedWithAReason(
      String options, String expectedPattern, QuarkusMainLauncher launcher) {
    LaunchResult result = testEchoNode(launcher, options);
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.getErrorStream()).singleElement().asString().containsPattern(expectedPattern);
  }

  /** The program {@code true} exits at once, which is enough to get a replay command. */
  @Test
  void nodeNamesAreCombinedInMaelstromsOrderUnlessTheCountIsGiven(
      QuarkusMainLauncher launcher, @TempDir Path directory) throws IOException {
    Path windowsFile = Files.writeString(directory.resolve("nodes"), "\ufefff1\r\nf2\r\n\r\n");
    String command = "test 1 --bin true --json -n y --nodes x1,x2 --nodes-file " + windowsFile;

    assertThat(launcher.launch(command.split(" ")).getOutput())
        .contains(" --nodes f1,f2,x1,x2,y ")
        .containsPattern("([fx][12]|y) exited");
    assertThat(launcher.launch((command + " --node-count 1").split(" ")).getOutput())
        .contains("n0 exited")
        .doesNotContain("--nodes");
  }

  @ParameterizedTest
  @CsvSource({"0, 2", "1, 1"})
  void crashIsAFailureOnceANodeHasAnsweredInit(
      int replies, int status, QuarkusMainLauncher launcher, @TempDir Path directory)
      throws IOException {
    String script =
        """
        read -r init
        client=$(echo "$init" | sed 's/.*"src":"\\([^"]*\\)".*/\\1/')
        id=$(echo "$init" | sed 's/.*"msg_id":\\([0-9]*\\).*/\\1/')
        [ "$1" = 1 ] || exit 1
        printf '{"src":"n0","dest":"%s","body":{"type":"init_ok","in_reply_to":%s}}\\n' "$client" "$id"
        read -r topology
        exit 1
        """;
    String node = Files.writeString(directory.resolve("node.sh"), script).toString();

    LaunchResult result = launcher.launch("test", "3a", "--bin", "sh", "--", node, "" + replies);

    assertThat(result.exitCode()).isEqualTo(status);
  }

  @Test
  void certainViolationEndsTheTestUnlessItIsToRunToTheEnd(QuarkusMainLauncher launcher) {
    Behavior malformed = Behavior.ADDS_FIELD_TO_BODY;

    LaunchResult early = testEchoNode(launcher, "--time-limit 600 --json", malformed);
    LaunchResult whole = testEchoNode(launcher, "--time-limit 1 --json --run-to-end", malformed);

    assertThat(early.exitCode()).isEqualTo(1);
    assertThat(early.getOutput())
        .contains("malformed-reply", "the test ended early")
        .doesNotContain("never-ok");
    assertThat(whole.getOutput())
        .contains("malformed-reply", "never-ok", "--run-to-end --seed")
        .doesNotContain("ended early");
  }

  @Test
  void maelstromsSshAndLoggingOptionsAreIgnored(QuarkusMainLauncher launcher) {
    LaunchResult result =
        testEchoNode(launcher, "--no-ssh --username me --logging-json --rate 0 --time-limit 1");
    assertThat(result.getOutput()).contains(" valid");
    assertThat(result.exitCode()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "test 3b --go . --solution textbook, --solution and --go both select",
    "test -w echo --go absent, absent does not exist",
    "test 3 --go pom.xml, is not Go source"
  })
  void unusableGoOptionIsRejectedWithAReason(
      String command, String reason, QuarkusMainLauncher launcher) {
    LaunchResult result = launcher.launch(command.split(" "));
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.getErrorStream()).singleElement().asString().contains(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "test 3b ./my-node, --bin ./my-node?",
    "test -w Broadcast --bin sh, broadcast?",
    "test 3B, 3b-broadcast?",
    "test 3b --bin sh --faults kil --operations 1, kill?"
  })
  void likelyTypoGetsASuggestion(String command, String suggestion, QuarkusMainLauncher launcher) {
    LaunchResult result = launcher.launch(command.split(" "));
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.getErrorStream())
        .singleElement()
        .asString()
        .endsWith("did you mean " + suggestion);
  }

  @Test
  void testOfAWholeChallengeStopsAtTheFirstFailedPart(QuarkusMainLauncher launcher) {
    assertThat(launcher.launch("test", "3", "--bin", "true").getOutput())
        .containsSubsequence("3a-broadcast  invalid", "Cause: n0 exited by itself")
        .contains("FAILED   3a-broadcast", "not run  3b-broadcast")
        .doesNotContain("3b-broadcast, seed");
  }

  /**
   * The program {@code true} exits at once, so {@code test all} falls back to the first part. In
   * the second command, {@code all} is only an argument for the program.
   */
  @Test
  void reportFileNameIncludesThePartOnlyWhenTestingAllParts(
      QuarkusMainLauncher launcher, @TempDir Path directory) {
    String options = " --bin true --node-count 1 --report " + directory;
    launcher.launch(("test all" + options + "/part.html").split(" "));
    launcher.launch(("test -w echo" + options + "/echo.html -- all").split(" "));
    assertThat(directory.toFile().list()).containsOnly("part-1-echo.html", "echo.html");
  }

  @Test
  void countOptionRepeatsTheTestAndLogNetOptionsPrintTheMessages(QuarkusMainLauncher launcher) {
    LaunchResult result =
        testEchoNode(
            launcher, "--test-count 2 --log-net-send --log-net-recv --rate 3 --time-limit 1");
    assertThat(result.getOutput()).contains(" valid (2 seeds)");
    assertThat(result.getErrorOutput())
        .contains("\"event\":\"sent\"", "echo_ok", "\"event\":\"delivered\"");
  }
}

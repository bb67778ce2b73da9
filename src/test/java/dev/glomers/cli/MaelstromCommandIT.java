package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code glomers maelstrom} and {@code glomers serve} against a fake Maelstrom script. */
class MaelstromCommandIT {
  /**
   * A fake Maelstrom that appends its arguments to the file {@code calls}, and prints any {@code
   * log}. It then stores the {@code results.edn} that the test has prepared, or fails if there is
   * none. Finally it moves {@code store/latest} to another run, as a second tester in the same
   * directory would.
   */
  private static final String FAKE_MAELSTROM =
      """
      #!/bin/sh
      echo "$@" >> calls
      echo 'INFO [jepsen test runner] jepsen.core: Relative time begins now'
      [ ! -f log ] || cat log
      echo 'last line of the output'
      [ -f results.edn ] || exit 255
      test=store/test/$(grep -c '' calls)
      mkdir -p "$test"
      cp results.edn "$test"
      [ ! -f messages.svg ] || cp messages.svg "$test"
      echo "INFO [jepsen results] jepsen.store: Wrote $PWD/$test/results.edn"
      mkdir -p store/other/1
      echo '{:valid? :unknown}' > store/other/1/results.edn
      ln -sfn other/1 store/latest
      """;

  private static final String PARTITION =
      "INFO jepsen.util :nemesis :info :start-partition [:isolated {\"n1\" #{\"n0\"}}]\n";

  @TempDir Path directory;

  @BeforeEach
  void installFakeMaelstrom() throws IOException {
    Path script = Files.writeString(directory.resolve("maelstrom"), FAKE_MAELSTROM);
    assertThat(script.toFile().setExecutable(true)).isTrue();
  }

  @Test
  @Tag("long")
  void printedCommandSaysWhichSettingsItLacks() throws Exception {
    prepareValidResults(0.98, 10, 10);
    Result result = glomers(Map.of("GLOMERS_DURABILITY", "disk"), "maelstrom", "1");
    assertThat(result.err()).containsSubsequence("lacks your glomers.durability", "maelstrom test");
  }

  @Test
  void maelstromRunsWithTheOfficialFlagsAndItsResultIsPrintedAsATable() throws Exception {
    prepareValidResults(0.98, 10, 10);
    Result result = glomers("maelstrom", "1");
    assertThat(calls())
        .singleElement()
        .asString()
        .matches("test --bin .*/target/nodes/1-echo -w echo --node-count 1 --time-limit 10");
    assertThat(result.out().lines())
        .satisfiesExactly(
            header -> assertThat(header).contains("part", "verdict", "msgs/op"),
            row -> assertThat(row).startsWith("1-echo").contains(" valid", "0.98"));
    assertThat(result.status()).isZero();
  }

  @Test
  @Tag("long")
  void maelstromInheritsTheUsersLocale() throws Exception {
    Files.writeString(directory.resolve("maelstrom"), "#!/bin/sh\necho \"$LC_ALL\" >> calls\n");
    glomers(Map.of("LC_ALL", "POSIX"), "maelstrom", "1");
    assertThat(calls()).containsExactly("POSIX");
  }

  @Test
  @Tag("long")
  void extraFlagsFollowTheOfficialFlags() throws Exception {
    prepareValidResults(0.98, 10, 10);
    glomers("maelstrom", "1-echo", "--", "--rate", "7");
    assertThat(calls()).singleElement().asString().endsWith("--time-limit 10 --rate 7");
  }

  @Test
  @Tag("long")
  void validRunOverAPerformanceLimitFails() throws Exception {
    prepareValidResults(0.98, 10, 10);
    Result result = glomers(Map.of("GLOMERS_PART_LIMIT_MSGS_PER_OP", "0.5"), "maelstrom", "1");
    assertThat(result.out()).contains("over the limit");
    assertThat(result.err()).contains("0.98 msgs/op, limit 0.5");
    assertThat(directory.resolve("store/test/1/verdict.txt")).hasContent("over the limit");
    assertThat(result.status()).isEqualTo(1);
  }

  @Test
  @Tag("long")
  void runThatMissesAPerformanceGoalFailsOnlyWithTheGoalsOption() throws Exception {
    prepareValidResults(0.98, 10, 10);
    Map<String, String> goal = Map.of("GLOMERS_PART_GOAL_MSGS_PER_OP", "0.5");
    assertThat(glomers(goal, "maelstrom", "1").status()).isZero();
    assertThat(glomers(goal, "maelstrom", "1", "--goals").status()).isEqualTo(1);
  }

  @Test
  @Tag("long")
  void runWhosePartitionsDropNoMessageIsAttemptedThreeTimesAndThenLabeled() throws Exception {
    prepareValidResults(0.98, 10, 10);
    Files.writeString(directory.resolve("log"), PARTITION);
    Result result = glomers("maelstrom", "2");
    assertThat(calls()).hasSize(3);
    assertThat(result.out()).contains(" valid, faults had no effect");
    assertThat(result.status()).isZero();
  }

  @Test
  @Tag("long")
  void runWhoseNodesUseOnlyAStoreIsValidAtOnce() throws Exception {
    prepareValidResults(0.5, 10, 10);
    Files.writeString(directory.resolve("log"), PARTITION);
    Files.writeString(directory.resolve("messages.svg"), "<title >n0 → seq-kv {}</title></svg>");
    Result result = glomers("maelstrom", "4");
    assertThat(calls()).hasSize(1);
    assertThat(result.out()).contains(" valid").doesNotContain("no effect");
  }

  @Test
  @Tag("long")
  void restartThatMissedInitIsReported() throws Exception {
    prepareValidResults(0.98, 10, 10);
    Files.writeString(directory.resolve("log"), "Expected node n1 to respond to an init message\n");
    assertThat(glomers("maelstrom", "2").err()).contains("after a restart, n1", "store/test/1");
  }

  @Test
  @Tag("long")
  void missingResultsFileStillGivesMaelstromsVerdict() throws Exception {
    Files.writeString(
        directory.resolve("maelstrom"),
        "#!/bin/sh\necho jepsen.store Wrote /elsewhere/store/echo/1/results.edn\nexit 1\n");
    Result result = glomers("maelstrom", "1");
    assertThat(result.out()).contains("invalid");
    assertThat(result.err()).contains("cannot read results.edn");
    assertThat(result.status()).isEqualTo(1);
  }

  @Test
  @Tag("long")
  void runWhosePartitionsDropMessagesIsNotRepeated() throws Exception {
    prepareValidResults(0.98, 10, 4);
    Files.writeString(directory.resolve("log"), PARTITION);
    Result result = glomers("maelstrom", "2");
    assertThat(calls()).hasSize(1);
    assertThat(result.out()).contains("dropped 6");
    assertThat(result.status()).isZero();
  }

  @Test
  @Tag("long")
  void validRunWithAPauseIsNotRepeatedAndNamesItsSilencedNode() throws Exception {
    prepareValidResults(0.98, 10, 10);
    Files.writeString(
        directory.resolve("log"),
        """
        INFO jepsen.util :nemesis :info :pause {"n1" :paused}
        WARN [2027-01-01 10:00:00,000] n1 stdout - maelstrom.process Error!
        Assert failed: Invalid dest for message {:id 1, :src "n1", :dest "c7"}
        """);
    Result result = glomers("maelstrom", "2", "--", "--nemesis", "pause");
    assertThat(calls()).hasSize(1);
    assertThat(result.out()).contains("pause 1: paused 1").doesNotContain("partition");
    assertThat(result.err()).contains("stopped reading n1", "store/test/1");
    assertThat(result.status()).isZero();
  }

  @Test
  @Tag("long")
  void invalidRunNamesTheFailedCheckerAndTheResultsDirectory() throws Exception {
    Files.writeString(
        directory.resolve("results.edn"), "{:workload {:valid? false :lost (3)} :valid? false}");
    Result result = glomers("maelstrom", "1");
    assertThat(result.out()).contains("invalid");
    assertThat(result.err()).contains("workload failed: lost [3]", "store/test/1");
    assertThat(result.status()).isEqualTo(1);
  }

  @Test
  @Tag("long")
  void runWithoutResultsPrintsTheEndOfMaelstromsOutput() throws Exception {
    Result result = glomers("maelstrom", "1");
    assertThat(result.out()).contains("no result");
    assertThat(result.err()).contains("last line of the output").doesNotContain("JVMs");
    assertThat(result.status()).isEqualTo(2);
  }

  @Test
  @Tag("long")
  void missedInitGetsAdviceOnlyForOurJvmNodes() throws Exception {
    String cause = "Expected node n5 to respond to an init message, but node did not respond.";
    Files.writeString(directory.resolve("maelstrom"), "#!/bin/sh\necho " + cause + "\nexit 255\n");

    String ofOurNodes = glomers("maelstrom", "1").err();
    assertThat(ofOurNodes).contains(cause);
    assertThat(ofOurNodes.contains("JVMs can miss")).isEqualTo(!Shell.isNative());
    assertThat(glomers("maelstrom", "1", "--", "--bin", "mine").err())
        .contains(cause)
        .doesNotContain("JVMs can miss");
  }

  @Test
  @Tag("long")
  void errorForAMissingMaelstromSaysWhereToDownloadIt() throws Exception {
    Result result = glomers("maelstrom", "1", "--maelstrom", "nowhere");
    assertThat(result.err()).contains("0.2.4", "https://github.com/jepsen-io/maelstrom");
    assertThat(result.err()).contains("glomers simulate works without Maelstrom").hasLineCount(1);
    assertThat(result.status()).isEqualTo(2);
  }

  @Test
  @Tag("long")
  void findsAMaelstromThatWasUnpackedInADirectoryOfThePath() throws Exception {
    prepareValidResults(0.98, 10, 10);
    Path unpacked = Files.createDirectories(directory.resolve("bin/maelstrom"));
    Files.move(directory.resolve("maelstrom"), unpacked.resolve("maelstrom"));
    String path = unpacked.getParent() + ":" + System.getenv("PATH");

    assertThat(glomers(Map.of("PATH", path), "maelstrom", "1").status()).isZero();
    assertThat(calls()).hasSize(1);
  }

  @Test
  @Tag("long")
  void serveReportsAPortInUseInOneLine() throws Exception {
    try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(occupied.getLocalPort());
      Result result = glomers("serve", "--maelstrom", ".", "--port", port);
      assertThat(result.err()).startsWith("glomers: cannot listen on").hasLineCount(1);
      assertThat(result.status()).isEqualTo(2);
    }
  }

  @Test
  @Tag("long")
  void terminatingServeAlsoTerminatesMaelstrom() throws Exception {
    Files.writeString(directory.resolve("maelstrom"), "#!/bin/sh\necho $$ > pid\nexec sleep 100\n");
    Process glomers = start(Map.of(), "serve", "--maelstrom", ".", "--port", "0");
    Path pid = directory.resolve("pid");
    while (!Files.exists(pid) || Files.size(pid) == 0) {
      assertThat(glomers.waitFor(50, TimeUnit.MILLISECONDS)).isFalse();
    }
    ProcessHandle maelstrom =
        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
    glomers.destroy();
    maelstrom.onExit().get(30, TimeUnit.SECONDS);
  }

  /** Makes the fake Maelstrom report a valid run with these counts of messages between servers. */
  private void prepareValidResults(double msgsPerOp, int sent, int received) throws IOException {
    Files.writeString(
        directory.resolve("results.edn"),
        """
        {:net {:servers {:msgs-per-op %s :send-count %d :recv-count %d}} :valid? true}
        """
            .formatted(msgsPerOp, sent, received));
  }

  /** Returns the arguments of each invocation of the fake Maelstrom. */
  private List<String> calls() throws IOException {
    return Files.readAllLines(directory.resolve("calls"));
  }

  private Result glomers(String... arguments) throws IOException, InterruptedException {
    return glomers(Map.of(), arguments);
  }

  private Result glomers(Map<String, String> environment, String... arguments)
      throws IOException, InterruptedException {
    Process process = start(environment, arguments);
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    return new Result(process.exitValue(), read("out"), read("err"));
  }

  private Process start(Map<String, String> environment, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Shell.GLOMERS));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectOutput(directory.resolve("out").toFile())
            .redirectError(directory.resolve("err").toFile());
    builder.environment().put("MAELSTROM", directory.toString());
    if (environment.containsKey("PATH")) {
      builder.environment().remove("MAELSTROM");
    }
    builder.environment().put("COLUMNS", "1000"); // No message is wrapped.
    builder.environment().putAll(environment);
    return builder.start();
  }

  private String read(String file) throws IOException {
    return Files.readString(directory.resolve(file));
  }
}

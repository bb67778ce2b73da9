package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.binary.TinyModules;
import io.quarkus.test.junit.main.LaunchResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the features and the limits of {@code glomers simulate} with a user's module. */
@Requires({Tool.GO, Tool.NODE})
class SimulateModuleTest extends ModuleFixture {
  private static final String ECHO = "1 --time-limit 1 --shrink 0s";
  private static final String IDS = "2 --time-limit 2 --rate 20 --shrink 0s";
  private static final String COUNTER = "4 --time-limit 1 --rate 10 --shrink 0s";
  private static final String LOG_LINE = "received an echo request";

  @TempDir Path directory;

  @Test
  void correctNodeIsValidAndItsLogIsPrintedAndReported() throws IOException {
    Path report = directory.resolve("report.html");
    LaunchResult result = simulate("echo", ECHO + " --log-stderr --report", report);
    assertThat(outputWithStatus(0, result)).contains("1-echo valid");
    assertThat(result.getErrorOutput()).contains("n0", LOG_LINE);

    Matcher packed = Pattern.compile("\"packed\":\"([^\"]+)").matcher(Files.readString(report));
    assertThat(packed.find()).isTrue();
    byte[] gzip = Base64.getDecoder().decode(packed.group(1));
    try (InputStream events = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
      assertThat(new String(events.readAllBytes(), UTF_8)).contains(LOG_LINE);
    }
  }

  @Test
  @Tag("long")
  void allRunsOnlyThePartsThatTheModuleImplements() throws IOException {
    assertThat(outputWithStatus(0, simulate("echo", "all --time-limit 1")))
        .contains("1-echo valid")
        .doesNotContain("broadcast");
  }

  @Test
  @Tag("long")
  void exitOnTheRequestOfAnotherPartIsNoFailureToDoubt() throws IOException {
    assertThat(outputWithStatus(0, simulate("strict-echo", "all --time-limit 1")))
        .contains("1-echo valid");
  }

  @Test
  @Tag("long")
  void correctNodePassesSwarmTesting() throws IOException {
    assertThat(outputWithStatus(0, simulate("counter", COUNTER + " --swarm --seeds 2")))
        .contains(" valid (2 seeds)");
  }

  @Test
  @Tag("long")
  void shardsMergeIntoOneSweep() throws IOException {
    Path[] shards = {directory.resolve("0.jsonl"), directory.resolve("1.jsonl")};
    for (int shard = 0; shard < shards.length; shard++) {
      LaunchResult result = simulate("panic", ECHO + " --seeds 2 --json --shard", shard + "/2");
      Files.write(shards[shard], result.getOutputStream());
    }
    assertThat(outputWithStatus(1, glomers("merge", shards[0], shards[1])))
        .contains("2 of 2 seeds", "--bin", "-- panic");
  }

  @Test
  @Tag("long")
  void shardsOfDifferentModulesAtOnePathAreNotMerged() throws IOException {
    byte[] original = Files.readAllBytes(GoNodes.moduleFile());
    byte[][] modules = {original, TinyModules.rebuilt(original)};
    Path[] shards = {directory.resolve("before.jsonl"), directory.resolve("after.jsonl")};
    for (int shard = 0; shard < shards.length; shard++) {
      Path module = Files.write(directory.resolve("edited.wasm"), modules[shard]);
      String command = "simulate %s --seeds 2 --json --shard %d/2 --bin".formatted(ECHO, shard);
      Files.write(shards[shard], glomers(command, module, "--", "panic").getOutputStream());
    }
    assertThat(outputWithStatus(2, glomers("merge", shards[0], shards[1])))
        .contains("after.jsonl:1", "different module");
  }

  @Test
  void panicIsAFailureThatNamesItsLine() throws IOException {
    assertThat(outputWithStatus(1, simulate("panic", ECHO)))
        .contains("nil map", "main.writeToNilMap at echo.go:");
  }

  @Test
  void failureAfterARefusedRequestGetsNoVerdict() throws IOException {
    assertThat(outputWithStatus(2, simulate("ids-from-tool", IDS + " --node-count 1")))
        .contains("n0 tried to start a program", "glomers test")
        .doesNotContain("invalid");
  }

  @Test
  @Tag("long")
  void passAfterARefusedRequestGetsNoVerdict() throws IOException {
    assertThat(outputWithStatus(2, simulate("optional-tool", ECHO)))
        .contains("n0 tried to start a program")
        .doesNotContain("valid");
  }

  @Test
  @Tag("long")
  void crashAfterAFailedCallGetsNoVerdict() throws IOException {
    assertThat(outputWithStatus(2, simulate("missing-state", ECHO)))
        .contains("n0 exited by itself", "n0 could not find /tmp/never-written.state");
  }

  @Test
  void wrongDataOfANodeThatMissedItsProcessFileIsExplainedButGetsNoVerdict() throws IOException {
    assertThat(outputWithStatus(2, simulate("proc-ids", IDS)))
        .contains("no verdict", "both issued the ID", "because n0 could not read /proc/self/stat")
        .doesNotContain("invalid");
  }

  @Test
  @Tag("long")
  void checkHasNoVerdictOnAFailureInDoubtWithoutANativeBuild() throws IOException {
    assertThat(
            outputWithStatus(2, glomers("check 2 --bin", GoNodes.moduleFile(), "--", "proc-ids")))
        .contains("no verdict", "n0 could not read /proc/self/stat");
  }

  @Test
  @Tag("long")
  void crashThatNamesAMissingFeatureGetsNoVerdict() throws IOException {
    assertThat(outputWithStatus(2, simulate("executable", ECHO)))
        .contains("Executable not implemented", "n0 used a feature that WebAssembly lacks");
  }

  @Test
  void moduleThatGoDidNotBuildMayBlockOnStdin() throws IOException {
    Path module = Files.write(directory.resolve("copy.wasm"), TinyModules.program());
    assertThat(outputWithStatus(1, glomers("simulate " + ECHO + " --bin", module)))
        .contains("exit status 0", "\"dest\":\"n0\"");
  }

  /** A loop without calls is omitted, because it takes the same slow path as the select. */
  @ParameterizedTest
  @CsvSource({
    "spin-select, main.spinOnSelect",
    "spin-gosched, main.spinOnGosched",
    "recursion, stack in main.recurse",
    "memory, main.hoardMemory",
    "large-nodes, Together they may use",
    "huge-file, main.growFile",
    "blocking-stdin, blocking mode",
    "storm, message storm"
  })
  @Tag("long")
  void limitOfTheSimulatorEndsTheRunWithoutAVerdict(String behavior, String cause)
      throws IOException {
    assertThat(outputWithStatus(2, simulate(behavior, ECHO + " --node-count 6")))
        .contains(cause, "glomers test")
        .doesNotContain("invalid");
  }

  @Test
  @Tag("long")
  void eachIncarnationHasItsOwnProcessId() throws IOException {
    String output =
        outputWithStatus(
            0,
            simulate("pid-ids", IDS + " --nemesis kill --nemesis-interval 0.2 --availability 0"));
    assertThat(output).contains("killed");
  }

  @Test
  @Tag("long")
  void duplicateIdsAreTheFaultOfANodeThatHasItsOwnProcessId() throws IOException {
    assertThat(outputWithStatus(1, simulate("constant-id", IDS))).doesNotContain("os.Getpid");
  }

  @Test
  @Tag("long")
  void fixedProcessIdExcusesNoCrash() throws IOException {
    LaunchResult result =
        glomers("simulate " + ECHO + " --bin", GoNodes.plainModuleFile(), "--", "panic");
    assertThat(outputWithStatus(1, result)).doesNotContain("os.Getpid");
  }

  @Test
  @Tag("long")
  void duplicateIdsOfAModuleWithAFixedProcessIdGetNoVerdict() throws IOException {
    LaunchResult result =
        glomers("simulate " + IDS + " --bin", GoNodes.plainModuleFile(), "--", "pid-ids");
    assertThat(outputWithStatus(2, result)).contains("os.Getpid", "--go");
  }

  @Test
  @Tag("long")
  void moduleWithAFixedProcessIdPassesIfItsIdsAreUnique() throws IOException {
    LaunchResult result =
        glomers(
            "simulate " + IDS + " --node-count 1 --bin",
            GoNodes.plainModuleFile(),
            "--",
            "pid-ids");
    assertThat(outputWithStatus(0, result)).contains(" valid");
  }
}

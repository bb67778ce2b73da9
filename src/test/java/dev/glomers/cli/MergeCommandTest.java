package dev.glomers.cli;

import static dev.glomers.cli.InProcess.unwrapped;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.output.terminal.Console;
import dev.glomers.session.merge.MergeSession;
import dev.glomers.support.error.UserError;
import io.quarkus.test.junit.main.LaunchResult;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code glomers merge} with real sweep output and with edited copies of one valid line. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class MergeCommandTest {
  private static final String FAILING_SWEEP =
      "simulate 4 --nemesis loss --recovery 0 --rate 20 --time-limit 5 --seeds 6 --shrink 0s";
  private static final String VALID_LINE =
      """
      {"test":"1-echo","seed":1,"valid":true,"official":true,"over_limit":[],"operations":10,\
      "messages":20,"server_messages":0,"msgs_per_op":0.0,"all_msgs_per_op":2.0,\
      "availability":1.0,"latency_ns":null,"figures":{},"faults":{},"situations":{},"anomalies":[],\
      "unchecked":[],"log":[],"replay":"glomers simulate 1-echo --seed 1","version":"1.0"}
      """;

  @TempDir Path directory;

  /** The stdout and stderr of all calls of {@link #merge} in the current test. */
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  /** Runs one shard of the failing sweep, and returns the file with its JSON lines. */
  private Path runShard(QuarkusMainLauncher launcher, String shard) throws IOException {
    String[] command = (FAILING_SWEEP + " --json --shard " + shard).split(" ");
    List<String> lines = launcher.launch(command).getOutputStream();
    assertThat(lines)
        .hasSize(3)
        .allMatch(line -> line.contains("\"shard\":\"" + shard + "\",\"seeds\":6"));
    return Files.write(directory.resolve(shard.replace('/', '-')), lines);
  }

  @Test
  void mergedShardsGiveTheSameVerdictsAsAnUnshardedSweep(QuarkusMainLauncher launcher)
      throws IOException {
    LaunchResult unsharded = launcher.launch(FAILING_SWEEP.split(" "));
    Path firstShard = runShard(launcher, "0/2");
    Path secondShard = runShard(launcher, "1/2");
    LaunchResult merged = launcher.launch("merge", secondShard.toString(), firstShard.toString());
    assertThat(unsharded.getOutput()).contains("invalid", "6 seeds", "to reproduce:");
    // A merged report shows no messages, which would require rerunning a seed, so compare the rest.
    assertThat(verdicts(merged)).isEqualTo(verdicts(unsharded));
    assertThat(merged.exitCode()).isEqualTo(unsharded.exitCode()).isEqualTo(1);
  }

  /** Returns the table row, the notes, the headings of failed seeds and the replay commands. */
  private static List<String> verdicts(LaunchResult result) {
    return result.getOutputStream().stream()
        .dropWhile(line -> !line.startsWith("part "))
        .filter(line -> line.startsWith("4-g-counter") || line.contains("--seed "))
        .toList();
  }

  /** Merges a file with this content, and returns the exit status. */
  private int merge(String lines) throws IOException {
    Console console = new Console(new PrintStream(output, true, UTF_8));
    Path file = Files.writeString(directory.resolve("file"), lines);
    return MergeSession.run(List.of(file.toString()), console, console).code();
  }

  @Test
  void validRunsExitWithStatus0() throws IOException {
    assertThat(merge(VALID_LINE + lineOfSeed(2, ""))).isZero();
  }

  @Test
  void runWithAnAnomalyExitsWithStatus1() throws IOException {
    String anomaly = "[{\"kind\":\"lost\",\"words\":\"a value\",\"beyond_maelstrom\":false}]";
    assertThat(merge(VALID_LINE.replace("\"anomalies\":[]", "\"anomalies\":" + anomaly))).isOne();
  }

  @Test
  void runOverAPerformanceLimitFailsOnlyIfItsTestIsOfficial() throws IOException {
    String line =
        VALID_LINE
            .replace("1-echo", "3d-broadcast")
            .replace("\"server_messages\":0", "\"server_messages\":300");
    assertThat(merge(line)).isOne();
    assertThat(merge(line.replace("\"official\":true", "\"official\":false"))).isZero();
  }

  @Test
  void modifiedTestPassesButReportsTheOfficialLimitsThatItExceeds() throws IOException {
    String latency = "{\"count\":1,\"p50\":1500000000,\"p95\":0,\"p99\":0,\"max\":1500000000}";
    String changed =
        VALID_LINE
            .replace("1-echo", "3e-broadcast")
            .replace("\"official\":true", "\"official\":false");
    merge(changed);
    assertThat(output.toString(UTF_8)).doesNotContain("limits apply");
    String costly =
        changed
            .replace("\"server_messages\":0", "\"server_messages\":239")
            .replace("null", latency);
    assertThat(merge(costly)).isZero();
    assertThat(unwrapped(output.toString(UTF_8)))
        .contains("limits apply only to the unchanged official test")
        .contains("23.9 msgs/op, limit 20", "1500 median ms, limit 1000");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void anomalyThatMaelstromMissesIsNoPromiseOfAPass(boolean isMissed) throws IOException {
    String anomaly =
        "[{\"kind\":\"unanswered\",\"words\":\"an echo\",\"beyond_maelstrom\":%s}]"
            .formatted(isMissed);
    String fields = "\"maelstrom_predictable\":true,\"anomalies\":" + anomaly;
    merge(VALID_LINE.replace("\"anomalies\":[]", fields));

    String report = unwrapped(output.toString(UTF_8));
    assertThat(report).doesNotContain("would pass");
    assertThat(report.contains("would miss this anomaly, but may reject the node"))
        .isEqualTo(isMissed);
  }

  @ParameterizedTest
  @CsvSource({
    "anomalies, anomalys, 'file:2: the field anomalies is missing'",
    "'\"log\":[]', '\"log\":7', 'file:2: not a valid result line: the field log has an"
        + " invalid value'",
    "'\"log\":[]', '\"format\":2', 'file:2: format 2 needs a later version'",
    "'\"1.0\"}', '\"1.0\"', 'file:2: not a valid result line: the JSON is truncated'",
    "'\"1.0\"}', '\"1.0\"}{}', 'file:2: not a valid result line: '",
    "'\"1.0\"', '\"1.1\"', 'file:2: this run is from version 1.1, but earlier runs are from 1.0'",
    "1-echo --seed 1, 1-echo --rate 9 --seed 1, 'file:2: this run has different options"
        + " than earlier runs'",
    "1-echo, 1-ecco, 'file:2: unknown part: 1-ecco'",
    "'ies\":[]', 'ies\":[{\"kind\":\"lost\"}]', 'file:2: 1-echo, seed 1, occurs twice'",
    "'{\"test', '0: {\"test', 'file:2: not a valid result line: '",
  })
  void malformedOrInconsistentLineIsRejectedWithItsLineNumber(
      String original, String replacement, String expectedMessage) {
    assertThatThrownBy(() -> merge(VALID_LINE + VALID_LINE.replace(original, replacement)))
        .isInstanceOf(UserError.class)
        .hasMessageContaining(expectedMessage);
  }

  @Test
  void fileWithoutResultsIsRejected() {
    assertThatThrownBy(() -> merge(""))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("no results");
  }

  @Test
  void unreachedCoveragePointsAreNamedOnlyAfterSwarmTesting() throws IOException {
    String line =
        VALID_LINE.replace("\"situations\":{}", "\"situations\":{\"a rare state\":false}");
    merge(line);
    assertThat(output.toString(UTF_8)).doesNotContain("a rare state");
    merge(line.replace(" --seed", " --swarm --seed"));
    assertThat(output.toString(UTF_8)).contains("coverage point never reached: a rare state");
  }

  @Test
  void emptyFileAmongOthersCausesOnlyAWarning(QuarkusMainLauncher launcher) throws IOException {
    Path empty = Files.createFile(directory.resolve("empty"));
    Path valid = Files.writeString(directory.resolve("valid"), VALID_LINE);
    LaunchResult result = launcher.launch("merge", empty.toString(), valid.toString());
    assertThat(result.getErrorOutput()).contains(empty + ": contains no results");
    assertThat(result.getOutput()).containsPattern("1-echo +valid");
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void lineWithUnknownFieldsAndMissingOptionalFieldsIsAccepted() throws IOException {
    assertThat(merge(VALID_LINE.replace("\"log\"", "\"later\"").replace("\"situations\":{},", "")))
        .isZero();
  }

  @Test
  void concatenatedFilesWithByteOrderMarksAndCrlfAreAccepted() throws IOException {
    String file = "\ufeff" + VALID_LINE.replace("\n", "\r\n\r\n");
    assertThat(merge(file + file.replace("1-echo", "3a-broadcast"))).isZero();
  }

  @Test
  void shardThatRanOnlySomeOfItsSeedsIsReported() throws IOException {
    merge(linesOfTwoShards(4, 1, 2, 3) + "slurmstepd: error: *** JOB 3 CANCELLED ***\n");
    assertThat(output.toString(UTF_8))
        .contains("not results: 1", "1 of 4 seeds are missing; run again with --shard 1/2\n");
  }

  @Test
  void shardWithoutOutputIsReportedInAnUnboundedSweep() throws IOException {
    merge(linesOfTwoShards(0, 2, 4));
    assertThat(output.toString(UTF_8))
        .contains("echo: seeds are missing; run again with --shard 0/2\n");
  }

  @Test
  void plannedTestWithoutResultsIsReportedWithStatus2(QuarkusMainLauncher launcher)
      throws IOException {
    String twoTests = "simulate 6b --seeds 1 --time-limit 1 --rate 10 --json";
    List<String> lines = launcher.launch(twoTests.split(" ")).getOutputStream();
    assertThat(merge(String.join("\n", lines))).isZero();
    assertThat(output.toString(UTF_8)).doesNotContain("missing");

    assertThat(merge(lines.get(1))).isEqualTo(2);
    assertThat(output.toString(UTF_8)).contains("1 of 2 tests are missing: 6b-txn\n");
  }

  @Test
  void anomalyGivesStatus1EvenIfAnotherTestIsMissing() throws IOException {
    String fields = "\"tests\":[\"1-echo\",\"g-set\"],\"anomalies\":[{\"kind\":\"lost\"}]";
    assertThat(merge(VALID_LINE.replace("\"anomalies\":[]", fields))).isOne();
    assertThat(output.toString(UTF_8)).contains("missing: g-set");
  }

  @Test
  void duplicateSeedCountsOnce() throws IOException {
    merge(linesOfTwoShards(4, 1, 2, 3, 2, 4));
    assertThat(output.toString(UTF_8)).contains(" valid (4 seeds)").doesNotContain("missing");
  }

  /**
   * Returns valid lines of a sweep in which shard 0/2 runs the odd seeds and shard 1/2 the even
   * seeds.
   *
   * @param plannedSeeds the value of {@code --seeds}, or 0 for an unbounded sweep
   */
  private static String linesOfTwoShards(int plannedSeeds, int... seeds) {
    StringBuilder lines = new StringBuilder();
    for (int seed : seeds) {
      String shardFields =
          ",\"shard\":\"%d/2\",\"seeds\":%d".formatted((seed - 1) % 2, plannedSeeds);
      lines.append(lineOfSeed(seed, shardFields));
    }
    return lines.toString();
  }

  /** Returns the valid line with another seed, and with extra JSON fields after the seed. */
  private static String lineOfSeed(int seed, String extraFields) {
    return VALID_LINE
        .replace("\"seed\":1", "\"seed\":" + seed + extraFields)
        .replace("--seed 1", "--seed " + seed);
  }
}

package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.cli.sweep.UserError;
import io.quarkus.test.junit.main.LaunchResult;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class MergeCommandTest {
  private static final String SWEEP =
      "simulate 4 --nemesis loss --recovery 0 --rate 20 --time-limit 5 --seeds 6 --shrink 0s";
  private static final String LINE =
      """
      {"test":"1-echo","seed":1,"valid":true,"official":true,"over_limit":[],"operations":10,\
      "messages":20,"server_messages":0,"msgs_per_op":0.0,"all_msgs_per_op":2.0,\
      "availability":1.0,"latency_ns":null,"figures":{},"faults":{},"situations":{},"anomalies":[],\
      "unchecked":[],"log":[],"replay":"glomers simulate 1-echo --seed 1","version":"1.0"}
      """;

  @TempDir Path directory;
  private final StringWriter told = new StringWriter();

  private Path shard(QuarkusMainLauncher launcher, String shard) throws IOException {
    String[] command = (SWEEP + " --json --shard " + shard).split(" ");
    List<String> lines = launcher.launch(command).getOutputStream();
    assertThat(lines)
        .hasSize(3)
        .allMatch(line -> line.contains("\"shard\":\"" + shard + "\",\"seeds\":6"));
    return Files.write(directory.resolve(shard.replace('/', '-')), lines);
  }

  @Test
  void shardsAreMergedToWhatOneMachineSays(QuarkusMainLauncher launcher) throws IOException {
    LaunchResult whole = launcher.launch(SWEEP.split(" "));
    Path even = shard(launcher, "0/2");
    Path odd = shard(launcher, "1/2");
    LaunchResult merged = launcher.launch("merge", odd.toString(), even.toString());
    assertThat(whole.getOutput()).contains("invalid", "6 seeds", "again: ");
    // Only the machine that ran a seed can add its cause.
    assertThat(verdicts(merged)).isEqualTo(verdicts(whole));
    assertThat(merged.exitCode()).isEqualTo(whole.exitCode()).isEqualTo(1);
  }

  private static List<String> verdicts(LaunchResult result) {
    return result.getOutputStream().stream()
        .dropWhile(line -> !line.startsWith("part "))
        .filter(line -> line.startsWith("4-g-counter") || line.contains("again: "))
        .toList();
  }

  private int merge(String lines) throws IOException {
    MergeCommand command = new MergeCommand();
    new CommandLine(command).setOut(new PrintWriter(told)).setErr(new PrintWriter(told));
    command.files = List.of(Files.writeString(directory.resolve("file"), lines).toString());
    return command.call();
  }

  @Test
  void whatIsValidIsMergedToZero() throws IOException {
    assertThat(merge(LINE + LINE.replace("ed\":1", "ed\":2").replace("ed 1", "ed 2"))).isZero();
  }

  @Test
  void anAnomalyIsMergedToOne() throws IOException {
    String anomaly = "[{\"kind\":\"lost\",\"words\":\"a value\",\"beyond_maelstrom\":false}]";
    assertThat(merge(LINE.replace("\"anomalies\":[]", "\"anomalies\":" + anomaly))).isOne();
  }

  @Test
  void whatIsOverTheLimitIsMergedToOne() throws IOException {
    String line =
        LINE.replace("1-echo", "3d-broadcast")
            .replace("\"server_messages\":0", "\"server_messages\":300");
    assertThat(merge(line)).isOne();
    assertThat(merge(line.replace("\"official\":true", "\"official\":false"))).isZero();
  }

  @Test
  void aChangedTestNamesTheLimitsThatItWouldExceed() throws IOException {
    String latency = "{\"count\":1,\"p50\":1500000000,\"p95\":0,\"p99\":0,\"max\":1500000000}";
    String changed =
        LINE.replace("1-echo", "3e-broadcast").replace("\"official\":true", "\"official\":false");
    merge(changed);
    assertThat(told.toString()).doesNotContain("limits apply");
    String costly =
        changed
            .replace("\"server_messages\":0", "\"server_messages\":239")
            .replace("null", latency);
    assertThat(merge(costly)).isZero();
    assertThat(told.toString())
        .contains("limits apply only to the unchanged official test")
        .contains("23.9 msgs/op, limit 20", "1500 median ms, limit 1000");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '"maelstrom_predictable":true,'                                             | true  | false
          '"maelstrom_predictable":true,"maelstrom_objections":["no echo succeeds"],' | false | true
          '"maelstrom_predictable":false,'                                            | false | false
          ''                                                                          | false | false
          """)
  void maelstromsVerdictIsPrintedOnlyIfItIsKnown(String fields, boolean passes, boolean objects)
      throws IOException {
    String anomaly = "[{\"kind\":\"unanswered\",\"words\":\"an echo\",\"beyond_maelstrom\":true}]";
    merge(LINE.replace("\"anomalies\":[]", fields + "\"anomalies\":" + anomaly));
    assertThat(told.toString().contains("Maelstrom would pass this")).isEqualTo(passes);
    assertThat(told.toString().contains("does not pass a run in which no echo succeeds"))
        .isEqualTo(objects);
  }

  @ParameterizedTest
  @CsvSource({
    "anomalies, anomalys, 'file:2: the field anomalies is missing'",
    "'\"log\":[]', '\"log\":7', 'file:2: not a run: the field log has a wrong value'",
    "'\"log\":[]', '\"format\":2', 'file:2: format 2 needs a later version'",
    "'\"1.0\"}', '\"1.0\"', 'file:2: not a run: it is cut off'",
    "'\"1.0\"}', '\"1.0\"}{}', 'file:2: not a run: '",
    "'\"1.0\"', '\"1.1\"', 'file:2: this run is of version 1.1, but earlier ones are of 1.0'",
    "1-echo --seed 1, 1-echo --rate 9 --seed 1, 'file:2: this run has other options than earlier"
        + " ones'",
    "1-echo, 1-ecco, 'file:2: no part 1-ecco'",
    "'ies\":[]', 'ies\":[{\"kind\":\"lost\"}]', 'file:2: 1-echo, seed 1, occurs twice'",
    "'{\"test', '0: {\"test', 'file:2: not a run: '",
  })
  void namesTheLineThatDoesNotFit(String text, String other, String words) {
    assertThatThrownBy(() -> merge(LINE + LINE.replace(text, other)))
        .isInstanceOf(UserError.class)
        .hasMessageContaining(words);
  }

  @Test
  void aFileWithoutRunsIsNoResult() {
    assertThatThrownBy(() -> merge(""))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("no runs");
  }

  @Test
  void aLineMayHaveMoreOrFewerFields() throws IOException {
    assertThat(merge(LINE.replace("\"log\"", "\"later\"").replace("\"situations\":{},", "")))
        .isZero();
  }

  @Test
  void joinedFilesOfWindowsAreRead() throws IOException {
    String file = "\ufeff" + LINE.replace("\n", "\r\n\r\n");
    assertThat(merge(file + file.replace("1-echo", "3a-broadcast"))).isZero();
  }

  @Test
  void aShardThatDiedIsNamed() throws IOException {
    merge(ofTwoShards(4, 1, 2, 3) + "slurmstepd: error: *** JOB 3 CANCELLED ***\n");
    assertThat(told.toString())
        .contains("passed over: 1", "1 of 4 seeds are missing; run again with --shard 1/2\n");
  }

  @Test
  void aShardThatNeverRanIsNamedInASweepWithoutEnd() throws IOException {
    merge(ofTwoShards(0, 2, 4));
    assertThat(told.toString()).contains("echo: seeds are missing; run again with --shard 0/2\n");
  }

  @Test
  void aTestWithoutAnyRunIsNamedAndIsNoSuccess(QuarkusMainLauncher launcher) throws IOException {
    String twoTests = "simulate 6b --seeds 1 --time-limit 1 --rate 10 --json";
    List<String> lines = launcher.launch(twoTests.split(" ")).getOutputStream();
    assertThat(merge(String.join("\n", lines))).isZero();
    assertThat(told.toString()).doesNotContain("missing");

    assertThat(merge(lines.get(1))).isEqualTo(2);
    assertThat(told.toString()).contains("1 of 2 tests are missing: 6b-txn\n");
  }

  @Test
  void anAnomalyOutranksAMissingTest() throws IOException {
    String fields = "\"tests\":[\"1-echo\",\"g-set\"],\"anomalies\":[{\"kind\":\"lost\"}]";
    assertThat(merge(LINE.replace("\"anomalies\":[]", fields))).isOne();
    assertThat(told.toString()).contains("missing: g-set");
  }

  @Test
  void aSeedThatWasRunAgainCountsOnce() throws IOException {
    merge(ofTwoShards(4, 1, 2, 3, 2, 4));
    assertThat(told.toString()).contains("valid (4 seeds)").doesNotContain("missing");
  }

  private static String ofTwoShards(int planned, int... seeds) {
    StringBuilder lines = new StringBuilder();
    for (int seed : seeds) {
      String fields =
          "ed\":%d,\"shard\":\"%d/2\",\"seeds\":%d".formatted(seed, (seed - 1) % 2, planned);
      lines.append(LINE.replace("ed\":1", fields).replace("ed 1", "ed " + seed));
    }
    return lines.toString();
  }
}

package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.main.LaunchResult;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that an oversized input is rejected with status 2 and one line that names the limit. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class LimitsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "simulate 3d --node-count 50000                | --node-count   | -Xmx",
        "simulate all --node-count 20000               | --node-count   | -Xmx",
        "watch http://x/#part=3b&node-count=100000     | --node-count   | -Xmx",
        "test 1 --bin true --rate 1000000 --time-limit 999999 | --rate  | -Xmx",
        "simulate 1 --rate 10000000                    | rate           | 1/86400 to 1000000",
        "simulate 1 --node-count 0                     | node-count     | 1 to 2147483647",
        "simulate 1 --time-limit 99999999999           | time-limit     | 1 to 2147483647",
        "simulate 1 --latency -1                       | latency        | 0 to 2147483647",
        "simulate 1 --nemesis-interval 0               | nemesis-interval | 1/1000000 to 86400",
        "simulate 1 --key-count 61                     | key-count      | 1 to 60",
        "simulate 1 --recovery 86401                   | recovery       | 0 to 86400",
        "simulate 1 --availability 2                   | availability   | 0 to 1",
        "simulate 3b --concurrency 858993460n          | concurrency    | 1 to 2147483647",
        "simulate 1 --budget 9999999d                  | --budget       | 36500d",
        "watch 1 --port 65536                          | --port         | 0 to 65535",
      })
  void optionValueBeyondItsLimitIsRejected(
      String command, String option, String limit, QuarkusMainLauncher launcher) {
    assertRejected(launcher.launch(command.split(" ")), option, limit);
  }

  @Test
  void mergeRejectsALineLongerThan64MiB(QuarkusMainLauncher launcher, @TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("huge.jsonl"), "{\"test\":\"");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(65 << 20);
    }
    assertRejected(launcher.launch("merge", file.toString()), "huge.jsonl", "67108864");
  }

  private static void assertRejected(LaunchResult result, String input, String limit) {
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.getOutput()).isEmpty();
    assertThat(result.getErrorStream())
        .filteredOn(line -> !line.endsWith("which has no workload"))
        .singleElement()
        .asString()
        .contains(input, limit);
  }
}

package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import dev.glomers.simulation.limits.LargestTests;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the estimate of a run's memory: the largest test that it allows must finish. */
@Tag("long")
class SizeLimitsIT extends LauncherFixture {
  private static final String HEAP_OPTION = "-Xmx100m";

  /** The part of that heap which Java offers to the program. */
  private static final long HEAP_BYTES = 100_000_000;

  @ParameterizedTest
  @CsvSource({
    "1-echo, node-count",
    "1-echo, concurrency",
    "2-unique-ids, rate",
    "3b-broadcast, node-count",
    "3d-broadcast, node-count",
    "3d-broadcast, time-limit",
    "4-g-counter, node-count",
    "5c-kafka, rate",
    "5c-kafka, concurrency",
    "6c-txn, node-count",
    "6c-txn, max-txn-length",
    "lin-kv, time-limit",
    "txn-list-append, time-limit",
  })
  void largestAcceptedTestFinishes(String part, String option)
      throws IOException, InterruptedException {
    int value = LargestTests.greatestValue(part, option, HEAP_BYTES);
    Result result =
        run(
            Map.of("JAVA_TOOL_OPTIONS", HEAP_OPTION),
            "",
            glomers("simulate", part, "--" + option, "" + value));
    assertThat(result.status()).as(result.out() + result.err()).isZero();
  }
}

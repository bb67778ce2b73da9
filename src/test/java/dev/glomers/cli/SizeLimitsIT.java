package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.cli.Shell.Result;
import dev.glomers.simulation.limits.LargestTests;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the estimate of a run's memory: the largest test that it allows must finish. */
@Tag("long")
@DisabledIf(value = Shell.NATIVE, disabledReason = "no option limits its heap")
class SizeLimitsIT extends LauncherFixture {
  private static final String HEAP_OPTION = "-Xmx100m";

  /** The part of that heap which Java offers to the program. */
  private static final long HEAP_BYTES = 100_000_000;

  /** The long profile raises each option in one part, and an exhaustive run in further parts. */
  static Stream<Arguments> partsAndOptions() {
    Stream<Arguments> eachOption =
        Stream.of(
            Arguments.of("1-echo", "concurrency"),
            Arguments.of("3d-broadcast", "node-count"),
            Arguments.of("3d-broadcast", "time-limit"),
            Arguments.of("5c-kafka", "rate"),
            Arguments.of("6c-txn", "max-txn-length"));
    Stream<Arguments> furtherParts =
        Stream.of(
            Arguments.of("1-echo", "node-count"),
            Arguments.of("2-unique-ids", "rate"),
            Arguments.of("3b-broadcast", "node-count"),
            Arguments.of("4-g-counter", "node-count"),
            Arguments.of("5c-kafka", "concurrency"),
            Arguments.of("6c-txn", "node-count"),
            Arguments.of("lin-kv", "time-limit"),
            Arguments.of("txn-list-append", "time-limit"));
    return Stream.concat(eachOption, Suite.choose(Stream.empty(), Stream.empty(), furtherParts));
  }

  @ParameterizedTest
  @MethodSource("partsAndOptions")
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

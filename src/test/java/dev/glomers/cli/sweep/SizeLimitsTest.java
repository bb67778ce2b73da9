package dev.glomers.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeLimitsTest {
  @ParameterizedTest
  @CsvSource({
    "3b-broadcast, node-count, 200",
    "3d-broadcast, node-count, 2000",
    "lin-kv, node-count, 200",
    "3d-broadcast, rate, 10000",
    "5c-kafka, rate, 100000",
    "3d-broadcast, recovery, 19980",
    "6c-txn, concurrency, 2500",
    "6c-txn, max-txn-length, 400",
    "6c-txn, max-writes-per-key, 1600"
  })
  void oneMoreThanTheLimitNamesTheOption(String part, String option, int limit) {
    assertThat(excess(part, option, limit)).isEmpty();
    assertThat(excess(part, option, limit + 1).orElseThrow()).contains("--" + option, part);
  }

  private static Optional<String> excess(String part, String option, int value) {
    return SizeLimits.excess(
        TestCase.of(
                Parts.find().get(part),
                test -> test.but().read(TestOption.named(option), "" + value).build())
            .get(0));
  }
}

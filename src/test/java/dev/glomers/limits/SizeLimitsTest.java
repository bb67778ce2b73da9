package dev.glomers.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import org.junit.jupiter.api.Test;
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
  void warningStartsJustAboveTheWarningLimitAndNamesTheOption(
      String partName, String option, int limit) {
    Part part = Parts.find().get(partName);
    assertThat(SizeLimits.warning(part, officialTestWith(part, option, limit))).isEmpty();
    assertThat(SizeLimits.warning(part, officialTestWith(part, option, limit + 1)).orElseThrow())
        .contains("--" + option, partName);
  }

  @ParameterizedTest
  @CsvSource({
    "3b-broadcast, node-count, 1500, 1500",
    "3d-broadcast, node-count, 50000, 50000",
    "1-echo, node-count, 50000, 50000",
    "3d-broadcast, rate, 500000, 10000000",
    "5c-kafka, time-limit, 200000, 200000000",
    "6c-txn, concurrency, 10000000, 10000000",
    "6c-txn, max-txn-length, 50000, 1000000000",
  })
  void sizeAtTheHardLimitIsAcceptedAndOneMoreIsRejected(
      String partName, String option, int maxValue, String limitInMessage) {
    Part part = Parts.find().get(partName);
    assertThatCode(() -> SizeLimits.requireFeasible(part, officialTestWith(part, option, maxValue)))
        .doesNotThrowAnyException();
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> SizeLimits.requireFeasible(part, officialTestWith(part, option, maxValue + 1)))
        .withMessageContaining("--" + option)
        .withMessageEndingWith(" " + limitInMessage);
  }

  @Test
  void extremelyLongTestIsRejectedEvenWithoutClientOperations() {
    OfficialTest test = OfficialTest.of("echo").rate(0).timeLimit(Integer.MAX_VALUE).build();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SizeLimits.requireFeasible(test))
        .withMessageEndingWith(" 10000000000");
  }

  @ParameterizedTest
  @CsvSource({"3b-broadcast, max-txn-length", "6c-txn, max-writes-per-key"})
  void optionThatDoesNotAffectTheCostOfARunHasNoHardLimit(String partName, String option) {
    Part part = Parts.find().get(partName);
    assertThatCode(
            () ->
                SizeLimits.requireFeasible(part, officialTestWith(part, option, Integer.MAX_VALUE)))
        .doesNotThrowAnyException();
  }

  /** Returns the part's official test with one option changed. */
  private static OfficialTest officialTestWith(Part part, String option, int value) {
    return part.tests().get(0).but().read(TestOption.named(option), "" + value).build();
  }
}

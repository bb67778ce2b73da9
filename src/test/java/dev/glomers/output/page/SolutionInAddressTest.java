package dev.glomers.output.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.glomers.part.Parts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SolutionInAddressTest {
  private static SimulatedRun runAt(String address) {
    return SimulatedRun.of(RunAddress.parse(address).withTunedAsDefault(), Parts.find()::get);
  }

  @ParameterizedTest
  @CsvSource({
    "part=3c, broadcast",
    "part=3c&solution=textbook, textbook-retries",
    "part=3c&solution=textbook-flooding, textbook-flooding",
    "part=3c&glomers.solution=textbook, textbook-retries",
    "part=3c&solution=tuned&glomers.solution=textbook, broadcast"
  })
  void addressSelectsTheChallenge(String address, String challenge) {
    assertThat(runAt(address).part().challenge()).isEqualTo(challenge);
  }

  @Test
  void solutionPropertyIsWrittenUnderItsShortName() {
    RunAddress address = RunAddress.parse("part=3c&solution=tuned&glomers.solution=tuned");

    assertThat(address.setProperty("glomers.solution", "textbook"))
        .hasToString("part=3c&solution=textbook");
  }

  @Test
  void missingTextbookSolutionIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> runAt("part=lin-kv&solution=textbook"))
        .withMessageContaining("lin-kv has no textbook solution");
  }
}

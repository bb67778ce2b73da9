package dev.glomers.support.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingTest {
  @ParameterizedTest
  @CsvSource({"KILL, kill", "losss, loss", "lill, kill", "aprtitoin, partition", "clock,", "'',"})
  void closestCandidateWithinTwoEditsIsSuggested(String input, String expected) {
    assertThat(Spelling.closestMatch(input, List.of("loss", "kill", "partition")).stream())
        .allMatch(match -> match.equals(expected))
        .hasSize(expected == null ? 0 : 1);
  }
}

package dev.glomers.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CounterDiagnosisTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          COUNTER_TRUSTS_STALE_READS | was \\w+, but n. had set it to \\d+.*read_ok
          COUNTER_STORES_AFTER_REPLY | acknowledged an add of \\d, and was killed.*add_ok.*n0 is killed
          """)
  void causeShowsTheFactsThatProveIt(CounterBug bug, String pattern) {
    assertThat(bug.firstProvenCause()).containsPattern(pattern);
  }
}

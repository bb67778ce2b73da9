package dev.glomers.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogDiagnosisTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          LOG_COMMIT_RESETS_COUNTER | gave out offset (\\d+) .* twice.*"offset":\\1.*"offset":\\1
          STORED_LOG_REPLACES_LIST  | replaced the list at "log-\\d+" in lin-kv with one that lacks
          """)
  void causeShowsTheFactsThatProveIt(LogBug bug, String pattern) {
    assertThat(bug.firstProvenCause()).containsPattern(pattern);
  }
}

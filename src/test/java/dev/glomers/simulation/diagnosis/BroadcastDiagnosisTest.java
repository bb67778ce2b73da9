package dev.glomers.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BroadcastDiagnosisTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          WRONG_IN_REPLY_TO      | read with in_reply_to 77, but the request had msg_id
          THROWS_IN_READ         | KeyError: 'total'.*line 10
          GOSSIPS_THREE_TIMES    | stopped after 3 tries
          GOSSIPS_LATE           | in 1 hop, and 30\\d\\d ms waiting
          GOSSIPS_BACK_AND_FORTH | gossip: \\d+ messages
          """)
  void causeShowsTheFactsThatProveIt(BroadcastBug bug, String pattern) {
    assertThat(bug.firstProvenCause()).containsPattern(pattern);
  }
}

package dev.glomers.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdDiagnosisTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          IDS_PASS_THROUGH_DOUBLE | 2\\^53
          IDS_FROM_MSG_ID | different clients use the same msg_id
          IDS_WRAP_AROUND | After 64 ids
          IDS_READ_COUNTER_AFTER_UNLOCK | ran concurrently at one node got the same count
          IDS_FROM_SHARED_CLOCK | nothing in them tells these two nodes apart
          IDS_TAKE_NODE_NUMBER_BEFORE_INIT | No bit of the ids depends on the node.*from init
          IDS_TRUNCATE_NODE_NUMBER | a number for the node, but n0 and n2 have the same number
          IDS_ADD_NODE_NUMBER | n0 begins with 1, 2, 3
          IDS_LACK_SEPARATOR | nothing marks where that number ends
          IDS_FROM_STORE_WITHOUT_CAS | the same number to "next" in lin-kv, without cas
          """)
  void causeShowsTheFactsThatProveIt(IdBug bug, String pattern) {
    assertThat(bug.firstProvenCause()).containsPattern(pattern);
  }
}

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
          RETRIES_ONLY_OWN_VALUES | never a value that they pass on
          RETRIES_ONLY_LAST_PEER | does retry what it sends to n., but never what it sends to n.
          ANY_ACKNOWLEDGEMENT_ENDS_RETRIES | only as long as no other receiver has acknowledged
          RETRIES_ONLY_WITH_NEW_VALUE | only when they have just received another one
          RETRY_BLOCKS_WITHOUT_TIMEOUT | waiting for a reply in main.send at main.go:57
          GOSSIPS_ONCE | the nodes repeated none
          ACKNOWLEDGEMENT_CLEARS_ALL | had arrived while an earlier batch
          BATCH_STORES_INDEXES | stores the positions in that list
          BATCH_STORES_FIRST_VALUE | stores only the first element
          BATCH_STORES_LAST_VALUE | stores only the last element
          BATCH_STOPS_AT_KNOWN_VALUE | stops at the first element of that list that it already has
          BATCH_TIMER_THROWS | reported this on its stderr: KeyError
          ALL_GOSSIP_TO_ONE_NODE | sent values only to n0
          BATCH_LOOP_BREAKS_AT_SENDER | n1 does send values to n2, but none of those that it received from n0
          GOSSIPS_TO_ONE_PEER | sent the value to only one peer
          BATCH_IS_TRUNCATED | No batch from n. to n. has more than 3 values
          BATCH_SKIPS_SMALLER_VALUES | is smaller than one that it had already sent
          BATCH_WAITS_TOO_LONG | still passing on values
          RETRY_LOOP_ENDS_AT_FIRST_LOSS | no value any more
          SENDS_ALL_COPIES_TO_LAST_PEER | several copies of one gossip at once to n.
          DEDUPLICATES_BY_MSG_ID | had the msg_id of an earlier one
          DISCARDS_GOSSIP | kept none of the values that came only from peers in gossip
          STORES_NOTHING | keeps no value at all
          CAPITALIZES_FIELDS | with the fields Messages.*json:"messages"
          REPLIES_WITH_REQUEST_TYPE | own type instead of read_ok
          SENDS_TO_EMPTY_ID | to an empty node id
          GO_HANDLER_KEEPS_ITS_LOCK | handlers waiting for a lock in main.handle at main.go:45
          GO_HANDLER_RETURNS_WITHOUT_REPLY | The handler returned without replying
          """)
  void causeShowsTheFactsThatProveIt(BroadcastBug bug, String pattern) {
    assertThat(bug.firstProvenCause()).containsPattern(pattern);
  }
}

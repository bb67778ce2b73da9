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
          COUNTER_ADDS_ONE | raises the stored value by 1
          COUNTER_STORES_THE_DELTA | replaces the stored value with its delta
          COUNTER_RETRIES_WITH_OLD_TO | a new from, but the same to
          COUNTER_CREATES_KEY_WITHOUT_DELTA | an add of \\d, during which it found "sum" in seq-kv missing
          COUNTER_IGNORES_FAILED_CAS | never repeats a refused cas
          COUNTER_GIVES_UP_AFTER_TWO_ATTEMPTS | gave up after 2 attempts
          COUNTER_REFRESHES_WITH_A_CONSTANT | write of "fresh" in seq-kv did not bring it up to date
          COUNTER_REPLIES_BEFORE_THE_STORE | replied before the answer had arrived
          COUNTER_WRITES_BACK_ITS_READS | wrote back the value that it had just read
          COUNTER_EXPECTS_THE_NEW_VALUE | expects \\d+, but the key holds \\d+
          COUNTER_NEVER_CREATES_KEY | does not set create_if_not_exists
          COUNTER_RETRIES_WITHOUT_READING | sent the same cas.*Read the key again
          COUNTER_RETRIES_AFTER_SUCCESS | Leave the retry loop
          COUNTER_DROPS_BUFFER_ON_REFUSAL | exactly what it tried to add with each cas that the store refused
          COUNTER_CLEARS_BUFFER_AFTER_FLUSH | arrived while the node was writing the batch before them
          COUNTER_STOPS_FLUSHING_ON_REFUSAL | After a refused cas at .* never tried
          COUNTER_NEVER_CLEARS_BUFFER | also those already stored
          COUNTER_HIDES_BUFFER_DURING_FLUSH | from its memory to the store, and its cas had not finished
          COUNTER_STORES_ITS_OWN_TOTAL | only its own adds to the same key
          COUNTER_READS_ONLY_ITS_KEY | read only its own key
          COUNTER_RETURNS_LAST_KEY | returned only one of them
          COUNTER_ADDS_MEMORY_TO_KEYS | count its own adds twice
          COUNTER_RESENDS_DELTAS | deltas worth \\d+, but clients had added only
          COUNTER_RESENDS_DELTAS_ONLY_ONCE | gave up on the first after 2 attempts
          COUNTER_FORWARDS_ONLY_ADDS | n0 has the right sum.*pass on its reads
          COUNTER_SENDS_DELTAS_TO_ITSELF | sends its own adds to itself
          COUNTER_NUMBERS_DELTAS_WITHOUT_NODE | different nodes use the same id
          COUNTER_DISCARDS_DELTAS | had received the adds of all other nodes.*handler of delta
          COUNTER_DROPS_NEGATIVE_ADDS | leave out negative adds
          COUNTER_READ_DOES_NOT_WAIT | replied before it had the answer
          COUNTER_OVERWRITES_TOTALS | older
          COUNTER_FILES_TOTALS_UNDER_SENDER | under the sender
          COUNTER_ADDS_RECEIVED_TOTALS | adds the field "state" of each gossip message
          COUNTER_MERGES_FALLING_TOTALS | negative adds lower these totals
          COUNTER_RETURNS_OWN_ENTRY | hold the right total of every node.*read handler
          COUNTER_GOSSIPS_NO_TOTALS | carries a number other than 0
          COUNTER_STOPS_GOSSIPING | which was before the last add
          COUNTER_GOSSIPS_BEFORE_COUNTING | sent the total from before that add
          COUNTER_GOSSIPS_ONLY_ON_ADD | a partition dropped the message, and no node sent it again
          """)
  void causeShowsTheFactsThatProveIt(CounterBug bug, String pattern) {
    assertThat(bug.firstProvenCause()).containsPattern(pattern);
  }
}

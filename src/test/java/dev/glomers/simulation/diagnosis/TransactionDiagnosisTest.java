package dev.glomers.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionDiagnosisTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          TXN_READS_ZERO_FOR_MISSING_KEY | returned 0 for a key
          TXN_IGNORES_COPIES | Look at the handler of copy
          TXN_APPLIES_COPIED_READS | a read step with that result
          TXN_FORGETS_ITS_WRITES | No transaction ever saw the latest write
          TXN_NEVER_OVERWRITES | Only the first write of a key
          TXN_COMMITS_ONLY_LAST_WRITE | Only the last write of each transaction
          TXN_ORDERS_BY_MSG_ID | had a lower msg_id
          TXN_REPLACES_STATE_WITH_COPY | no write that ran alone was lost
          TXN_REPLY_OMITS_WRITES | every reply has only the reads
          TXN_REPLY_OMITS_EMPTY_READS | none has a read with the result null
          TXN_REPLY_ENDS_AFTER_FIRST_STEP | ends after the first step
          TXN_REPLY_IS_REVERSED | in another order
          TXN_REPLY_BEGINS_WITH_NULLS | in addition to the requested steps
          TXN_REPLY_KEEPS_EARLIER_STEPS | a step of another transaction
          TXN_REPLY_REPEATS_STEPS | replies repeat steps
          TXN_REPLY_HAS_OBJECTS | as objects, instead of arrays
          TXN_REPLY_RENAMES_WRITES | the step has another name
          LIST_IGNORES_REFUSED_ROOT | acknowledged the request all the same
          LIST_WRITES_ROOT_WITHOUT_CAS | wrote it without cas
          LIST_PREPENDS | newest element first
          LIST_APPEND_REPLACES | each append replaces the list
          LIST_RETRY_APPENDS_AGAIN | twice. While its transaction ran, the store had refused
          LIST_ABORT_STAYS_IN_CACHE | aborted a transaction after a refused cas.*deep copy
          """)
  void causeShowsTheFactsThatProveIt(TransactionBug bug, String pattern) {
    assertThat(bug.firstProvenCause()).containsPattern(pattern);
  }
}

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
          LOG_COMMIT_RESETS_COUNTER             | offset (\\d+) .* twice.*committed.*"offset":\\1
          LOG_FIRST_SEND_DOES_NOT_COUNT         | Only the first offset of a key
          LOG_COUNTS_WITHOUT_LOCK               | only between sends that were in progress at the same time
          LOG_SEND_READS_WRONG_FIELD            | 0 in place of every message
          LOG_SEND_REPLACES_LOG                 | only the newest entry
          LOG_DROPS_FIRST_MESSAGE               | No poll ever returns the first message
          LOG_APPENDS_FIRST_MESSAGE_TWICE       | twice.* only to the first message
          LOG_IS_SHARED_BY_ALL_KEYS             | That entry belongs to key
          LOG_POLL_PADS_REPLY                   | padded with entries
          LOG_POLL_RETURNS_OFFSET_AS_MESSAGE    | the message equals the offset
          LOG_POLL_NUMBERS_FROM_ZERO            | numbers its messages from 0
          LOG_POLL_REPEATS_REQUESTED_OFFSET     | gives all its messages the requested offset
          LOG_POLL_ADDS_REQUESTED_OFFSET        | too high by just the requested offset
          LOG_POLL_NUMBERS_BY_INDEX             | index in its log
          LOG_POLL_STARTS_AFTER_OFFSET          | entry at the requested offset itself
          LOG_POLL_STARTS_AT_COMMIT             | committed them, no poll returns them again
          LOG_POLL_TAKES_OFFSET_FOR_INDEX       | use that offset as an index
          LOG_POLL_NEEDS_EXACT_OFFSET           | exactly the requested offset
          LOG_POLL_OMITS_LAST                   | ends one entry early
          LOG_POLL_OF_LAST_OFFSET_IS_EMPTY      | requested offset is that of the newest entry
          LOG_POLL_ENDS_AT_FIXED_OFFSET         | an offset above 4
          LOG_POLL_KEEPS_LAST_OF_THREE          | a later one in place of the first
          LOG_POLL_ANSWERS_FIRST_KEY            | first key of their request
          LOG_LISTS_ITS_END_AS_COMMITTED        | where the log of the key ended
          LOG_KEEPS_FIRST_COMMIT                | always list the first commit
          STORED_LOG_REPLACES_LIST              | replaced the list at "log.\\d+" in lin-kv with one
          STORED_LOG_REPLIES_WITH_FIRST_ATTEMPT | had to repeat a refused cas
          STORED_LOG_POLLS_OTHER_KEY            | at "log.\\d+" .* looked at "logs.\\d+"
          STORED_LOG_POLL_CANNOT_DECODE         | lost between that read and the reply
          STORED_LOG_LISTS_OTHER_KEY            | at "done-\\d+" .* looked at "done_\\d+"
          STORED_LOG_LISTS_THE_LOG              | at "done-\\d+" .* read "log.\\d+" in lin-kv
          STORED_LOG_IGNORES_FAILED_COMMIT      | refused the cas .* for a commit_offsets
          COUNTED_LOG_NEVER_ADDS_ONE            | to 0, the value that it already has
          COUNTED_LOG_HAS_COUNTER_PER_NODE      | a counter of its own: "next\\d+/n\\d"
          COUNTED_LOG_COUNTS_IN_MEMORY          | counts in its own memory
          COUNTED_LOG_COMMITS_TO_COUNTER        | back from \\d+ to \\d+. A client was committing
          COUNTED_LOG_POLL_TRUSTS_OWN_END       | without asking the store
          COUNTED_LOG_POLL_SKIPS_GAP            | not yet in "\\d+/\\d+" in lin-kv
          COUNTED_LOG_POLL_FILLS_GAP            | this entry does not exist
          OWNED_LOG_DISAGREES_ON_OWNER          | both n\\d and n\\d assigned offsets
          OWNED_LOG_LISTS_LOCALLY               | passes the commits of key
          OWNED_LOG_RENAMES_COMMIT_FIELD        | did receive this commit
          OWNED_LOG_DROPS_OWNERS_REPLY          | n0, whose reply contains that entry
          OWNED_LOG_IGNORES_TIMEOUT | acknowledged it without an offset from there
          OWNED_LOG_FORWARDS_TWICE              | passed the send on to n0 2 times
          OWNED_LOG_REPLICATES_ONCE             | in one copy message, and no later entry
          OWNED_LOG_IGNORES_COPIES              | n1 received .* in the copy message
          """)
  void causeShowsTheFactsThatProveIt(LogBug bug, String pattern) {
    assertThat(bug.firstProvenCause()).containsPattern(pattern);
  }
}

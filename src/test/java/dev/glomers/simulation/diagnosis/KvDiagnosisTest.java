package dev.glomers.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KvDiagnosisTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          KV_FORWARDS_WRITE_TWICE | passed one write on to n0 2 times.*could only have been
          KV_CAS_STORES_NOTHING | leaves the old value in place
          KV_CAS_NEVER_MATCHES | No cas ever succeeds
          KV_CAS_MISMATCH_IS_ERROR_20 | error 20, a missing key, for keys that exist
          KV_MISSING_KEY_IS_ZERO | a missing key as the value 0
          KV_ZERO_IS_MISSING | holds 0 as a missing key
          RAFT_NEVER_STANDS | no election began
          RAFT_IGNORES_OWN_MAJORITY | own vote can be a majority
          RAFT_NEEDS_TOO_MANY_VOTES | received the votes of . of the 3 nodes.*never sent an append
          RAFT_WANTS_LONGER_LOG | never voted before refused.*An equal log is good enough
          RAFT_KEEPS_OLD_VOTE | had voted in an earlier term.*clear votedFor
          RAFT_FIXED_TIMEOUT | split the votes.*random election timeout
          RAFT_IGNORES_HEARTBEATS | Reset the election timer on every append
          RAFT_RARE_HEARTBEATS | several times within the shortest election timeout
          RAFT_LEADER_REFUSES | The leader n. received a .* and refused it
          RAFT_LEADER_LOGS_NOTHING | all its later appends were empty
          RAFT_REJECTS_LAST_INDEX | The followers rejected the appends
          RAFT_NEVER_RAISES_MATCH_INDEX | commit index in its appends stayed at 0
          RAFT_LEADER_NEVER_ANSWERS | committed that index, but no reply
          RAFT_FOLLOWER_DROPS_REQUESTS | did not pass it on to the leader
          RAFT_FOLLOWER_DROPS_REPLIES | received its reply, but never answered the client
          RAFT_VOTES_TWICE | voted twice in term
          RAFT_LEADS_WITH_MINORITY | votes of only 2 of the 5 nodes
          RAFT_NEVER_STEPS_DOWN | had never asked for votes
          RAFT_VOTES_FOR_ANY_LOG | its own log was more up to date
          RAFT_COMMITS_ALONE | only 1 of the 3 nodes had stored its entry
          RAFT_LEADER_READS_LOCALLY | had been the leader of term
          """)
  void causeShowsTheFactsThatProveIt(KvBug bug, String pattern) {
    assertThat(bug.firstProvenCause()).containsPattern(pattern);
  }
}

package dev.glomers.workload.rwregister;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.history.SkippedCheck;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Inspectable;
import dev.glomers.workload.Findings;
import dev.glomers.workload.HandmadeHistory;
import dev.glomers.workload.rwregister.RegisterEvidence.CyclicVersions;
import dev.glomers.workload.rwregister.RegisterEvidence.Diverged;
import dev.glomers.workload.rwregister.RegisterEvidence.LostWrite;
import dev.glomers.workload.rwregister.RegisterEvidence.StaleRead;
import dev.glomers.workload.transaction.ConsistencyModels;
import dev.glomers.workload.transaction.Cycle;
import dev.glomers.workload.transaction.Datatype;
import dev.glomers.workload.transaction.Edge;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.Txn;
import dev.glomers.workload.transaction.TxnNotation;
import dev.glomers.workload.transaction.TxnOk;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the register checker on small, scripted histories of three nodes. A script is a list of
 * steps, separated by semicolons:
 *
 * <ul>
 *   <li>{@code 4 w1=2 r3=5}: process 4 commits a transaction, written in {@link TxnNotation}.
 *       Process <i>p</i> is a client of node <i>p</i> modulo 3.
 *   <li>{@code 4 aborted w1=2}, {@code 4 timeout w1=2}: the transaction aborts, or times out.
 *   <li>{@code order 1=2,3}: the nodes' timestamps show that key 1 had the value 2 and then 3.
 *   <li>{@code kill 0}: node 0 is killed and loses its state.
 *   <li>{@code heal 0 1}: the faults end for nodes 0 and 1; all later reads are final reads.
 * </ul>
 */
class RwRegisterCheckerTest {
  /** Transactional causal consistency, the model for the tests that name no other model. */
  private static final String CAUSAL = "causal-cerone";

  private final HandmadeHistory history = new HandmadeHistory(3);
  private final ObservedVersions versions = new ObservedVersions();

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          read sees own write                      | 0 w1=1 r1=1                 |
          read sees own overwritten write          | 0 w1=1 w1=2 r1=1            | internal
          read misses own write                    | 0 w1=1 r1                   | internal
          read sees own later write                | 0 r1=1 w1=1                 | future-read
          repeated read changes                    | 0 w1=1; 1 r1 w2=1 r1=1      | internal
          read of an unwritten value               | 0 w1=1; 1 r1=2              | never-written
          unwritten value after a valid read       | 0 w1=1; 1 r1=1; 1 r1=17     | never-written
          read of an unwritten key returns a value | 0 r1=1                      | never-written
          final read of a negative value           | 0 w1=1; heal 0 1 2; 1 r1=-5 | never-written
          read of an aborted write                 | 0 aborted w1=1; 1 r1=1      | G1a
          read of a timed-out write                | 0 timeout w1=1; 1 r1=1      |
          read of an intermediate write            | 0 w1=1 w1=2; 1 r1=1         | G1b

          two keys agree on the write order         | 0 w1=1 w2=1; 1 w1=2 w2=2; order 1=1,2; order 2=1,2 |
          two keys disagree on the write order      | 0 w1=1 w2=1; 1 w1=2 w2=2; order 1=1,2; order 2=2,1 | G0
          version orders include unwritten values   | 0 w1=1 w2=1; 1 w1=2 w2=2; order 1=1,9,2; order 2=2,9,1 | G0
          two transactions read from each other     | 0 w1=1 r2=1; 1 w2=1 r1=1                     | G1c
          write is ordered before the value it read | 0 w1=1; 1 r1=1 w1=2; order 1=2,1             | G0 G1c
          cycle through a session                   | 0 r1=1; 0 w2=1; 1 w1=1 r2=1                  | G1c-process
          kill of its node ends the session         | 0 r1=1; kill 0; 0 w2=1; 1 w1=1 r2=1          |
          kill of another node keeps the session    | 0 r1=1; kill 1; 0 w2=1; 1 w1=1 r2=1          | G1c-process

          client reads its write                      | 0 w1=1; 0 r1=1                      |
          client misses its write                     | 0 w1=1; 0 r1                        | read-your-writes
          client misses its write of value 16         | 0 w1=16; 0 r1                       | read-your-writes
          client misses its write of value 17         | 0 w1=17; 0 r1                       | read-your-writes
          client sees its write and then misses it    | 0 w1=1; 0 r1=1; 0 r1                | read-your-writes
          repeated miss is reported once              | 0 w1=1; 0 r1 r1                     | read-your-writes
          misses on two keys are both reported        | 0 w1=1; 0 w2=1; 0 r1 r2             | read-your-writes read-your-writes
          client misses its aborted write             | 0 aborted w1=1; 0 r1                |
          aborted write is seen and then missed       | 0 aborted w1=1; 1 r1=1; 1 r1        | G1a
          client misses its timed-out write           | 0 timeout w1=1; 0 r1                | read-your-writes
          timed-out read has no result to check       | 0 w1=1; 0 timeout r1                |
          write is lost in a kill                     | 0 w1=1; kill 0; 0 r1                |
          client misses a write of another client     | 0 w1=1; 3 r1                        |
          client reads a version older than its write | 0 w1=1; 1 w1=2; 1 r1=1; order 1=1,2 | read-your-writes
          client reads a version newer than its write | 0 w1=1; 1 w1=2; 1 r1=1; order 1=2,1 |
          client reads the older of its two writes    | 0 w1=1; 0 w1=16; 0 r1=1             | read-your-writes G0-process

          reader misses a write that its source read     | 0 w1=1; 1 r1=1 w2=1; 2 r2=1; 2 r1            | causal
          one transaction sees an effect, not its cause  | 0 w1=1; 1 r1=1 w2=1; 2 r2=1 r1               | causal
          cause was read earlier in the writing session  | 0 w1=1; 1 r1=1; 1 w2=1; 2 r2=1; 2 r1         | causal
          source read the missed write only afterward    | 0 w1=1; 1 w2=1; 1 r1=1; 2 r2=1; 2 r1         |
          reader misses a later write of its source      | 0 w1=1; 1 r1=1; 0 w1=2; 1 r1=1               |
          reader misses the first of two ancestors       | 0 w1=16; 1 w2=1; 2 r1=16 r2=1 w3=1; 4 r3=1; 4 r1 | causal
          reader misses the second of two ancestors      | 0 w1=16; 1 w2=1; 2 r1=16 r2=1 w3=1; 4 r3=1; 4 r2 | causal
          reader sees all ancestors                      | 0 w1=1; 1 w2=1; 2 r1=1 w3=1; 2 r2=1 w4=1; 4 r4=1 r1=1 r2=1 r3=1 |
          reader goes back to an overwritten value       | 0 w1=16; 1 r1=16 w1=2; 2 r1=2; 2 r1=16       | causal G0 G1c
          reader goes back to what its source once read  | 0 w1=16; 1 r1=16; 1 w1=2; 2 r1=2; 2 r1=16    | causal G0 G1c-process
          reader misses a causally unrelated write       | 0 w1=2; 1 r1=2; 1 w1=1; 2 r1=2               |
          reader goes back after a double overwrite      | 0 w1=1; 1 r1=1; 1 w1=2 w1=3; 2 r1=3; 2 r1=1  | causal G0 G1c-process

          reader sees the first of two writes only      | 0 w1=1 w2=1; 1 r1=1 r2                       | fractured-read
          reader sees the second of two writes only     | 0 w1=1 w2=1; 1 r1 r2=1                       | fractured-read
          reader sees both writes                       | 0 w1=1 w2=1; 1 r1=1 r2=1                     |
          second write is missed in a later transaction | 0 w1=1 w2=1; 1 r1=1; 1 r2                    | causal
          second key has an older version               | 0 w1=1 w2=1; 1 w2=2; 2 r1=1 r2=2; order 2=2,1 | fractured-read
          second key has a newer version                | 0 w1=1 w2=1; 1 w2=2; 2 r1=1 r2=2; order 2=1,2 |
          reader sees half of a transaction of its own  | 0 w2=1; 0 w1=1 w2=2; 0 r1=1 r2=1             | fractured-read G0-process
          fractured read outranks read-your-writes      | 0 w1=1 w2=1; 1 r1=1; 1 w2=2; 1 r1=1 r2       | fractured-read

          two clients see opposite orders       | 0 w1=16; 1 w1=2; 2 r1=16; 2 r1=2; 4 r1=2; 4 r1=16 | G0
          opposite orders, version order known  | 0 w1=16; 1 w1=2; 2 r1=16; 2 r1=2; 4 r1=2; 4 r1=16; order 1=16,2 | causal
          opposite orders, first write aborted  | 0 aborted w1=1; 1 w1=2; 2 r1=1; 2 r1=2; 4 r1=2; 4 r1=1 | G1a G1a
          opposite orders, second write aborted | 0 w1=1; 1 aborted w1=2; 2 r1=1; 2 r1=2; 4 r1=2; 4 r1=1 | G1a G1a
          intermediate write adds no ww edge    | 0 w1=1 w1=3; 1 w1=2; 2 r1=1; 2 r1=2; order 1=2,3 | G1b causal
          timed-out read implies no order       | 0 w1=16; 1 w1=2; 2 r1=16; 2 timeout r1=2; 4 r1=2; 4 r1=16 |

          final reads agree                              | 0 w1=1; heal 0 1 2; 0 r1=1; 1 r1=1; 2 r1=1   |
          final reads disagree                           | 0 w1=1; 1 w2=1; heal 0 1 2; 1 r1 r2=1; 2 r1=1 r2=1 | diverged unreplicated
          only an earlier read disagrees                 | 0 w1=1; 1 r1; heal 0 1 2; 2 r1=1             |
          timed-out final read is ignored                | 0 w1=1; heal 0 1 2; 1 r1=1; 2 timeout r1     |
          acknowledged write is gone                     | 0 w1=16; heal 0 1 2; 1 r1                    | lost-write
          write is gone, but the faults never end        | 0 w1=16; heal; 1 r1                          |
          write is gone, but its node never recovers     | 0 w1=16; heal 1 2; 1 r1                      |
          timed-out write is gone                        | 0 timeout w1=1; heal 0 1 2; 1 r1             |
          write is gone after a kill of its node         | 0 w1=1; kill 0; heal 0 1 2; 1 r1             |
          write is gone, and the kill came before it     | kill 0; 0 w1=1; heal 0 1 2; 1 r1             | lost-write
          write is gone, and its reader was killed too   | 0 w1=1; 1 r1=1; kill 0; kill 1; heal 0 1 2; 2 r1 |
          write is gone, but its reader survived         | 0 w1=1; 1 r1=1; kill 0; heal 0 1 2; 2 r1     | lost-write
          write is gone, and its reader timed out        | 0 w1=1; 1 timeout r1=1; kill 0; heal 0 1 2; 2 r1 |
          write is gone, and only another write was read | 0 w1=1; 3 w2=1; 1 r2=1; kill 0; heal 0 1 2; 2 r1 r2=1 |
          only the final write counts as lost            | 0 w1=1 w1=2; heal 0 1 2; 1 r1                | lost-write
          final value is older by timestamp              | 0 w1=1; 1 w1=2; heal 0 1 2; 2 r1=1; order 1=1,2 | lost-write
          final value is newer by timestamp              | 0 w1=1; 1 w1=2; heal 0 1 2; 2 r1=1; order 1=2,1 |
          final value is older by causality              | 0 w1=1; 1 r1=1; 1 w1=2; heal 0 1 2; 2 r1=1   | lost-write
          final value was read before the other value    | 0 w1=1; 1 w1=2; 2 r1=1; 2 r1=2; heal 0 1 2; 4 r1=1 | G0
          final value was read after the other value     | 0 w1=1; 1 w1=2; 2 r1=1; 2 r1=2; heal 0 1 2; 4 r1=2 |
          """)
  void reportsExactlyTheExpectedAnomaliesUnderCausalConsistency(
      String description, String script, @Nullable String expectedKinds) {
    play(script);
    assertThat(anomalyKinds()).containsExactlyInAnyOrderElementsOf(split(expectedKinds));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a repeated read sees a newer write         | 0 w1=1; 1 r1 r1=1                                 |                       |
          a repeated read sees an older state        | 0 w1=1; 1 r1=1 r1                                 |                       |
          another write replaces the own write       | 0 w1=1; 1 w1=2 r1=1                               |                       |
          a read misses the own write                | 0 w1=1 r1                                         | internal              | internal
          a read misses the last own write           | 0 w1=1 w1=2 r1=1                                  | internal              | internal
          a read returns null after two writers      | 0 w1=1; 1 w1=2 r1=1 r1                            | internal              | internal
          a repeated read sees an aborted write      | 0 aborted w1=1; 1 r1 r1=1                         |                       | G1a
          repeated reads see each other's writes     | 0 w1=1 r2 r2=1; 1 w2=1 r1 r1=1                    |                       | G1c
          the nodes apply writes in different orders | 0 w1=1; 1 w1=2; heal 0 1 2; 0 r1=2; 1 r1=1        | diverged              | diverged
          a node never receives a write              | 0 w1=1; heal 0 1 2; 0 r1=1; 1 r1                  | diverged unreplicated | diverged unreplicated
          a node only ever returns its own writes    | 0 w1=1; 1 w1=2; heal 0 1 2; 0 r1=1; 2 r1=2        | diverged unreplicated | diverged unreplicated
          a node never receives a timed-out write    | 0 timeout w1=1; heal 0 1 2; 0 r1=1; 1 r1          | diverged              | diverged
          the final values prove a write cycle       | 0 w1=1 w2=1; 1 w1=2 w2=2; heal 0 1 2; 2 r1=1 r2=2 | G0                    | G0
          a write loses to the value that it read    | 0 w1=1; 1 r1=1 w1=2; heal 0 1 2; 2 r1=1           | ignored-write         | G0 G1c
          """)
  void reportsExactlyTheExpectedAnomaliesUnderWeakModels(
      String description,
      String script,
      @Nullable String inReadUncommitted,
      @Nullable String inReadCommitted) {
    play(script);
    assertThat(history.anomalyKinds(checker("read-uncommitted")))
        .containsExactlyInAnyOrderElementsOf(split(inReadUncommitted));
    assertThat(history.anomalyKinds(checker("read-committed")))
        .containsExactlyInAnyOrderElementsOf(split(inReadCommitted));
  }

  @Test
  void repeatableReadForbidsARepeatedReadThatChanges() {
    play("0 w1=1; 1 r1 r1=1");
    assertThat(history.anomalyKinds(checker("repeatable-read"))).containsExactly("internal");
  }

  @Test
  void writeThatHadEndedCannotReplaceAnOwnWriteAtASingleNode() {
    HandmadeHistory single = new HandmadeHistory(1);
    single.succeed(0, request("w1=1"), result("w1=1"));
    single.succeed(1, request("w1=2 r1=1"), result("w1=2 r1=1"));
    assertThat(single.anomalyKinds(checker("read-uncommitted"))).containsExactly("internal");
  }

  @Test
  void findsCausalAnomaliesInAHistoryWithHundredsOfSessions() {
    for (int client = 0; client <= 500; client++) {
      play((3 + 3 * client) + " r9");
    }
    // Process 3 has the first session, and processes 1 and 2 have the last two.
    play("1 w1=1; 3 r1=1; 3 w1=2 w2=1; 2 r1=2; 2 r1=1; 2 r2; 1 r1");
    assertThat(anomalyKinds())
        .containsExactlyInAnyOrder("causal", "causal", "read-your-writes", "G0", "G1c-process");
  }

  @Test
  void figuresCountTheKeysTransactionsAndVersionsThatWereChecked() {
    play("0 w1=1 r2=1; 1 w2=1 r1=1; 0 timeout r1; 2 r3; order 1=1; order 3=7");
    assertThat(history.check(checker(CAUSAL)).figures())
        .containsEntry("keys", 4)
        .containsEntry("transactions", 3)
        .containsEntry("ordered-versions", 1)
        .containsEntry("causally-checked", 1)
        .containsEntry("G1c", 1);
  }

  @Test
  void staleReadEvidenceNamesTheReadAndTheMissedWrite() {
    play("0 w1=1; 0 w1=2; 0 r1; order 1=1,2");
    StaleRead evidence = onlyEvidence(StaleRead.class);
    assertThat(evidence)
        .isEqualTo(new StaleRead(new Read(operation(2), KeyAccess.read(1)), 2, operation(1)));
    assertThat(evidence.summary())
        .isEqualTo(
            "n0 returned null for key 1,"
                + " but the same client had already written the newer value 2");
  }

  @Test
  void neverWrittenEvidenceDistinguishesAReadOfZeroFromAReadOfNull() {
    play("0 r1=0; 1 r1");
    assertThat(onlyEvidence(Evidence.class).subjectValue()).hasValue(0);
  }

  @Test
  void cycleEvidenceListsItsReadAndSessionEdgesInOrder() {
    play("0 r1=1; 0 w2=1; 1 w1=1 r2=1 w3=1; 2 w3=2; order 3=2,1");
    assertThat(onlyEvidence(Cycle.class).steps())
        .extracting(Cycle.Step::from, Cycle.Step::to, Cycle.Step::type, Cycle.Step::key)
        .containsExactly(
            tuple(operation(1), operation(2), Edge.Type.WR, 2),
            tuple(operation(2), operation(0), Edge.Type.WR, 1),
            tuple(operation(0), operation(1), Edge.Type.SESSION, Edge.NO_KEY));
  }

  @Test
  void writeCycleEvidenceNamesTheKeyOfEachEdge() {
    play("0 w1=1 w2=1; 1 w1=2 w2=2; order 1=1,2; order 2=2,1");
    assertThat(onlyEvidence(Cycle.class).steps())
        .extracting(Cycle.Step::from, Cycle.Step::to, Cycle.Step::type, Cycle.Step::key)
        .containsExactly(
            tuple(operation(0), operation(1), Edge.Type.WW, 1),
            tuple(operation(1), operation(0), Edge.Type.WW, 2));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 w1=1; 1 r1=1 w1=2; order 1=2,1                   | wrote 2 after it had read 1
          0 w1=1; 1 r1=1 w1=2; order 1=2,1                   | timestamps put 2 before 1
          0 w1=1; 1 w1=2; 2 r1=1; 2 r1=2; heal 0 1 2; 4 r1=1 | the final read .n1 at .* returned 1
          0 w1=1; 1 w1=2; 2 r1=1; 2 r1=2; heal 0 1 2; 4 r1=1 | read .n2 at .* follows the write of 1 returned 2
          0 r1=1; 0 r3; 0 r3; 0 w2=1; 1 w1=1 r2=1            | explains 3 transactions
          """)
  void cycleSaysWhatWasObserved(String script, String pattern) {
    play(script);
    assertThat(history.check(checker(CAUSAL)).anomalies().get(0).evidence().description())
        .containsPattern(pattern);
  }

  @Test
  void cyclicVersionsEvidenceListsTheTransactionsThatOverwroteEachOther() {
    play("0 r1=2 w1=1; 1 r1=1 w1=2");
    assertThat(history.check(checker("read-uncommitted")).anomalies())
        .extracting(Anomaly::evidence)
        .containsExactly(new CyclicVersions(1, List.of(operation(0), operation(1))));
  }

  @Test
  void divergenceEvidenceBeginsWithTheReadThatIsBehindAndTheWriteThatItLacks() {
    play("0 w1=1; 0 w1=2; heal 0 1 2; 1 r1=2; 2 r1=1");
    Diverged diverged = onlyEvidence(Diverged.class);
    assertThat(diverged.operations())
        .containsExactly(operation(3), operation(1), operation(2), operation(0));
    assertThat(diverged.subjectKey()).hasValue(1);
    assertThat(diverged.subjectValue()).hasValue(2);
    assertThat(diverged.summary())
        .isEqualTo("the final reads disagree: n2 returned 1 for key 1, but n1 returned 2");
  }

  @Test
  void lostWriteEvidenceNamesTheWriteAndTheFinalRead() {
    play("0 w1=5; heal 0 1 2; 1 r1");
    assertThat(onlyEvidence(LostWrite.class))
        .isEqualTo(new LostWrite(operation(0), 5, new Read(operation(1), KeyAccess.read(1))));
  }

  @Test
  void reportsASkippedCheckUnlessAllNodesExposeTheirVersions() {
    assertThat(history.check(checker(CAUSAL)).skippedChecks())
        .containsExactly(SkippedCheck.Simple.VERSIONS_NOT_INSPECTABLE);
    for (int node = 0; node < 3; node++) {
      history.setChallenge(node, new NodeWithVersions(Map.of()));
    }
    assertThat(history.check(checker(CAUSAL)).skippedChecks()).isEmpty();
  }

  /** An expected kind in parentheses is one that this checker reports but Maelstrom would miss. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          read-uncommitted    | 0 r1=2 w1=1; 1 r1=1 w1=2                     | cyclic-versions
          read-uncommitted    | 0 r1=1 w1=2 w2=2; 1 w1=1 r2=2 w2=1           | G0
          read-uncommitted    | 0 w1=1 w2=1; 1 w1=2 w2=2; order 1=1,2; order 2=2,1 | (G0)
          read-uncommitted    | 0 w1=1 w2=1; 1 w1=2 w2=2; heal 0 1 2; 2 r1=1 r2=2 | (G0)
          read-uncommitted    | 0 aborted w1=1; 1 r1=1                       |
          read-uncommitted    | 0 w1=1 w1=2; 1 r1=1                          |
          read-uncommitted    | 0 w1=1 r2=1; 1 w2=1 r1=1                     |
          read-uncommitted    | 0 w1=1 w2=1; 1 r1=1 w2=2; heal 0 1 2; 2 r1=1 r2=1 |
          read-uncommitted    | 0 w1=1 r1                                    | (internal)
          read-uncommitted    | 0 r1=7                                       | (never-written)
          read-uncommitted    | 0 w1=1; heal 0 1 2; 1 r1                     | (lost-write)
          read-committed      | 0 aborted w1=1; 1 r1=1                       | G1a
          read-committed      | 0 w1=1 w1=2; 1 r1=1                          | G1b
          read-committed      | 0 w1=1 r2=1; 1 w2=1 r1=1                     | G1c
          read-committed      | 0 w1=1 r1                                    | (internal)
          read-committed      | 0 w1=1 w2=1; 1 r1=1 r2                       |
          read-committed      | 0 w1=1; 0 r1                                 |
          read-atomic         | 0 w1=1 r1                                    | internal
          read-atomic         | 0 w1=1; 1 r1 r1=1                            | (internal) (fractured-read)
          read-atomic         | 0 w1=1 w2=1; 1 r1=1 r2                       | (fractured-read)
          read-atomic         | 0 w1=1 w2=1; 1 w2=2; 2 r1=1 r2=2; order 2=2,1 | (fractured-read)
          read-atomic         | 0 w1=1; 0 r1                                 |
          read-atomic         | 0 w7=3; 1 r7=3 w8=8 r8=8 w7=4; order 7=3,4   |
          serializable        | 0 r7 w8=8 r8=8 w7=4                          |
          causal-cerone       | 0 w1=1; 0 r1                                 | (read-your-writes)
          causal-cerone       | 0 w1=1; 1 r1=1 w2=1; 2 r2=1; 2 r1            | (causal)
          causal-cerone       | 0 r1 w1=1; 1 r1 w1=2                         |
          snapshot-isolation  | 0 r1 w1=1; 1 r1 w1=2                         | lost-update
          snapshot-isolation  | 0 w1=1 w2=1; 1 r1=1 r2                       | G-single (fractured-read)
          snapshot-isolation  | 0 r1 w2=1; 1 r2 w1=1                         |
          snapshot-isolation  | 0 w1=1; 0 r1                                 |
          repeatable-read     | 0 r1 w2=1; 1 r2 w1=1                         | G2-item
          repeatable-read     | 0 w1=1 w2=1; 1 r1=1 r2                       | G-single
          repeatable-read     | 0 w1=1 r1                                    | (internal)
          repeatable-read     | 0 w1=1 r1 w1=2; 1 w1=3 r1 w1=4               | (internal) lost-update
          serializable        | 0 r1 w2=1; 1 r2 w1=1                         | G2-item
          serializable        | 0 w1=1; 0 r1                                 |
          strict-serializable | 0 w1=1; 1 r1                                 | G-single-realtime
          strict-serializable | 0 r1=1; 1 w1=1                               | G1c-realtime
          strict-serializable | 0 w1=1; 1 r1=1                               |
          """)
  void reportsOnlyTheAnomaliesThatTheConsistencyModelForbids(
      String model, String script, @Nullable String expectedKinds) {
    play(script);
    assertThat(history.annotatedAnomalyKinds(checker(model)))
        .isEqualTo(Set.copyOf(split(expectedKinds)));
  }

  /** Elle ignores a read of an unwritten value, but does not pass an empty dependency graph. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          read-committed | 0 w1=1; 1 r1=1; 1 r2=7 | true
          read-committed | 0 w1=1; 1 r2=7         | false
          serializable   | 0 w1=1; 1 r1=1; 1 r2=7 | false
          """)
  void predictsThatMaelstromPassesAnInventedValueOnlyWithAReadDependencyAndAWeakModel(
      String model, String script, boolean passes) {
    play(script);
    assertThat(history.annotatedAnomalyKinds(checker(model))).containsExactly("(never-written)");
    assertThat(history.check(checker(model)).maelstromVerdict().passes()).isEqualTo(passes);
  }

  @Test
  void anomalyInAReadThatMaelstromDoesNotSendIsMarkedAsBeyondMaelstrom() {
    play("0 aborted w1=1");
    history.startProbes();
    play("1 r1=1");
    assertThat(history.annotatedAnomalyKinds(checker())).isEqualTo(Set.of("(G1a)"));
  }

  @Test
  void skipsTheCycleCheckWhenTheModelIsNotTransactional() {
    play("0 r1=1; 1 w1=1");
    Findings findings = history.check(checker("linearizable"));
    assertThat(findings.anomalies()).isEmpty();
    assertThat(findings.skippedChecks()).contains(SkippedCheck.Simple.NO_ISOLATION_MODEL);
  }

  @Test
  void versionsThatNodesHoldAtTheEndOfTheRunRevealAStaleRead() {
    play("0 w1=1; 1 w1=2; 1 r1=1");
    history.setChallenge(0, new NodeWithVersions(Map.of(1, version(1, 4))));
    history.setChallenge(1, new NodeWithVersions(Map.of(1, version(2, 5))));
    assertThat(anomalyKinds()).containsExactly("read-your-writes");
  }

  @Test
  void writeThatIsSupersededAtCommitIsOrderedBeforeTheValueThatTheNodeHolds() {
    play("0 w1=1; 1 w1=2; 2 r1=2; 2 r1=1");
    Inspectable node = new NodeWithVersions(Map.of(1, version(2, 5)));
    versions.inspectAfterCommit("n0", node, result("w1=1"));
    assertThat(anomalyKinds()).containsExactly("G0");
  }

  @Test
  void reportsTheAnomaliesFoundByInspectingNodesDuringTheRun() {
    versions.inspectAfterCommit("n0", new NodeWithVersions(Map.of()), result("w1=1"));
    assertThat(anomalyKinds()).containsExactly("lost-write");
  }

  /** Adds the steps of a script to the history. */
  private void play(String script) {
    for (String step : script.split(";", -1)) {
      String[] parts = step.strip().split(" ", 2);
      String arguments = parts.length > 1 ? parts[1] : null;
      switch (parts[0]) {
        case "kill" -> history.kill(Integer.parseInt(parts[1]));
        case "heal" ->
            history.endFaults(
                split(arguments).stream().map(Integer::valueOf).toArray(Integer[]::new));
        case "order" -> observeOrder(parts[1]);
        default -> addTransaction(Integer.parseInt(parts[0]), parts[1]);
      }
    }
  }

  /** Records rising timestamps for the values of a key, given as in {@code 1=2,3}. */
  private void observeOrder(String keyAndValues) {
    String[] numbers = keyAndValues.split("[=,]", -1);
    int key = Integer.parseInt(numbers[0]);
    for (int i = 1; i < numbers.length; i++) {
      Inspectable.Version version = version(Integer.parseInt(numbers[i]), i);
      versions.observe("n0", new NodeWithVersions(Map.of()), key, version);
    }
  }

  private void addTransaction(int process, String notation) {
    String[] parts = notation.split(" ", 2);
    switch (parts[0]) {
      case "aborted" -> history.refuse(process, request(parts[1]));
      case "timeout" -> history.timeOut(process, request(parts[1]));
      default -> history.succeed(process, request(notation), result(notation));
    }
  }

  private static Txn request(String notation) {
    return TxnNotation.request(Datatype.REGISTER, notation);
  }

  private static TxnOk result(String notation) {
    return TxnNotation.result(Datatype.REGISTER, notation);
  }

  private static Inspectable.Version version(int value, long timestamp) {
    return new Inspectable.Version(Json.of(value), List.of(timestamp));
  }

  private static List<String> split(@Nullable String spaceSeparated) {
    return spaceSeparated == null ? List.of() : List.of(spaceSeparated.split(" ", -1));
  }

  private RwRegisterChecker checker(String... models) {
    return new RwRegisterChecker(versions, ConsistencyModels.of(List.of(models)));
  }

  private List<String> anomalyKinds() {
    return history.anomalyKinds(checker(CAUSAL));
  }

  /** Asserts that the history has exactly one anomaly, and returns the evidence for it. */
  private <E extends Evidence> E onlyEvidence(Class<E> type) {
    List<Anomaly> anomalies = history.check(checker(CAUSAL)).anomalies();
    assertThat(anomalies).hasSize(1);
    return type.cast(anomalies.get(0).evidence());
  }

  /** Returns a transaction of the history by its position in order of invocation, from 0. */
  private Operation operation(int index) {
    return history.history().operations().get(index);
  }

  /** A stub node that handles no messages and exposes a fixed version of each key. */
  private record NodeWithVersions(Map<Integer, Version> versions)
      implements Challenge, Inspectable {
    @Override
    public void start(Cluster cluster, Handlers handlers) {}

    @Override
    public Set<Json> keys() {
      return versions.keySet().stream().map(Json::of).collect(Collectors.toSet());
    }

    @Override
    public @Nullable Version version(Json key) {
      return versions.get(key.as(Integer.class));
    }
  }
}

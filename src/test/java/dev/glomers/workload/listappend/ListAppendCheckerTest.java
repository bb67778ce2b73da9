package dev.glomers.workload.listappend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.workload.HandmadeHistory;
import dev.glomers.workload.listappend.ListEvidence.DirtyUpdate;
import dev.glomers.workload.listappend.ListEvidence.UnexpectedList;
import dev.glomers.workload.listappend.ListEvidence.UnexpectedSuffix;
import dev.glomers.workload.transaction.ConsistencyModels;
import dev.glomers.workload.transaction.Cycle;
import dev.glomers.workload.transaction.Datatype;
import dev.glomers.workload.transaction.Edge;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.Txn;
import dev.glomers.workload.transaction.TxnNotation;
import dev.glomers.workload.transaction.TxnOk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the list-append checker on small, scripted histories. A script is a list of steps, separated
 * by semicolons:
 *
 * <ul>
 *   <li>{@code 4 a1=2 r3=5,6}: process 4 commits a transaction, written in {@link TxnNotation}.
 *   <li>{@code 4 ( a1=2}: process 4 invokes a transaction, which commits at the step {@code 4 )}.
 *   <li>{@code 4 aborted a1=2}, {@code 4 timeout a1=2}: the transaction aborts, or times out.
 * </ul>
 */
class ListAppendCheckerTest {
  private final HandmadeHistory history = new HandmadeHistory(3);

  /** For each process with an open transaction, the action that commits the transaction. */
  private final Map<Integer, Runnable> pendingCommits = new HashMap<>();

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sequential appends and reads            | 0 a1=1; 1 r1=1; 0 a1=2; 1 r1=1,2     |
          elements need not be consecutive        | 0 a1=1; 0 a1=9; 0 a1=18; 1 r1=1,9,18 |
          reads see own appends                   | 0 a1=1 r1=1 a1=2 r1=1,2              |
          read extends earlier read by own append | 0 a1=1; 1 r1=1 a1=2 r1=1,2           |
          read misses own append                  | 0 a1=1 r1                            | internal
          read misses one of two own appends      | 0 a1=1 a1=2 r1=2                     | internal
          read has own appends in the wrong order | 0 a1=1 a1=2 r1=2,1                   | internal
          own append is not the last element      | 0 ( a1=1; 1 ( a1=2 r1=2,1; 0 ); 1 )  | internal G1c
          repeated read changes                   | 0 ( a1=1; 1 ( r1 r1=1; 0 ); 1 )      | internal G-single
          append does not affect another key      | 0 a1=1 r2 r1=1                       |
          read sees own later append              | 0 r1=1 a1=1                          | future-read
          later own append is to another key      | 0 a2=1; 0 r2=1 a1=1                  |

          read of an unwritten element                       | 0 r1=1                                       | never-written
          unwritten element after a valid one                | 0 a1=1; 0 r1=1,9                             | never-written
          read of an aborted append                          | 0 aborted a1=1; 1 r1=1                       | G1a
          read of a timed-out append                         | 0 timeout a1=1; 1 r1=1                       |
          element occurs twice                               | 0 a1=1; 1 r1=1,1                             | duplicate-elements
          read sees half of a transaction                    | 0 ( a1=1 a1=2; 1 r1=1; 0 )                   | G1b G-single
          read sees own intermediate append                  | 0 a1=1 r1=1 a1=2; 1 r1=1,2                   |
          append lands between two appends of another        | 0 ( a1=1 a1=2; 1 ( a1=3; 0 ); 1 ); 2 r1=1,3,2 | G0
          read sees an intermediate state of one of two keys | 0 ( a2=1 a1=1 a2=2; 1 r1=1 r2=1; 0 )         | G1b G-single

          committed append is in no read                 | 0 a1=1; 1 r1                                 | lost-append G-single-realtime
          committed append is missing from the last read | 0 a1=1; 0 a1=2; 1 r1; 1 r1=2                 | lost-append G0-realtime G-single-realtime G-single-realtime
          last read is concurrent with the append        | 0 ( a1=1; 1 r1; 0 )                          |
          appended key is never read                     | 0 a1=1; 1 r2                                 |
          timed-out append is in no read                 | 0 timeout a1=1; 1 r1                         |
          committed append is in every later read        | 0 a1=1; 0 r1=1; 1 r1=1                       |
          two reads disagree on the order                | 0 a1=1; 1 a1=2; 2 ( r1=1,2; 4 ( r1=2,1; 2 ); 4 ) | incompatible-order G-single-realtime
          two transactions read a list and append to it  | 0 a1=1; 1 ( r1=1 a1=2; 2 ( r1=1 a1=3; 1 ); 2 ); 0 r1=1,2,3 | lost-update G-single
          two read a list but append to other keys       | 0 a1=1; 1 ( r1=1 a2=2; 2 ( r1=1 a3=3; 1 ); 2 ); 0 r1=1 |
          one reads before appending and one after       | 0 a1=1; 1 ( r1=1 a1=2; 2 ( a1=3 r1=1,3; 1 ); 2 ) | G-single G2-item

          two keys agree on the append order            | 0 ( a1=1 a2=1; 1 ( a1=2 a2=2; 0 ); 1 ); 2 r1=1,2 r2=1,2 |
          two keys disagree on the append order         | 0 ( a1=1 a2=1; 1 ( a1=2 a2=2; 0 ); 1 ); 2 r1=1,2 r2=2,1 | G0
          append order contradicts real time            | 0 a1=1; 1 a1=2; 2 r1=2,1                     | G0-realtime
          append order contradicts the session          | 0 a1=1; 0 a1=2; 2 r1=2,1                     | G0-realtime
          two transactions read from each other         | 0 ( a1=1 r2=1; 1 ( a2=1 r1=1; 0 ); 1 )       | G1c
          read sees an append that begins later         | 0 r1=1; 1 a1=1                               | G1c-realtime
          read sees one of two appends of a transaction | 0 ( a1=1 a2=1; 1 ( r1=1 r2; 0 ); 1 ); 2 r2=1 | G-single
          read misses a completed append                | 0 a1=1; 1 r1; 2 r1=1                         | G-single-realtime
          read misses the second completed append       | 0 a1=1; 0 a1=2; 1 r1=1; 2 r1=1,2             | G-single-realtime
          read misses a concurrent append               | 0 ( a1=1; 1 r1; 0 ); 2 r1=1                  |
          read misses a timed-out append                | 0 timeout a1=1; 1 r1; 2 r1=1                 |
          client misses an append that it saw before    | 0 a1=1; 1 r1=1; 1 r1                         | G-single-realtime
          two cycles through the same transactions      | 0 ( r1 a2=1 r4=1; 1 ( a1=1 r2 a3=1; 2 ( a3=2 a4=1; 0 ); 1 ); 2 ); 4 r1=1 r2=1 r3=1,2 | G-single G2-item
          stale read after two concurrent completions   | 0 ( a1=1; 1 ( r2; 0 ); 1 ); 2 r1; 4 r1=1     | G-single-realtime
          write skew                                    | 0 ( r1 a2=1; 1 ( r2 a1=1; 0 ); 1 ); 2 r1=1 r2=1 | G2-item
          aborted append creates no edges               | 0 a1=1; 1 aborted a1=2; 2 r1=1,2; 2 r1=1     | G1a
          unwritten element creates no edges            | 0 a1=1; 2 r1=1,7; 2 r1=1                     | never-written
          repeated element is ordered only once         | 0 a1=1; 0 a1=2; 2 r1=1,1,2; 2 r1=1,2         | duplicate-elements incompatible-order
          aborted append between two committed ones     | 0 a1=1; 0 aborted a1=2; 0 a1=3; 2 r1=1,2,3; 2 r1=1,2 | G1a G1a dirty-update G-single-realtime
          """)
  void reportsExactlyTheExpectedAnomaliesUnderStrictSerializability(
      String description, String script, @Nullable String expectedKinds) {
    play(script);
    assertThat(history.anomalyKinds(checker()))
        .containsExactlyInAnyOrderElementsOf(split(expectedKinds));
  }

  /** An expected kind in parentheses is one that this checker reports but Maelstrom would miss. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          read-uncommitted            | 0 a1=1; 1 r1=1,1                             | duplicate-elements
          read-uncommitted            | 0 aborted a1=1; 1 r1=1                       |
          read-uncommitted            | 0 ( a1=1 a2=1; 1 ( a1=2 a2=2; 0 ); 1 ); 2 r1=1,2 r2=2,1 | G0
          read-uncommitted            | 0 r1=1 a1=1                                  | (future-read)
          read-committed              | 0 r1=1 a1=1                                  | future-read
          read-committed              | 0 ( a1=1 r2=1; 1 ( a2=1 r1=1; 0 ); 1 )       | G1c
          read-committed              | 0 a1=1 r1                                    | (internal)
          read-atomic                 | 0 a1=1 r1                                    | internal
          read-atomic                 | 0 a1=1; 1 r1 r1=1                            | internal
          causal-cerone               | 0 aborted a1=1; 0 a1=2; 1 r1=1,2             | G1a dirty-update
          causal-cerone               | 0 r1 a1=1; 1 r1 a1=2                         |
          snapshot-isolation          | 0 r1 a1=1; 1 r1 a1=2                         | lost-update
          snapshot-isolation          | 0 ( a1=1 a2=1; 1 ( r1=1 r2; 0 ); 1 ); 2 r2=1 | G-single
          snapshot-isolation          | 0 a1=1; 1 a2=1; 2 r1=1 r2; 3 r1 r2=1         | G-nonadjacent
          snapshot-isolation          | 0 ( r1 a2=1; 1 ( r2 a1=1; 0 ); 1 ); 2 r1=1 r2=1 |
          repeatable-read             | 0 ( r1 a2=1; 1 ( r2 a1=1; 0 ); 1 ); 2 r1=1 r2=1 | G2-item
          repeatable-read             | 0 ( a1=1 a2=1; 1 ( r1=1 r2; 0 ); 1 ); 2 r2=1 | G-single
          repeatable-read             | 0 a1=1 r1                                    | (internal)
          serializable                | 0 ( r1 a2=1; 1 ( r2 a1=1; 0 ); 1 ); 2 r1=1 r2=1 | G2-item
          serializable                | 0 a1=1; 0 a1=2; 2 r1=2,1                     |
          serializable                | 0 a1=1; 1 r1                                 |
          strong-session-serializable | 0 a1=1; 0 a1=2; 2 r1=2,1                     | G0-process
          strong-session-serializable | 0 a1=1; 1 a1=2; 2 r1=2,1                     |
          strict-serializable         | 0 a1=1; 1 a1=2; 2 r1=2,1                     | G0-realtime
          strict-serializable         | 0 a1=1; 1 r1=1,7                             | never-written
          """)
  void reportsOnlyTheAnomaliesThatTheConsistencyModelForbids(
      String model, String script, @Nullable String expectedKinds) {
    play(script);
    assertThat(history.annotatedAnomalyKinds(checker(model)))
        .isEqualTo(Set.copyOf(split(expectedKinds)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"consistent-view", "snapshot-isolation"})
  void readSkewDoesNotHideBehindManyWriteSkewsThatTheModelAllows(String model) {
    for (int x = 10; x < 300; x += 2) {
      play("0 ( rX aY=1; 1 ( rY aX=1; 0 ); 1 )".replace("X", "" + x).replace("Y", "" + (x + 1)));
    }
    play("0 ( a1=1 a2=1; 1 ( r1=1 r2; 0 ); 1 ); 2 r2=1");
    assertThat(history.anomalyKinds(checker(model))).containsExactly("G-single");
  }

  @Test
  void appendMissingFromTheFinalReadIsLostEvenIfTheModelAllowsStaleReads() {
    play("0 a1=1");
    history.endFaults(0, 1, 2);
    history.startProbes();
    play("1 r1");
    assertThat(history.annotatedAnomalyKinds(checker("serializable")))
        .isEqualTo(Set.of("(lost-append)"));
  }

  @Test
  void anomalyInAReadThatMaelstromDoesNotSendIsMarkedAsBeyondMaelstrom() {
    play("0 a1=1; 1 r1=1");
    history.startProbes();
    play("1 r1");
    assertThat(history.annotatedAnomalyKinds(checker())).isEqualTo(Set.of("(G-single-realtime)"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          serializable       | 0 a1=1; 1 r1=1 | true
          serializable       | 0 a1=1; 1 a2=1 | false
          snapshot-isolation | 0 a1=1; 1 r1=1 | false
          """)
  void predictsThatMaelstromPassesOnlyWithAReadDependencyAndAModelThatForbidsAllCycles(
      String model, String script, boolean passes) {
    play(script);
    assertThat(history.check(checker(model)).maelstromVerdict().passes()).isEqualTo(passes);
  }

  @Test
  void figuresCountTheKeysCommittedTransactionsAndOrderedAppends() {
    play("0 a1=1 a1=2; 1 r1=1,2; 2 timeout r1; 2 r3");
    assertThat(history.check(checker()).figures())
        .containsEntry("keys", 4)
        .containsEntry("transactions", 3)
        .containsEntry("ordered-appends", 2);
  }

  @Test
  void cycleEvidenceMergesConsecutiveRealTimeEdgesIntoOneStep() {
    play("0 a1=1; 1 r2; 2 r2; 3 r1; 4 r1=1");
    assertThat(evidence())
        .flatMap(cycle -> ((Cycle) cycle).steps())
        .extracting(Cycle.Step::from, Cycle.Step::to, Cycle.Step::type, Cycle.Step::key)
        .containsExactly(
            tuple(operation(3), operation(0), Edge.Type.RW, 1),
            tuple(operation(0), operation(3), Edge.Type.REAL_TIME, Edge.NO_KEY));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 ( a1=1 a2=1; 1 ( a1=2 a2=2; 0 ); 1 ); 2 r1=1,2 r2=2,1 | T1 (n0 at 0.001 s) appended 1 to key 1, and T2 appended 2; a read (n2 at 0.005 s) returned 1 before 2 (ww)
          0 ( a1=1 r2=1; 1 ( a2=1 r1=1; 0 ); 1 )                  | T2 (n1 at 0.002 s) appended 1 to key 2, and T1 read it (wr)
          0 ( a1=1 a2=1; 1 ( r1=1 r2; 0 ); 1 ); 2 r2=1            | T1 (n1 at 0.002 s) read key 2 and missed the 1 that T2 appended (rw)
          0 a1=1; 0 a1=2; 2 r1=2,1                                | T2 (n0 at 0.001 s) completed before T1 began (real time)
          """)
  void cycleDescriptionExplainsEachEdgeOnItsOwnLine(String script, String explanation) {
    play(script);
    assertThat(evidence().get(0).details()).hasSize(2).contains(explanation);
  }

  @Test
  void evidenceForARepeatedReadHasTheWholeExpectedList() {
    play("0 a1=1; 1 r1=1 a1=2 r1=1");
    Read read = new Read(operation(1), KeyAccess.read(1, List.of(1)));
    assertThat(evidence()).contains(new UnexpectedList(read, List.of(1, 2)));
  }

  @Test
  void evidenceForAReadThatMissesOwnAppendsHasTheExpectedSuffix() {
    play("0 a1=1 a1=2 r1=2");
    Read read = new Read(operation(0), KeyAccess.read(1, List.of(2)));
    assertThat(evidence()).containsExactly(new UnexpectedSuffix(read, List.of(1, 2)));
  }

  @Test
  void dirtyUpdateEvidenceNamesTheCommittedAndTheAbortedTransaction() {
    play("0 aborted a1=7; 0 a1=8; 1 r1=7,8");
    assertThat(evidence()).contains(new DirtyUpdate(operation(1), 1, 7, operation(0)));
  }

  /** Returns a checker for the given models, or for strict serializability if none is given. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 ( a1=1; 1 ( r1 r1=1; 0 ); 1 ) | false",
        "0 ( a1=1; 1 ( a1=2 r1=2,1; 0 ); 1 ) | false",
        "0 a1=1 r1 | true",
        "0 a1=1 a1=2 r1=2,1 | true"
      })
  void readUncommittedAsksOnlyThatAReadHasItsOwnAppends(String script, boolean isInternal) {
    play(script);
    assertThat(history.anomalyKinds(checker("read-uncommitted")))
        .isEqualTo(isInternal ? List.of("internal") : List.of());
  }

  private static ListAppendChecker checker(String... models) {
    return new ListAppendChecker(ConsistencyModels.of(List.of(models)));
  }

  private List<Evidence> evidence() {
    return history.check(checker()).anomalies().stream().map(Anomaly::evidence).toList();
  }

  /** Returns a transaction of the history by its position in order of invocation, from 0. */
  private Operation operation(int index) {
    return history.history().operations().get(index);
  }

  private static List<String> split(@Nullable String spaceSeparated) {
    return spaceSeparated == null ? List.of() : List.of(spaceSeparated.split(" ", -1));
  }

  /** Adds the steps of a script to the history. */
  private void play(String script) {
    for (String step : script.split(";", -1)) {
      String[] parts = step.strip().split(" ", 2);
      playStep(Integer.parseInt(parts[0]), parts[1]);
    }
  }

  private void playStep(int process, String step) {
    String[] parts = step.split(" ", 2);
    switch (parts[0]) {
      case "(" -> {
        Operation operation = history.invoke(process, request(parts[1]));
        pendingCommits.put(process, () -> history.succeed(operation, result(parts[1])));
      }
      case ")" -> Objects.requireNonNull(pendingCommits.remove(process)).run();
      case "aborted" -> history.refuse(process, request(parts[1]));
      case "timeout" -> history.timeOut(process, request(parts[1]));
      default -> history.succeed(process, request(step), result(step));
    }
  }

  private static Txn request(String notation) {
    return TxnNotation.request(Datatype.LIST, notation);
  }

  private static TxnOk result(String notation) {
    return TxnNotation.result(Datatype.LIST, notation);
  }
}

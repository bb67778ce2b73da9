package dev.glomers.workload.set;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.Operation;
import dev.glomers.history.SkippedCheck;
import dev.glomers.protocol.Json;
import dev.glomers.workload.HandmadeHistory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the checker on small histories of three nodes, written as steps separated by semicolons. An
 * operation begins with the number of its client process, which talks to the node with that number
 * modulo 3:
 *
 * <ul>
 *   <li>{@code 4 +3}: process 4 adds 3. {@code +3!} is refused, and {@code +3?} times out.
 *   <li>{@code 4 =1,3}: process 4 reads the elements 1 and 3. {@code =} reads an empty set, and
 *       {@code =x} reads the string "x".
 *   <li>{@code 4 ( =1}: process 4 invokes an operation that completes at the step {@code 4 )}.
 *   <li>{@code pass 10}: 10 ms pass. Every invocation and completion also takes 1 ms.
 *   <li>{@code heal 0 1}: the faults end for nodes 0 and 1, and the final operations begin.
 *   <li>{@code probe}: the following operations are extras that Maelstrom would not perform.
 * </ul>
 */
class SetCheckerTest {
  private final HandmadeHistory history = new HandmadeHistory(3);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the final read returns all added elements                          | 0 +0; 0 +1; 1 =0; heal 0 1 2; 1 =0,1          |
          the final read lacks an added element                              | 0 +0; heal 0 1 2; 1 =                         | lost
          an element is read, and the last read lacks it                     | 0 +0; 1 =0; 2 =; heal 0 1 2                   | lost
          an element is absent at first, and the last read returns it        | 0 +0; 1 =; 1 =0; heal 0 1 2                   |
          an element is absent while faults continue                         | 0 +0; 1 =                                     |
          an element whose add timed out is never read                       | 0 +0?; heal 0 1 2; 1 =                        |
          an element whose add timed out is read and then absent             | 0 +0?; 1 =0; heal 0 1 2; 2 =                  | lost
          the only read begins before the add is acknowledged                | 0 ( +0; 1 ( =; 0 ); 1 ); heal 0 1 2           |
          the only read begins just after the add is acknowledged            | 0 ( +0; 0 ); 1 =; heal 0 1 2                  | lost
          the only read completes before the add begins                      | 1 =; 0 +0; heal 0 1 2                         |
          the read that began last lacks the element and ends first          | 0 +0; 1 ( =0; 2 =; 1 ); heal 0 1 2            | lost
          the read that began first lacks the element and ends last          | 0 +0; 1 ( =; 2 =0; 1 ); heal 0 1 2            |
          two reads return the element, but not the one that began last      | 0 +0; 1 ( =0; 2 =0; 3 =; 1 ); heal 0 1 2      | lost
          the last final read lacks the element                              | 0 +0; heal 0 1 2; 1 =0; 2 =                   | lost
          an earlier final read lacks the element                            | 0 +0; heal 0 1 2; 1 =; 2 =0                   | missing
          a final read lacks a timed-out add that another one returns        | 0 +0?; heal 0 1 2; 1 =; 2 =0                  | missing
          a read reveals an unacknowledged add, and the next lacks it        | 1 ( =0; 0 ( +0; 1 ); 2 =; heal 0 1 2          | lost
          one element is in no final read, and another in only one           | 0 +0; 0 +1; heal 0 1 2; 1 =; 2 =1             | lost missing
          only an unhealed node acknowledged the element                     | 0 +0; heal 1 2; 1 =                           |
          only an unhealed node acknowledged and returned the element        | 0 +0; 0 =0; heal 1 2; 1 =                     |
          a healed node returned the element of an unhealed node once        | 0 +0; 1 =0; heal 1 2; 4 =                     | lost
          an element added after the final reads is absent                   | heal 0 1 2; probe; 0 +0; 1 =                  |

          a read returns an element that is never added                      | 1 =0                                          | phantom
          a read returns an element that is added later                      | 1 =0; 0 +0                                    | phantom
          a read returns an element whose add is in flight                   | 0 ( +0; 1 =0; 0 )                             |
          a read returns an element that is added during the read            | 1 ( =0; 0 +0; 1 )                             |
          a read returns a string                                            | 1 =x                                          | phantom
          a read returns an element twice                                    | 0 +0; 1 =0,0                                  | duplicate
          a read returns an element whose add was refused                    | 0 +0; 0 +1!; 1 =0,1                           | refused
          a read lacks an element whose add was refused                      | 0 +0; 0 +1!; 1 =0                             |
          the added elements are not consecutive                             | 0 +0; 0 +5; 1 =0,5; heal 0 1 2; 1 =0,5        |
          a read returns an element between two added elements               | 0 +0; 0 +5; 1 =0,3,5                          | phantom
          the final read lacks one of two non-consecutive elements           | 0 +0; 0 +5; heal 0 1 2; 1 =0                  | lost

          a client reads an element, loses it, and reads it again            | 0 +0; 1 =0; 1 =; 1 =0; heal 0 1 2             | went-back
          another client of the same node lacks the element                  | 0 +0; 1 =0; 4 =; 1 =0; heal 0 1 2             |
          an element that vanishes twice is reported once                    | 0 +0; 1 =0; 1 =; 1 =0; 1 =; 1 =0              | went-back
          a second vanished element is reported separately                   | 0 +0; 0 +1; 1 =0; 1 =; 1 =0,1; 1 =; 1 =0,1    | went-back went-back
          an element vanishes for two clients                                | 0 +0; 1 =0; 2 =0; 1 =; 2 =                    | went-back went-back
          one of two non-consecutive elements vanishes                       | 0 +0; 0 +5; 1 =5; 1 =0                        | went-back
          a read returns a refused non-consecutive element                   | 0 +3; 0 +5!; 1 =3,5                           | refused
          """)
  void checkerReportsExactlyTheAnomaliesOfAHistory(
      String name, String steps, @Nullable String kinds) {
    play(steps);
    assertThat(history.anomalyKinds(checker()))
        .isEqualTo(kinds == null ? List.of() : List.of(kinds.split(" ", -1)));
  }

  @ParameterizedTest
  @CsvSource({"1,", "2, went-back"})
  void readMayLoseAnElementOnlyIfItsOwnNodeWasKilled(int killedNode, @Nullable String kind) {
    play("0 +0; 1 =0");
    history.kill(killedNode);
    play("1 =; 1 =0");
    assertThat(history.anomalyKinds(checker())).isEqualTo(kind == null ? List.of() : List.of(kind));
  }

  @Test
  void readThatIsRedeliveredAfterAKillMayLoseAnElement() {
    play("0 +0; 1 =0; 1 ( =");
    history.kill(1);
    play("1 ); 1 =0");
    assertThat(history.anomalyKinds(checker())).isEmpty();
  }

  @Test
  void missingCountsAsAnAnomalyThatMaelstromFindsToo() {
    play("0 +0; heal 0 1 2; 1 =; 2 =0");
    assertThat(history.annotatedAnomalyKinds(checker())).containsExactly("missing");
  }

  @Test
  void runWithoutAnAddDecidesNothing() {
    play("heal 0 1 2; 1 =");
    assertThat(history.check(checker()).skippedChecks()).anyMatch(SkippedCheck::leavesVerdictOpen);
    assertThat(history.check(checker()).maelstromVerdict().passes()).isFalse();
  }

  @Test
  void maelstromsVerdictIsUnknownIfOnlyARepeatedFinalReadSucceeds() {
    play("0 +0; 1 =; heal 0 1 2; 1 =!; probe; 1 =0");
    assertThat(history.check(checker()).maelstromVerdict()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void checkerRecognizesTheAddsOfBothBroadcastAndGSet() {
    for (Record add : List.of(new SetWorkload.Add(1), new BroadcastWorkload.Broadcast(1))) {
      HandmadeHistory withAdd = new HandmadeHistory(3);
      withAdd.succeed(0, add, null);
      withAdd.endFaults(0, 1, 2);
      withAdd.succeed(0, new SetWorkload.Read(), parseRead("0"));
      assertThat(withAdd.anomalyKinds(checker())).containsExactlyInAnyOrder("lost", "phantom");
    }
  }

  @Test
  void figuresCountStableAndLostAmong200Elements() {
    for (int element = 0; element < 200; element++) {
      play("0 +" + element);
    }
    play("heal 0 1 2; 1 =63,64,127,128,199");
    assertThat(figures()).containsEntry("stable", 5L).containsEntry("lost", 195L);
  }

  @Test
  void figuresCountStableLostAndNeverReadElements() {
    play("0 +0; 0 +1; 0 +2?; 0 +3; 1 =0,1; 2 =0; heal 0 1 2; 0 =0,3; probe; 1 +4");
    assertThat(figures())
        .containsExactly(
            Map.entry("elements", 4),
            Map.entry("stable", 2L),
            Map.entry("lost", 1L),
            Map.entry("never-read", 1L));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 +0; 1 =0                                | 0
          0 +0; pass 10; 1 =; 1 =0                  | 11
          0 +0; pass 10; 1 =; pass 9; 2 =; 1 =0     | 22
          1 =; 0 +0; 1 =0                           | 0
          0 ( +0; 1 =0; pass 10; 1 =; 0 ); 2 =0     | 11
          0 ( +0; 1 ( =0; pass 5; 0 ); pass 10; 1 ); 2 =; 2 =0 | 12
          0 +0; 1 ( =; pass 10; 2 =0; 1 )           | 1
          """)
  void latencyRunsFromWhenAnElementIsKnownToTheLastReadWithoutIt(String steps, long millis) {
    play(steps);
    assertThat(history.check(checker()).latency().orElseThrow().maxNanos())
        .isEqualTo(millis * 1_000_000);
  }

  @Test
  void latencyIsMeasuredOnlyForStableElements() {
    play("0 +0; 1 =0; 1 =; 0 +1");
    assertThat(history.check(checker()).latency()).isEmpty();
  }

  @Test
  void lostEvidenceHasTheReadThatLacksTheElementAndTheAdd() {
    play("0 +7; heal 0 1 2; 1 =");
    assertThat(onlyEvidence().operations()).containsExactly(operation(1), operation(0));
    assertThat(onlyEvidence().subjectValue()).hasValue(7);
    assertThat(onlyEvidence().summary())
        .isEqualTo("n1's read at 0.004 s lacks 7, which n0 acknowledged at 0.002 s");
  }

  @Test
  void lostEvidenceHasTheReadThatShowedAnUnacknowledgedElement() {
    play("0 +7?; 1 =7; heal 0 1 2; 2 =");
    assertThat(onlyEvidence().operations())
        .containsExactly(operation(2), operation(0), operation(1));
    assertThat(onlyEvidence().summary()).endsWith("lacks 7, which n1 returned at 0.004 s");
  }

  @Test
  void refusedEvidenceHasTheReadAndTheRefusedAdd() {
    play("0 +0; 0 +1!; 1 =0,1");
    assertThat(onlyEvidence()).isEqualTo(new SetEvidence.Refused(1, operation(2), operation(1)));
  }

  @Test
  void phantomEvidenceHasTheAddThatBeganAfterTheRead() {
    play("1 =0; 0 +0");
    assertThat(onlyEvidence()).isEqualTo(new SetEvidence.Phantom(0, operation(0), operation(1)));
  }

  @Test
  void phantomEvidenceHasNoAddIfTheElementIsNeverAdded() {
    play("1 =0");
    assertThat(onlyEvidence()).isEqualTo(new SetEvidence.Phantom(0, operation(0), null));
  }

  @Test
  void phantomEvidenceHasTheValueThatIsNotAnInteger() {
    play("1 =x");
    assertThat(onlyEvidence()).isEqualTo(new SetEvidence.InvalidValue(Json.of("x"), operation(0)));
  }

  @Test
  void duplicateEvidenceHasTheElementAndTheRead() {
    play("0 +0; 1 =0,0");
    assertThat(onlyEvidence()).isEqualTo(new SetEvidence.Duplicate(0, operation(1), operation(0)));
    assertThat(onlyEvidence().operations()).containsExactly(operation(1), operation(0));
  }

  @Test
  void wentBackEvidenceHasTheVanishedElementAndBothReads() {
    play("0 +0; 0 +5; 1 =5; 1 =0");
    assertThat(onlyEvidence())
        .isEqualTo(new SetEvidence.WentBack(5, operation(1), operation(2), operation(3)));
  }

  private Evidence onlyEvidence() {
    List<Anomaly> anomalies = history.check(checker()).anomalies();
    assertThat(anomalies).hasSize(1);
    return anomalies.get(0).evidence();
  }

  private Operation operation(int index) {
    return history.history().operations().get(index);
  }

  private static SetChecker checker() {
    return new SetChecker();
  }

  private Map<String, Number> figures() {
    return history.check(checker()).figures();
  }

  /** Appends steps in the notation of the class comment to the history. */
  private void play(String steps) {
    history.playScript(steps, SetCheckerTest::parseRequest, SetCheckerTest::parseResult);
  }

  private static Record parseRequest(String token) {
    return token.startsWith("+")
        ? new SetWorkload.Add(Integer.parseInt(token.substring(1).replaceAll("[!?]", "")))
        : new SetWorkload.Read();
  }

  private static @Nullable Object parseResult(String token) {
    return token.startsWith("+") ? null : parseRead(token.substring(1));
  }

  private static ReadResult parseRead(String values) {
    ReadResult.Builder builder = new ReadResult.Builder();
    for (String value : values.isEmpty() ? new String[0] : values.split(",", -1)) {
      if (value.equals("x")) {
        builder.addInvalid(Json.of(value));
      } else {
        builder.add(Integer.parseInt(value));
      }
    }
    return builder.build();
  }
}

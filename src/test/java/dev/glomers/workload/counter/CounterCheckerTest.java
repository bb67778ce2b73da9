package dev.glomers.workload.counter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Operation;
import dev.glomers.workload.Checker;
import dev.glomers.workload.HandmadeHistory;
import dev.glomers.workload.counter.CounterChecker.FinalReadsDiffer;
import dev.glomers.workload.counter.CounterChecker.ReadDecreased;
import dev.glomers.workload.counter.CounterWorkload.Add;
import dev.glomers.workload.counter.CounterWorkload.AddOk;
import dev.glomers.workload.counter.CounterWorkload.Read;
import dev.glomers.workload.counter.CounterWorkload.ReadOk;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the counter checker on scripted histories of three nodes. In a script, {@code 4 +3} means
 * that process 4 adds 3, and {@code 4 =3} means that process 4 reads the value 3. {@link
 * HandmadeHistory#playScript} explains the rest of the notation.
 */
class CounterCheckerTest {
  private final HandmadeHistory history = new HandmadeHistory(3);

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          both | final read equals the sum           | 0 +3; 0 +1; heal 0 1 2; 1 =4               |
          both | final read is below the sum         | 0 +3; heal 0 1 2; 1 =2                     | lost-add
          both | final read exceeds all adds         | 0 +3; heal 0 1 2; 1 =4                     | wrong-sum never-added
          both | stale read before the end           | 0 +3; 1 =2                                 |
          both | refused add is counted              | 0 +3!; heal 0 1 2; 1 =3                    | wrong-sum never-added
          both | refused add is not counted          | 0 +3!; heal 0 1 2; 1 =0                    |
          both | timed-out add is counted            | 0 +3; 0 +2?; heal 0 1 2; 1 =5              |
          both | timed-out add is not counted        | 0 +3; 0 +2?; heal 0 1 2; 1 =3              |
          both | timed-out add is half counted       | 0 +3; 0 +2?; heal 0 1 2; 1 =4              | wrong-sum
          both | read exceeds a timed-out add too    | 0 +3; 0 +2?; heal 0 1 2; 1 =6              | wrong-sum never-added
          both | one of two timed-out adds figuresReportTheSumAndTheNumbersOfAddsAndFinalReads    | 0 +1?; 0 +4?; heal 0 1 2; 1 =4             |
          both | both timed-out adds count           | 0 +1?; 0 +4?; heal 0 1 2; 1 =5             |
          both | no subset of adds gives the read    | 0 +1?; 0 +4?; heal 0 1 2; 1 =3             | wrong-sum
          both | read is below acknowledged adds     | 0 +1?; 0 +4; heal 0 1 2; 1 =3              | lost-add
          both | add at unhealed node is missing     | 0 +3; heal 1 2; 1 =0                       |
          both | add at unhealed node is counted     | 0 +3; heal 1 2; 1 =3                       |
          both | add at healed node is missing       | 1 +3; heal 1 2; 1 =0                       | lost-add
          both | add is missing and no node healed   | 0 +3; heal; 1 =0                           | lost-add
          both | final reads differ                  | 0 +1?; heal 0 1 2; 0 =0; 1 =1              | diverged
          both | final reads agree                   | 0 +1?; heal 0 1 2; 0 =1; 1 =1              |
          both | read precedes the add               | 1 =1; 0 +1                                 | never-added
          both | read happens during the add         | 0 ( +1; 1 =1; 0 )                          |
          both | add happens during the read         | 1 ( =1; 0 +1; 1 )                          |
          both | reads complete out of order         | 1 ( =1; 2 =0; 0 +1; 1 )                    |
          both | another client reads less           | 0 +3; 1 =3; 4 =0                           |
          g    | same client reads less              | 0 +3; 1 =3; 1 =0                           | went-back
          g    | same client reads the same value    | 0 +3; 1 =3; 1 =3                           |
          pn   | same client reads less              | 0 +3; 1 =3; 1 =0                           |
          pn   | sum of mixed signs                  | 0 +3; 0 +-2; heal 0 1 2; 1 =1              |
          pn   | negative sum                        | 0 +-2; 1 =-2                               |
          pn   | read is below all negative adds     | 0 +-2; 1 =-3                               | never-added
          pn   | timed-out decrement is counted      | 0 +3; 0 +-2?; heal 0 1 2; 1 =1             |
          pn   | timed-out decrement is not counted  | 0 +3; 0 +-2?; heal 0 1 2; 1 =3             |
          pn   | timed-out decrement is half counted | 0 +3; 0 +-2?; heal 0 1 2; 1 =2             | wrong-sum
          pn   | read is below a timed-out decrement | 0 +3; 0 +-2?; heal 0 1 2; 1 =0             | lost-add
          """)
  void checkerReportsExactlyTheExpectedAnomaliesForEachHistory(
      String counterType, String name, String script, @Nullable String expectedKinds) {
    play(script);
    for (boolean growOnly : List.of(true, false)) {
      if (counterType.equals("both") || counterType.equals(growOnly ? "g" : "pn")) {
        assertThat(history.anomalyKinds(checker(growOnly)))
            .as("anomalies with growOnly = %s", growOnly)
            .isEqualTo(expectedKinds == null ? List.of() : List.of(expectedKinds.split(" ", -1)));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 +3; pass 300; 1 =0                     | 301
          0 +3; pass 300; 1 =3                     | 0
          0 +3; pass 300; 1 =2                     | 301
          0 +3?; pass 300; 1 =0                    | 0
          0 +3; pass 20; 0 +2; pass 300; 1 =3      | 301
          0 +3; pass 20; 0 +0; pass 300; 1 =0      | 323
          0 ( +3; 1 +1; pass 20; 0 ); pass 300; 2 =0 | 322
          0 +3; pass 300; 1 =0; 1 =3; pass 300; 1 =3 | 301
          1 ( =0; 0 +3; pass 300; 1 )              | 0
          """)
  void worstLagIsTheLongestTimeThatAReadMissedAnAcknowledgedAdd(String script, long lagMillis) {
    play(script);
    assertThat(history.check(checker(true)).figures()).containsEntry("worst-lag-ms", lagMillis);
  }

  @ParameterizedTest
  @CsvSource({"3, (wrong-sum)", "2, wrong-sum"})
  void sumThatIncludesARefusedAddIsMarkedAsMissedByMaelstrom(int sum, String kind) {
    play("0 +3!; heal 0 1 2; 1 =" + sum);
    assertThat(history.annotatedAnomalyKinds(checker(true)))
        .containsExactlyInAnyOrder(kind, "(never-added)");
  }

  @Test
  void figuresReportTheSumAndTheNumbersOfAddsAndFinalReads() {
    play("0 +3; 0 +-1; 0 +1?; 0 +9!; 0 =0; heal 0 1 2; 1 =2; 2 =2");
    assertThat(history.check(checker(false)).figures())
        .containsExactly(
            Map.entry("sum", 2L),
            Map.entry("adds", 3),
            Map.entry("uncertain-adds", 1),
            Map.entry("final-reads", 2));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 +3; heal 0 1 2; 1 =2                | n1's final read returned 2, but the acknowledged adds sum to 3
          0 +3; 0 +2?; 0 +-1?; heal 0 1 2; 1 =1 | n1's final read returned 1, but the acknowledged adds sum to 3, and the adds of unknown outcome allow only some sums from 2 to 5
          0 +3; 0 +-1; 1 =4                     | n1's read returned 4, but the adds sent until then allow only sums from -1 to 3
          """)
  void anomalyDescriptionStatesTheValuesThatTheReadCouldHaveReturned(
      String script, String description) {
    play(script);
    assertThat(history.check(checker(false)).anomalies())
        .extracting(Anomaly::words)
        .containsExactly(description);
  }

  @Test
  void evidenceOfDecreasingAndDivergingReadsHoldsBothReads() {
    play("0 +3?; heal 0 1 2; 1 =3; 1 =0");
    List<Operation> reads = history.history().of(Read.class).toList();
    Operation earlier = reads.get(0);
    Operation later = reads.get(1);
    assertThat(history.check(checker(true)).anomalies())
        .extracting(Anomaly::evidence)
        .containsExactly(new FinalReadsDiffer(later, earlier), new ReadDecreased(later, earlier))
        .allSatisfy(evidence -> assertThat(evidence.operations()).containsExactly(later, earlier));
  }

  private static Checker checker(boolean growOnly) {
    return new CounterChecker(growOnly);
  }

  private void play(String script) {
    history.playScript(script, CounterCheckerTest::parseRequest, CounterCheckerTest::parseResult);
  }

  private static Record parseRequest(String token) {
    return token.startsWith("+") ? new Add(parseNumber(token)) : new Read();
  }

  private static Object parseResult(String token) {
    return token.startsWith("+") ? new AddOk() : new ReadOk(parseNumber(token));
  }

  private static long parseNumber(String token) {
    return Long.parseLong(token.substring(1).replaceAll("[!?]", ""));
  }
}

package dev.glomers.workload.uniqueids;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.protocol.Json;
import dev.glomers.workload.Findings;
import dev.glomers.workload.HandmadeHistory;
import dev.glomers.workload.uniqueids.UniqueIdsWorkload.Generate;
import dev.glomers.workload.uniqueids.UniqueIdsWorkload.GenerateOk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UniqueIdsCheckerTest {
  private final HandmadeHistory history = new HandmadeHistory(3);
  private final UniqueIdsWorkload workload = new UniqueIdsWorkload();

  private void issueId(int process, Object id) {
    history.succeed(process, new Generate(), new GenerateOk(Json.of(id)));
  }

  @Test
  void everyRepeatOfAnIdIsADuplicateButANumberDiffersFromItsString() {
    issueId(0, 1);
    issueId(1, 2);
    issueId(2, "1");
    history.timeOut(0, new Generate());
    assertThat(history.anomalyKinds(workload.checker())).isEmpty();
    issueId(0, 2);
    issueId(0, 2);
    assertThat(history.anomalyKinds(workload.checker())).containsExactly("duplicate", "duplicate");
    assertThat(history.check(workload.checker()).figures()).containsEntry("ids", 3);
  }

  @Test
  void duplicateAnomalyNamesBothOperationsThatReceivedTheId() {
    issueId(0, 1);
    issueId(1, 1);
    Evidence evidence = history.check(workload.checker()).anomalies().get(0).evidence();
    assertThat(evidence.summary()).isEqualTo("n0 and n1 both issued the ID 1");
    assertThat(evidence.operations()).map(Operation::node).containsExactly("n1", "n0");
    assertThat(evidence.subjectValue()).hasValue(1);
  }

  @Test
  void eachClientRequestsOneMoreIdAfterTheFaultsEnd() {
    assertThat(workload.nextProbe(0, 0)).contains(new Generate());
    assertThat(workload.nextProbe(0, 1)).isEmpty();
    assertThat(workload.hasFinalOperations()).isFalse();
  }

  @Test
  void jepsenHistoryRecordsTheGeneratedIdUnchanged() {
    assertThat(new Generate().invocationValue()).isNull();
    assertThat(new Generate().completionValue(new GenerateOk(Json.of("x")))).isEqualTo("x");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1                       | -2                      | 0
          1                       | 1.5                     | 0
          "a"                     | "{"                     | 0
          ["a",1]                 | ["a",2]                 | 0
          ["a"]                   | [1,2]                   | 0
          {"n":1}                 | null                    | 0
          {"n":1}                 | {"n":2}                 | 1
          1                       | "a"                     | 1
          [1]                     | "a"                     | 1
          ["a",{"n":1}]           | ["a",{"n":2}]           | 1
          ["a"]                   | [1]                     | 1
          1.000000000000000000001 | 1.000000000000000000002 | 1
          """)
  void maelstromObjectsToIdsThatItCannotSortOrTellApart(
      String firstId, String secondId, int objectionCount) {
    issueId(0, Json.ofTrustedText(firstId));
    issueId(1, Json.ofTrustedText(secondId));
    Findings findings = history.check(workload.checker());
    assertThat(findings.anomalies()).isEmpty();
    assertThat(findings.maelstromVerdict().objections()).hasSize(objectionCount);
  }
}

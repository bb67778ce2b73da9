package dev.glomers.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.diagnosis.BeginnerNode.Bug;
import dev.glomers.simulation.network.Trace;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {
  private static OfficialTest.Builder test(String workload, int nodes, String fault) {
    return OfficialTest.of(workload)
        .nodeCount(nodes)
        .timeLimit(10)
        .rate(20)
        .latency(100)
        .nemesis(List.of(fault))
        .nemesisInterval(2)
        .consistencyModels(List.of("read-uncommitted"));
  }

  private static List<Cause> causes(Bug bug, OfficialTest test, long seed, Figures limit) {
    Transcript transcript = new Transcript();
    return Diagnosis.findCauses(BeginnerNode.run(bug, test, seed, transcript), transcript, limit);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          WRONG_IN_REPLY_TO          | broadcast       | 1 | none      | read with in_reply_to 77, but the request had msg_id
          NO_IN_REPLY_TO             | broadcast       | 1 | none      | read without in_reply_to
          REFUSES_READS              | broadcast       | 1 | none      | read with error 20.*take that as empty
          IGNORES_READS              | broadcast       | 1 | none      | never replied to read.*read_ok
          EXTRA_FIELD_IN_REPLY       | broadcast       | 1 | none      | extra: not in the protocol.*Leave that field out
          WAITS_FOR_PEER             | broadcast       | 2 | none      | sent gossip to n., which never replied
          NEVER_GOSSIPS              | broadcast       | 2 | none      | sent nothing to any other node
          GOSSIPS_TO_ONE_PEER        | broadcast       | 3 | none      | nobody sent it to n.: only n., n. had it
          DISCARDS_GOSSIP            | broadcast       | 2 | none      | from n., but its read .* handler of gossip
          GOSSIPS_ONCE               | broadcast       | 3 | partition | partition dropped the only message .* nobody sent it again
          GOSSIPS_THREE_TIMES        | broadcast       | 3 | partition | stopped after 3 tries
          GOSSIPS_ONCE               | broadcast       | 1 | kill      | was killed at .* before another node
          COUNTER_WITHOUT_CAS        | g-counter       | 3 | none      | replaced a write .* use cas
          COUNTER_IGNORES_FAILED_CAS | g-counter       | 3 | none      | refused a cas .* add_ok all the same
          COUNTER_TRUSTS_STALE_READS | g-counter       | 3 | none      | trusted a stale read
          IDS_FROM_LOCAL_COUNTER     | unique-ids      | 2 | none      | both gave out the same id
          IDS_FROM_LOCAL_COUNTER     | unique-ids      | 1 | kill      | killed in between
          LAST_ARRIVAL_WINS          | txn-rw-register | 2 | none      | each kept another one
          """)
  void everyRunThatExposesABeginnersBugIsDiagnosedWithThatBug(
      Bug bug, String workload, int nodes, String fault, String expectedPattern) {
    OfficialTest test = test(workload, nodes, fault).build();
    assertThat(
            LongStream.range(0, 10)
                .boxed()
                .flatMap(seed -> causes(bug, test, seed, Figures.NONE).stream().limit(1)))
        .isNotEmpty()
        .allSatisfy(
            cause ->
                assertThat(cause.observation() + " " + cause.remedy())
                    .containsPattern(expectedPattern));
  }

  @Test
  void validRunWithinTheLimitsHasNoCauses() {
    assertThat(causes(Bug.GOSSIPS_ONCE, test("broadcast", 3, "none").build(), 1, Figures.NONE))
        .isEmpty();
  }

  @Test
  void messageCountDiagnosisDoesNotMistakeOtherNumbersInAMessageForTheValue() {
    Figures limit = new Figures(Map.of(Figure.MSGS_PER_OP, 1.0));
    List<Cause> causes =
        causes(Bug.GOSSIPS_THREE_TIMES, test("broadcast", 3, "none").build(), 1, limit);
    assertThat(causes.get(0).observation()).contains("6 messages to carry value 0 to 2 nodes");
  }

  @Test
  void latencyDiagnosisReportsTheHopsAndTheTimeSpentWaitingInNodes() {
    Figures limit = new Figures(Map.of(Figure.LATENCY_MAX, 600.0));
    List<Cause> causes = causes(Bug.GOSSIPS_LATE, test("broadcast", 3, "none").build(), 1, limit);
    assertThat(causes.get(0).observation()).contains("in 1 hop, and 3000 ms waiting");
  }

  @Test
  void lostWriteAnomalyReportsAFinalValueOfZeroAsZeroAndNotAsNull() {
    Run run =
        BeginnerNode.run(Bug.READS_ZERO, test("txn-rw-register", 1, "none").build(), 1, Trace.NONE);
    assertThat(run.anomalies())
        .filteredOn(anomaly -> anomaly.kind().equals("lost-write"))
        .isNotEmpty()
        .allMatch(anomaly -> anomaly.words().contains("returned 0 for key"));
  }
}

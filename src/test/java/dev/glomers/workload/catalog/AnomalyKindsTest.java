package dev.glomers.workload.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.HandmadeHistory;
import dev.glomers.workload.transaction.Cycle;
import dev.glomers.workload.transaction.Datatype;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.ReadEvidence.NeverWritten;
import dev.glomers.workload.transaction.TransactionAnomalies;
import dev.glomers.workload.transaction.Txn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the declarations of the kinds of anomalies, and their lookup by name. */
class AnomalyKindsTest {
  @ParameterizedTest
  @CsvSource({"0, true", "1, false", "16, false", "17, true"})
  void unwrittenValueIsCertainOnlyIfNoClientCanWriteItLater(int value, boolean certain) {
    KeyAccess access = KeyAccess.read(1);
    Operation reader =
        new HandmadeHistory(1).invoke(0, new Txn(Datatype.REGISTER, List.of(access)));
    Anomaly anomaly =
        new Anomaly("never-written", new NeverWritten(new Read(reader, access), value), false);
    OfficialTest test = OfficialTest.of("txn-rw-register").maxWritesPerKey(16).build();

    assertThat(isCertain(anomaly, test)).isEqualTo(certain);
  }

  @ParameterizedTest
  @CsvSource({
    "txn-list-append, read-uncommitted, false",
    "txn-list-append, read-committed, true",
    "txn-rw-register, read-uncommitted, true"
  })
  void cycleIsCertainUnlessLaterReadsMayReorderAList(
      String workload, String model, boolean certain) {
    Anomaly cycle = new Anomaly("G0", new Cycle(List.of()), false);
    OfficialTest test = OfficialTest.of(workload).consistencyModels(List.of(model)).build();

    assertThat(isCertain(cycle, test)).isEqualTo(certain);
  }

  @ParameterizedTest
  @CsvSource({"never-sent", "nonmonotonic-poll"})
  void wrongPollIsCertainOnlyIfItIsInMaelstromsHistory(String kind) {
    OfficialTest test = OfficialTest.of("kafka").build();

    assertThat(isCertain(new Anomaly(kind, new Evidence.Text("committed"), false), test)).isTrue();
    assertThat(isCertain(new Anomaly(kind, new Evidence.Text("uncommitted"), true), test))
        .isFalse();
  }

  private static boolean isCertain(Anomaly anomaly, OfficialTest test) {
    AnomalyCatalog catalog = Workloads.named(test.workload()).anomalies();
    return catalog.find(anomaly.kind()).orElseThrow().isCertain(anomaly, test);
  }

  static Stream<AnomalyKind> kinds() {
    return AnomalyKinds.catalogs().stream().flatMap(catalog -> catalog.kinds().stream());
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void kindHasAMeaningAndAgreesWithOtherKindsOfItsName(AnomalyKind kind) {
    AnomalyKind first = AnomalyKinds.named(kind.name());

    assertThat(kind.meaning()).isNotBlank();
    assertThat(kind.gravity()).isEqualTo(first.gravity());
    assertThat(kind.certainty()).isEqualTo(first.certainty());
    assertThat(kind.isExcusedBySeqKv()).isEqualTo(first.isExcusedBySeqKv());
  }

  @Test
  void anomaliesAreRankedByGravityAndAnUnknownKindCountsAsWrongData() {
    List<Anomaly> gravestFirst =
        List.of(
            new Anomaly("ended", new Evidence.Text(""), false),
            // Evidence without operations counts as a timeout.
            new Anomaly("availability", new Evidence.Text(""), false),
            new Anomaly("never-ok", new Evidence.Text(""), false),
            new Anomaly("a-kind-of-the-user", new Evidence.Text(""), false),
            new Anomaly("lost", new Evidence.Text(""), false),
            new Anomaly("phantom", new Evidence.Text(""), /* beyondMaelstrom= */ true));
    List<Anomaly> reversed = new ArrayList<>(gravestFirst);
    Collections.reverse(reversed);

    assertThat(reversed.stream().sorted(AnomalyKinds.GRAVEST_FIRST)).isEqualTo(gravestFirst);
  }

  @ParameterizedTest
  @CsvSource({
    "unique-ids, duplicate, false",
    "broadcast, duplicate, true",
    "g-counter, diverged, false",
    "txn-rw-register, diverged, true",
    "echo, a-kind-of-the-user, false"
  })
  void workloadDecidesWhetherAStoredAnomalyIsAWeakness(
      String workload, String kind, boolean isWeakness) {
    assertThat(
            AnomalyKinds.withBasis(workload, new Anomaly(kind, new Evidence.Text(""), false))
                .isWeakness())
        .isEqualTo(isWeakness);
    assertThat(AnomalyKinds.failuresOf(workload).test(kind)).isNotEqualTo(isWeakness);
  }

  @Test
  void taskHasTheRulesOfItsOwnPartAndNoAdvice() {
    assertThat(transactionRulesOf("6a"))
        .contains("G0")
        .doesNotContain("Replicate", "G1a", "append");
    assertThat(transactionRulesOf("6b")).contains("Replicate").doesNotContain("G1a", "same value");
    assertThat(transactionRulesOf("6c")).contains("G0", "Replicate", "G1a");
  }

  private static String transactionRulesOf(String part) {
    return String.join(
        " ", TransactionAnomalies.ANOMALIES.requirementsOf(Parts.find().get(part).tests()));
  }
}

package dev.glomers.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Basis;
import dev.glomers.history.Evidence;
import dev.glomers.history.Latency;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
import dev.glomers.history.Source;
import dev.glomers.workload.transaction.ConsistencyModels;
import dev.glomers.workload.transaction.TransactionAnomalies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FindingsTest {
  private static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Test");
  private static final Basis RULE = new Basis.Requirement(Source.WORKLOADS, "A rule.");
  private static final AnomalyKind LOST =
      ANOMALIES
          .kind("lost", Gravity.MISSING_DATA, Certainty.AFTER_RECOVERY)
          .checkedByMaelstrom()
          .basis(RULE)
          .declare();
  private static final AnomalyKind STALE =
      ANOMALIES.kind("stale", Gravity.WRONG_DATA, Certainty.AT_ONCE).basis(RULE).declare();

  private final Findings findings = new Findings();

  @Test
  void findingsKeepTheFirstEightAnomaliesOfEachKindAndCountAll() {
    for (int i = 0; i < 10; i++) {
      findings.add(LOST, text("number " + i));
      findings.add(STALE, text("number " + i));
    }
    assertThat(findings.anomalies())
        .hasSize(16)
        .contains(new Anomaly("lost", new Evidence.Text("number 7"), false));
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 10, "stale", 10));
  }

  @Test
  void anomalyOfAKindThatMaelstromDoesNotCheckIsLabeledAsSuch() {
    findings.add(LOST, text("first"));
    findings.add(STALE, text("second"));
    assertThat(findings.anomalies())
        .extracting(Anomaly::toString)
        .containsExactly("lost: first", "stale (Maelstrom does not look for it): second");
  }

  @Test
  void anomaliesThatMaelstromMissesDoNotDisplaceAnAnomalyThatItFinds() {
    for (int i = 0; i < 10; i++) {
      findings.add(LOST, true, text("missed"));
    }
    findings.add(LOST, false, text("found"));
    assertThat(findings.anomalies())
        .hasSize(9)
        .contains(new Anomaly("lost", new Evidence.Text("found"), false));
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 11));
  }

  @Test
  void mergingFindingsCopiesOnlyAnomaliesOfNewKinds() {
    findings.add(LOST, text("first"));
    Findings stricter = new Findings(kind -> false, kind -> false);
    stricter.add(LOST, text("second"));
    stricter.add(STALE, text("second"));
    findings.mergeNewKinds(stricter);
    assertThat(findings.anomalies())
        .containsExactly(
            new Anomaly("lost", new Evidence.Text("first"), false),
            new Anomaly("stale", new Evidence.Text("second"), true));
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 1, "stale", 1));
  }

  @Test
  void anomaliesThatTheConsistencyModelAllowsAreIgnored() {
    ConsistencyModels models = ConsistencyModels.of(List.of("read-committed"));
    Findings readCommitted = new Findings(models::forbids, models::allows);
    for (String kind : List.of("G1a", "lost-update", "internal", "diverged")) {
      readCommitted.add(TransactionAnomalies.ANOMALIES.find(kind).orElseThrow(), text("first"));
    }
    assertThat(readCommitted.anomalies())
        .containsExactly(
            new Anomaly("G1a", new Evidence.Text("first"), false),
            new Anomaly("internal", new Evidence.Text("first"), true),
            new Anomaly("diverged", new Evidence.Text("first"), true));
  }

  @Test
  void figuresSkippedChecksAndLatencyAreReturnedAsRecorded() {
    findings.add(LOST, text("first"));
    findings.skip(SkippedCheck.Simple.RUN_ENDED_EARLY);
    Optional<Latency> latency = Latency.of(new long[] {1});
    findings.setLatency(latency);
    findings.addFigure("lost", 5);
    findings.addFigure("reads", 7);
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 5, "reads", 7));
    assertThat(findings.skippedChecks()).containsExactly(SkippedCheck.Simple.RUN_ENDED_EARLY);
    assertThat(findings.latency()).isEqualTo(latency);
  }

  @Test
  void maelstromVerdictIsUnknownIfItMissesAnAnomalyOfAKindThatItChecks() {
    findings.add(STALE, true, text("first"));
    assertThat(findings.maelstromVerdict().passes()).isTrue();
    findings.add(LOST, true, text("first"));
    assertThat(findings.maelstromVerdict()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void maelstromVerdictIsUnknownIfOnlyAStricterCheckFindsAKindThatItChecks() {
    Findings stricter = new Findings(kind -> false, kind -> false);
    stricter.add(LOST, text("first"));
    findings.mergeNewKinds(stricter);
    assertThat(findings.maelstromVerdict()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  private static Evidence text(String description) {
    return new Evidence.Text(description);
  }
}

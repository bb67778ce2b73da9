package dev.glomers.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.Latency;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.SkippedCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FindingsTest {
  /** Findings for a workload in which Maelstrom looks only for anomalies of the kind "lost". */
  private final Findings findings = new Findings(Set.of("lost"));

  @Test
  void findingsKeepTheFirstEightAnomaliesOfEachKindAndCountAll() {
    for (int i = 0; i < 10; i++) {
      findings.add("lost", text("number " + i));
      findings.add("stale", text("number " + i));
    }
    assertThat(findings.anomalies()).hasSize(16).contains(new Anomaly("lost", "number 7"));
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 10, "stale", 10));
  }

  @Test
  void anomalyOfAKindThatMaelstromDoesNotCheckIsLabeledAsSuch() {
    findings.add("lost", text("first"));
    findings.add("stale", text("second"));
    assertThat(findings.anomalies())
        .extracting(Anomaly::toString)
        .containsExactly("lost: first", "stale (Maelstrom does not look for it): second");
  }

  @Test
  void anomaliesThatMaelstromMissesDoNotDisplaceAnAnomalyThatItFinds() {
    for (int i = 0; i < 10; i++) {
      findings.add("lost", true, text("missed"));
    }
    findings.add("lost", false, text("found"));
    assertThat(findings.anomalies()).hasSize(9).contains(new Anomaly("lost", "found"));
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 11));
  }

  @Test
  void mergingFindingsCopiesOnlyAnomaliesOfNewKinds() {
    findings.add("lost", text("first"));
    Findings stricter = new Findings(Set.of());
    stricter.add("lost", text("second"));
    stricter.add("stale", text("second"));
    findings.mergeNewKinds(stricter);
    assertThat(findings.anomalies())
        .containsExactly(new Anomaly("lost", "first"), new Anomaly("stale", "second", true));
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 1, "stale", 1));
  }

  @Test
  void anomaliesThatTheConsistencyModelAllowsAreIgnored() {
    ConsistencyModels models = ConsistencyModels.of(List.of("read-committed"));
    Findings readCommitted = new Findings(models::forbids, models::allows);
    for (String kind : List.of("G1a", "lost-update", "internal", "diverged")) {
      readCommitted.add(kind, text("first"));
    }
    assertThat(readCommitted.anomalies())
        .containsExactly(
            new Anomaly("G1a", "first"),
            new Anomaly("internal", "first", true),
            new Anomaly("diverged", "first", true));
  }

  @Test
  void figuresSkippedChecksAndLatencyAreReturnedAsRecorded() {
    findings.add("lost", text("first"));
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
    findings.add("stale", true, text("first"));
    assertThat(findings.maelstromVerdict().passes()).isTrue();
    findings.add("lost", true, text("first"));
    assertThat(findings.maelstromVerdict()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void maelstromVerdictIsUnknownIfOnlyAStricterCheckFindsAKindThatItChecks() {
    Findings stricter = new Findings(Set.of());
    stricter.add("lost", text("first"));
    findings.mergeNewKinds(stricter);
    assertThat(findings.maelstromVerdict()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  private static Evidence text(String description) {
    return new Evidence.Text(description);
  }
}

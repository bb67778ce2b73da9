package dev.glomers.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FindingsTest {
  private final Findings findings = new Findings(Set.of("lost"));

  @Test
  void tellOfEachKindTheFirstEightAndCountAll() {
    for (int i = 0; i < 10; i++) {
      int number = i;
      findings.add("lost", () -> "number " + number);
      findings.add("found", () -> "number " + number);
    }
    assertThat(findings.anomalies()).hasSize(16).contains(new Anomaly("lost", "number 7"));
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 10, "found", 10));
  }

  @Test
  void tellWhatMaelstromDoesNotLookFor() {
    findings.add("lost", () -> "here");
    findings.add("found", () -> "there");
    assertThat(findings.anomalies())
        .extracting(Anomaly::toString)
        .containsExactly("lost: here", "found (Maelstrom does not look for it): there");
  }

  @Test
  void letNothingCrowdOutWhatMaelstromFinds() {
    for (int i = 0; i < 10; i++) {
      findings.add("lost", true, () -> "there");
    }
    findings.add("lost", false, () -> "here");
    assertThat(findings.anomalies()).hasSize(9).contains(new Anomaly("lost", "here"));
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 11));
  }

  @Test
  void takeFromOthersTheKindsThatAreMissing() {
    findings.add("lost", () -> "here");
    Findings others = new Findings(Set.of());
    others.add("lost", () -> "there");
    others.add("found", () -> "there");
    findings.addMissing(others);
    assertThat(findings.anomalies())
        .containsExactly(new Anomaly("lost", "here"), new Anomaly("found", "there", true));
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 1, "found", 1));
  }

  @Test
  void leaveOutWhatTheModelsAllow() {
    ConsistencyModels models = ConsistencyModels.of(List.of("read-committed"));
    Findings ofTransactions = new Findings(models::forbids, models::allows);
    for (String kind : List.of("G1a", "lost-update", "internal", "diverged")) {
      ofTransactions.add(kind, () -> "here");
    }
    assertThat(ofTransactions.anomalies())
        .containsExactly(
            new Anomaly("G1a", "here"),
            new Anomaly("internal", "here", true),
            new Anomaly("diverged", "here", true));
  }

  @Test
  void leaveTheFiguresAsTheyAre() {
    findings.add("lost", () -> "here");
    findings.skip(SkippedCheck.Simple.RUN_ENDED_EARLY);
    Optional<Latency> latency = Latency.of(new long[] {1});
    findings.latency(latency);
    findings.figure("lost", 5);
    findings.figure("all", 7);
    assertThat(findings.figures()).isEqualTo(Map.of("lost", 5, "all", 7));
    assertThat(findings.skippedChecks()).containsExactly(SkippedCheck.Simple.RUN_ENDED_EARLY);
    assertThat(findings.latency()).isEqualTo(latency);
  }

  @Test
  void latenciesHaveQuantilesAsJepsenTakesThem() {
    assertThat(Latency.of(new long[0])).isEmpty();
    assertThat(Latency.of(new long[] {5})).contains(new Latency(1, 5, 5, 5, 5));
    assertThat(Latency.of(new long[] {4, 2, 3, 1})).contains(new Latency(4, 3, 4, 4, 4));
    long[] hundred = new long[100];
    for (int i = 0; i < 100; i++) {
      hundred[i] = 100L - i;
    }
    assertThat(Latency.of(hundred)).contains(new Latency(100, 51, 96, 100, 100));
  }

  @Test
  void maelstromMayFindAKindThatItMissedInThisRun() {
    findings.add("found", true, () -> "here");
    assertThat(findings.maelstrom().passes()).isTrue();
    findings.add("lost", true, () -> "here");
    assertThat(findings.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void maelstromMayFindAKindThatOnlyOurOwnReadsShowed() {
    Findings ours = new Findings(Set.of());
    ours.add("lost", () -> "here");
    findings.addMissing(ours);
    assertThat(findings.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }
}

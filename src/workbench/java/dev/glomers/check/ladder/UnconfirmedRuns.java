package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.history.Anomaly;
import dev.glomers.session.nodes.BusyMachine;
import dev.glomers.workload.Certainty;
import dev.glomers.workload.catalog.AnomalyKinds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The runs of one part that had wrong or missing data, but that have not counted for its verdict.
 *
 * <p>A check repeats a doubtful run, and then judges the repetition: alone, with more time, or with
 * more nodes. It also starts runs whose outcomes it never asks for. So that none of these shortcuts
 * can hide a rare bug, the {@link TrialRunner} adds every run as it ends, and an anomaly stays here
 * until the {@link LadderClimb} has judged a run of the same test with the same kind of anomaly.
 *
 * <p>This class is thread-safe.
 */
final class UnconfirmedRuns {
  /** A kind of anomaly that a judged run of a test had. */
  private record Confirmation(TrialKind test, int nodeCount, String anomalyKind) {
    /** A smaller cluster confirms nothing about a larger one, because it may fail by its size. */
    boolean covers(Trial trial, Anomaly anomaly) {
      return test == trial.kind()
          && nodeCount >= trial.test().nodeCount()
          && anomalyKind.equals(anomaly.kind());
    }
  }

  private final Set<Confirmation> confirmations = new HashSet<>();

  /** Each run has at least one anomaly, and has only those that no confirmation covers. */
  private final List<Outcome> runs = new ArrayList<>();

  /** Adds a run that had the full recovery time. */
  void addFullRun(Outcome outcome) {
    add(outcome.withOnly(UnconfirmedRuns::isWrongOrMissingData));
  }

  /** Adds a {@link ShortRun}, whose missing data may only have been late. */
  void addShortRun(Outcome outcome) {
    add(outcome.withOnly(anomaly -> BusyMachine.isWrongDespiteAnyDelay(anomaly, outcome.run())));
  }

  /** This excludes the kinds that need no recovery but a whole run, which only report a delay. */
  static boolean isWrongOrMissingData(Anomaly anomaly) {
    return AnomalyKinds.gravityOf(anomaly).isAboutData()
        && AnomalyKinds.named(anomaly.kind()).certainty() != Certainty.AT_THE_END;
  }

  /** Adds a run with all its anomalies, in place of any earlier entry for the same run. */
  synchronized void add(Outcome outcome) {
    runs.removeIf(earlier -> earlier.transcript().equals(outcome.transcript()));
    runs.add(outcome);
    removeConfirmedAnomalies();
  }

  /** Records that a run has been judged, so that its kinds of anomalies need no further report. */
  synchronized void confirm(Outcome judged) {
    Trial trial = judged.trial();
    for (Anomaly anomaly : judged.run().anomalies()) {
      confirmations.add(new Confirmation(trial.kind(), trial.test().nodeCount(), anomaly.kind()));
    }
    removeConfirmedAnomalies();
  }

  private void removeConfirmedAnomalies() {
    runs.replaceAll(outcome -> outcome.withOnly(anomaly -> !isConfirmed(outcome.trial(), anomaly)));
    runs.removeIf(outcome -> outcome.run().valid());
  }

  private boolean isConfirmed(Trial trial, Anomaly anomaly) {
    return confirmations.stream().anyMatch(confirmation -> confirmation.covers(trial, anomaly));
  }

  /** Returns the runs with their unconfirmed anomalies, the gravest first. */
  synchronized List<Outcome> list() {
    return runs.stream()
        .sorted(
            Comparator.comparing(
                outcome -> outcome.run().gravestAnomaly(), AnomalyKinds.GRAVEST_FIRST))
        .toList();
  }
}

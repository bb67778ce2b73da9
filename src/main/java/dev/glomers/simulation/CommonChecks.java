package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.evidence.FailedOperation;
import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.simulation.workload.Workload;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The liveness checks that apply to every workload. They report three kinds of anomaly:
 *
 * <ul>
 *   <li>{@code availability}: a smaller fraction of the operations succeeded than the test
 *       requires. Maelstrom checks this too.
 *   <li>{@code never-ok}: some type of operation never succeeded, although no fault was injected.
 *       Jepsen's statistics checker tests this too.
 *   <li>{@code unanswered}: an operation failed after the faults had ended for its node. The final
 *       operations and probes cover every type of operation. A transaction may abort with a
 *       conflict, provided that at least one of these operations succeeded.
 * </ul>
 *
 * <p>A failure that no algorithm could have avoided is reported as a skipped check instead. This
 * applies to a timeout that the {@link RoundTripBound} explains, and to a type of operation whose
 * correct result was an error every time.
 */
final class CommonChecks implements Checker {
  private final OfficialTest test;
  private final Workload workload;
  private final OperationStats stats;
  private final RoundTripBound roundTripBound;
  private final Findings findings = new Findings(Set.of("availability", "never-ok"));

  CommonChecks(
      OfficialTest test, Workload workload, OperationStats stats, RoundTripBound roundTripBound) {
    this.test = test;
    this.workload = workload;
    this.stats = stats;
    this.roundTripBound = roundTripBound;
  }

  @Override
  public Findings check(History history, EndState endState) {
    checkAvailability();
    checkFinalOperations(history, endState);
    new TreeMap<>(stats.failuresOfTypesThatNeverSucceeded())
        .forEach((type, failures) -> reportNeverSucceeded(type, failures, history, endState));
    return findings;
  }

  private void checkAvailability() {
    if (test.availability().isEmpty()) {
      return;
    }
    // A killed or paused node cannot reply, so no availability can be required of it.
    if (test.nemesis().contains("kill") || test.nemesis().contains("pause")) {
      findings.skip(SkippedCheck.Simple.NODES_WERE_DOWN);
      return;
    }
    if (stats.availability() < test.share()) {
      Operation firstFailure =
          stats.failures().stream()
              .filter(Operation::isOfMaelstrom)
              .min(Comparator.comparing(Operation::isCrash))
              .orElseThrow();
      findings.add(
          "availability",
          /* missedByMaelstrom= */ stats.availabilityInMaelstrom() >= test.share(),
          new FailedOperation.LowAvailability(stats.availability(), test.share(), firstFailure));
    }
  }

  private void checkFinalOperations(History history, EndState endState) {
    if (!endState.expectsConvergence()) {
      findings.skip(SkippedCheck.Simple.FAULTS_NEVER_ENDED);
    } else if (!endState.allNodesRecovered()) {
      findings.skip(SkippedCheck.Simple.MINORITY_NEVER_HEALED);
    }
    if (test.isSlow()) {
      findings.skip(new SkippedCheck.HighLatency(test.latency()));
      return;
    }
    for (Operation failure : stats.failures()) {
      if (!failure.isFinal() || failure.isCrash()) {
        continue;
      }
      boolean lostConflict =
          failure.failedWith(ErrorCode.TXN_CONFLICT) && stats.anyFinalSucceeded();
      if (!lostConflict && !wasRetried(failure, history)) {
        reportUnanswered(failure);
      }
    }
  }

  private void reportUnanswered(Operation operation) {
    Optional<SkippedCheck.SlowNetwork> excuse = roundTripBound.explainTimeout(operation);
    if (excuse.isPresent()) {
      findings.skip(
          new SkippedCheck.UnavoidableTimeout(operation.name(), operation.node(), excuse.get()));
    } else {
      findings.add("unanswered", new FailedOperation.AfterRecovery(operation));
    }
  }

  /** Returns whether the node was temporarily unavailable, and the client tried again later. */
  private static boolean wasRetried(Operation failure, History history) {
    return failure.failedWith(ErrorCode.TEMPORARILY_UNAVAILABLE)
        && history.operations().stream()
            .filter(later -> later.thread() == failure.thread() && failure.endedBefore(later))
            .anyMatch(later -> later.name().equals(failure.name()));
  }

  /**
   * Reports a type of operation that never succeeded. This is a skipped check if the test had
   * faults, or if every failure was unavoidable and a probe of that type succeeded. Otherwise it is
   * an anomaly.
   */
  private void reportNeverSucceeded(
      String type, List<Operation> failures, History history, EndState endState) {
    if (!endState.expectsConvergence() || !test.nemesis().isEmpty()) {
      findings.skip(new SkippedCheck.NoSuccess(type, new SkippedCheck.Faults()));
      return;
    }
    List<Operation> unexpected =
        failures.stream().filter(failure -> !workload.isRegularFailure(failure)).toList();
    Optional<Operation> avoidable =
        unexpected.stream()
            .filter(failure -> roundTripBound.explainTimeout(failure).isEmpty())
            .findFirst();
    Operation firstFailure = failures.get(0);
    boolean probeSucceeded =
        history.of(firstFailure.request().getClass()).anyMatch(Operation::isOk);
    if (avoidable.isPresent() || !probeSucceeded) {
      findings.add("never-ok", new FailedOperation.NeverSucceeded(avoidable.orElse(firstFailure)));
    } else if (unexpected.isEmpty()) {
      findings.skip(new SkippedCheck.NoSuccess(type, new SkippedCheck.ErrorsWereCorrect()));
    } else {
      SkippedCheck.SlowNetwork excuse =
          roundTripBound.explainTimeout(unexpected.get(0)).orElseThrow();
      findings.skip(new SkippedCheck.NoSuccess(type, excuse));
    }
  }
}

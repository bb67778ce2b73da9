package dev.glomers.simulation.check;

import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.history.SkippedCheck;
import dev.glomers.history.SkippedCheck.Excuse;
import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.Workload;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.Workloads;
import dev.glomers.workload.evidence.CommonAnomalies;
import dev.glomers.workload.evidence.FailedOperation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that the operations of any workload succeed when they have to. It reports {@link
 * CommonAnomalies#AVAILABILITY}, {@link CommonAnomalies#UNANSWERED} and {@link
 * CommonAnomalies#NEVER_OK}.
 *
 * <p>This class alone decides whether a type of operation that never succeeded is excused: by a
 * test that is too short, by a fault that had an effect, or by a {@link SlowNetwork}. An excused
 * run is inconclusive, and so is a run in which a node outside the core served no operation.
 */
final class LivenessChecker implements Checker {
  private final OfficialTest test;
  private final Workload workload;
  private final OperationStats stats;
  private final boolean faultsHadEffect;
  private final Findings findings = new Findings();

  LivenessChecker(
      OfficialTest test, Workload workload, OperationStats stats, boolean faultsHadEffect) {
    this.test = test;
    this.workload = workload;
    this.stats = stats;
    this.faultsHadEffect = faultsHadEffect;
  }

  @Override
  public Findings check(History history, EndState endState) {
    checkAvailability();
    checkFinalOperations(endState);
    new TreeMap<>(stats.failuresOfTypesThatNeverSucceeded())
        .forEach((type, failures) -> reportNeverSucceeded(type, failures, history, endState));
    checkNodesOutsideTheCore(history, endState);
    return findings;
  }

  private void checkAvailability() {
    if (stats.availability() >= test.share()) {
      return;
    }
    List<Operation> failuresAtRunningNodes =
        stats.failures().stream()
            .filter(failure -> failure.isOfMaelstrom() && !failure.wasNodeDown())
            .toList();
    int acceptableCount = stats.operationCount() - failuresAtRunningNodes.size();
    if ((double) acceptableCount / stats.operationCount() >= test.share()) {
      findings.skip(SkippedCheck.Simple.NODES_WERE_DOWN);
      return;
    }
    Operation firstFailure =
        failuresAtRunningNodes.stream().min(Comparator.comparing(Operation::isCrash)).orElseThrow();
    findings.add(
        CommonAnomalies.AVAILABILITY,
        /* missedByMaelstrom= */ stats.availabilityInMaelstrom() >= test.share(),
        new FailedOperation.LowAvailability(stats.availability(), test.share(), firstFailure));
  }

  private void checkFinalOperations(EndState endState) {
    if (!endState.expectsConvergence()) {
      findings.skip(SkippedCheck.Simple.FAULTS_NEVER_ENDED);
      return;
    }
    if (!endState.allNodesRecovered()) {
      findings.skip(SkippedCheck.Simple.MINORITY_NEVER_HEALED);
    }
    if (SlowNetwork.canCauseTimeouts(test, workload)) {
      findings.skip(SkippedCheck.Simple.LATENCY_ENDED);
    }
    for (Operation failure : stats.failures()) {
      if (failure.isFinal()
          && !failure.isCrash()
          && !failure.wasRetried()
          && !mayFollowFromEarlierAttempt(failure)) {
        findings.add(CommonAnomalies.UNANSWERED, new FailedOperation.AfterRecovery(failure));
      }
    }
  }

  /** A retried compare-and-set rightly fails if an attempt with an unknown outcome took effect. */
  private boolean mayFollowFromEarlierAttempt(Operation failure) {
    return workload.isRegularFailure(failure)
        && stats.failures().stream()
            .filter(attempt -> attempt.wasRetried() && !attempt.isRefused())
            .anyMatch(attempt -> attempt.request().equals(failure.request()));
  }

  /** Judges a type of operation that never succeeded among the operations that Maelstrom sends. */
  private void reportNeverSucceeded(
      String type, List<Operation> failures, History history, EndState endState) {
    Operation firstFailure = failures.get(0);
    boolean probesFailed =
        endState.expectsConvergence()
            && history.of(firstFailure.request().getClass()).noneMatch(Operation::isOk);
    List<Operation> unexpected =
        failures.stream().filter(failure -> !workload.isRegularFailure(failure)).toList();
    if (unexpected.isEmpty() && !probesFailed) {
      // An error was the result of each operation, and the workload's checker verifies it.
      findings.skip(new SkippedCheck.NoSuccess(type, Excuse.SHORT_TEST));
      return;
    }
    boolean mayTimeOut =
        Workloads.of(test).has(Trait.NEEDS_ROUND_TRIP)
            && SlowNetwork.canCauseTimeouts(test, workload);
    // No fault excuses the failure of probes that ran after all faults had ended. Some types of
    // operation have no probe.
    boolean wasProbed = history.of(firstFailure.request().getClass()).anyMatch(Operation::isFinal);
    if (faultsHadEffect && !(probesFailed && wasProbed && endState.allNodesRecovered())) {
      boolean wereAllDown = failures.stream().allMatch(Operation::wasNodeDown);
      Excuse likeliest = mayTimeOut && test.isSlow() ? Excuse.SLOW_NETWORK : Excuse.FAULTS;
      findings.skip(new SkippedCheck.NoSuccess(type, wereAllDown ? Excuse.NODE_DOWN : likeliest));
      return;
    }
    Optional<Operation> avoidable =
        unexpected.stream().filter(failure -> !mayTimeOut || !showsDelay(failure)).findFirst();
    if (avoidable.isPresent() || probesFailed) {
      findings.add(
          CommonAnomalies.NEVER_OK,
          new FailedOperation.NeverSucceeded(avoidable.orElse(firstFailure)));
    } else {
      findings.skip(new SkippedCheck.NoSuccess(type, Excuse.SLOW_NETWORK));
    }
  }

  /** A node that still waits for its peers, as in an election, may say so instead of timing out. */
  private static boolean showsDelay(Operation failure) {
    return failure.failedWith(ErrorCode.TIMEOUT)
        || failure.failedWith(ErrorCode.TEMPORARILY_UNAVAILABLE);
  }

  /**
   * Finds the nodes that served none of their operations, and for which the faults never ended.
   * Such a node gets no probes, so nothing shows that it works at all.
   */
  private void checkNodesOutsideTheCore(History history, EndState endState) {
    Set<String> suspects = new TreeSet<>();
    for (Operation failure : stats.failures()) {
      if (!endState.isAtCoreNode(failure) && !failure.isCrash()) {
        suspects.add(failure.node());
      }
    }
    for (Operation operation : history.operations()) {
      if (operation.isOk() || workload.isRegularFailure(operation)) {
        suspects.remove(operation.node());
      }
    }
    for (String node : suspects) {
      findings.skip(new SkippedCheck.NoSuccess("operation at " + node, Excuse.NEVER_HEALED));
    }
  }
}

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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The checks for the operations of any workload: {@code availability}, as Maelstrom checks it;
 * {@code never-ok}, as Jepsen's statistics check it, if no fault can be the reason; and {@code
 * unanswered}, a final operation that failed although the faults had ended for its node. There are
 * final operations of every kind. Of final transactions that conflict, one must succeed.
 *
 * <p>A failure that no algorithm could have avoided is reported as not checked: a timeout that the
 * {@link RoundTripBound} explains, or a kind of operation whose correct result was always an error.
 */
final class CommonChecks implements Checker {
  private final OfficialTest test;
  private final Workload workload;
  private final Outcomes outcomes;
  private final RoundTripBound bound;
  private final Findings findings = new Findings(Set.of("availability", "never-ok"));

  CommonChecks(OfficialTest test, Workload workload, Outcomes outcomes, RoundTripBound bound) {
    this.test = test;
    this.workload = workload;
    this.outcomes = outcomes;
    this.bound = bound;
  }

  @Override
  public Findings check(History history, EndState endState) {
    List<Operation> failures = outcomes.failed.stream().filter(Operation::isOfMaelstrom).toList();
    checkAvailability(failures);
    checkFinals(history.operations(), endState);
    checkEveryKindSucceeds(failures, history, endState);
    return findings;
  }

  private void checkAvailability(List<Operation> failures) {
    if (test.availability().isEmpty()) {
      return;
    }
    // A node that is down cannot answer, so no share can be demanded.
    if (test.nemesis().contains("kill") || test.nemesis().contains("pause")) {
      findings.skip(SkippedCheck.Simple.NODES_WERE_DOWN);
      return;
    }
    double share = outcomes.availability();
    if (share < test.share()) {
      findings.add(
          "availability",
          new FailedOperation.LowAvailability(share, test.share(), failures.get(0)));
    }
  }

  private void checkFinals(List<Operation> operations, EndState endState) {
    if (!endState.converged()) {
      findings.skip(SkippedCheck.Simple.FAULTS_NEVER_ENDED);
    } else if (!endState.isWhole()) {
      findings.skip(SkippedCheck.Simple.MINORITY_NEVER_HEALED);
    }
    if (test.isSlow()) {
      findings.skip(new SkippedCheck.HighLatency(test.latency()));
      return;
    }
    for (Operation operation : outcomes.failed) {
      boolean gaveWay = outcomes.anyFinalSucceeded && operation.failedWith(ErrorCode.TXN_CONFLICT);
      boolean failed = !operation.isCrash() && !gaveWay;
      if (failed && operation.isFinal() && !isRepeated(operation, operations)) {
        reportUnanswered(operation);
      }
    }
  }

  private void reportUnanswered(Operation operation) {
    Optional<SkippedCheck.SlowNetwork> excuse = bound.explain(operation);
    if (excuse.isPresent()) {
      findings.skip(
          new SkippedCheck.UnavoidableTimeout(operation.name(), operation.node(), excuse.get()));
    } else {
      findings.add("unanswered", new FailedOperation.AfterRecovery(operation));
    }
  }

  /** Whether the node asked for patience, and the client asked again. */
  private static boolean isRepeated(Operation refused, List<Operation> operations) {
    return refused.failedWith(ErrorCode.TEMPORARILY_UNAVAILABLE)
        && operations.stream()
            .filter(later -> later.thread() == refused.thread() && refused.endedBefore(later))
            .anyMatch(later -> later.name().equals(refused.name()));
  }

  private void checkEveryKindSucceeds(
      List<Operation> failures, History history, EndState endState) {
    Map<String, List<Operation>> byKind = new TreeMap<>();
    for (Operation failure : failures) {
      if (!failure.isCrash()) {
        byKind.computeIfAbsent(failure.name(), name -> new ArrayList<>()).add(failure);
      }
    }
    byKind.forEach((name, ofKind) -> checkKindSucceeds(name, ofKind, history, endState));
  }

  private void checkKindSucceeds(
      String name, List<Operation> failures, History history, EndState endState) {
    Class<? extends Record> kind = failures.get(0).request().getClass();
    if (history.of(kind).anyMatch(each -> each.isOk() && each.isOfMaelstrom())) {
      return;
    }
    if (!endState.converged() || !test.nemesis().isEmpty()) {
      findings.skip(new SkippedCheck.NoSuccess(name, new SkippedCheck.Faults()));
      return;
    }
    List<Operation> irregular =
        failures.stream().filter(failure -> !workload.isRegularFailure(failure)).toList();
    Optional<Operation> avoidable =
        irregular.stream().filter(failure -> bound.explain(failure).isEmpty()).findFirst();
    boolean probeSucceeded = history.of(kind).anyMatch(Operation::isOk);
    if (avoidable.isPresent() || !probeSucceeded) {
      Operation example = avoidable.orElse(failures.get(0));
      findings.add("never-ok", new FailedOperation.NeverSucceeded(example));
    } else if (irregular.isEmpty()) {
      findings.skip(new SkippedCheck.NoSuccess(name, new SkippedCheck.ErrorsWereCorrect()));
    } else {
      findings.skip(
          new SkippedCheck.NoSuccess(name, bound.explain(irregular.get(0)).orElseThrow()));
    }
  }
}

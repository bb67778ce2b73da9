package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.Operation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The checks for the operations of any workload: {@code availability}, as Maelstrom checks it;
 * {@code never-ok}, as Jepsen's statistics check it, if no fault can be the reason; and {@code
 * unanswered}, a final operation that failed although the faults had ended for its node. There are
 * final operations of every kind. Of final transactions that conflict, one must succeed.
 */
final class CommonChecks implements Checker {
  private final OfficialTest test;
  private final Outcomes outcomes;
  private final Findings findings = new Findings(Set.of("availability", "never-ok"));

  CommonChecks(OfficialTest test, Outcomes outcomes) {
    this.outcomes = outcomes;
    this.test = test;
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
      findings.unchecked("availability: nodes were killed or paused");
      return;
    }
    double share = outcomes.availability();
    if (share < test.share()) {
      Operation failed = failures.get(0);
      findings.add(
          "availability",
          () ->
              "%.4f of the operations succeeded, but %.4f must; the first failure: %s"
                  .formatted(share, test.share(), failed));
    }
  }

  private void checkFinals(List<Operation> operations, EndState endState) {
    if (!endState.converged()) {
      findings.unchecked("liveness and convergence: the faults never ended");
    } else if (!endState.isWhole()) {
      findings.unchecked("nodes outside the core: the faults never ended for them");
    }
    if (test.isSlow()) {
      findings.unchecked(
          "unanswered: a latency of %d ms may be the reason".formatted(test.latency()));
      return;
    }
    for (Operation operation : outcomes.failed) {
      boolean gaveWay = outcomes.anyFinalSucceeded && operation.failedWith(ErrorCode.TXN_CONFLICT);
      boolean failed = !operation.isCrash() && !gaveWay;
      if (failed && operation.isFinal() && !isRepeated(operation, operations)) {
        findings.add(
            "unanswered", () -> operation + "; but all faults had ended, with time to recover");
      }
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
    Map<String, Operation> first = new TreeMap<>();
    for (Operation each : failures) {
      if (!each.isCrash()) {
        first.putIfAbsent(each.name(), each);
      }
    }
    first
        .values()
        .removeIf(
            failed ->
                history
                    .of(failed.request().getClass())
                    .anyMatch(each -> each.isOk() && each.isOfMaelstrom()));
    first.forEach(
        (name, failed) -> {
          if (endState.converged() && test.nemesis().isEmpty()) {
            findings.add("never-ok", () -> "no " + name + " ever succeeded; first: " + failed);
          } else {
            findings.unchecked(
                "never-ok: no %s succeeded, which Maelstrom calls invalid, but faults may be the reason"
                    .formatted(name));
          }
        });
  }
}

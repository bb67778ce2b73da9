package dev.glomers.simulation.check;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.workload.Findings;
import java.util.function.Predicate;

/**
 * Predicts the result of the checks that Maelstrom applies to every workload. Unlike {@link
 * LivenessChecker}, Maelstrom does not excuse failures that faults or high latency caused.
 */
final class MaelstromRules {
  private MaelstromRules() {}

  /**
   * Returns whether Maelstrom 0.2.4 could run a test. That release has no fault other than
   * partitions, and it misreads a list of several consistency models as one unknown model.
   */
  static boolean supports(OfficialTest test) {
    return test.nemesis().stream().allMatch(MaelstromRules::hasFault)
        && test.consistencyModels().size() <= 1
        && test.usesOnlyMaelstromOptions();
  }

  private static boolean hasFault(String id) {
    return Fault.withId(id).orElseThrow().inMaelstrom() == Fault.InMaelstrom.YES;
  }

  /**
   * Applies Jepsen's statistics checker, which requires every type of operation to succeed at least
   * once, and Maelstrom's availability checker.
   *
   * @param isRegularFailure selects the errors that are the right result of their operation. A type
   *     that has only such errors shows that the test is too short, and nothing about the nodes.
   */
  static Findings check(
      OfficialTest test, OperationStats stats, Predicate<Operation> isRegularFailure) {
    Findings findings = new Findings();
    stats
        .failuresOfTypesThatNeverSucceeded()
        .forEach(
            (type, failures) -> {
              if (failures.stream().allMatch(isRegularFailure)) {
                findings.skip(new SkippedCheck.NoSuccess(type, SkippedCheck.Excuse.SHORT_TEST));
                findings.addPrediction(MaelstromVerdict.UNKNOWN);
              } else {
                findings.addPrediction(MaelstromVerdict.objection("no " + type + " succeeds"));
              }
            });
    // Maelstrom rounds the availability to a float, so 9 successes out of 10 fall short of 0.9.
    if ((float) stats.availability() < test.share()) {
      findings.addPrediction(MaelstromVerdict.objection("too few operations succeed"));
    }
    return findings;
  }
}

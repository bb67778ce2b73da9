package dev.glomers.simulation.check;

import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.workload.Findings;
import dev.glomers.workload.Workload;
import java.util.Set;

/**
 * Predicts the result of the checks that Maelstrom applies to every workload. Unlike {@link
 * LivenessChecker}, Maelstrom does not excuse the failures that faults have caused.
 */
final class MaelstromRules {
  /** The workloads whose consistency models can require a quorum for every operation. */
  private static final Set<String> NEED_QUORUM =
      Set.of("lin-kv", "txn-list-append", "txn-rw-register");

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
   * once, and Maelstrom's availability checker. If even correct nodes could have had no success,
   * the run proves nothing about the nodes, and Jepsen's own result is "unknown".
   */
  static Findings check(OfficialTest test, OperationStats stats, Workload workload) {
    // A ring of three nodes leaves no quorum, and may last for the whole of a short test.
    boolean mayLackQuorum = NEED_QUORUM.contains(test.workload()) && !test.nemesis().isEmpty();
    boolean mayTimeOut = SlowNetwork.canCauseTimeouts(test, workload);
    Findings findings = new Findings();
    stats
        .failuresOfTypesThatNeverSucceeded()
        .forEach(
            (type, failures) -> {
              boolean isByChance = failures.stream().allMatch(workload::isRegularFailure);
              if (isByChance) {
                findings.skip(new SkippedCheck.NoSuccess(type, SkippedCheck.Excuse.SHORT_TEST));
              }
              findings.addPrediction(
                  isByChance || mayLackQuorum || mayTimeOut
                      ? MaelstromVerdict.UNKNOWN
                      : MaelstromVerdict.objection("no " + type + " succeeds"));
            });
    // Maelstrom rounds the availability to a float, so 9 successes out of 10 fall short of 0.9.
    if ((float) stats.availability() < test.share()) {
      findings.addPrediction(MaelstromVerdict.objection("too few operations succeed"));
    }
    return findings;
  }
}

package dev.glomers.simulation.check;

import dev.glomers.history.MaelstromVerdict;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.fault.Fault;

/**
 * Predicts the result of the checks that Maelstrom applies to every workload. Maelstrom excuses no
 * failure. Only {@link LivenessChecker} decides whether a failure counts against the nodes.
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
   * once, whatever the faults were.
   */
  static MaelstromVerdict checkSuccesses(OperationStats stats) {
    return stats.failuresOfTypesThatNeverSucceeded().keySet().stream()
        .map(MaelstromVerdict::noSuccess)
        .reduce(MaelstromVerdict.NO_OBJECTION, MaelstromVerdict::and);
  }

  static MaelstromVerdict checkAvailability(OfficialTest test, OperationStats stats) {
    // Maelstrom rounds the availability to a float, so 9 successes out of 10 fall short of 0.9.
    return (float) stats.availability() < test.share()
        ? MaelstromVerdict.objection("too few operations succeed")
        : MaelstromVerdict.NO_OBJECTION;
  }
}

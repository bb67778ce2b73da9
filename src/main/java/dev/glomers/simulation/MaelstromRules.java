package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.Body;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.Operation;
import java.util.List;

/**
 * The rules that Maelstrom applies to every workload. Unlike {@link CommonChecks}, Maelstrom
 * accepts neither faults nor latency as an excuse.
 */
final class MaelstromRules {
  private MaelstromRules() {}

  /**
   * Whether Maelstrom 0.2.4 can carry out a test. Its only fault is the partition, and it reads a
   * list of consistency models as one unknown model.
   */
  static boolean supports(OfficialTest test) {
    return test.nemesis().stream().allMatch("partition"::equals)
        && test.consistencyModels().size() <= 1
        && test.usesOnlyMaelstromOptions();
  }

  /** Applies Jepsen's statistics checker and Maelstrom's availability checker. */
  static MaelstromVerdict check(OfficialTest test, History history, Outcomes outcomes) {
    MaelstromVerdict verdict = MaelstromVerdict.NO_OBJECTION;
    for (Class<? extends Record> kind : failedKinds(outcomes)) {
      if (history.of(kind).noneMatch(each -> each.isOk() && each.isOfMaelstrom())) {
        verdict = verdict.and(MaelstromVerdict.objection("no " + Body.type(kind) + " succeeds"));
      }
    }
    // Maelstrom rounds the share to a float, so 9 of 10 operations are fewer than 0.9.
    if ((float) outcomes.availability() < test.share()) {
      verdict = verdict.and(MaelstromVerdict.objection("too few operations succeed"));
    }
    return verdict;
  }

  private static List<Class<? extends Record>> failedKinds(Outcomes outcomes) {
    return outcomes.failed.stream()
        .filter(operation -> operation.isOfMaelstrom() && !operation.isCrash())
        .map(Operation::request)
        .<Class<? extends Record>>map(Record::getClass)
        .distinct()
        .toList();
  }
}

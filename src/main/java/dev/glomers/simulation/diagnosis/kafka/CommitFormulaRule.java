package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Commit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds one formula that gives every listed offset of a run from the commits before it. */
record CommitFormulaRule(RunRecord record, LogHistory history) {
  /** The number of keys that must fit a formula before the rule states it. */
  private static final int MIN_KEYS = 2;

  Optional<Finding> find() {
    boolean allAreFirst = true;
    boolean allAreOneLess = true;
    Set<String> keysListedTooLow = new HashSet<>();
    for (ClientCall call : record.successfulCalls("list_committed_offsets")) {
      JsonTree offsets = call.result("offsets");
      for (String key : offsets.fieldNames()) {
        long listed = offsets.get(key).integer().orElse(-1L);
        List<Commit> commits = history.commitsOf(key);
        long highest =
            commits.stream()
                .filter(commit -> commit.call().isOk() && commit.call().precedes(call))
                .mapToLong(Commit::offset)
                .max()
                .orElse(-1);
        if (highest > 0) {
          ClientCall first = commits.get(0).call();
          allAreFirst &=
              commits.stream()
                  .anyMatch(commit -> commit.offset() == listed && !first.precedes(commit.call()));
          allAreOneLess &= listed + 1 == highest;
          if (listed < highest && listed > 0) {
            keysListedTooLow.add(key);
          }
        }
      }
    }
    if (keysListedTooLow.size() < MIN_KEYS || allAreFirst == allAreOneLess) {
      return Optional.empty();
    }
    return Optional.of(
        allAreFirst
            ? Finding.of(
                    Mistake.VALUE_NOT_RETURNED,
                    "The nodes always list the first commit of a key, and never a later one.")
                .withRemedy(
                    "Check the comparison in commit_offsets: a higher offset must replace the"
                        + " stored one.")
            : Finding.of(
                    Mistake.GARBLED_VALUE, "The nodes always list one less than was committed.")
                .withRemedy("List exactly the offset that commit_offsets was given."));
  }
}

package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.Anomaly;
import java.util.Optional;
import java.util.Set;

/**
 * Explains wrong data in the Kafka-style log. Each step assumes that the steps before it found
 * nothing: a poll cannot be blamed while two sends share an offset, because no reply could be
 * right.
 */
final class LogRules implements DataRules {
  private static final Set<String> COMMIT_KINDS =
      Set.of("commit-beyond", "commit-went-back", "lost-commit", "commit-skip");

  private final RunRecord record;
  private final LogHistory history;
  private final ValueSearch search;

  LogRules(RunRecord record) {
    this.record = record;
    this.history = new LogHistory(record);
    this.search = new ValueSearch(record);
  }

  @Override
  public Optional<Finding> findMistake(Anomaly anomaly) {
    if (COMMIT_KINDS.contains(anomaly.kind())) {
      return anomaly.evidence().operations().stream()
          .findFirst()
          .flatMap(record::firstCallOf)
          .flatMap(listing -> new CommitRules(record, listing).find(anomaly.kind()));
    }
    PollContentRules contentRules = new PollContentRules(record, history);
    return Finding.first(
        () -> new OffsetRules(record, history, search).find(contentRules::findWrongSendReply),
        new KeyCollisionRule(record)::findAmongLogEntries,
        contentRules::find,
        () ->
            contentRules.pollsAgreeWithSends()
                ? new PollRangeRules(record, history, search).find(anomaly.kind())
                : Optional.empty());
  }
}

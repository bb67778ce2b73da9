package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.Anomaly;
import java.util.Optional;

/**
 * Explains wrong data in the Kafka-style log. The rules first check that sends and polls agree on
 * one log for each key. Only then can a poll be blamed for the range that it returns: while two
 * sends share an offset, no reply could be right.
 */
final class LogRules implements DataRules {
  private final RunRecord record;
  private final LogHistory history;
  private final LogStore store;
  private final PollContentRules contentRules;
  private final MissingEntryRules missingEntryRules;

  /** The reason why there is no single log for each key. It explains every anomaly of a poll. */
  private final Optional<Finding> inconsistency;

  LogRules(RunRecord record) {
    this.record = record;
    this.history = new LogHistory(record);
    this.store = new LogStore(record, history);
    ValueSearch search = new ValueSearch(record);
    this.contentRules = new PollContentRules(record, history, store, search);
    this.missingEntryRules = new MissingEntryRules(record, history, store, search);
    this.inconsistency =
        Finding.first(
            () ->
                new OffsetRules(record, history, store, search)
                    .find(contentRules::findWrongSendReply),
            new KeyCollisionRule(record)::findAmongLogEntries,
            contentRules::find);
  }

  @Override
  public Optional<Finding> findMistake(Anomaly anomaly) {
    return switch (anomaly.kind()) {
      case "commit-beyond", "commit-went-back", "lost-commit", "commit-skip" ->
          anomaly.evidence().operations().stream()
              .findFirst()
              .flatMap(record::firstCallOf)
              .flatMap(
                  listing -> new CommitRules(record, history, store, listing).find(anomaly.kind()));
      default -> inconsistency.or(() -> findWrongRange(anomaly.kind()));
    };
  }

  private Optional<Finding> findWrongRange(String anomalyKind) {
    if (!contentRules.pollsAgreeWithSends()) {
      return Optional.empty();
    }
    return switch (anomalyKind) {
      case "int-nonmonotonic-poll", "nonmonotonic-poll" -> new PollOrderRules(history).find();
      case "poll-skip", "int-poll-skip", "lost-write" -> missingEntryRules.findSkip();
      case "unseen", "unreached" -> missingEntryRules.findMissingTail();
      default -> Optional.empty();
    };
  }
}

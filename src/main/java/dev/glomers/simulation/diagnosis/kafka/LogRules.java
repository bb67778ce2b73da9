package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.DataRules;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.delivery.KeyCollisionRule;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.workload.Anomaly;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Explains wrong data in the Kafka-style log. The rules first check that sends and polls agree on
 * one log for each key. Only then can a poll be blamed for the range that it returns: while two
 * sends share an offset, no reply could be right.
 */
public final class LogRules implements DataRules {
  /** What a poll does wrong. The checker has several kinds of anomalies for each. */
  private enum PollFault {
    GOES_BACK,
    SKIPS,
    ENDS_EARLY
  }

  private static final Map<String, PollFault> POLL_FAULTS =
      Map.of(
          "nonmonotonic-poll", PollFault.GOES_BACK,
          "int-nonmonotonic-poll", PollFault.GOES_BACK,
          "poll-skip", PollFault.SKIPS,
          "int-poll-skip", PollFault.SKIPS,
          "lost-write", PollFault.SKIPS,
          "unseen", PollFault.ENDS_EARLY,
          "unreached", PollFault.ENDS_EARLY);

  private final RunRecord record;
  private final LogHistory history;
  private final LogStore store;
  private final PollContentRules contentRules;
  private final MissingEntryRules missingEntryRules;
  private final Map<PollFault, Optional<Finding>> pollMistakes = new HashMap<>();

  /** The reason why there is no single log for each key. It explains every anomaly of a poll. */
  private final Optional<Finding> inconsistency;

  public LogRules(RunRecord record) {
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
      default -> inconsistency.or(() -> findPollMistake(anomaly.kind()));
    };
  }

  private Optional<Finding> findPollMistake(String anomalyKind) {
    return Optional.ofNullable(POLL_FAULTS.get(anomalyKind))
        .filter(fault -> contentRules.pollsAgreeWithSends())
        .flatMap(fault -> pollMistakes.computeIfAbsent(fault, this::explain));
  }

  private Optional<Finding> explain(PollFault fault) {
    return switch (fault) {
      case GOES_BACK -> new PollOrderRules(history).find();
      case SKIPS -> missingEntryRules.findSkip();
      case ENDS_EARLY -> missingEntryRules.findMissingTail();
    };
  }
}

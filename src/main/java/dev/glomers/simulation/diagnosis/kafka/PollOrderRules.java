package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Batch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Entry;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Explains polls whose entries are all real, but whose offsets go backwards. */
record PollOrderRules(LogHistory history) {
  Optional<Finding> find() {
    return Finding.first(this::findDisorder, this::findEntriesBeforeRequest);
  }

  private Optional<Finding> findDisorder() {
    for (Batch batch : history.batches()) {
      List<Entry> entries = batch.entries();
      if (entries.stream().distinct().count() < entries.size()) {
        return Optional.of(
            Finding.of(
                    Mistake.GARBLED_VALUE,
                    "%s returned the same entry twice in one poll.".formatted(batch.node()))
                .withRemedy(
                    "Store entries by their offsets, so that one that arrives again does no harm,"
                        + " and return each once.")
                .citing(batch.toEvent()));
      }
      if (!entries.equals(
          entries.stream().sorted(Comparator.comparingLong(Entry::offset)).toList())) {
        return Optional.of(
            Finding.of(
                    Mistake.POLL_UNORDERED,
                    "%s returned the right entries of a log, but not in the order of their offsets."
                        .formatted(batch.node()))
                .withRemedy(
                    "Sort the entries. A hash map has no order, and concurrent sends can be stored"
                        + " out of order.")
                .citing(batch.toEvent()));
      }
    }
    return Optional.empty();
  }

  private Optional<Finding> findEntriesBeforeRequest() {
    List<Batch> early =
        history.batches().stream()
            .filter(
                batch ->
                    !batch.entries().isEmpty() && batch.entries().get(0).offset() < batch.from())
            .toList();
    if (early.isEmpty()) {
      return Optional.empty();
    }
    String pattern = "";
    if (early.stream().allMatch(this::isPastTheEnd) && somePollContinuesALog()) {
      pattern =
          "Every such poll had asked for an offset past the end of the log, for which the reply"
              + " must be empty.";
    } else if (early.stream().allMatch(this::beginsAtStartOfLog)) {
      pattern =
          "Every such poll begins at the start of the log, so the requested offset is ignored.";
    } else if (early.stream()
        .allMatch(batch -> batch.entries().get(0).offset() == batch.from() - 1)) {
      pattern = "Every such poll begins one offset too early.";
    }
    return Optional.of(
        Finding.of(
                Mistake.POLL_WRONG_RANGE,
                "%s returned entries from before the requested offset."
                    .formatted(early.get(0).node()))
            .and(pattern)
            .withRemedy(
                "Return only the entries whose offset is at least the one in the request. That"
                    + " offset is neither an index nor the committed offset.")
            .citing(early.get(0).toEvent()));
  }

  private boolean beginsAtStartOfLog(Batch batch) {
    List<Send> log = history.logOf(batch.key());
    return log.isEmpty() || log.get(0).offset() >= batch.entries().get(0).offset();
  }

  private boolean isPastTheEnd(Batch batch) {
    return batch.highestOffset() < batch.from();
  }

  private boolean somePollContinuesALog() {
    return history.batches().stream()
        .anyMatch(batch -> batch.from() > 0 && batch.highestOffset() >= batch.from());
  }
}

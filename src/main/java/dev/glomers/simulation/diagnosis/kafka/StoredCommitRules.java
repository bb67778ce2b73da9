package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Commit;
import java.util.List;
import java.util.Optional;

/**
 * Follows an acknowledged commit into a store and back out.
 *
 * @param listing the later call of {@code list_committed_offsets} that lacks the commit
 */
record StoredCommitRules(RunRecord record, LogStore store, ClientCall listing) {
  Optional<Finding> find(Commit commit) {
    return findStaleRead(commit).or(() -> findInWrites(commit));
  }

  private Optional<Finding> findStaleRead(Commit commit) {
    return store.callsFor(commit.key(), listing).stream()
        .filter(call -> call.isRead() && call.isStale() && call.previousChange() != null)
        .filter(call -> call.valueAfter().isInteger(commit.offset()))
        .findFirst()
        .map(StoredValueRules::staleRead);
  }

  private Optional<Finding> findInWrites(Commit commit) {
    List<StoreCall> writes =
        store.callsFor(commit.key(), commit.call()).stream()
            .filter(call -> !call.isRead() && call.keyNumbers().size() == 1)
            .filter(call -> call.proposal().isInteger(commit.offset()))
            .toList();
    if (writes.isEmpty() || overlapsSend(commit)) {
      return Optional.empty();
    }
    StoreCall write = writes.get(writes.size() - 1);
    List<StoreCall> reads =
        store.callsFor(commit.key(), listing).stream()
            .filter(call -> call.isRead() && call.hasSameLocation(write))
            .toList();
    if (writes.stream().allMatch(StoreCall::isRefusedCas)) {
      boolean stayedLower =
          store.callsAt(write).stream()
              .filter(call -> call.reply().id() < listing.request().id())
              .allMatch(call -> call.valueAfter().integer().orElse(-1L) < commit.offset());
      return stayedLower && !reads.isEmpty()
          ? Optional.of(StoredValueRules.ignoredRefusal(write, commit.call()))
          : Optional.empty();
    }
    if (reads.isEmpty()) {
      return store
          .findWrongKey("the committed offset", write, commit.key(), listing)
          .or(() -> findOtherRead(commit, write));
    }
    boolean allHaveCommit =
        reads.stream().allMatch(read -> read.result().integer().orElse(-1L) >= commit.offset());
    return allHaveCommit
            && store.hadNoRival(listing, commit.key())
            && listing.result("offsets").get(commit.key()).integer().orElse(0L) == 0
        ? Optional.of(
            Finding.of(
                    Mistake.VALUE_NOT_RETURNED,
                    "%s read the committed offset %s from %s, but its reply does not list it."
                        .formatted(listing.node(), reads.get(0).result(), write.location()))
                .withRemedy("Check how the value gets into the reply. " + Remedies.DECODE)
                .citing(reads.get(0).messages()))
        : Optional.empty();
  }

  /** Returns whether a write during a commit may as well be that of a send to the log's counter. */
  private boolean overlapsSend(Commit commit) {
    return record.concurrentCalls(commit.call()).stream()
        .anyMatch(
            call -> call.hasType("send") && call.body().get("key").text().equals(commit.key()));
  }

  /** Finds that the listing read a key that holds something else, such as the log itself. */
  private Optional<Finding> findOtherRead(Commit commit, StoreCall write) {
    return store.callsFor(commit.key(), listing).stream()
        .filter(StoreCall::isRead)
        .findFirst()
        .filter(read -> store.hadNoRival(listing, commit.key()))
        .map(
            read ->
                Finding.of(
                        Mistake.VALUE_NOT_RETURNED,
                        ("%s stored the committed offset at %s, but the list_committed_offsets"
                                + " handler of %s read %s instead.")
                            .formatted(
                                write.node(), write.location(), read.node(), read.location()))
                    .withRemedy("Both handlers must use the same store and build the same key.")
                    .citing(write.request())
                    .citing(read.messages()));
  }
}

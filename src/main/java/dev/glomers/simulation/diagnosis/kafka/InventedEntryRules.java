package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Batch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Entry;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Explains polls that return a message which no client had sent to the key. */
final class InventedEntryRules {
  /** The number of entries that must fit a pattern before a rule calls it one. */
  private static final int MIN_ENTRIES = 2;

  private record Sighting(Batch batch, Entry entry) {}

  private final LogHistory history;
  private final LogStore store;
  private final List<Sighting> all = new ArrayList<>();
  private final List<Sighting> invented = new ArrayList<>();

  InventedEntryRules(LogHistory history, LogStore store) {
    this.history = history;
    this.store = store;
    for (Batch batch : history.batches()) {
      batch.entries().forEach(entry -> all.add(new Sighting(batch, entry)));
    }
    all.stream()
        .filter(each -> !history.wasSentBefore(each.batch, each.entry.message()))
        .forEachOrdered(invented::add);
  }

  Optional<Finding> find() {
    return Finding.firstAmong(
        invented.stream().limit(1).toList(),
        first ->
            Finding.first(
                    this::findWrongPairs,
                    () -> first.entry.message() == 0 ? explainZero(first) : findOtherKey(first))
                .map(finding -> finding.citing(first.batch.toEvent())));
  }

  /** Finds a mistake that affects every entry of every poll. */
  private Optional<Finding> findWrongPairs() {
    if (holdsForAll(this::isSwapped)) {
      return garbled(
          "Polls return each entry as [message, offset].", "An entry is [offset, message].");
    }
    if (holdsForAll(each -> each.entry.message() == 0) && !holdsForAll(this::isAllZero)) {
      return garbled(
          "Polls return the offsets, but 0 in place of every message.",
          "Check that send reads the field msg of its request, and that the stored message is"
              + " decoded. "
              + Remedies.DECODE);
    }
    if (holdsForAll(each -> each.entry.message() == each.entry.offset())
        && !holdsForAll(this::isAllZero)
        && history.sends().stream().anyMatch(send -> send.offset() == 0)) {
      return garbled(
          "In every entry of every poll, the message equals the offset.",
          "Check that poll does not take the index of its loop for the message, and that a new log"
              + " does not begin with an unused element.");
    }
    return Optional.empty();
  }

  private boolean holdsForAll(Predicate<Sighting> condition) {
    return all.size() >= MIN_ENTRIES && all.stream().allMatch(condition);
  }

  private boolean isSwapped(Sighting sighting) {
    Entry entry = sighting.entry;
    return history.wasSentBefore(sighting.batch, entry.offset())
        && history
            .sendOf(sighting.batch.key(), entry.offset())
            .filter(send -> send.offset() != entry.message())
            .isEmpty();
  }

  private boolean isAllZero(Sighting sighting) {
    return sighting.entry.equals(new Entry(0, 0));
  }

  private static String describe(Sighting sighting) {
    return "%s returned message %d for key %s, but no client had sent it to that key."
        .formatted(sighting.batch.node(), sighting.entry.message(), sighting.batch.key());
  }

  private Optional<Finding> explainZero(Sighting sighting) {
    String claim = describe(sighting);
    Batch batch = sighting.batch;
    Optional<StoreCall> refused =
        store.callsFor(batch.key(), batch.call()).stream()
            .filter(call -> call.isRead() && call.request().wasRefused())
            .filter(call -> call.keyNumbers().size() == 2)
            .filter(call -> call.keyNumbers().get(1) == sighting.entry.offset())
            .findFirst();
    if (refused.isPresent()) {
      return garbled(
              claim + " The store had replied that this entry does not exist.",
              "Do not ignore the error of that read. A poll must stop at the first entry that is"
                  + " not stored yet, and must not ask for an offset that is never given out.")
          .map(finding -> finding.citing(refused.get().messages()));
    }
    if (invented.stream().allMatch(this::isAllZero)
        && invented.stream().anyMatch(each -> each.batch.from() > 0 || isPadded(each.batch))) {
      return garbled(
          claim + " Replies are padded with entries [0,0] that were never filled in.",
          "Return only the part of the list that you have filled. In Go, do not append to a slice"
              + " that make has already given a length.");
    }
    return garbled(
        claim,
        "0 is the value of an entry that was never filled in. Leave out the offsets that hold no"
            + " message, such as a placeholder at the start of a log or an offset past its end.");
  }

  private static boolean isPadded(Batch batch) {
    return batch.entries().stream().filter(entry -> entry.offset() == 0).count() > 1;
  }

  /** Finds that all invented entries belong to other keys. */
  private Optional<Finding> findOtherKey(Sighting first) {
    Map<Long, Send> sendsByOffset = new HashMap<>();
    history.allSends().forEach(send -> sendsByOffset.put(send.offset(), send));
    // Entries of different keys look alike unless all keys take their offsets from one counter.
    Send owner = sendsByOffset.get(first.entry.offset());
    if (sendsByOffset.size() == history.allSends().size()
        && owner != null
        && owner.entry().equals(first.entry)) {
      return garbled(
              describe(first) + " That entry belongs to key " + owner.key() + ".",
              "Keep a separate log for each key, or let poll filter by key, and start a new list"
                  + " for each key of a reply.")
          .map(finding -> finding.citing(owner.call().messages()));
    }
    return otherBatchWith(first)
        .filter(batch -> invented.stream().allMatch(other -> otherBatchWith(other).isPresent()))
        .flatMap(
            batch ->
                garbled(
                        "%s The same reply has that entry for key %s too."
                            .formatted(describe(first), batch.key()),
                        "Start a new list for each key of a reply, and keep a separate log for each"
                            + " key.")
                    .map(finding -> finding.citing(batch.toEvent())));
  }

  /** Returns a batch for another key, in the same reply, that has the same entry. */
  private Optional<Batch> otherBatchWith(Sighting sighting) {
    return history.batchesOf(sighting.batch.call()).stream()
        .filter(batch -> !batch.key().equals(sighting.batch.key()))
        .filter(batch -> batch.entries().contains(sighting.entry))
        .findFirst();
  }

  private static Optional<Finding> garbled(String claim, String remedy) {
    return Optional.of(Finding.of(Mistake.GARBLED_VALUE, claim).withRemedy(remedy));
  }
}

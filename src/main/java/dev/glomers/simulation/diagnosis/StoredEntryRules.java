package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.diagnosis.LogHistory.Send;
import dev.glomers.simulation.diagnosis.Omissions.Omission;
import java.util.List;
import java.util.Optional;

/**
 * Follows an entry that a poll lacks through a store: where the send wrote the entry, whether the
 * poll read that key, and what the store replied.
 */
record StoredEntryRules(LogStore store, StoredValueRules valueRules) {
  static final String STOP_AT_GAP =
      "An offset can be taken before its message is stored or replicated. A poll must stop at the"
          + " first offset that it lacks, because the client never comes back to it.";

  Optional<Finding> find(Omission omission) {
    ClientValue value = omission.send().value();
    ClientCall poll = omission.batch().call();
    Optional<StoreCall> write = store.writeOf(omission.send());
    return Finding.first(
        () -> write.flatMap(stored -> findInReads(omission, stored)).map(omission::explainedBy),
        () -> valueRules.findAnswerFromMemory(value, poll).filter(found -> !omission.isSkip()),
        () ->
            write.isPresent()
                ? Optional.empty()
                : Finding.first(
                        () -> findRefusedWrite(omission.send()),
                        () -> valueRules.findStaleRead(value, poll))
                    .map(omission::explainedBy));
  }

  private Optional<Finding> findRefusedWrite(Send send) {
    return store.callsFor(send.key(), send.call()).stream()
        .filter(call -> call.isRefusedCas() && LogStore.holds(call, call.proposal(), send))
        .filter(call -> call.keyNumbers().size() == 2)
        .findFirst()
        .map(cas -> StoredValueRules.ignoredRefusal(cas, send.call()));
  }

  private Optional<Finding> findInReads(Omission omission, StoreCall write) {
    List<StoreCall> reads =
        store.callsFor(omission.key(), omission.batch().call()).stream()
            .filter(StoreCall::isRead)
            .toList();
    List<StoreCall> ofEntry = reads.stream().filter(write::hasSameLocation).toList();
    if (ofEntry.isEmpty()) {
      return write.reply().id() > omission.batch().call().request().id()
          ? Optional.empty()
          : findNotRead(omission, write, reads);
    }
    Optional<StoreCall> successful =
        ofEntry.stream()
            .filter(read -> LogStore.holds(read, read.result(), omission.send()))
            .findFirst();
    if (successful.isPresent()) {
      return findUnusedRead(omission, successful.get());
    }
    StoreCall read = ofEntry.get(0);
    if (read.isStale() && LogStore.holds(read, read.valueAfter(), omission.send())) {
      Finding stale = StoredValueRules.staleRead(read);
      return Optional.of(
          omission.isSkip() ? stale.and("The poll went on to later entries.") : stale);
    }
    if (!omission.isSkip() || read.reply().id() > write.reply().id()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.POLL_PASSES_GAP,
                ("That offset had been given out, but its message was not yet in %s when the poll"
                        + " read that key. The poll went on to later entries.")
                    .formatted(read.location()))
            .after(omission.describe())
            .withRemedy(STOP_AT_GAP)
            .citing(read.messages())
            .citing(write.request()));
  }

  private Optional<Finding> findUnusedRead(Omission omission, StoreCall read) {
    if (!store.hadNoRival(omission.batch().call())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.VALUE_NOT_RETURNED,
                "The poll had read that entry from %s, so it is lost between that read and the reply."
                    .formatted(read.location()))
            .after(omission.describe())
            .withRemedy(
                "Check how poll decodes the store's value and adds it to the reply. "
                    + Remedies.DECODE)
            .citing(read.messages()));
  }

  /** Explains a poll that did not ask for the key at which the entry was stored. */
  private Optional<Finding> findNotRead(Omission omission, StoreCall write, List<StoreCall> reads) {
    ClientCall poll = omission.batch().call();
    Optional<StoreCall> stale =
        reads.stream().filter(read -> read.isStale() && read.previousChange() != null).findFirst();
    if (stale.isPresent() && !omission.isSkip()) {
      return stale.map(StoredValueRules::staleRead);
    }
    Optional<Finding> wrongKey =
        store.findWrongKey(omission.send().toString(), write, omission.key(), poll);
    if (wrongKey.isPresent() || omission.isSkip() || !store.hadNoRival(poll)) {
      return wrongKey;
    }
    String claim =
        "That entry is stored at %s, but the poll did not read that key."
            .formatted(write.location());
    if (reads.isEmpty()) {
      return Optional.empty();
    }
    StoreCall last = reads.get(reads.size() - 1);
    return Optional.of(
        Finding.of(Mistake.POLL_WRONG_RANGE, claim)
            .after(omission.describe())
            .and(
                "It stopped after reading that %s is %s."
                    .formatted(
                        last.location(),
                        last.result().isMissing()
                            ? "missing"
                            : Phrases.abbreviate(last.result().toString())))
            .withRemedy(
                "Check how poll derives the end of its range from that value, and that send keeps"
                    + " the value up to date.")
            .citing(write.request())
            .citing(last.messages()));
  }
}

package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import dev.glomers.simulation.diagnosis.kafka.Omissions.Omission;
import java.util.List;
import java.util.Optional;

/**
 * Follows an entry that a poll lacks through a store: where the send wrote the entry, whether the
 * poll read that key, and what the store replied.
 */
record StoredEntryRules(
    RunRecord record, LogStore store, Omissions omissions, StoredValueRules valueRules) {
  static final String STOP_AT_GAP =
      "An offset can be taken before its message is stored or replicated. A poll must stop at the"
          + " first offset that it lacks, because the client never comes back to it.";

  Optional<Finding> find(Omission omission) {
    ClientValue value = omission.send().value();
    ClientCall poll = omission.batch().call();
    Optional<StoreCall> write = store.writeOf(omission.send());
    if (write.isPresent()) {
      return findInReads(omission, write.get()).map(omission::explainedBy);
    }
    // The store may hold the logs in a form that LogStore does not know.
    return Finding.first(
        () -> findRefusedWrite(omission.send()).map(omission::explainedBy),
        () -> valueRules.findStaleRead(value, poll).map(omission::explainedBy),
        () -> valueRules.findAnswerFromMemory(value, poll).filter(found -> !omission.isSkip()));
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
    if (!store.hadNoRival(omission.batch().call(), omission.key())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.VALUE_NOT_RETURNED,
                ("The poll had read that entry from %s, so it is lost between that read and the"
                        + " reply.")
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
    if (record.consultedPeer(poll) || !store.hadNoRival(poll, omission.key())) {
      return Optional.empty();
    }
    Optional<Finding> wrongKey =
        store.findWrongKey(omission.send().toString(), write, omission.key(), poll);
    if (wrongKey.isPresent() || omission.isSkip()) {
      return wrongKey;
    }
    if (reads.isEmpty()) {
      return store.callsFor("", poll).isEmpty()
          ? Optional.of(withoutRead(omission, write))
          : Optional.empty();
    }
    Optional<StoreCall> stale =
        reads.stream().filter(read -> read.isStale() && read.previousChange() != null).findFirst();
    if (stale.isPresent()) {
      return stale.map(StoredValueRules::staleRead);
    }
    String claim =
        "That entry is stored at %s, but the poll did not read that key."
            .formatted(write.location());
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

  private Finding withoutRead(Omission omission, StoreCall write) {
    String stored =
        "%s had stored %s at %s".formatted(write.node(), omission.send(), write.location());
    Finding finding =
        omissions.allPollsAreEmpty()
            ? Finding.of(
                    Mistake.VALUE_NOT_RETURNED,
                    stored + ", but polls return nothing and do not even read that log.")
                .withRemedy(
                    "Check that poll reads the field offsets of its request, and that it does not"
                        + " look in the node's memory for what send puts into the store.")
            : Finding.of(
                    Mistake.STALE_LOCAL_READ,
                    ("%s, but %s later answered a poll of that key from its own memory, without"
                            + " asking the store.")
                        .formatted(stored, omission.node()))
                .withRemedy(
                    "A node's copy of a log, or of its last offset, goes out of date whenever"
                        + " another node appends. Read the store for each poll.");
    return finding.citing(write.request());
  }
}

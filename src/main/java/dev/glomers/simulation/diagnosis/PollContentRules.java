package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.diagnosis.LogHistory.Batch;
import dev.glomers.simulation.diagnosis.LogHistory.Entry;
import dev.glomers.simulation.diagnosis.LogHistory.Send;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Explains polls that show entries other than those that the sends were acknowledged with. */
final class PollContentRules {
  /** An entry in a poll, with the acknowledged send of its message if there is one. */
  private record Sighting(Batch batch, Entry entry, Optional<Send> send) {
    long shift() {
      return entry.offset() - send.orElseThrow().offset();
    }
  }

  private final RunRecord record;
  private final LogHistory history;
  private final List<Sighting> sightings = new ArrayList<>();

  /** The sightings of a message at another offset than its send's, or that nobody sent. */
  private final List<Sighting> wrong = new ArrayList<>();

  PollContentRules(RunRecord record, LogHistory history) {
    this.record = record;
    this.history = history;
    Set<List<Object>> sent = new HashSet<>();
    record
        .clientCalls("send")
        .forEach(
            call ->
                sent.add(
                    List.of(
                        call.body().get("key").text(),
                        call.body().get("msg").integer().orElse(-1L))));
    for (Batch batch : history.batches()) {
      for (Entry entry : batch.entries()) {
        Sighting sighting =
            new Sighting(batch, entry, history.sendOf(batch.key(), entry.message()));
        if (!sent.contains(List.of(batch.key(), entry.message()))
            || (sighting.send.isPresent() && sighting.shift() != 0)) {
          wrong.add(sighting);
        }
        sightings.add(sighting);
      }
    }
  }

  boolean pollsAgreeWithSends() {
    return wrong.isEmpty();
  }

  Optional<Finding> find() {
    if (wrong.isEmpty()) {
      return Optional.empty();
    }
    Sighting first = wrong.get(0);
    return Finding.first(
            this::findSwappedPairs,
            () ->
                first.send.isEmpty()
                    ? findInventedEntry(first)
                    : findWrongOffset(first, first.send.get()))
        .map(finding -> finding.citing(first.batch.toEvent()));
  }

  /** Finds that all polls agree on one log, in which a message is not where its send_ok said. */
  Optional<Finding> findWrongSendReply() {
    Map<List<Object>, Entry> entryByOffset = new HashMap<>();
    Map<List<Object>, Entry> entryByMessage = new HashMap<>();
    for (Sighting sighting : sightings) {
      Entry entry = sighting.entry;
      if (!entry.equals(
              entryByOffset.computeIfAbsent(
                  List.of(sighting.batch.key(), entry.offset()), unused -> entry))
          || !entry.equals(
              entryByMessage.computeIfAbsent(
                  List.of(sighting.batch.key(), entry.message()), unused -> entry))) {
        return Optional.empty();
      }
    }
    return wrong.stream()
        .filter(sighting -> sighting.send.isPresent() && !record.nodesNeverCommunicated())
        .findFirst()
        .map(sighting -> wrongSendReply(sighting, sighting.send.orElseThrow()));
  }

  private Finding wrongSendReply(Sighting sighting, Send send) {
    Finding finding =
        Finding.of(
                Mistake.OFFSETS_DISAGREE,
                "All polls agree that %s has offset %d, but %s acknowledged it with offset %d."
                    .formatted(send, sighting.entry.offset(), send.node(), send.offset()))
            .citing(send.call().messages())
            .citing(sighting.batch.toEvent());
    Optional<TracedMessage> ownersReply =
        record.messagesDuring(send.call()).stream()
            .filter(
                message ->
                    message.src().equals(send.node())
                        && record.isBetweenNodes(message)
                        && send.value().isIn(message))
            .filter(message -> message.replyArrivedNanos() <= send.call().endNanos())
            .flatMap(message -> message.reply().stream())
            .filter(reply -> reply.body().get("offset").isInteger(sighting.entry.offset()))
            .findFirst();
    if (ownersReply.isPresent()) {
      return finding
          .and("The node to which it had passed the send on had reported the right offset.")
          .withRemedy("Copy the offset from the owner's reply into the reply to the client.")
          .citing(ownersReply.get());
    }
    boolean retried =
        record.storeCallsDuring(send.call()).stream().anyMatch(StoreCall::isRefusedCas);
    return finding.withRemedy(
        "Reply with the offset at which the message was really stored. "
            + (retried
                ? "Compute it again when a cas is repeated."
                : "Determine it in the same step that stores the message."));
  }

  private Optional<Finding> findSwappedPairs() {
    boolean allAreSwapped =
        sightings.stream()
            .allMatch(
                sighting ->
                    history
                        .sendOf(sighting.batch.key(), sighting.entry.offset())
                        .filter(send -> send.offset() == sighting.entry.message())
                        .isPresent());
    // If message m always has offset m + 1, a swapped pair looks like a shifted one.
    boolean couldBeShift = sightings.stream().allMatch(sighting -> sighting.send.isPresent());
    return allAreSwapped && !couldBeShift
        ? garbled("Polls return each entry as [message, offset].", "An entry is [offset, message].")
        : Optional.empty();
  }

  private Optional<Finding> findInventedEntry(Sighting sighting) {
    String claim =
        "%s returned message %d for key %s, but no client had sent it to that key."
            .formatted(sighting.batch.node(), sighting.entry.message(), sighting.batch.key());
    if (sighting.entry.message() == 0) {
      Optional<StoreCall> missingEntry =
          record.storeCallsDuring(sighting.batch.call()).stream()
              .filter(call -> call.isRead() && call.request().wasRefused())
              .filter(
                  call ->
                      Numbers.in(call.access().key().toString())
                          .equals(Numbers.in(sighting.batch.key() + " " + sighting.entry.offset())))
              .findFirst();
      if (missingEntry.isPresent()) {
        return garbled(
                claim + " The store had replied that this entry does not exist.",
                "A poll must stop at the first entry that is not stored yet.")
            .map(finding -> finding.citing(missingEntry.get().messages()));
      }
      return garbled(
          claim,
          "0 is the value of an entry that was never filled in. Leave out the offsets that hold no"
              + " message, and in Go do not append to a slice that make has already given a"
              + " length.");
    }
    return otherBatchWith(sighting)
        .filter(batch -> wrong.stream().allMatch(other -> otherBatchWith(other).isPresent()))
        .flatMap(
            batch ->
                garbled(
                        claim + " The same reply has that entry for key " + batch.key() + " too.",
                        "Start a new list for each key of a reply, and keep a separate log for each"
                            + " key.")
                    .map(finding -> finding.citing(batch.toEvent())));
  }

  /** Returns a batch for another key, in the same reply, that has the same entry. */
  private Optional<Batch> otherBatchWith(Sighting sighting) {
    return history.batchesOf(sighting.batch.call()).stream()
        .filter(
            batch ->
                !batch.key().equals(sighting.batch.key())
                    && batch.entries().contains(sighting.entry))
        .findFirst();
  }

  private static Optional<Finding> garbled(String claim, String remedy) {
    return Optional.of(Finding.of(Mistake.GARBLED_VALUE, claim).withRemedy(remedy));
  }

  private Optional<Finding> findWrongOffset(Sighting sighting, Send send) {
    if (sighting.batch.call().precedes(send.call())) {
      return Optional.empty();
    }
    String claim =
        "%s acknowledged %s with offset %d, but a poll at %s shows it at offset %d."
            .formatted(
                send.node(), send, send.offset(), sighting.batch.node(), sighting.entry.offset());
    List<Sighting> known = sightings.stream().filter(other -> other.send.isPresent()).toList();
    Finding mismatch = Finding.of(Mistake.OFFSETS_DISAGREE, claim).citing(send.call().messages());
    if (known.stream().allMatch(other -> other.shift() == sighting.shift())) {
      return Optional.of(
          mismatch
              .and(
                  "Every poll shows every message %d %s than its send."
                      .formatted(
                          Math.abs(sighting.shift()), sighting.shift() > 0 ? "higher" : "lower"))
              .withRemedy(
                  "Send and poll must count alike. Check whether send takes the offset before or"
                      + " after it appends."));
    }
    if (known.stream().allMatch(other -> other.shift() == -other.batch.from())) {
      return Optional.of(
          mismatch
              .and("Every poll numbers its messages from 0, whatever offset was requested.")
              .withRemedy("Add the requested offset to the index within the slice."));
    }
    if (sighting.batch.entries().stream()
                .filter(entry -> entry.message() == sighting.entry.message())
                .count()
            > 1
        && history.logOf(send.key()).stream()
            .noneMatch(other -> other.offset() == sighting.entry.offset())) {
      return Optional.of(
          Finding.of(
                  Mistake.APPLIED_TWICE,
                  "A poll at %s shows %s twice, although it was sent once."
                      .formatted(sighting.batch.node(), send))
              .withRemedy(
                  "Append a message once. A request that is retried or passed on can arrive again.")
              .citing(send.call().messages()));
    }
    // A poll that also shows the message at its right offset has mixed in some other entry.
    // A node that returns messages before they are sent may have made this entry up.
    if (sighting.batch.entries().contains(send.entry())
        || wrong.stream()
            .anyMatch(
                other ->
                    other.send.filter(its -> !other.batch.call().precedes(its.call())).isEmpty())) {
      return Optional.empty();
    }
    boolean onlyCopiesAreWrong =
        wrong.stream()
            .allMatch(
                other ->
                    other
                        .send
                        .filter(origin -> !origin.node().equals(other.batch.node()))
                        .isPresent());
    return Optional.of(
        mismatch.withRemedy(
            onlyCopiesAreWrong
                ? "A node must keep the offset that a message was given at another node. Send the"
                    + " offset along with the message."
                : "Store each message together with the offset that its send returns, in one step,"
                    + " and let poll return that offset."));
  }
}

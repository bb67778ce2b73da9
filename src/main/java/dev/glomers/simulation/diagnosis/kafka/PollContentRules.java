package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Batch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Entry;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Explains polls that show entries other than those that the sends were acknowledged with. */
final class PollContentRules {
  /** An entry in a poll, with its index there and the acknowledged send of its message. */
  private record Sighting(Batch batch, int index, Entry entry, Optional<Send> send) {
    long shift() {
      return entry.offset() - send.orElseThrow().offset();
    }
  }

  /**
   * A way in which a poll handler may number its entries.
   *
   * @param fits must hold for every entry
   * @param isTelling must hold for some entry, because a correct poll may fit as well
   */
  private record Numbering(
      Predicate<Sighting> fits, Predicate<Sighting> isTelling, String claim, String remedy) {}

  private final RunRecord record;
  private final LogHistory history;
  private final LogStore store;
  private final ValueSearch search;
  private final List<Sighting> sightings = new ArrayList<>();

  /** The sightings of a message that no client had sent to the key. */
  private final List<Sighting> invented = new ArrayList<>();

  /** The sightings of a message at another offset than its send's. */
  private final List<Sighting> misplaced = new ArrayList<>();

  PollContentRules(RunRecord record, LogHistory history, LogStore store, ValueSearch search) {
    this.record = record;
    this.history = history;
    this.store = store;
    this.search = search;
    for (Batch batch : history.batches()) {
      for (int index = 0; index < batch.entries().size(); index++) {
        Entry entry = batch.entries().get(index);
        Sighting sighting =
            new Sighting(batch, index, entry, history.sendOf(batch.key(), entry.message()));
        if (!history.wasSentBefore(batch, entry.message())) {
          invented.add(sighting);
        } else if (sighting.send.isPresent() && sighting.shift() != 0) {
          misplaced.add(sighting);
        }
        sightings.add(sighting);
      }
    }
  }

  boolean pollsAgreeWithSends() {
    return invented.isEmpty() && misplaced.isEmpty();
  }

  Optional<Finding> find() {
    if (!invented.isEmpty()) {
      return new InventedEntryRules(history, store).find();
    }
    if (misplaced.isEmpty()) {
      return Optional.empty();
    }
    Sighting first = misplaced.get(0);
    Finding mismatch = mismatch(first, first.send.orElseThrow());
    return Finding.first(
        () -> findRepeatedForward(mismatch, first),
        () -> findNumbering(mismatch, first),
        new DuplicateEntryRule(record, history, store, search)::find,
        () -> findReordering(mismatch, first));
  }

  /** Finds that the owner of a key received one send twice, and appended it both times. */
  private Optional<Finding> findRepeatedForward(Finding mismatch, Sighting sighting) {
    Send send = sighting.send.orElseThrow();
    List<TracedMessage> arrived =
        send.forwards(record).stream().filter(TracedMessage::hasArrived).toList();
    long offsets =
        arrived.stream()
            .flatMap(
                forward ->
                    forward.reply().flatMap(reply -> reply.body().get("offset").integer()).stream())
            .distinct()
            .count();
    if (offsets < 2 || arrived.stream().map(TracedMessage::dest).distinct().count() > 1) {
      return Optional.empty();
    }
    return Optional.of(
        mismatch
            .withMistake(Mistake.APPLIED_TWICE)
            .and(
                "%s passed the send on to %s %d times, and each copy received an offset."
                    .formatted(send.node(), arrived.get(0).dest(), arrived.size()))
            .withRemedy(
                "A request that timed out may have arrived. Give a retried send an id, by which the"
                    + " owner recognizes it and repeats its first answer.")
            .citing(arrived));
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
    return misplaced.stream()
        .filter(sighting -> !record.nodesNeverCommunicated())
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
    if (history.allSends().stream().allMatch(other -> other.offset() == send.offset())) {
      return finding
          .and("Every send was acknowledged with that offset.")
          .withRemedy("Check that the offset of the new entry gets into the reply.");
    }
    if (misplaced.stream().allMatch(other -> hadRefusedCas(other.send.orElseThrow()))) {
      return finding
          .and("That happens only to sends that had to repeat a refused cas.")
          .withRemedy("Compute the offset again in each attempt, and reply with the last one.");
    }
    boolean onlyInRaces = misplaced.stream().allMatch(this::racedForItsOffset);
    return finding
        .and(onlyInRaces ? "That happens only if sends to one key are in progress together." : "")
        .withRemedy(
            "Reply with the offset at which the message was really stored. Determine it in the same"
                + " step that stores the message, under the same lock or with the same cas.");
  }

  private boolean hadRefusedCas(Send send) {
    return store.callsFor(send.key(), send.call()).stream().anyMatch(StoreCall::isRefusedCas);
  }

  private static Finding mismatch(Sighting sighting, Send send) {
    return Finding.of(
            Mistake.OFFSETS_DISAGREE,
            "%s acknowledged %s with offset %d, but a poll at %s shows it at offset %d."
                .formatted(
                    send.node(),
                    send,
                    send.offset(),
                    sighting.batch.node(),
                    sighting.entry.offset()))
        .citing(send.call().messages())
        .citing(sighting.batch.toEvent());
  }

  /** Finds one formula that gives the offset of every entry in every poll. */
  private Optional<Finding> findNumbering(Finding mismatch, Sighting first) {
    List<Sighting> known = sightings.stream().filter(each -> each.send.isPresent()).toList();
    return numberings(first).stream()
        .filter(numbering -> known.stream().allMatch(numbering.fits))
        .filter(numbering -> known.stream().anyMatch(numbering.isTelling))
        .findFirst()
        .map(numbering -> mismatch.and(numbering.claim).withRemedy(numbering.remedy));
  }

  private List<Numbering> numberings(Sighting first) {
    long shift = first.shift();
    long base = first.entry.offset() - first.index;
    return List.of(
        new Numbering(
            each -> each.shift() == shift,
            each -> true,
            "Every poll shows every message %d %s than its send."
                .formatted(Math.abs(shift), shift > 0 ? "higher" : "lower"),
            "Send and poll must count alike. Check whether send takes the offset before or after"
                + " it appends, and whether both begin at the same number."),
        new Numbering(
            each -> each.entry.offset() == history.positionOf(each.send.orElseThrow()),
            each -> true,
            "Polls return a message's index in its log, but sends take their offsets from"
                + " another counter.",
            "Store the offset with the message, or let send reply with the index."),
        new Numbering(
            each -> each.entry.offset() == base + each.index,
            each -> each.batch.from() > base,
            "Every poll numbers its messages from %d, whatever offset was requested."
                .formatted(base),
            "Add the requested offset to the index within the slice."),
        new Numbering(
            each -> each.entry.offset() == each.batch.from(),
            each -> each.index > 0,
            "Every poll gives all its messages the requested offset.",
            "Advance the offset in the loop that builds the reply."),
        new Numbering(
            each -> each.shift() == each.batch.from(),
            each -> each.batch.from() > 1,
            "Every poll shows each message too high by just the requested offset.",
            "Poll adds the requested offset to an index that counts from the start of the log."
                + " Skip the entries before that offset instead."));
  }

  /** Finds which messages end up at other offsets, if the polls follow no formula. */
  private Optional<Finding> findReordering(Finding mismatch, Sighting first) {
    // A poll that also shows the message at its right offset has mixed in some other entry.
    if (first.batch.entries().contains(first.send.orElseThrow().entry())) {
      return Optional.empty();
    }
    if (misplaced.stream().allMatch(this::racedForItsOffset)) {
      return Optional.of(
          mismatch
              .and(
                  "Only sends that were in progress at the same time trade places, so a log holds"
                      + " them in another order than they took their offsets.")
              .withRemedy(
                  "Take the offset and append the message in one atomic step, or store each"
                      + " message under its offset. Send the offset along with every copy."));
    }
    if (misplaced.stream()
        .noneMatch(each -> each.send.orElseThrow().node().equals(each.batch.node()))) {
      return Optional.of(
          mismatch
              .and("Only messages that were sent to another node appear at wrong offsets.")
              .withRemedy(
                  "A node must keep the offset that a message was given at another node. Send the"
                      + " offset along with the message, and store the copy under that offset."));
    }
    return findWrongSendReply()
        .or(
            () ->
                Optional.of(
                    mismatch.withRemedy(
                        "Store each message together with the offset that its send returns, in one"
                            + " step, and let poll return that offset.")));
  }

  /** Returns whether a concurrent send received one of the two offsets of a misplaced message. */
  private boolean racedForItsOffset(Sighting sighting) {
    Send send = sighting.send.orElseThrow();
    return history.logOf(send.key()).stream()
        .filter(other -> !other.equals(send) && other.call().overlaps(send.call()))
        .anyMatch(
            other -> other.offset() == sighting.entry.offset() || other.offset() == send.offset());
  }
}

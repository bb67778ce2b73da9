package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.diagnosis.LogHistory.Batch;
import dev.glomers.simulation.diagnosis.LogHistory.Entry;
import dev.glomers.simulation.diagnosis.LogHistory.Send;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains polls whose entries are all real, but which return too many, too few or disordered
 * entries. The acknowledged sends say what each log holds.
 */
record PollRangeRules(RunRecord record, LogHistory history, ValueSearch search) {
  /** The number of omissions in which the rules look for a lost message. */
  private static final int MAX_EXAMINED_OMISSIONS = 5;

  /** A poll, and the first entry from its requested offset on that it did not return. */
  private record Omission(Batch batch, Send send) {
    /** Returns whether the polled node itself had acknowledged the entry before the poll. */
    boolean wasKnownToNode() {
      return send.node().equals(batch.node()) && send.call().precedes(batch.call());
    }

    Finding explainedBy(Finding reason) {
      return reason.citing(send.call().messages()).citing(batch.toEvent());
    }
  }

  Optional<Finding> find(String anomalyKind) {
    return switch (anomalyKind) {
      case "int-nonmonotonic-poll", "nonmonotonic-poll" ->
          Finding.first(this::findDisorder, this::findEntriesBeforeRequest);
      case "poll-skip", "int-poll-skip", "lost-write" -> findSkip();
      case "unseen", "unreached" -> findMissingTail();
      default -> Optional.empty();
    };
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
    if (early.stream().allMatch(this::beginsAtStartOfLog)) {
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
            .withRemedy("Return only the entries whose offset is at least the one in the request.")
            .citing(early.get(0).toEvent()));
  }

  private boolean beginsAtStartOfLog(Batch batch) {
    return history.logOf(batch.key()).stream()
        .allMatch(send -> send.offset() >= batch.entries().get(0).offset());
  }

  private Optional<Omission> firstOmission(Batch batch) {
    return history.logOf(batch.key()).stream()
        .filter(send -> send.offset() >= batch.from() && !batch.entries().contains(send.entry()))
        .findFirst()
        .map(send -> new Omission(batch, send));
  }

  /** Explains a poll that returned an entry, but not an entry before it. */
  private Optional<Finding> findSkip() {
    List<Omission> skips =
        history.batches().stream()
            .flatMap(batch -> firstOmission(batch).stream())
            .filter(omission -> omission.send.offset() < omission.batch.highestOffset())
            .toList();
    if (skips.isEmpty()) {
      return Optional.empty();
    }
    Omission first = skips.get(0);
    String claim =
        "A poll at %s skipped offset %d of key %s."
            .formatted(first.batch.node(), first.send.offset(), first.send.key());
    return Finding.first(
        () -> findSkippedStart(skips),
        () -> findLossIn(skips.stream().filter(skip -> !wasEverPolledAt(skip)).toList()),
        () -> findGap(skips).map(finding -> first.explainedBy(finding.after(claim))),
        () -> skips.stream().filter(this::nodeHadEntry).findFirst().map(this::skippedKnownEntry));
  }

  /** Finds that polls never include the entry at the requested offset, even if the node has it. */
  private Optional<Finding> findSkippedStart(List<Omission> skips) {
    boolean anyBeginsAtRequest =
        history.batches().stream()
            .anyMatch(
                batch ->
                    batch.entries().stream().anyMatch(entry -> entry.offset() == batch.from()));
    return skips.stream()
        .filter(
            skip ->
                !anyBeginsAtRequest
                    && skip.wasKnownToNode()
                    && skip.send.offset() == skip.batch.from())
        .findFirst()
        .map(
            skip ->
                skip.explainedBy(
                    Finding.of(
                            Mistake.POLL_WRONG_RANGE,
                            "No poll ever includes the entry at the requested offset itself.")
                        .withRemedy(
                            "A poll begins at the requested offset, not after it. Compare with >="
                                + " instead of >.")));
  }

  /** Finds that all skipped entries were still being written, or still on their way to the node. */
  private Optional<Finding> findGap(List<Omission> skips) {
    if (skips.stream().anyMatch(this::nodeHadEntry)) {
      return Optional.empty();
    }
    Omission first = skips.get(0);
    boolean wasOnItsWay =
        !first.send.node().equals(first.batch.node())
            && wasEverPolledAt(first)
            && !record.consultedPeer(first.batch.call());
    if (first.send.call().precedes(first.batch.call()) && !wasOnItsWay) {
      return Optional.empty();
    }
    String reason =
        first.send.call().precedes(first.batch.call())
            ? "%s had acknowledged that entry, but %s did not show it yet."
                .formatted(first.send.node(), first.batch.node())
            : "The send that received this offset had not completed yet.";
    return Optional.of(
        Finding.of(Mistake.POLL_PASSES_GAP, reason)
            .withRemedy(
                "An offset can be taken before its message is stored or replicated. A poll must"
                    + " stop at the first offset that it lacks, because the client never comes back"
                    + " to it."));
  }

  /** Returns whether the polled node had acknowledged or returned the entry before the poll. */
  private boolean nodeHadEntry(Omission omission) {
    return !record.transcript().wasKilledOrPaused(omission.batch.node())
        && ((omission.wasKnownToNode() && !record.consultedPeer(omission.send.call()))
            || batchesWith(omission)
                .anyMatch(batch -> batch.call().precedes(omission.batch.call())));
  }

  private boolean wasEverPolledAt(Omission omission) {
    return batchesWith(omission).findAny().isPresent();
  }

  private Stream<Batch> batchesWith(Omission omission) {
    return history.batchesOf(omission.batch.key()).stream()
        .filter(batch -> batch.node().equals(omission.batch.node()))
        .filter(batch -> batch.entries().contains(omission.send.entry()));
  }

  private Finding skippedKnownEntry(Omission skip) {
    int longest =
        history.batches().stream().mapToInt(batch -> batch.entries().size()).max().orElse(0);
    boolean isFull =
        skip.batch.entries().size() == longest && longest < history.logOf(skip.send.key()).size();
    return skip.explainedBy(
        Finding.of(
                Mistake.POLL_WRONG_RANGE,
                ("A poll at %s from offset %d of key %s left out offset %d and returned"
                        + " a later entry, although that node had %s the entry before.")
                    .formatted(
                        skip.batch.node(),
                        skip.batch.from(),
                        skip.send.key(),
                        skip.send.offset(),
                        skip.wasKnownToNode() ? "acknowledged" : "returned"))
            .and(
                isFull
                    ? "No poll returns more than %d of a key, and this one kept the later entries."
                        .formatted(longest)
                    : "")
            .withRemedy(
                "A poll must return consecutive entries, beginning with the first one at or after"
                    + " the requested offset. Check that the entry is stored, and that the offset"
                    + " is not mistaken for an index."));
  }

  /** Explains the last poll of a key at a node, if it returned nothing although the log goes on. */
  private Optional<Finding> findMissingTail() {
    Map<List<String>, Batch> lastBatches = new LinkedHashMap<>();
    history.batches().forEach(batch -> lastBatches.put(List.of(batch.node(), batch.key()), batch));
    List<Omission> stuck =
        lastBatches.values().stream()
            .filter(batch -> batch.entries().isEmpty())
            .flatMap(batch -> firstOmission(batch).stream())
            .filter(omission -> omission.batch.call().isFinal())
            .toList();
    List<Omission> known = stuck.stream().filter(this::nodeHadEntry).toList();
    return Finding.first(
        () ->
            known.isEmpty()
                ? Optional.empty()
                : findPatternOfEmptyPolls(known).map(known.get(0)::explainedBy),
        () -> findLossIn(known.isEmpty() ? stuck : known),
        () -> known.stream().findFirst().map(PollRangeRules::withheldKnownEntry));
  }

  private static Finding withheldKnownEntry(Omission omission) {
    return omission.explainedBy(
        Finding.of(
                Mistake.POLL_WRONG_RANGE,
                ("The last poll at %s from offset %d of key %s returned nothing,"
                        + " although that node had %s the entry at offset %d.")
                    .formatted(
                        omission.batch.node(),
                        omission.batch.from(),
                        omission.send.key(),
                        omission.wasKnownToNode() ? "acknowledged" : "returned",
                        omission.send.offset()))
            .withRemedy(
                "Check that the entry is stored where poll looks for it, and where poll stops."));
  }

  private Optional<Finding> findPatternOfEmptyPolls(List<Omission> known) {
    Omission first = known.get(0);
    boolean allAskedForUnusedOffsets =
        known.stream().allMatch(omission -> omission.send.offset() > omission.batch.from());
    boolean allPollsAreEmpty =
        history.batches().stream().allMatch(batch -> batch.entries().isEmpty());
    boolean anyPassedAnUnusedOffset =
        history.batches().stream()
            .anyMatch(
                batch ->
                    !batch.entries().isEmpty() && batch.entries().get(0).offset() > batch.from());
    if (allAskedForUnusedOffsets
        && !anyPassedAnUnusedOffset
        && (!allPollsAreEmpty || history.sends().stream().noneMatch(send -> send.offset() == 0))) {
      return Optional.of(
          Finding.of(
                  Mistake.POLL_WRONG_RANGE,
                  ("A poll returns nothing if no message has exactly the requested"
                          + " offset. Clients asked %s for offset %d of key %s, but the next entry"
                          + " has offset %d.")
                      .formatted(
                          first.batch.node(),
                          first.batch.from(),
                          first.send.key(),
                          first.send.offset()))
              .withRemedy(
                  "Clients start at 0 and then ask for the last offset plus one. Begin with the"
                      + " first entry at or after that offset."));
    }
    if (allPollsAreEmpty) {
      return Optional.of(
          Finding.of(
                  Mistake.POLL_WRONG_RANGE,
                  "No poll ever returned a message, although %d sends were acknowledged."
                      .formatted(history.sends().size()))
              .withRemedy(
                  "Check that send stores the message where poll looks for it, under the same key,"
                      + " and that poll puts what it finds into its reply."));
    }
    boolean lastEntryNeverShows =
        history.batches().stream()
            .noneMatch(
                batch ->
                    !batch.entries().isEmpty() && isLastOfLog(batch.key(), batch.highestOffset()));
    if (lastEntryNeverShows
        && known.stream()
            .allMatch(omission -> isLastOfLog(omission.send.key(), omission.send.offset()))) {
      return Optional.of(
          Finding.of(Mistake.POLL_WRONG_RANGE, "Polls return every entry of a log except the last.")
              .withRemedy("The end of the range that poll returns is off by one."));
    }
    if (known.stream()
            .allMatch(
                omission ->
                    omission.send.offset() == omission.batch.from()
                        && isLastOfLog(omission.send.key(), omission.send.offset()))
        && record.transcript().kills().isEmpty()) {
      return Optional.of(
          Finding.of(
                  Mistake.POLL_WRONG_RANGE,
                  "Every poll that wrongly returned nothing had asked for the offset of the last"
                      + " entry of its log.")
              .withRemedy(
                  "That entry must be returned too. Check the comparison of the requested offset"
                      + " with the end of the log."));
    }
    return Optional.empty();
  }

  private boolean isLastOfLog(String key, long offset) {
    return history.logOf(key).stream().allMatch(send -> send.offset() <= offset);
  }

  /** Follows the first omitted messages through the stores and between the nodes. */
  private Optional<Finding> findLossIn(List<Omission> omissions) {
    StoredValueRules storeRules = new StoredValueRules(record, search);
    return Finding.firstAmong(
        omissions.stream().limit(MAX_EXAMINED_OMISSIONS).toList(),
        omission -> {
          ClientValue value = omission.send.value();
          ClientCall lastPoll = lastPollAt(omission.batch.node());
          return Finding.first(
              () -> storeRules.findLoss(value),
              () ->
                  storeRules.findStaleRead(value, omission.batch.call()).map(omission::explainedBy),
              () ->
                  storeRules
                      .findAnswerFromMemory(value, omission.batch.call())
                      .filter(found -> omission.batch.entries().isEmpty()),
              () -> findPollAtNonOwner(omission),
              () ->
                  Propagation.of(value, lastPoll, record, search)
                      .filter(
                          propagation ->
                              record.storeCalls().stream()
                                      .noneMatch(
                                          call -> !call.isRead() && value.isIn(call.request()))
                                  && lastPoll.isFinal()
                                  && !record.consultedPeer(omission.batch.call()))
                      .flatMap(
                          propagation -> new DeliveryRules(record, search, propagation).find()));
        });
  }

  /** Finds a node that passes the sends of a key on to its owner, but not the polls. */
  private Optional<Finding> findPollAtNonOwner(Omission omission) {
    String node = omission.batch.node();
    List<Send> log = history.logOf(omission.send.key());
    boolean neverSeesTheLog =
        history.batchesOf(omission.send.key()).stream()
                .filter(batch -> batch.node().equals(node))
                .allMatch(batch -> batch.entries().isEmpty())
            && log.stream()
                .flatMap(send -> search.carriersOf(send.value()))
                .noneMatch(message -> message.dest().equals(node) && !message.isReply());
    if (!neverSeesTheLog
        || record.consultedPeer(omission.batch.call())
        || !record.storeCallsDuring(omission.batch.call()).isEmpty()) {
      return Optional.empty();
    }
    Optional<ClientCall> forwarded =
        history.sends().stream()
            .map(Send::call)
            .filter(call -> call.node().equals(node) && record.consultedPeer(call))
            .findFirst();
    return forwarded.map(
        call ->
            omission.explainedBy(
                Finding.of(
                        Mistake.NOT_REPLICATED,
                        ("%s passes sends on to another node, but answers polls from its"
                                + " own memory. Nobody sends it the log of key %s.")
                            .formatted(node, omission.send.key()))
                    .withRemedy(
                        "Pass a poll on to the owner of each key, or let the owner replicate its"
                            + " log.")));
  }

  private ClientCall lastPollAt(String node) {
    return history.batches().stream()
        .filter(batch -> batch.node().equals(node))
        .reduce((earlier, later) -> later)
        .orElseThrow()
        .call();
  }
}

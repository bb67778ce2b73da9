package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Batch;
import dev.glomers.simulation.diagnosis.kafka.Omissions.Omission;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Explains why polls lack acknowledged entries. An entry may have been erased, the poll handler may
 * choose the wrong range, or the entry may not have got from a store or a peer into the reply.
 */
final class MissingEntryRules {
  /** The number of omissions whose entries the rules follow through all messages. */
  private static final int MAX_TRACED_OMISSIONS = 8;

  private final RunRecord record;
  private final LogHistory history;
  private final Omissions omissions;
  private final StoredValueRules valueRules;
  private final StoredEntryRules storeRules;
  private final ReplicatedEntryRules peerRules;

  MissingEntryRules(RunRecord record, LogHistory history, LogStore store, ValueSearch search) {
    this.record = record;
    this.history = history;
    this.omissions = new Omissions(record, history);
    this.valueRules = new StoredValueRules(record, search);
    this.storeRules = new StoredEntryRules(record, store, omissions, valueRules);
    this.peerRules = new ReplicatedEntryRules(record, history, store, omissions, search);
  }

  /** Explains polls that returned an entry, but not an entry before it. */
  Optional<Finding> findSkip() {
    List<Omission> skips = Omissions.firstOfEachPoll(omissions.skipped());
    return explain(skips).or(() -> findGap(skips)).or(() -> findKnownEntry(skips));
  }

  /** Explains final polls that returned nothing although the log goes on. */
  Optional<Finding> findMissingTail() {
    List<Omission> stuck = Omissions.firstOfEachPoll(omissions.stuck());
    return explain(stuck).or(() -> findEmptyPolls(stuck)).or(() -> findKnownEntry(stuck));
  }

  private Optional<Finding> explain(List<Omission> all) {
    if (all.isEmpty()) {
      return Optional.empty();
    }
    List<Omission> neverShown =
        all.stream()
            .filter(omission -> omissions.firstSighting(omission.node(), omission.send()).isEmpty())
            .toList();
    return Finding.first(
        () -> findInAny(neverShown, omission -> valueRules.findLoss(omission.send().value())),
        new PollRangeRules(history, omissions)::find,
        () -> findInAny(all, storeRules::find),
        () -> findInAny(neverShown, peerRules::find));
  }

  private static Optional<Finding> findInAny(
      List<Omission> candidates, Function<Omission, Optional<Finding>> rule) {
    return Finding.firstAmong(candidates.stream().limit(MAX_TRACED_OMISSIONS).toList(), rule);
  }

  /** Finds that all skipped entries were still being written, or still on their way to the node. */
  private Optional<Finding> findGap(List<Omission> skips) {
    if (skips.isEmpty() || skips.stream().anyMatch(omissions::nodeHadEntry)) {
      return Optional.empty();
    }
    Omission first = skips.get(0);
    if (first.batch().call().precedes(first.send().call())) {
      return Optional.of(
          first.explainedBy(
              Finding.of(
                      Mistake.POLL_PASSES_GAP,
                      "That offset was given to a message that a client sent only after the poll.")
                  .after(first.describe())
                  .withRemedy(
                      "The offsets of a key must ascend in the order in which they are given out,"
                          + " because a client never comes back to a lower offset.")));
    }
    boolean wasComplete = first.send().call().precedes(first.batch().call());
    boolean wasOnItsWay =
        omissions.firstSighting(first.node(), first.send()).isPresent()
            && !record.consultedPeer(first.batch().call());
    if (wasComplete && !wasOnItsWay) {
      return Optional.empty();
    }
    String reason =
        wasComplete
            ? "That entry had been acknowledged, but %s showed it only later, after newer entries."
                .formatted(first.node())
            : "The send that received this offset had not completed yet.";
    return Optional.of(
        first.explainedBy(
            Finding.of(Mistake.POLL_PASSES_GAP, reason)
                .after(first.describe())
                .withRemedy(StoredEntryRules.STOP_AT_GAP)));
  }

  /** Finds that no poll returned anything, and says what the replies and the offsets rule out. */
  private Optional<Finding> findEmptyPolls(List<Omission> stuck) {
    Optional<Omission> known = stuck.stream().filter(omissions::nodeHadEntry).findFirst();
    if (!omissions.allPollsAreEmpty() || known.isEmpty()) {
      return Optional.empty();
    }
    Omission example = known.get();
    Finding finding =
        example.explainedBy(
            Finding.of(
                Mistake.POLL_WRONG_RANGE,
                "No poll ever returned a message, although %d sends were acknowledged."
                    .formatted(history.sends().size())));
    if (history.sends().stream().noneMatch(send -> send.offset() == 0)) {
      return Optional.of(
          finding
              .and("Every poll asked for offset 0, and no message has that offset.")
              .withRemedy(
                  "Check first that poll does not look for exactly the requested offset, but begins"
                      + " with the first entry at or after it. Then check that send stores the"
                      + " message where poll looks for it."));
    }
    boolean namesKey = !example.batch().call().result("msgs").get(example.key()).isMissing();
    boolean offsetsAdvance = history.sends().stream().anyMatch(send -> send.offset() > 0);
    return Optional.of(
        finding
            .and(offsetsAdvance ? "The offsets advance, so send does keep its count." : "")
            .and(
                namesKey
                    ? "The reply names the requested key, but has no entry for it."
                    : "The reply does not even name the requested key.")
            .withRemedy(
                "Look for a result that is thrown away: send may append to a copy of the log or"
                    + " its index, or poll to a copy of its reply. "
                    + (namesKey ? "" : "Check that poll reads the field offsets. ")
                    + "A poll must also accept offset 0, and return uncommitted entries."));
  }

  private Optional<Finding> findKnownEntry(List<Omission> all) {
    return all.stream()
        .filter(omissions::nodeHadEntry)
        .findFirst()
        .map(
            omission -> {
              Optional<Batch> earlier =
                  omissions
                      .firstSighting(omission.node(), omission.send())
                      .filter(batch -> batch.call().precedes(omission.batch().call()));
              Finding finding =
                  omission.explainedBy(Finding.of(Mistake.POLL_WRONG_RANGE, omission.describe()));
              return earlier.isPresent()
                  ? finding
                      .and("That node had returned the entry before, so send did store it.")
                      .withRemedy(
                          "Check where poll begins and ends, and that nothing removes entries or"
                              + " replaces a log with an older copy.")
                      .citing(earlier.get().toEvent())
                  : finding
                      .and("That node had acknowledged the entry itself.")
                      .withRemedy(
                          "Check that send stores the entry before it replies, that concurrent"
                              + " sends cannot overwrite it, and where poll begins and ends.");
            });
  }
}

package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Batch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Entry;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import dev.glomers.simulation.diagnosis.kafka.Omissions.Omission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds the rule by which polls leave out entries, such as "never the last entry". Each candidate
 * is a {@link BlindSpot}. It is accepted if most omitted entries lie in it, and no poll of the
 * whole run has returned an entry that lies in it.
 */
record PollRangeRules(LogHistory history, Omissions omissions) {
  /** The number of polls with entries that makes it telling that none reaches a blind spot. */
  private static final int MIN_POLLS = 5;

  /**
   * A class of entries, relative to a poll, that the poll handler may be unable to return. The two
   * tests differ where concurrent requests leave it open whether an entry belongs to the class.
   */
  private record BlindSpot(
      BiPredicate<Batch, Send> mayContain,
      BiPredicate<Batch, Send> mustContain,
      String claim,
      String remedy) {
    BlindSpot(BiPredicate<Batch, Send> contains, String claim, String remedy) {
      this(contains, contains, claim, remedy);
    }
  }

  Optional<Finding> find() {
    // An entry that only other nodes return may simply not have reached the polled node.
    List<Omission> known =
        Stream.concat(omissions.skipped().stream(), omissions.stuck().stream())
            .filter(each -> omissions.nodeHadEntry(each) || !omissions.wasEverReturned(each.send()))
            .toList();
    List<Batch> filled = history.batches().stream().filter(batch -> !batch.isEmpty()).toList();
    if (known.isEmpty() || filled.isEmpty()) {
      return Optional.empty();
    }
    List<BlindSpot> candidates = new ArrayList<>();
    boolean hasSeveralKeys = Omissions.countKeys(known) > 1;
    if (hasSeveralKeys || filled.size() >= MIN_POLLS) {
      candidates.addAll(atTheStart());
      candidates.addAll(atTheEnd());
      candidates.addAll(byRequest());
    }
    if (hasSeveralKeys) {
      candidates.addAll(byLimits(filled));
    }

    // Among candidates that explain equally many omissions, the first is the simplest.
    Optional<Finding> best = Optional.empty();
    int mostExplained = known.size() / 2;
    for (BlindSpot spot : candidates) {
      List<Omission> explained =
          known.stream().filter(each -> spot.mayContain.test(each.batch(), each.send())).toList();
      if (explained.size() > mostExplained && !isEverReturned(spot, filled)) {
        mostExplained = explained.size();
        Omission example = explained.get(0);
        best =
            Optional.of(
                example.explainedBy(
                    Finding.of(Mistake.POLL_WRONG_RANGE, spot.claim)
                        .after(example.describe())
                        .withRemedy(spot.remedy)));
      }
    }
    return best;
  }

  private boolean isEverReturned(BlindSpot spot, List<Batch> batches) {
    for (Batch batch : batches) {
      for (Entry entry : batch.entries()) {
        Optional<Send> send = history.sendOf(batch.key(), entry.message());
        if (send.isPresent() && spot.mustContain.test(batch, send.get())) {
          return true;
        }
      }
    }
    return false;
  }

  private List<BlindSpot> atTheStart() {
    boolean startsAtZero = history.sends().stream().anyMatch(send -> send.offset() == 0);
    return List.of(
        new BlindSpot(
            (batch, send) -> history.positionOf(send) == 0,
            "No poll ever returns the first message of a key.",
            "Check that the send which creates a log also stores its message, and that poll can"
                + " begin at the first entry, which may have the requested offset itself."),
        new BlindSpot(
            (batch, send) -> send.offset() == batch.from(),
            "No poll ever includes the entry at the requested offset itself.",
            "A poll begins at the requested offset, not after it. "
                + (startsAtZero
                    ? "Compare with >= instead of >."
                    : "Compare with >= instead of >, and do not use an offset that counts from 1"
                        + " as an index that counts from 0.")),
        new BlindSpot(
            (batch, send) -> history.positionOf(send) < batch.from(),
            "Polls leave out as many entries of a log as the requested offset says, so they use"
                + " that offset as an index, although the offsets of a key are not its indexes.",
            "Search for the first entry whose offset is at least the requested one, or number the"
                + " entries of each key 0, 1, 2 and so on."),
        new BlindSpot(
            (batch, send) -> history.requestedBy(batch).get(0).offset() > batch.from(),
            (batch, send) -> batch.entries().get(0).offset() > batch.from(),
            "A poll returns nothing unless a message has exactly the requested offset.",
            "Clients start at 0 and then ask for the last offset plus one. Begin with the first"
                + " entry at or after that offset."));
  }

  private List<BlindSpot> atTheEnd() {
    BiPredicate<Batch, Send> mayBeLast = (batch, send) -> !mustHaveSuccessor(batch, send, 1);
    BiPredicate<Batch, Send> mustBeLast = (batch, send) -> !mayHaveSuccessor(batch, send, 1);
    BiPredicate<Batch, Send> isRequested = (batch, send) -> send.offset() == batch.from();
    return List.of(
        new BlindSpot(
            mayBeLast,
            mustBeLast,
            "No poll ever returns the newest entry of a log, so the range ends one entry early.",
            "Check the end of the loop or slice in poll. The last offset that was given out"
                + " belongs to the range; only the next free offset does not."),
        new BlindSpot(
            mayBeLast.and(isRequested),
            mustBeLast.and(isRequested),
            "A poll returns nothing whenever the requested offset is that of the newest entry,"
                + " although polls from lower offsets return entries.",
            "The test for whether there is anything new is off by one. A log has something to"
                + " return if its last offset equals the requested offset."));
  }

  private List<BlindSpot> byRequest() {
    String allKeys =
        "A poll names several keys. Check that the loop over them does not end early, and that it"
            + " adds to one reply instead of replacing it.";
    return List.of(
        new BlindSpot(
            (batch, send) ->
                history.commitsOf(batch.key()).stream()
                    .anyMatch(
                        commit ->
                            commit.offset() >= send.offset()
                                && !batch.call().precedes(commit.call())),
            (batch, send) ->
                history.commitsOf(batch.key()).stream()
                    .anyMatch(
                        commit ->
                            commit.offset() > send.offset()
                                && commit.call().node().equals(batch.node())
                                && commit.call().precedes(batch.call())),
            "Once a client has polled entries and committed them, no poll returns them again.",
            "Other clients still need those entries. Neither a commit nor a poll may remove"
                + " entries, and a poll begins at the requested offset, not at the committed one."),
        new BlindSpot(
            (batch, send) -> !keysOf(batch).get(0).equals(batch.key()),
            "Polls only ever return entries for the first key of their request.",
            allKeys),
        new BlindSpot(
            (batch, send) -> keysOf(batch).indexOf(batch.key()) < keysOf(batch).size() - 1,
            "Polls only ever return entries for the last key of their request.",
            allKeys));
  }

  /** Returns candidates that are fitted to the polls, so that a single key would prove nothing. */
  private List<BlindSpot> byLimits(List<Batch> filled) {
    long highest = filled.stream().mapToLong(Batch::highestOffset).max().orElseThrow();
    int longest = filled.stream().mapToInt(batch -> batch.entries().size()).max().orElseThrow();
    String append = "Check that the loop in poll appends each entry instead of assigning it";
    return List.of(
        new BlindSpot(
            (batch, send) -> send.offset() > highest,
            "No poll of any key ever returns an offset above %d.".formatted(highest),
            "If poll limits its reply, count that limit from the requested offset. Also check that"
                + " send stores every message, and not only the first ones."),
        new BlindSpot(
            (batch, send) ->
                send.offset() < batch.highestOffset() && mayHaveSuccessor(batch, send, longest),
            (batch, send) -> mustHaveSuccessor(batch, send, longest),
            "Polls return only the newest %s of a log, whatever offset was requested."
                .formatted(longest == 1 ? "entry" : longest + " entries"),
            longest == 1
                ? append + ", and that send appends to the log instead of replacing it."
                : "A poll that limits its reply must keep the first entries, not the last."),
        new BlindSpot(
            (batch, send) -> longest == 1 && send.offset() < batch.highestOffset(),
            (batch, send) -> send.offset() == batch.from() && mustHaveSuccessor(batch, send, 1),
            "No poll returns more than one entry of a key. Whenever several entries are due, the"
                + " reply holds a later one in place of the first.",
            append + "."));
  }

  private List<String> keysOf(Batch batch) {
    return batch.call().body().get("offsets").fieldNames();
  }

  /** Returns whether a later entry of the log had been sent when a poll was answered. */
  private boolean mayHaveSuccessor(Batch batch, Send send, int distance) {
    return history
        .successorOf(send, distance)
        .filter(later -> !batch.call().precedes(later.call()))
        .isPresent();
  }

  /** Returns whether the polled node had acknowledged a later entry of the log before the poll. */
  private boolean mustHaveSuccessor(Batch batch, Send send, int distance) {
    return history
        .successorOf(send, distance)
        .filter(later -> Omissions.wasAcknowledgedBefore(later, batch))
        .isPresent();
  }
}

package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.counter.CounterField.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds out how a counter's node merges the totals that its peers send in one field. The rules
 * replay the node's input on models of the usual mistakes, and name the model that predicts the
 * node's reads.
 */
final class MergeRules {

  private static final String REMEDY =
      "Keep one total for each node. Merge by taking the greater of each pair, and add the totals"
          + " up for a read.";

  private final CounterHistory history;
  private final CounterField field;
  private final ClientCall read;
  private final CounterReplay replay;

  /** The entries that reached the node before it replied, in the order of their arrival. */
  private final List<Entry> received;

  MergeRules(CounterHistory history, CounterField field, ClientCall read) {
    this.history = history;
    this.field = field;
    this.read = read;
    this.replay = new CounterReplay(history, read);
    this.received = field.entriesThatReached(read);
  }

  Optional<Finding> find() {
    return field.holdsDeltas(history) || !replay.dependsOn(received)
        ? Optional.empty()
        : Finding.first(this::findWrongMerge, this::findLoweredEntry);
  }

  private Optional<Finding> findWrongMerge() {
    boolean isPerNode = field.isMap() || field.holdsShares(history);
    if (isPerNode && replay.predictsReads(received, Entry::owner, Math::max)) {
      // Taking the maximum is right for totals that only grow.
      return wrongMerge(
              "It keeps each node's greatest total from %s, although"
                  + " negative adds lower these totals.")
          .filter(finding -> !history.onlyGrows() && someTotalFell())
          .map(
              finding ->
                  finding.withRemedy(
                      "Keep each node's increments and decrements in two totals that only grow,"
                          + " and subtract them for a read."));
    }
    boolean isTooHigh = history.deficitOf(read) < 0 || !history.onlyGrows();
    if (isTooHigh && replay.predictsReads(received, entry -> read.node(), Long::sum)) {
      return wrongMerge(
          "It adds %s to what it has, although that field holds totals, and so repeats"
              + " adds that the node has counted already.");
    }
    boolean isImpossible =
        history.onlyGrows() && CounterHistory.valueOf(read) > history.requestedSumBefore(read);
    return Finding.first(
        () -> isPerNode && !isImpossible ? findReplacedShares() : Optional.empty(),
        () -> isImpossible ? Optional.empty() : findMergeIntoOneTotal(),
        this::findMergeBySender);
  }

  private Optional<Finding> findMergeBySender() {
    Function<Entry, String> sender = entry -> entry.message().src();
    return wrongMerge(
            field.isMap()
                ? "It files all totals in %s under the sender, and not under"
                    + " the nodes that they belong to."
                : "It counts %s as the sender's own adds, but that number also"
                    + " includes the adds of other nodes.")
        .filter(finding -> history.onlyGrows() && history.deficitOf(read) < 0)
        .filter(finding -> replay.predictsReads(received, sender, Math::max));
  }

  /** Returns whether some node sent a lower total of its own than it had sent before. */
  private boolean someTotalFell() {
    Map<String, Long> latest = new HashMap<>();
    return field.entries().stream()
        .filter(entry -> entry.owner().equals(entry.message().src()))
        .anyMatch(
            entry ->
                Optional.ofNullable(latest.put(entry.owner(), entry.number())).orElse(0L)
                    > entry.number());
  }

  private Optional<Finding> findReplacedShares() {
    // A total that can fall is rightly replaced, as long as it comes from its owner.
    boolean needsMaximum =
        history.onlyGrows()
            || received.stream().anyMatch(entry -> entry.owner().equals(read.node()));
    return wrongMerge("It replaces its totals with %s, even if that is older.")
        .filter(
            finding ->
                needsMaximum
                    && replay.predictsReads(received, Entry::owner, (own, theirs) -> theirs));
  }

  private Optional<Finding> findMergeIntoOneTotal() {
    if (replay.predictsReads(received, entry -> read.node(), Math::max)) {
      // A field that has held the right sum loses no adds, as when the sum comes from a store.
      long sum = history.acknowledgedSumBefore(read);
      return wrongMerge(
              "It keeps the greater of its own total and %s, so concurrent"
                  + " adds at different nodes are lost.")
          .filter(finding -> field.entries().stream().noneMatch(entry -> entry.number() == sum));
    }
    if (field.isMap()) {
      return Optional.empty();
    }
    if (replay.predictsReads(received, entry -> read.node(), (own, theirs) -> theirs)) {
      return wrongMerge(
          "It replaces its total with %s, even if that lacks adds which it had counted.");
    }
    return wrongMerge("It keeps only one number for all its peers, which it takes from %s.")
        .filter(
            finding ->
                history.record().nodes().size() > 2
                    && (replay.predictsReads(received, entry -> "peers", (own, theirs) -> theirs)
                        || replay.predictsReads(received, entry -> "peers", Math::max)));
  }

  /** Returns a finding whose claim has one placeholder, for the field. */
  private Optional<Finding> wrongMerge(String claim) {
    return Optional.of(
        Finding.of(Mistake.WRONG_MERGE, claim.formatted(field))
            .withRemedy(REMEDY)
            .citing(received.get(received.size() - 1).message(), read.reply()));
  }

  /** Finds, in the node's own messages, a total that fell to a number which a peer had sent. */
  private Optional<Finding> findLoweredEntry() {
    if (!field.isMap()
        || !history.onlyGrows()
        || !history.record().transcript().kills().isEmpty()
        || !neverSentOwnShare()) {
      return Optional.empty();
    }
    Map<String, Entry> lastSent = new HashMap<>();
    Map<List<Object>, Entry> lastReceived = new HashMap<>();
    int next = 0;
    for (Entry entry : field.entries()) {
      TracedMessage message = entry.message();
      while (next < received.size()
          && received.get(next).message().arrivedNanos() <= message.timeNanos()) {
        Entry arrived = received.get(next++);
        lastReceived.put(List.of(arrived.owner(), arrived.number()), arrived);
      }
      Entry before = message.src().equals(read.node()) ? lastSent.put(entry.owner(), entry) : null;
      Entry source = lastReceived.get(List.<Object>of(entry.owner(), entry.number()));
      if (before != null
          && source != null
          && entry.owner().equals(read.node())
          && entry.number() < before.number()
          && source.message().arrivedNanos() > before.message().timeNanos()) {
        return wrongMerge("It lets an older total in %s replace a newer one.")
            .map(
                finding ->
                    finding
                        .and(
                            "Its own total fell from %d to %d."
                                .formatted(before.number(), entry.number()))
                        .citing(before.message(), source.message(), message));
      }
    }
    return Optional.empty();
  }

  private boolean neverSentOwnShare() {
    return field.entries().stream()
        .noneMatch(
            entry ->
                entry.owner().equals(read.node())
                    && entry.number() >= history.shareOf(read.node()));
  }
}

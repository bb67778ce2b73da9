package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.counter.CounterField.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds out how a counter's node miscounts the single deltas that its peers send in one field. */
final class DeltaRules {
  private final CounterHistory history;
  private final CounterField field;
  private final ClientCall read;
  private final CounterReplay replay;

  /** The entries that reached the node before it replied, in the order of their arrival. */
  private final List<Entry> received;

  DeltaRules(CounterHistory history, CounterField field, ClientCall read) {
    this.history = history;
    this.field = field;
    this.read = read;
    this.replay = new CounterReplay(history, read);
    this.received = field.entriesThatReached(read);
  }

  Optional<Finding> find() {
    return field.holdsDeltas(history) && replay.dependsOn(received)
        ? Finding.first(this::findRepeatedDeltas, this::findAmbiguousIds)
        : Optional.empty();
  }

  /** Finds a node that counts every delta which it receives, and receives some more than once. */
  private Optional<Finding> findRepeatedDeltas() {
    if (!replay.predictsReads(received, entry -> read.node(), Long::sum)) {
      return Optional.empty();
    }
    Finding finding =
        Finding.of(Mistake.APPLIED_TWICE, "It counts %s that it receives.".formatted(field));
    Optional<Entry> fromItself =
        received.stream()
            .filter(entry -> entry.owner().equals(read.node()) && entry.number() != 0)
            .findFirst();
    if (fromItself.isPresent()) {
      return Optional.of(
          finding
              .and("It also sends its own adds to itself, and so counts them twice.")
              .withRemedy("The list of nodes in init includes the node itself. Skip it.")
              .citing(fromItself.get().message()));
    }
    return Finding.firstAmong(
        List.copyOf(history.record().nodes()), peer -> explainExcessFrom(peer, finding));
  }

  private Optional<Finding> explainExcessFrom(String peer, Finding finding) {
    List<Entry> entries = received.stream().filter(entry -> entry.owner().equals(peer)).toList();
    long added =
        history.addsAt(peer).stream()
            .filter(add -> !read.precedes(add))
            .mapToLong(add -> Math.abs(CounterHistory.deltaOf(add)))
            .sum();
    long sent = entries.stream().mapToLong(entry -> Math.abs(entry.number())).sum();
    if (sent <= added) {
      return Optional.empty();
    }
    List<Entry> unacknowledged =
        entries.stream()
            .filter(entry -> entry.number() != 0)
            .filter(entry -> entry.message().reply().filter(TracedMessage::wasDropped).isPresent())
            .toList();
    String idempotent =
        "An add is not idempotent. Give each add a unique id and ignore"
            + " repeats, or send each node's total instead.";
    if (unacknowledged.stream().mapToLong(entry -> Math.abs(entry.number())).sum()
        >= sent - added) {
      return Optional.of(
          finding
              .and("When its acknowledgement was dropped, %s sent the delta again.".formatted(peer))
              .withRemedy(idempotent)
              .citing(unacknowledged.get(0).message().withReply()));
    }
    return Optional.of(
        finding
            .and(
                "%s sent it deltas worth %d, but clients had added only %d at %s."
                    .formatted(peer, sent, added, peer))
            .withRemedy(
                "The sender repeats deltas, or passes on those of other nodes. " + idempotent)
            .citing(entries.get(entries.size() - 1).message()));
  }

  /** Finds a node that discards a delta because another node has used the same id for its own. */
  private Optional<Finding> findAmbiguousIds() {
    for (String name : received.get(0).message().body().fieldNames()) {
      for (boolean countsOwnIds : List.of(false, true)) {
        Map<String, Entry> firstById = new HashMap<>();
        List<Entry> counted = new ArrayList<>();
        List<Entry> clash = new ArrayList<>();
        for (Entry entry : inOrderAtNode(countsOwnIds)) {
          Entry first = firstById.putIfAbsent(entry.message().body().get(name).toString(), entry);
          if (first == null && !entry.owner().equals(read.node())) {
            counted.add(entry);
          } else if (first != null
              && clash.isEmpty()
              && !first.owner().equals(entry.owner())
              && first.number() != entry.number()) {
            clash.addAll(List.of(first, entry));
          }
        }
        if (!clash.isEmpty()
            && counted.size() > 1
            && replay.predictsReads(counted, entry -> read.node(), Long::sum)) {
          return Optional.of(
              Finding.of(
                      Mistake.WRONG_MERGE,
                      ("It ignores a %s whose %s it has seen before, but different nodes"
                              + " use the same %s for different adds.")
                          .formatted(field.type(), name, name))
                  .withRemedy("An id must include the node at which the add began.")
                  .citing(clash.get(0).message(), clash.get(1).message()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the entries that the node received, and optionally sent, in the order it saw them. */
  private List<Entry> inOrderAtNode(boolean includesSent) {
    Set<Entry> entries = new HashSet<>(received);
    return field.entries().stream()
        .filter(
            entry -> entries.contains(entry) || (includesSent && entry.owner().equals(read.node())))
        .sorted(
            Comparator.comparingLong(
                entry ->
                    entries.contains(entry)
                        ? entry.message().arrivedNanos()
                        : entry.message().timeNanos()))
        .toList();
  }

  /**
   * Finds adds that come back to a node, in their original form, more often than clients sent them.
   */
  static Optional<Finding> findCirculatingAdds(CounterHistory history, ClientCall read) {
    List<TracedMessage> received =
        history.record().peerMessages().stream()
            .filter(message -> message.hasType("add") && message.dest().equals(read.node()))
            .filter(message -> message.arrivedNanos() <= read.endNanos())
            .toList();
    List<ClientCall> adds = history.adds().stream().filter(add -> !read.precedes(add)).toList();
    if (!history.onlyGrows()
        || CounterHistory.valueOf(read) <= CounterHistory.sumOf(adds)
        || received.size() <= 2 * adds.size()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.APPLIED_TWICE,
                ("The nodes send each other the same adds again and again: it had received %s from"
                        + " nodes, although clients had sent only %d in all.")
                    .formatted(Phrases.count(received.size(), "add"), adds.size()))
            .withRemedy(
                "An add is not idempotent. Do not pass on an add that came from a node, and do not"
                    + " count one twice.")
            .citing(received.stream().limit(3).toList()));
  }
}

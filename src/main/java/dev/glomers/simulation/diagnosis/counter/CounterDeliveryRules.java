package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.counter.CounterField.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Explains a final read of a counter by deltas or totals of other nodes that never reached the
 * reading node.
 */
record CounterDeliveryRules(
    CounterHistory history, List<CounterField> allFields, CounterField field, ClientCall read) {
  private static final String REPEAT_TOTALS =
      "Send each node's own total again and again, and keep the greatest total of each node. A lost"
          + " message then does no harm, and neither does a repeated one.";

  Optional<Finding> find() {
    if (!read.isFinal() || !history.hasCertainShares()) {
      return Optional.empty();
    }
    if (field.holdsDeltas(history)) {
      return Finding.first(this::findMissingDeltas, this::findAbandonedDeltas);
    }
    return field.holdsShares(history) ? findMissingShare() : findDroppedSum();
  }

  private List<String> peers() {
    return history.record().nodes().stream().filter(node -> !node.equals(read.node())).toList();
  }

  /** Returns the entries that were sent to the reading node before it replied. */
  private List<Entry> sentToReader() {
    return field.entries().stream()
        .filter(entry -> entry.message().dest().equals(read.node()))
        .filter(entry -> entry.message().id() < read.reply().id())
        .toList();
  }

  /** Finds peers that sent the node each of their deltas once, or none at all. */
  private Optional<Finding> findMissingDeltas() {
    List<Entry> sent = sentToReader();
    List<Entry> dropped =
        sent.stream().filter(entry -> entry.message().wasDropped() && entry.number() != 0).toList();
    Map<String, Long> sumsBySender = new HashMap<>();
    sent.forEach(entry -> sumsBySender.merge(entry.owner(), entry.number(), Long::sum));
    boolean eachWasSentOnce =
        peers().stream()
            .allMatch(peer -> sumsBySender.getOrDefault(peer, 0L) == history.shareOf(peer));
    boolean isOnlyData =
        allFields.stream()
            // An acknowledgement may repeat the fields of its request.
            .allMatch(
                other ->
                    other.type().equals(field.type()) || other.type().equals(field.type() + "_ok"));
    if (eachWasSentOnce && !dropped.isEmpty() && isOnlyData) {
      TracedMessage first = dropped.get(0).message();
      return Optional.of(
          Finding.of(
                  Mistake.NO_RETRY,
                  ("The nodes send each delta to each peer only once, and"
                          + " %s dropped %d of those for %s.")
                      .formatted(first.droppedBy(), dropped.size(), read.node()))
              .withRemedy(REPEAT_TOTALS)
              .citing(first, dropped.get(dropped.size() - 1).message()));
    }
    List<Entry> arrived = field.entriesThatReached(read);
    if (!isOnlyData
        || history.shareOf(read.node()) + CounterField.sumOf(arrived)
            != CounterHistory.valueOf(read)) {
      return Optional.empty();
    }
    return Finding.firstAmong(peers(), peer -> findShortSender(peer, sent));
  }

  /** Finds deltas that have ids, of which every copy for the node was dropped. */
  private Optional<Finding> findAbandonedDeltas() {
    Map<String, List<Entry>> copiesByContents = new LinkedHashMap<>();
    for (Entry entry : sentToReader()) {
      String contents = entry.message().body().toString().replaceAll("\"msg_id\":\\d+", "");
      copiesByContents
          .computeIfAbsent(entry.owner() + contents, unused -> new ArrayList<>())
          .add(entry);
    }
    List<List<Entry>> lost =
        copiesByContents.values().stream()
            .filter(copies -> copies.get(0).number() != 0)
            .filter(copies -> copies.stream().allMatch(entry -> entry.message().wasDropped()))
            .toList();
    long lostSum = lost.stream().mapToLong(copies -> copies.get(0).number()).sum();
    if (lost.isEmpty() || lostSum != history.deficitOf(read)) {
      return Optional.empty();
    }
    List<Entry> copies = lost.get(0);
    TracedMessage last = copies.get(copies.size() - 1).message();
    return Optional.of(
        Finding.of(
                Mistake.NO_RETRY,
                ("It lacks exactly the deltas of which %s dropped every copy. The"
                        + " nodes gave up on the first after %s.")
                    .formatted(last.droppedBy(), Phrases.count(copies.size(), "attempt")))
            .withRemedy(Remedies.RETRY)
            .citing(copies.get(0).message(), last));
  }

  /** Explains a peer of whose deltas a node that counts all it receives has received too few. */
  private Optional<Finding> findShortSender(String peer, List<Entry> sentByAll) {
    List<Entry> sent = sentByAll.stream().filter(entry -> entry.owner().equals(peer)).toList();
    List<Entry> dropped = sent.stream().filter(entry -> entry.message().wasDropped()).toList();
    long arrived = CounterField.sumOf(sent) - CounterField.sumOf(dropped);
    if (!history.onlyGrows() || history.deficitOf(read) <= 0 || arrived >= history.shareOf(peer)) {
      return Optional.empty();
    }
    if (sent.isEmpty()) {
      return Optional.of(neverSent(peer));
    }
    Finding finding =
        Finding.of(
            dropped.isEmpty() ? Mistake.VALUE_NOT_SENT : Mistake.NO_RETRY,
            "It counted every delta that it received, but those from %s sum to only %d of %d."
                .formatted(peer, arrived, history.shareOf(peer)));
    if (dropped.isEmpty()) {
      return Optional.of(
          finding
              .and("The network dropped none of them, so %s did not send the rest.".formatted(peer))
              .withRemedy("Look at the conditions under which a node sends an add to each peer."));
    }
    TracedMessage last = dropped.get(dropped.size() - 1).message();
    return Optional.of(
        finding
            .and(
                "%s stopped sending some deltas that %s had dropped."
                    .formatted(peer, last.droppedBy()))
            .withRemedy("Retries must not end before the acknowledgement. " + REPEAT_TOTALS)
            .citing(last));
  }

  private Finding neverSent(String peer) {
    List<String> receivers =
        field.entries().stream()
            .filter(entry -> entry.owner().equals(peer) && entry.message().id() < read.reply().id())
            .map(entry -> entry.message().dest())
            .distinct()
            .toList();
    return Finding.of(
            Mistake.VALUE_NOT_SENT,
            "It counted all that it received, but no node ever sent it the adds of %s."
                .formatted(peer))
        .and(
            receivers.isEmpty()
                ? ""
                : "They were sent only to %s.".formatted(Phrases.nodeList(receivers)))
        .withRemedy(
            "Send a node's adds to all nodes that init lists, or pass on the totals of other nodes"
                + " too. The counter workloads send no topology.");
  }

  /** Finds a node that returned the sum of the newest totals that it had, of which one was old. */
  private Optional<Finding> findMissingShare() {
    Map<String, Long> known = new HashMap<>();
    for (Entry entry : field.entriesThatReached(read)) {
      known.merge(
          entry.owner(),
          entry.number(),
          (old, now) -> history.onlyGrows() ? Math.max(old, now) : now);
    }
    known.put(read.node(), history.shareOf(read.node()));
    if (known.values().stream().mapToLong(Long::longValue).sum() != CounterHistory.valueOf(read)) {
      return Optional.empty();
    }
    return peers().stream()
        .filter(peer -> known.getOrDefault(peer, 0L) != history.shareOf(peer))
        .findFirst()
        .flatMap(this::explainMissingShare);
  }

  private Optional<Finding> explainMissingShare(String peer) {
    List<Entry> sent = sentToReader().stream().filter(entry -> entry.owner().equals(peer)).toList();
    if (sent.isEmpty()) {
      return Optional.of(neverSent(peer));
    }
    long share = history.shareOf(peer);
    ClientCall lastAdd =
        history.addsAt(peer).stream()
            .filter(add -> CounterHistory.deltaOf(add) != 0)
            .reduce((earlier, later) -> later)
            .orElse(read);
    List<Entry> since =
        sent.stream().filter(entry -> entry.message().id() > lastAdd.request().id()).toList();
    List<Entry> current = since.stream().filter(entry -> entry.number() == share).toList();
    String lacks =
        "It added up the totals that it had, but lacked the last total of %s, %d."
            .formatted(peer, share);
    if (!current.isEmpty()) {
      return findAllDropped(current).map(finding -> finding.after(lacks));
    }
    Entry last = sent.get(sent.size() - 1);
    Finding finding =
        Finding.of(Mistake.VALUE_NOT_SENT, lacks).citing(lastAdd.request(), last.message());
    if (since.isEmpty()) {
      return Optional.of(
          finding
              .and(
                  "No node sent it a total of %s after %s, which was before the last add."
                      .formatted(peer, Phrases.time(last.message().timeNanos())))
              .withRemedy(
                  "Send the totals on a timer that keeps running, and that fires well within the"
                      + " time between the last add and the final reads."));
    }
    // A peer that sends an old total later on has lost the add, which is no problem of delivery.
    return since.stream()
        .filter(entry -> entry.message().src().equals(peer))
        .reduce((earlier, later) -> later)
        .filter(entry -> lastAdd.spans(entry.message()))
        .map(
            entry ->
                Finding.of(Mistake.VALUE_NOT_SENT, lacks)
                    .and(
                        "During its last add, %s sent the total from before that add."
                            .formatted(peer))
                    .withRemedy("Count the delta before you build the message.")
                    .citing(lastAdd.request(), entry.message()));
  }

  /** Finds that the nodes pass on the whole sum, and that its last value did not reach the node. */
  private Optional<Finding> findDroppedSum() {
    long sum = history.acknowledgedSumBefore(read);
    List<Entry> current = sentToReader().stream().filter(entry -> entry.number() == sum).toList();
    return field.isMap() || current.isEmpty() || !history.onlyGrows()
        ? Optional.empty()
        : findAllDropped(current).map(finding -> finding.after("It never received the final sum."));
  }

  private Optional<Finding> findAllDropped(List<Entry> entries) {
    TracedMessage last = entries.get(entries.size() - 1).message();
    // A node that was still trying when the faults ended has only had too little time.
    boolean keptTrying = entries.size() > 3 && read.startNanos() - last.timeNanos() < 1_000_000_000;
    if (keptTrying || !entries.stream().allMatch(entry -> entry.message().wasDropped())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.NO_RETRY,
                "%s sent it that number, %s dropped the message, and no node sent it again."
                    .formatted(last.src(), last.droppedBy()))
            .withRemedy("Send the totals on a timer, and not only when they change.")
            .citing(last));
  }
}

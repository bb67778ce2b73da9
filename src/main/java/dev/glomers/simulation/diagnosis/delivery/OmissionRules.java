package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Explains a value that no fault kept from a node: its holders, which all stayed up, did not send
 * it there. An <i>update</i> is any message between nodes that is not a bare acknowledgement.
 */
record OmissionRules(RunRecord record, ValueSearch search, Propagation propagation) {
  /** A node that has had a value for less time than this may still be about to pass it on. */
  private static final long MIN_HOP_NANOS = 1_200_000_000;

  Optional<Finding> find() {
    Set<String> holders = propagation.holders();
    if (propagation.wasSentToReader()
        || holders.contains(propagation.reader())
        || holders.stream().anyMatch(holder -> !record.nodes().contains(holder))
        || holders.stream().anyMatch(record.transcript()::wasKilledOrPaused)
        || propagation.carriers().stream()
            .anyMatch(message -> !message.hasArrived() && !message.wasDropped())) {
      return Optional.empty();
    }
    Finding omission =
        Finding.of(
            Mistake.VALUE_NOT_SENT,
            "%s, but nobody had sent it to %s by its last read: only %s had it."
                .formatted(
                    propagation.describeWrite(), propagation.reader(), Phrases.nodeList(holders)));
    return Finding.first(
        this::findSlowSpread,
        () -> findSilentHub(omission),
        () -> findSingleReceiver(omission),
        () -> findForgottenNode(omission),
        () -> findNoForwarding(omission),
        () -> Optional.of(explainByUpdates(omission)));
  }

  /** Finds that the nodes were still delivering elements for the first time at the read. */
  private Optional<Finding> findSlowSpread() {
    long readNanos = propagation.read().startNanos();
    Map<String, BitSet> receivedByNode = new HashMap<>();
    TracedMessage latest = null;
    for (TracedMessage message : record.messages()) {
      if (message.arrivedNanos() >= readNanos) {
        continue;
      }
      BitSet received = receivedByNode.computeIfAbsent(message.dest(), unused -> new BitSet());
      int sizeBefore = received.cardinality();
      received.or(search.elementsOrWriteOf(message));
      if (received.cardinality() > sizeBefore && record.isBetweenNodes(message)) {
        latest = message;
      }
    }
    long ageMillis = (readNanos - propagation.write().startNanos()) / 1_000_000;
    long sinceNanos = readNanos - longestHopNanos();
    if (latest == null
        || latest.arrivedNanos() < sinceNanos
        || propagation.holders().stream()
            .allMatch(holder -> propagation.receivedNanos(holder) < sinceNanos)) {
      return Optional.empty();
    }
    String claim =
        ("%s, but %d ms later, at the last read of %s, it had reached only %s. The nodes were still"
                + " passing on values that were new to their receivers.")
            .formatted(
                propagation.describeWrite(),
                ageMillis,
                propagation.reader(),
                Phrases.nodeList(propagation.holders()));
    return Optional.of(
        Finding.of(Mistake.SLOW_PROPAGATION, claim)
            .withRemedy(
                "Values spread too slowly for the time that the test allows for recovery. Send all"
                    + " pending values at once, sooner, or over fewer hops.")
            .citing(latest));
  }

  /** Returns how long a holder may keep the value before passing it on, judging by the others. */
  private long longestHopNanos() {
    long longest =
        propagation.holders().stream()
            .flatMap(holder -> propagation.deliveryTo(holder).stream())
            .mapToLong(hop -> hop.arrivedNanos() - propagation.receivedNanos(hop.src()))
            .max()
            .orElse(0);
    return Math.max(MIN_HOP_NANOS, longest + longest / 10);
  }

  /** Finds a star whose hub receives all values and sends none. */
  private Optional<Finding> findSilentHub(Finding omission) {
    List<String> receivers =
        record.peerMessages().stream()
            .filter(message -> !search.elementsOf(message).isEmpty())
            .map(TracedMessage::dest)
            .distinct()
            .toList();
    if (receivers.size() != 1 || record.nodes().size() < 3) {
      return Optional.empty();
    }
    return Optional.of(
        omission
            .and(
                "The nodes sent values only to %s, which sent none to anybody."
                    .formatted(receivers.get(0)))
            .withRemedy(
                "The hub of a star must send each value to all other nodes, so it needs a list of"
                    + " peers of its own. If you meant no star, check how a node computes the ids"
                    + " of its peers."));
  }

  /** Finds nodes that send each value to only one peer. */
  private Optional<Finding> findSingleReceiver(Finding omission) {

    Map<Integer, Set<String>> firstReceiversByValue = new HashMap<>();
    Map<String, Set<String>> receiversBySender = new HashMap<>();
    for (TracedMessage message : record.peerMessages()) {
      for (int element : search.elementsOf(message).stream().toArray()) {
        receiversBySender
            .computeIfAbsent(message.src(), unused -> new HashSet<>())
            .add(message.dest());
        if (search.isOrigin(message.src(), element)) {
          firstReceiversByValue
              .computeIfAbsent(element, unused -> new HashSet<>())
              .add(message.dest());
        }
      }
    }
    Collection<Set<String>> fanOuts = firstReceiversByValue.values();
    long single = fanOuts.stream().filter(receivers -> receivers.size() == 1).count();
    Collection<Set<String>> successors = receiversBySender.values();
    boolean isRing =
        successors.stream().allMatch(receivers -> receivers.size() == 1)
            && new HashSet<>(successors).size() == successors.size();
    boolean hasHub = successors.stream().anyMatch(receivers -> receivers.size() > 3);
    if (record.nodes().size() < 3 || 10 * single <= 9L * fanOuts.size() || isRing || hasHub) {
      return Optional.empty();
    }
    return Optional.of(
        omission
            .and(
                "For %d of %d values, the client's node sent the value to only one peer."
                    .formatted(single, fanOuts.size()))
            .withRemedy(
                "The loop over the peers must send to each of them. Look for a return or a break in"
                    + " it, for a table in which each peer overwrites the previous one, and for a"
                    + " buffer that is cleared after the first peer. "
                    + Remedies.LOOP_VARIABLE));
  }

  private Optional<Finding> findForgottenNode(Finding omission) {
    String reader = propagation.reader();
    if (record.peerMessages().stream()
        .anyMatch(message -> message.dest().equals(reader) && isUpdate(message))) {
      return Optional.empty();
    }
    return Optional.of(
        omission
            .and("No node ever sent %s anything but acknowledgements.".formatted(reader))
            .withRemedy("Check how a node computes the ids of the peers that it sends to."));
  }

  private Optional<Finding> findNoForwarding(Finding omission) {
    String origin = propagation.origin();
    if (propagation.holders().size() == 1
        || propagation.carriers().stream()
            .anyMatch(message -> !message.src().equals(origin) && !message.dest().equals(origin))
        || someNodeForwards()) {
      return Optional.empty();
    }
    return Optional.of(
        omission
            .and("The nodes that received it from %s passed it on to nobody.".formatted(origin))
            .withRemedy(
                "Send each value to all nodes, or let each node pass on the values that are new to"
                    + " it."));
  }

  /** Returns whether some node passed another node's value on to a third node. */
  private boolean someNodeForwards() {
    return record.peerMessages().stream()
        .anyMatch(
            message ->
                search.elementsOf(message).stream()
                    .mapToObj(element -> new ClientValue(propagation.value().key(), element))
                    .flatMap(value -> search.writerOf(value).stream())
                    .map(ClientCall::node)
                    .anyMatch(
                        origin -> !origin.equals(message.src()) && !origin.equals(message.dest())));
  }

  /** Looks at the updates that the holders did send to the nodes without the value. */
  private Finding explainByUpdates(Finding omission) {
    Set<String> holders = propagation.holders();
    List<TracedMessage> updates =
        record.peerMessages().stream()
            .filter(message -> holders.contains(message.src()) && !holders.contains(message.dest()))
            .filter(
                message -> isUpdate(message) && message.id() < propagation.read().request().id())
            .toList();
    if (updates.isEmpty()) {
      return omission
          .and("They never sent the other nodes anything but acknowledgements.")
          .withRemedy("The links that the nodes use must connect each node to every other.");
    }
    List<TracedMessage> later =
        updates.stream()
            .filter(message -> message.timeNanos() > propagation.receivedNanos(message.src()))
            .toList();
    Optional<Finding> pattern =
        Finding.firstAmong(
            updates.stream()
                .map(update -> List.of(update.src(), update.dest()))
                .distinct()
                .filter(link -> !propagation.value().hasKey())
                .toList(),
            link ->
                new LinkRules(record, search, propagation, link.get(0), link.get(1))
                    .explain(omission));
    if (pattern.isPresent()) {
      return pattern.get();
    }
    if (later.isEmpty()) {
      TracedMessage last = updates.get(updates.size() - 1);
      return omission
          .and(
              "They had last sent another node an update at %s."
                  .formatted(Phrases.time(last.timeNanos())))
          .withRemedy(
              "Check that updates are sent, or asked for, again and again, and that nothing clears"
                  + " a pending value before it is sent. A batch must also leave when it is not"
                  + " full, or when no new value arrives.")
          .citing(last);
    }
    return omission
        .and(
            "Their %s to the other nodes left it out."
                .formatted(Phrases.count(later.size(), "later message")))
        .withRemedy(
            "Check how a node chooses the receivers and the contents of a message. A value may be"
                + " skipped, or be marked as sent or cleared from a batch too early.")
        .citing(later.get(0));
  }

  private boolean isUpdate(TracedMessage message) {
    boolean isAcknowledgement =
        (message.isReply() || message.type().endsWith("_ok"))
            && search.elementsOf(message).isEmpty();
    return !isAcknowledgement;
  }
}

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
import java.util.TreeMap;

/**
 * Explains a value that no fault kept from a node: its holders, which all stayed up, did not send
 * it there. An <i>update</i> is any message between nodes that is not a bare acknowledgement.
 */
record OmissionRules(RunRecord record, ValueSearch search, Propagation propagation) {
  /** The time that a node may need between building a batch and clearing its buffer. */
  private static final long SENDING_NANOS = 5_000_000;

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
        () -> findSilentHub(omission),
        () -> findSingleReceiver(omission),
        () -> findForgottenNode(omission),
        () -> findNoForwarding(omission),
        () -> findBlindTurn(omission),
        () -> Optional.of(explainByUpdates(omission)));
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

  /** Finds a holder that uses a link, but never for the values that one neighbor has brought. */
  private Optional<Finding> findBlindTurn(Finding omission) {
    return Finding.firstAmong(
        propagation.holders().stream()
            .flatMap(node -> propagation.deliveryTo(node).stream())
            .toList(),
        delivery -> {
          String holder = delivery.dest();
          BitSet brought = valuesFirstReceivedFrom(delivery.src(), holder);
          Map<String, BitSet> sentByReceiver = new TreeMap<>();
          record.peerMessages().stream()
              .filter(message -> message.src().equals(holder))
              .forEach(
                  message ->
                      sentByReceiver
                          .computeIfAbsent(message.dest(), unused -> new BitSet())
                          .or(search.elementsOf(message)));
          return sentByReceiver.entrySet().stream()
              .filter(
                  link ->
                      brought.cardinality() >= 2 && !propagation.holders().contains(link.getKey()))
              .filter(link -> !link.getValue().isEmpty() && !link.getValue().intersects(brought))
              .findFirst()
              .map(
                  link ->
                      omission
                          .and(
                              ("%s does send values to %s, but none of the %d that it received"
                                      + " from %s.")
                                  .formatted(
                                      holder, link.getKey(), brought.cardinality(), delivery.src()))
                          .withRemedy(
                              "Check the loop that passes a value on: it must reach every neighbor"
                                  + " but the sender. Skip the sender with continue, not with break"
                                  + " or return, and do not let one neighbor's entry replace"
                                  + " another's."));
        });
  }

  private BitSet valuesFirstReceivedFrom(String sender, String receiver) {
    BitSet known = new BitSet();
    BitSet brought = new BitSet();
    for (TracedMessage message : record.peerMessages()) {
      BitSet fresh = (BitSet) search.elementsOf(message).clone();
      fresh.andNot(known);
      if (message.src().equals(sender) && message.dest().equals(receiver) && message.hasArrived()) {
        brought.or(fresh);
      }
      if (message.src().equals(receiver)
          || (message.dest().equals(receiver) && message.hasArrived())) {
        known.or(fresh);
      }
    }
    return brought;
  }

  /** Finds nodes that send each value to only one peer. */
  private Optional<Finding> findSingleReceiver(Finding omission) {

    Map<List<Object>, Set<String>> receiversByValue = new HashMap<>();
    for (TracedMessage message : record.peerMessages()) {
      for (int element : search.elementsOf(message).stream().toArray()) {
        receiversByValue
            .computeIfAbsent(List.of(message.src(), element), unused -> new HashSet<>())
            .add(message.dest());
      }
    }
    Collection<Set<String>> fanOuts = receiversByValue.values();
    long single = fanOuts.stream().filter(receivers -> receivers.size() == 1).count();
    // The hub of a star is the only node that sends a value to several peers.
    if (record.nodes().size() < 3
        || 10 * single <= 8L * fanOuts.size()
        || fanOuts.stream().anyMatch(receivers -> receivers.size() > 2)) {
      return Optional.empty();
    }
    return Optional.of(
        omission
            .and(
                "In %d of %d cases, a node that sent a value sent it to only one peer."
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
    Optional<Finding> cleared = findClearedWithBatch(omission, updates);
    if (cleared.isPresent()) {
      return cleared.get();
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

  /** Finds that the value reached a holder just while a batch without it was under way. */
  private Optional<Finding> findClearedWithBatch(Finding omission, List<TracedMessage> updates) {
    if (updates.stream().allMatch(update -> search.elementsOf(update).cardinality() <= 1)) {
      return Optional.empty();
    }
    for (TracedMessage batch : updates) {
      long receivedNanos = propagation.receivedNanos(batch.src());
      boolean isAwaitingReply =
          batch.timeNanos() <= receivedNanos
              && batch.replyArrivedNanos() >= receivedNanos
              && batch.replyArrivedNanos() != TracedMessage.NEVER;
      if (isAwaitingReply || Math.abs(batch.timeNanos() - receivedNanos) <= SENDING_NANOS) {
        String claim =
            "It reached %s while %s, and the following batches left it out."
                .formatted(
                    batch.src(),
                    isAwaitingReply
                        ? "a batch to " + batch.dest() + " was waiting for its acknowledgement"
                        : "that node was sending a batch to " + batch.dest());
        return Optional.of(
            omission
                .and(claim)
                .withRemedy(
                    "After a batch is sent or acknowledged, remove only the values that it held"
                        + " from the pending ones. Clearing them all loses any that arrived"
                        + " meanwhile.")
                .citing(batch.withReply()));
      }
    }
    return Optional.empty();
  }

  private boolean isUpdate(TracedMessage message) {
    boolean isAcknowledgement =
        (message.isReply() || message.type().endsWith("_ok"))
            && search.elementsOf(message).isEmpty();
    return !isAcknowledgement;
  }
}

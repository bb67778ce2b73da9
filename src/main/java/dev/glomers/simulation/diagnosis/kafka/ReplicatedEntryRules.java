package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.DeliveryRules;
import dev.glomers.simulation.diagnosis.delivery.Propagation;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Batch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import dev.glomers.simulation.diagnosis.kafka.Omissions.Omission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Follows an entry that no poll at one node returns through the messages between the nodes. That
 * node must either pass its polls on, or receive a copy of the entry.
 */
record ReplicatedEntryRules(
    RunRecord record, LogHistory history, LogStore store, Omissions omissions, ValueSearch search) {
  /** The number of earlier entries on which a rule checks how entries usually travel. */
  private static final int MAX_EARLIER_ENTRIES = 16;

  Optional<Finding> find(Omission omission) {
    ClientValue value = omission.send().value();
    if (record.storeCalls().stream().anyMatch(call -> !call.isRead() && value.isIn(call.request()))
        || !record.storeCallsDuring(omission.batch().call()).isEmpty()) {
      return Optional.empty();
    }
    if (record.consultedPeer(omission.batch().call())) {
      return findUnusedReply(omission).map(omission::explainedBy);
    }
    if (omissions.nodeHadEntry(omission)) {
      return Optional.empty();
    }
    Optional<String> holder =
        record.nodes().stream()
            .filter(node -> omissions.firstSighting(node, omission.send()).isPresent())
            .findFirst();
    return Finding.first(
        () -> findPollAtNonOwner(omission).map(omission::explainedBy),
        () -> holder.flatMap(node -> findMissingCopy(omission, node)).map(omission::explainedBy),
        () -> findFailedDelivery(omission));
  }

  /** Finds that a peer answered a forwarded poll with the entry, and the node dropped it. */
  private Optional<Finding> findUnusedReply(Omission omission) {
    ClientCall poll = omission.batch().call();
    String pair = "[%d,%d]".formatted(omission.send().offset(), omission.send().entry().message());
    return record.messagesDuring(poll).stream()
        .filter(message -> message.dest().equals(poll.node()) && record.isBetweenNodes(message))
        .filter(reply -> reply.request().filter(poll::spans).isPresent())
        .filter(reply -> reply.arrivedNanos() <= poll.endNanos())
        .filter(
            reply ->
                reply.body().descendants().stream()
                    .anyMatch(part -> part.get(omission.key()).toString().contains(pair)))
        .findFirst()
        .filter(reply -> store.hadNoRival(poll, omission.key()))
        .map(
            reply ->
                Finding.of(
                        Mistake.POLL_WRONG_RANGE,
                        "It had passed the poll on to %s, whose reply contains that entry."
                            .formatted(reply.src()))
                    .after(omission.describe())
                    .withRemedy(
                        "Check how the node decodes its peer's reply and merges it into its own. "
                            + Remedies.DECODE)
                    .citing(reply));
  }

  /** Finds a node that passes the sends of a key on to its owner, but not the polls. */
  private Optional<Finding> findPollAtNonOwner(Omission omission) {
    String node = omission.node();
    boolean neverSeesTheLog =
        history.batchesOf(omission.key()).stream()
                .filter(batch -> batch.node().equals(node))
                .allMatch(Batch::isEmpty)
            && history.logOf(omission.key()).stream()
                .limit(MAX_EARLIER_ENTRIES)
                .allMatch(send -> copiesFor(node, send).isEmpty());
    boolean forwardsSends =
        neverSeesTheLog
            && history.sends().stream()
                .anyMatch(send -> send.node().equals(node) && record.consultedPeer(send.call()));
    return forwardsSends
        ? Optional.of(
            Finding.of(
                    Mistake.NOT_REPLICATED,
                    ("%s passes sends on to another node, but answers polls from its own memory."
                            + " Nobody sends it the log of key %s.")
                        .formatted(node, omission.key()))
                .withRemedy(
                    "Pass a poll on to the owner of each key, or let the owner replicate its log."))
        : Optional.empty();
  }

  /** Returns the messages of peers that were to bring the entry of a send to a node. */
  private List<TracedMessage> copiesFor(String node, Send send) {
    return search
        .carriersOf(send.value())
        .filter(message -> message.dest().equals(node) && record.isBetweenNodes(message))
        .toList();
  }

  /** Explains an entry that another node returns, if neither node ever failed. */
  private Optional<Finding> findMissingCopy(Omission omission, String holder) {
    String node = omission.node();
    if (!record.wasAlwaysUp(node) || !record.wasAlwaysUp(holder) || !lastPollAt(node).isFinal()) {
      return Optional.empty();
    }
    List<TracedMessage> copies = copiesFor(node, omission.send());
    if (copies.isEmpty()) {
      return findSingleUpdate(omission, holder);
    }
    return copies.stream()
        .filter(copy -> copy.arrivedNanos() < omission.batch().call().startNanos())
        .filter(copy -> !copy.isReply() && !omission.isSkip())
        .filter(copy -> hasOffsetAndMessage(copy, omission.send()))
        .findFirst()
        .map(
            copy ->
                Finding.of(
                        Mistake.VALUE_NOT_RETURNED,
                        "%s received %s in the %s message of %s, but none of its polls returns it."
                            .formatted(node, omission.send(), copy.type(), copy.src()))
                    .withRemedy(
                        ("Either the handler for %s does not store the entry where poll looks, also"
                                + " if entries arrive out of order, or poll leaves it out.")
                            .formatted(copy.type()))
                    .citing(copy.withReply()));
  }

  /** Tells a copy of an entry from a message in which some offset happens to equal the message. */
  private static boolean hasOffsetAndMessage(TracedMessage copy, Send send) {
    List<Long> numbers = new ArrayList<>();
    JsonTree body = copy.body();
    body.descendants().forEach(part -> part.integer().ifPresent(numbers::add));
    body.get("msg_id").integer().ifPresent(numbers::remove);
    return numbers.remove(Long.valueOf(send.offset())) && numbers.contains(send.entry().message());
  }

  /** Finds that a node received the start of a log in one message, and never anything more. */
  private Optional<Finding> findSingleUpdate(Omission omission, String holder) {
    List<TracedMessage> earlier =
        history.logOf(omission.key()).stream()
            .limit(MAX_EARLIER_ENTRIES)
            .flatMap(send -> copiesFor(omission.node(), send).stream())
            .distinct()
            .toList();
    if (earlier.size() != 1 || earlier.get(0).isReply()) {
      return Optional.empty();
    }
    TracedMessage update = earlier.get(0);
    long updateCount =
        record.peerMessages().stream().filter(message -> message.hasType(update.type())).count();
    long keyCount = history.allSends().stream().map(Send::key).distinct().count();
    if (updateCount > keyCount * (record.nodes().size() - 1)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.VALUE_NOT_SENT,
                ("%s has %s, but never sent it to %s. It sent the first entries of that key in one"
                        + " %s message, and no later entry. The whole run has only %d such messages"
                        + " for %d keys.")
                    .formatted(
                        holder,
                        omission.send(),
                        omission.node(),
                        update.type(),
                        updateCount,
                        keyCount))
            .withRemedy(
                "Check that the code that replicates a log runs again and again, or after every"
                    + " send, and not only once when the log is created.")
            .citing(update));
  }

  private Optional<Finding> findFailedDelivery(Omission omission) {
    ClientCall lastPoll = lastPollAt(omission.node());
    return Propagation.of(omission.send().value(), lastPoll, record, search)
        .filter(propagation -> lastPoll.isFinal())
        .flatMap(propagation -> new DeliveryRules(record, search, propagation).find());
  }

  private ClientCall lastPollAt(String node) {
    return history.batches().stream()
        .filter(batch -> batch.node().equals(node))
        .reduce((earlier, later) -> later)
        .orElseThrow()
        .call();
  }
}

package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the gap in the retries of nodes that gave up on a dropped value. The rules compare that
 * loss with all other losses of the run, and look for what sets apart those that were sent again.
 */
final class ResendRules {
  /** The fewest losses that show a pattern rather than an accident. */
  private static final int MIN_LOSSES = 3;

  /** Nodes count as retrying if they repeat at least one in this many dropped deliveries. */
  private static final int MIN_RETRY_DIVISOR = 6;

  /** A message that leaves this soon after another one has arrived is a reaction to it. */
  private static final long REACTION_NANOS = 50_000_000;

  private static final String MIXED_UP_RECEIVERS =
      "The record of pending values mixes up the receivers. Keep one entry for each value and"
          + " receiver, and let an acknowledgement remove only its own sender's entry. "
          + Remedies.LOOP_VARIABLE;

  private final RunRecord record;
  private final ValueSearch search;
  private final List<Loss> losses;

  /** The last message that tried to deliver the value to be explained. */
  private final TracedMessage lastTry;

  private final ClientValue value;

  /** The messages in which the sender of the last try sent the value before the read. */
  private final List<TracedMessage> tries;

  /** The read that lacks the value. */
  private final ClientCall read;

  ResendRules(
      RunRecord record, ValueSearch search, TracedMessage lastTry, Propagation propagation) {
    this.record = record;
    this.search = search;
    this.lastTry = lastTry;
    this.value = propagation.value();
    this.read = propagation.read();
    this.tries =
        propagation.carriers().stream()
            .filter(message -> message.src().equals(lastTry.src()))
            .toList();
    this.losses = Loss.findAll(record, search);
  }

  /** Completes the finding that the value was not sent again with the gap and its remedy. */
  Finding explain(Finding gaveUp) {
    Optional<Finding> silentLink = findSilentLink(gaveUp);
    if (silentLink.isPresent()) {
      return silentLink.get();
    }
    long retried = losses.stream().filter(Loss::wasRetried).count();
    // A node without retries may send a value twice by accident, if it receives the value twice.
    if (retried < 2 || retried * MIN_RETRY_DIVISOR < losses.size()) {
      return gaveUp
          .and(
              losses.size() < MIN_LOSSES
                  ? ""
                  : "Of the %d deliveries that were dropped, the nodes repeated %s."
                      .formatted(losses.size(), retried == 0 ? "none" : "only " + retried))
          .withRemedy(
              Remedies.RETRY + " A dropped message causes no error: only a timeout reveals it.");
    }
    return Finding.first(
            () -> findForwardersDoNotRetry(gaveUp),
            () -> findNeglectedReceiver(gaveUp),
            () -> findRetriesWithoutTimer(gaveUp),
            () -> findRetryToOtherReceiver(gaveUp),
            () -> findWrongAcknowledgement(gaveUp),
            () -> findLimitedRetries(gaveUp))
        .orElseGet(
            () ->
                gaveUp
                    .and(
                        "The nodes repeated %d of the %d deliveries that were dropped."
                            .formatted(retried, losses.size()))
                    .withRemedy(
                        "The retries miss this case. Track each value for each receiver, and drop"
                            + " it only when that receiver has acknowledged it."));
  }

  /** Finds a sender that never used the link again, although clients gave it further values. */
  private Optional<Finding> findSilentLink(Finding gaveUp) {
    List<TracedMessage> updates =
        record.peerMessages().stream()
            .filter(message -> isOnLink(message) && !search.elementsOf(message).isEmpty())
            .toList();
    long laterWrites =
        record.clientCalls().stream()
            .filter(call -> call.node().equals(lastTry.src()) && call.precedes(read))
            .filter(
                call ->
                    call.request().id() > lastTry.id() && !ClientValue.writtenBy(call).isEmpty())
            .count();
    if (laterWrites < MIN_LOSSES
        || !updates.get(updates.size() - 1).equals(lastTry)
        || updates.stream().filter(TracedMessage::wasDropped).count() > 1) {
      return Optional.empty();
    }
    return Optional.of(
        gaveUp
            .and(
                "After that first loss, %s sent %s no value any more, although clients gave it %d."
                    .formatted(lastTry.src(), lastTry.dest(), laterWrites))
            .withRemedy(
                "The code that sends to this peer waits for the lost reply without a timeout, or"
                    + " ends at the first error. Give each attempt a timeout, and then try"
                    + " again."));
  }

  private Optional<Finding> findForwardersDoNotRetry(Finding gaveUp) {
    Predicate<Loss> isForwarded = loss -> !search.isOrigin(loss.message().src(), loss.value());
    if (search.isOrigin(lastTry.src(), value.value()) || !areNeverRetried(isForwarded)) {
      return Optional.empty();
    }
    return Optional.of(
        gaveUp
            .and(
                "The nodes do retry the values of their own clients, but never a value that they"
                    + " pass on for another node.")
            .withRemedy(
                "Follow a value from a peer through the code that retries. What differs from a"
                    + " client's value, such as skipping the sender, must not bypass or block the"
                    + " retries."));
  }

  private Optional<Finding> findNeglectedReceiver(Finding gaveUp) {
    String sender = lastTry.src();
    String receiver = lastTry.dest();
    Set<String> favored = new TreeSet<>();
    losses.stream()
        .filter(loss -> loss.message().src().equals(sender) && loss.wasRetried())
        .forEach(loss -> favored.add(loss.message().dest()));
    if (favored.isEmpty() || !areNeverRetried(this::isOnLink)) {
      return Optional.empty();
    }
    return Optional.of(
        gaveUp
            .and(
                "%s does retry what it sends to %s, but never what it sends to %s."
                    .formatted(sender, Phrases.nodeList(favored), receiver))
            .withRemedy(MIXED_UP_RECEIVERS));
  }

  private Optional<Finding> findRetryToOtherReceiver(Finding gaveUp) {
    if (tries.stream().filter(this::isOnLink).count() > 1) {
      return Optional.empty();
    }
    Set<String> receivers = new HashSet<>();
    return tries.stream()
        .filter(message -> !message.isReply() && message.hasArrived())
        .filter(message -> !receivers.add(message.dest()))
        .filter(message -> message.timeNanos() - lastTry.timeNanos() > REACTION_NANOS)
        .findFirst()
        .map(
            retry ->
                gaveUp
                    .and(
                        "%s did repeat the value, but only to %s, which already had it."
                            .formatted(retry.src(), retry.dest()))
                    .withRemedy(MIXED_UP_RECEIVERS)
                    .citing(retry));
  }

  private Optional<Finding> findLimitedRetries(Finding gaveUp) {
    return tries.stream().filter(this::isOnLink).count() > 1
        ? Optional.of(
            gaveUp.withRemedy(
                "A partition can outlast any limit on the number or the duration of retries, and a"
                    + " pause that keeps growing can outlast the test. Repeat a value at short"
                    + " intervals until its receiver has acknowledged it."))
        : Optional.empty();
  }

  /** Finds nodes that send only when a message has just arrived, so that a quiet node is silent. */
  private Optional<Finding> findRetriesWithoutTimer(Finding gaveUp) {
    Map<String, TreeSet<Long>> arrivalsByNode = new HashMap<>();
    for (TracedMessage message : record.messages()) {
      boolean bringsValue =
          message.isFromClient() ? !message.hasType("read") : !search.elementsOf(message).isEmpty();
      if (bringsValue && message.hasArrived()) {
        arrivalsByNode
            .computeIfAbsent(message.dest(), unused -> new TreeSet<>())
            .add(message.arrivedNanos());
      }
    }
    List<TracedMessage> retries =
        losses.stream().flatMap(loss -> loss.retry().stream()).distinct().toList();
    boolean allAreReactions =
        retries.stream()
            .allMatch(
                retry -> {
                  TreeSet<Long> arrivals =
                      arrivalsByNode.getOrDefault(retry.src(), new TreeSet<>());
                  Long arrival = arrivals.floor(retry.timeNanos());
                  return arrival != null && retry.timeNanos() - arrival < REACTION_NANOS;
                });
    boolean sentNothingSince =
        record.peerMessages().stream()
            .filter(message -> message.id() > lastTry.id() && !message.isReply())
            .filter(message -> message.id() < read.request().id())
            .noneMatch(this::isOnLink);
    boolean eachBringsNewValue =
        retries.stream().allMatch(retry -> search.elementsOf(retry).cardinality() > 1);
    if (retries.size() < MIN_LOSSES
        || !allAreReactions
        || !sentNothingSince
        || !eachBringsNewValue) {
      return Optional.empty();
    }
    return Optional.of(
        gaveUp
            .and(
                "The nodes repeat a dropped value only when they have just received another one,"
                    + " and the clients had stopped sending.")
            .withRemedy("Send the pending values from a timer too, not only from the handlers."));
  }

  /** Finds that the retries ended when an acknowledgement for something else arrived. */
  private Optional<Finding> findWrongAcknowledgement(Finding gaveUp) {
    List<Loss> retried =
        losses.stream().filter(loss -> isOnLink(loss) && loss.wasRetried()).toList();
    Optional<TracedMessage> otherValues =
        acknowledgementsAroundLastTry(
            request -> isOnLink(request) && !search.elementsOf(request).get(value.value()));
    Optional<TracedMessage> otherReceiver =
        acknowledgementsAroundLastTry(
            request -> !isOnLink(request) && search.elementsOf(request).get(value.value()));
    if (otherValues.isPresent() && !retried.isEmpty()) {
      return Optional.of(
          gaveUp
              .and(
                  "The retries ended when %s acknowledged a message that did not hold the value."
                      .formatted(lastTry.dest()))
              .withRemedy(
                  "An acknowledgement covers only the values of its own request. Remove those from"
                      + " the pending values, and keep any that were added since.")
              .citing(otherValues.get().withReply()));
    }
    return otherReceiver
        .filter(request -> retriesOnlyWhileNobodyAcknowledges())
        .map(
            request ->
                gaveUp
                    .and(
                        "%s retries a value only as long as no other receiver has acknowledged it."
                            .formatted(lastTry.src()))
                    .withRemedy(MIXED_UP_RECEIVERS)
                    .citing(request.withReply()));
  }

  /** Returns a request of the sender whose reply arrived after the last try had left. */
  private Optional<TracedMessage> acknowledgementsAroundLastTry(Predicate<TracedMessage> isWanted) {
    return record.peerMessages().stream()
        .filter(request -> request.src().equals(lastTry.src()) && isWanted.test(request))
        .filter(request -> request.timeNanos() < lastTry.timeNanos() + REACTION_NANOS)
        .filter(request -> request.replyArrivedNanos() != TracedMessage.NEVER)
        .filter(request -> request.replyArrivedNanos() > lastTry.timeNanos() - REACTION_NANOS)
        .findFirst();
  }

  /**
   * Returns whether no value was retried on the link after another receiver had acknowledged it.
   */
  private boolean retriesOnlyWhileNobodyAcknowledges() {
    Map<Integer, Long> acknowledgedNanos = new HashMap<>();
    for (TracedMessage request : record.peerMessages()) {
      if (request.src().equals(lastTry.src()) && !isOnLink(request)) {
        search.elementsOf(request).stream()
            .forEach(each -> acknowledgedNanos.merge(each, request.replyArrivedNanos(), Math::min));
      }
    }
    List<Loss> acknowledgedElsewhere =
        losses.stream()
            .filter(this::isOnLink)
            .filter(
                loss ->
                    acknowledgedNanos.getOrDefault(loss.value(), TracedMessage.NEVER)
                        < loss.retry().map(TracedMessage::timeNanos).orElse(TracedMessage.NEVER))
            .toList();
    return !acknowledgedElsewhere.isEmpty()
        && acknowledgedElsewhere.stream().noneMatch(Loss::wasRetried);
  }

  private boolean areNeverRetried(Predicate<Loss> isSelected) {
    List<Loss> selected = losses.stream().filter(isSelected).toList();
    return selected.size() >= 2 && selected.stream().noneMatch(Loss::wasRetried);
  }

  private boolean isOnLink(Loss loss) {
    return isOnLink(loss.message());
  }

  private boolean isOnLink(TracedMessage message) {
    return message.src().equals(lastTry.src()) && message.dest().equals(lastTry.dest());
  }
}

package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.Event;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Explains why a value that a client wrote to one node did not reach, or stay at, another node. */
public record DeliveryRules(RunRecord record, ValueSearch search, Propagation propagation) {
  /** A node that is killed within this time of sending may have been about to retry. */
  private static final long MAX_RETRY_DELAY_NANOS = 1_000_000_000;

  /** Returns the mistake if a kill, a dropped message or an omission kept the value away. */
  public Optional<Finding> find() {
    return Finding.first(
            this::findSilentOrigin, () -> search.isReliable() ? findLoss() : Optional.empty())
        .map(finding -> finding.citing(propagation.evidence()));
  }

  private Optional<Finding> findLoss() {
    if (propagation.readerHeldValue()) {
      return Optional.empty();
    }
    return findKill()
        .or(
            () ->
                wasReturnedElsewhere()
                    ? findDroppedMessages().or(new OmissionRules(record, search, propagation)::find)
                    : Optional.empty());
  }

  /**
   * Returns whether the value was there to be replicated. A node is right not to send a write that
   * a newer one has replaced, and cannot send a message that is missing from its own log.
   */
  private boolean wasReturnedElsewhere() {
    return !propagation.value().hasKey()
        || record.clientCalls().stream()
            .filter(call -> call.isFinal() && call.isOk() && !call.node().equals(reader()))
            .anyMatch(call -> ClientValue.returnedBy(call).contains(propagation.value()));
  }

  private Optional<Finding> findSilentOrigin() {
    String origin = propagation.origin();
    boolean wasKilled = propagation.killOf(origin).isPresent();
    List<TracedMessage> sent =
        record.serverMessages().stream().filter(message -> message.src().equals(origin)).toList();
    if (origin.equals(reader())
        || wasKilled
        || sent.stream().anyMatch(message -> message.id() > propagation.write().request().id())
        || (propagation.value().hasKey() && !wasReturnedElsewhere())) {
      return Optional.empty();
    }
    // A node may greet its peers at the start, and yet never send them what clients write.
    long firstOperationId =
        record.clientCalls().stream()
            .filter(call -> call.operation() != null)
            .findFirst()
            .orElseThrow()
            .request()
            .id();
    if (sent.stream().allMatch(message -> message.isReply() || message.id() < firstOperationId)) {
      return Optional.of(
          Finding.of(
                  Mistake.NOT_REPLICATED,
                  "%s and sent nothing to any other server, so %s never received it."
                      .formatted(propagation.describeWrite(), reader()))
              .withRemedy(
                  Remedies.REPLICATE
                      + " If your code does so, its list of peers may be empty: check how it"
                      + " decodes the topology, and that it does not read its id or its peers"
                      + " before init. Also check that the code that sends is started at all."));
    }
    TracedMessage last = sent.get(sent.size() - 1);
    return Optional.of(
        Finding.of(
                Mistake.VALUE_NOT_SENT,
                "%s, but had stopped sending to other servers at %s, so %s never received it."
                    .formatted(
                        propagation.describeWrite(), Phrases.time(last.timeNanos()), reader()))
            .withRemedy("Check that the code that sends updates runs again and cannot block.")
            .citing(last));
  }

  private Optional<Finding> findKill() {
    if (propagation.holders().stream().anyMatch(this::lackedValueBeforeItsKill)) {
      return Optional.empty();
    }
    List<String> survivors =
        propagation.holders().stream()
            .filter(holder -> propagation.killOf(holder).isEmpty())
            .toList();
    if (survivors.isEmpty()) {
      String claim =
          propagation.holders().size() == 1
              ? "%s and was killed before any other server had received it."
                  .formatted(propagation.describeWrite())
              : "%s, and then all nodes that had it (%s) were killed."
                  .formatted(propagation.describeWrite(), Phrases.nodeList(propagation.holders()));
      return Optional.of(Finding.of(Mistake.LOST_IN_KILL, claim).withRemedy(Remedies.PERSIST));
    }
    return propagation
        .killOf(reader())
        .map(
            kill ->
                Finding.of(
                        Mistake.LOST_IN_KILL,
                        ("%s had received %s before it was killed at %s. It did not receive the"
                                + " value again, although %s still had it.")
                            .formatted(
                                reader(),
                                propagation.value(),
                                Phrases.time(kill.timeNanos()),
                                Phrases.nodeList(survivors)))
                    .withRemedy(
                        "A kill empties a node's memory. Let a node that starts fetch what it"
                            + " lacks."));
  }

  /** Returns whether a killed node never showed the value, although it was asked in between. */
  private boolean lackedValueBeforeItsKill(String holder) {
    Optional<Event.Kill> kill = propagation.killOf(holder);
    if (kill.isEmpty() || propagation.value().hasKey()) {
      return false;
    }
    long receivedNanos =
        propagation.carriers().stream()
            .filter(message -> message.dest().equals(holder))
            .mapToLong(TracedMessage::arrivedNanos)
            .min()
            .orElse(propagation.write().endNanos());
    return record.successfulCalls("read").stream()
        .filter(read -> read.node().equals(holder))
        .filter(
            read -> read.startNanos() > receivedNanos && read.endNanos() < kill.get().timeNanos())
        .reduce((earlier, later) -> later)
        .filter(read -> read.startNanos() - receivedNanos > MAX_RETRY_DELAY_NANOS)
        .filter(read -> !ClientValue.returnedBy(read).contains(propagation.value()))
        .isPresent();
  }

  private Optional<Finding> findDroppedMessages() {
    List<TracedMessage> dropped = propagation.droppedCarriers();
    if (dropped.isEmpty()
        || propagation.wasSentToReader()
        || propagation.holders().contains(reader())) {
      return Optional.empty();
    }
    TracedMessage last = dropped.get(dropped.size() - 1);
    List<String> receivers = dropped.stream().map(TracedMessage::dest).distinct().toList();
    if (!receivers.contains(reader()) && receivers.stream().noneMatch(this::canReachReader)) {
      return Optional.empty();
    }
    long attempts =
        dropped.stream()
            .filter(
                message -> message.src().equals(last.src()) && message.dest().equals(last.dest()))
            .count();
    String loss =
        "%s, but %s had not received it by its last read: %s dropped the %s that carried it to %s"
            .formatted(
                propagation.describeWrite(),
                reader(),
                last.droppedBy(),
                dropped.size() == 1 ? "only message" : dropped.size() + " messages",
                Phrases.nodeList(receivers)
                    + (receivers.contains(reader()) ? "" : " on the way to " + reader()));
    Optional<Event.Kill> kill =
        record.firstKill(last.src(), last.timeNanos(), propagation.read().startNanos());
    if (kill.isPresent()
        && (attempts > 1 || kill.get().timeNanos() - last.timeNanos() < MAX_RETRY_DELAY_NANOS)) {
      return Optional.of(
          Finding.of(
                  Mistake.LOST_IN_KILL,
                  "%s, and %s was killed before it sent the value again."
                      .formatted(loss, last.src()))
              .withRemedy(
                  "A kill also empties a node's list of messages to retry. Let the nodes compare"
                      + " their states from time to time, so that any holder can fill a gap.")
              .citing(kill.get()));
    }
    String retries =
        attempts == 1
            ? "nobody had sent it again"
            : "%s had stopped after %d tries, at %s"
                .formatted(last.src(), attempts, Phrases.time(last.timeNanos()));
    Finding finding = Finding.of(Mistake.NO_RETRY, "%s, and %s.".formatted(loss, retries));
    return Optional.of(
        propagation.value().hasKey()
            ? finding.withRemedy(Remedies.RETRY)
            : new ResendRules(record, search, last, propagation).explain(finding));
  }

  /**
   * Returns whether a chain of links, on each of which some message was sent, leads to the reader.
   */
  private boolean canReachReader(String server) {
    Set<String> reached = new HashSet<>(List.of(server));
    int size = 0;
    while (size < reached.size()) {
      size = reached.size();
      record.serverMessages().stream()
          .filter(message -> reached.contains(message.src()))
          .forEach(message -> reached.add(message.dest()));
    }
    return reached.contains(reader());
  }

  /** Says how far the value got. This is the description if no rule finds a mistake. */
  public Finding describe() {
    String progress;
    if (!search.isReliable()) {
      progress = "Some values travel in a form that the diagnosis cannot follow.";
    } else if (propagation.deliveryToReader().isPresent()) {
      progress =
          "It reached %s at %s."
              .formatted(
                  reader(), Phrases.time(propagation.deliveryToReader().get().arrivedNanos()));
    } else {
      progress = "Only %s had it.".formatted(Phrases.nodeList(propagation.holders()));
    }
    return Finding.of(
            Mistake.UNPROVEN,
            "%s, but a %s at %s lacks it."
                .formatted(propagation.describeWrite(), propagation.read().type(), reader()))
        .and(progress)
        .citing(propagation.evidence());
  }

  private String reader() {
    return propagation.reader();
  }
}

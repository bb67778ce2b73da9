package dev.glomers.simulation.diagnosis;

import java.util.List;
import java.util.Optional;

/** Explains why a read lacks a value, from the way in which that value spread between the nodes. */
record MissingValueRules(Propagation propagation) {
  static final String PERSIST_REMEDY =
      "A kill empties a node's memory: put what a client wrote into a store or a file before you"
          + " acknowledge it, and read it back at the start.";

  static final String REPLICATE_REMEDY =
      "Each node has its own memory: pass on to the other nodes what clients write to it.";

  private static final String RETRY_REMEDY =
      "A message may be lost: keep each value until its receiver has acknowledged it, and send it"
          + " again until then.";

  /** Returns the cause if a kill, a dropped message or a complete lack of messages explains it. */
  Optional<Cause> findLoss() {
    return findKill().or(this::findDroppedMessages).or(this::findSilentOrigin);
  }

  private Optional<Cause> findKill() {
    List<String> survivors =
        propagation.holders().stream()
            .filter(holder -> propagation.killNanos(holder).isEmpty())
            .toList();
    if (survivors.isEmpty()) {
      return Optional.of(allHoldersKilled());
    }
    return propagation.killNanos(reader()).map(killNanos -> readerKilled(killNanos, survivors));
  }

  private Cause allHoldersKilled() {
    if (propagation.holders().size() == 1) {
      long killNanos = propagation.killNanos(propagation.origin()).orElseThrow();
      return cause(
          "%s and was killed at %s, before another node was seen to receive it."
              .formatted(theWrite(), Phrases.time(killNanos)),
          PERSIST_REMEDY);
    }
    return cause(
        "%s, and then all nodes that had it (%s) were killed."
            .formatted(theWrite(), Phrases.nodeList(propagation.holders())),
        PERSIST_REMEDY);
  }

  private Cause readerKilled(long killNanos, List<String> survivors) {
    return cause(
        ("%s had %s until it was killed at %s. It did not receive the value again, although %s"
                + " still had it.")
            .formatted(reader(), theValue(), Phrases.time(killNanos), Phrases.nodeList(survivors)),
        "A kill empties a node's memory: let a node that starts fetch what it lacks.");
  }

  private Optional<Cause> findDroppedMessages() {
    List<TracedMessage> dropped = propagation.droppedCarriers();
    boolean reachedReader =
        propagation.holders().contains(reader()) || propagation.deliveryToReader().isPresent();
    if (reachedReader || dropped.isEmpty()) {
      return Optional.empty();
    }
    TracedMessage last = dropped.get(dropped.size() - 1);
    long attempts =
        dropped.stream()
            .filter(message -> message.src().equals(last.src()))
            .filter(message -> message.dest().equals(last.dest()))
            .count();
    String messages = dropped.size() == 1 ? "only message" : dropped.size() + " messages";
    List<String> receivers = dropped.stream().map(TracedMessage::dest).distinct().toList();
    String retries =
        attempts == 1
            ? "nobody sent it again"
            : "%s stopped after %d tries, at %s"
                .formatted(last.src(), attempts, Phrases.time(last.sentNanos()));
    String observation =
        "%s, but %s never received it: %s dropped the %s that carried it to %s, and %s."
            .formatted(
                theWrite(),
                reader(),
                last.droppedBy(),
                messages,
                Phrases.nodeList(receivers),
                retries);
    return Optional.of(cause(observation, RETRY_REMEDY));
  }

  private Optional<Cause> findSilentOrigin() {
    if (propagation.origin().equals(reader()) || propagation.messagesFromOrigin() > 0) {
      return Optional.empty();
    }
    String observation =
        "%s and sent nothing to any other node, so %s never received it."
            .formatted(theWrite(), reader());
    return Optional.of(cause(observation, REPLICATE_REMEDY));
  }

  /** Says how far the value got. This is the fallback when {@link #findLoss} finds nothing. */
  Cause describeProgress() {
    Optional<TracedMessage> delivery = propagation.deliveryToReader();
    if (delivery.isPresent() && delivery.get().wasRefused()) {
      return refusedByReader(delivery.get());
    }
    if (propagation.holders().contains(reader())) {
      return notStoredByReader(delivery);
    }
    boolean sentToReader =
        propagation.carriers().stream()
            .anyMatch(message -> message.dest().equals(reader()) && !message.wasDropped());
    if (sentToReader) {
      return cause(
          "%s, but it was sent to %s too late for the read.".formatted(theWrite(), reader()),
          "Do the nodes wait too long before they send, or send more than they can read?");
    }
    if (propagation.carriers().isEmpty()) {
      String messages = Phrases.count(propagation.messagesFromOrigin(), "message");
      return cause(
          "%s, but %s lacks it. The value does not appear in the %s that %s sent afterwards."
              .formatted(theWrite(), reader(), messages, propagation.origin()),
          "Is the value left out of those messages, or taken off a queue before it is sent?");
    }
    return cause(
        "%s, but nobody sent it to %s: only %s had it."
            .formatted(theWrite(), reader(), Phrases.nodeList(propagation.holders())),
        "Does a node store and pass on what it receives from other nodes, and do the neighbors"
            + " connect all nodes?");
  }

  private Cause refusedByReader(TracedMessage delivery) {
    String error = Phrases.abbreviate(delivery.reply().orElseThrow().field("text"));
    return cause(
        "%s received %s from %s, but replied with an error: %s."
            .formatted(reader(), theValue(), delivery.src(), error),
        "Look at the handler of " + delivery.type() + ".");
  }

  /** Describes a reader that had the value. Without a delivery, the reader is also the origin. */
  private Cause notStoredByReader(Optional<TracedMessage> delivery) {
    String sender = delivery.map(TracedMessage::src).orElse("a client");
    String type =
        delivery.map(TracedMessage::type).orElse(propagation.clue().originOperation().name());
    return cause(
        "%s received %s from %s, but its read at %s lacks the value."
            .formatted(reader(), theValue(), sender, Phrases.time(propagation.readNanos())),
        ("Does the handler of %s store the value? Can anything replace what is stored, such as a"
                + " peer's older state, or a second handler that runs without a lock?")
            .formatted(type));
  }

  private String reader() {
    return propagation.reader();
  }

  /** Returns a phrase such as "value 9". */
  private String theValue() {
    return propagation.clue().describeValue();
  }

  /** Returns a clause such as "n0 acknowledged value 9". */
  private String theWrite() {
    String verb = propagation.clue().originOperation().isOk() ? " acknowledged " : " was given ";
    return propagation.origin() + verb + theValue();
  }

  private Cause cause(String observation, String remedy) {
    return new Cause(propagation.clue().kind(), observation, remedy, propagation.timeline());
  }
}

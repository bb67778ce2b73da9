package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Event;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.TrafficRules;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.diagnosis.linkv.RaftRules;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Explains why a client's request received no reply in time. */
record MissingReplyRules(RunRecord record, ClientCall call) {
  /** The fewest unanswered requests that show a pattern rather than an accident. */
  private static final int MIN_UNANSWERED = 3;

  /** How long after a request a node's exception can still be caused by that request. */
  private static final long MAX_ERROR_DELAY_NANOS = 1_000_000_000;

  Finding explain() {
    return Finding.first(
            this::findMisaddressedReply,
            this::findLoggedError,
            () -> RaftRules.explainFailedCall(call, record),
            () -> new RetryRules(record, call).find().map(found -> found.after(noReply())),
            () -> new RpcRules(record, call).find().map(found -> found.after(noReply())),
            () -> new BlockedThreadRules(record, call.node()).findBlockedHandlers(),
            this::findHandlerWithoutReply,
            this::findStuckNode,
            this::findUnansweredType)
        .orElseGet(this::describe);
  }

  private Optional<Finding> findMisaddressedReply() {
    return call.request().reply().isPresent()
        ? Optional.empty()
        : new ReplyAddressRule(record).check(call.request());
  }

  /**
   * Finds an exception on the node's stderr that coincides with the missing reply. A node that logs
   * more exceptions than it leaves requests unanswered can evidently survive them.
   */
  private Optional<Finding> findLoggedError() {
    List<Event.LoggedError> errors =
        record.transcript().errors().stream()
            .filter(error -> error.node().equals(call.node()))
            .toList();
    long unanswered =
        record.messages().stream()
            .filter(message -> message.dest().equals(call.node()) && message.hasArrived())
            .filter(message -> message.msgId() != null && message.inReplyTo() == null)
            .filter(message -> message.reply().isEmpty())
            .count();
    long lastReplyNanos = lastReplyNanos();
    return errors.stream()
        .filter(error -> call.request().reply().isEmpty() && errors.size() <= unanswered)
        .filter(error -> error.timeNanos() >= Math.min(lastReplyNanos, call.startNanos()))
        .filter(error -> error.timeNanos() - call.startNanos() <= MAX_ERROR_DELAY_NANOS)
        .min(Comparator.comparingLong(error -> Math.abs(error.timeNanos() - call.startNanos())))
        .map(error -> uncaughtException(noReply(), error).citing(call.request()));
  }

  /** Returns the finding that an exception, which the node survived, explains a missing reply. */
  static Finding uncaughtException(String symptom, Event.LoggedError error) {
    return Finding.of(
            Mistake.UNCAUGHT_EXCEPTION,
            "%s It kept running, but reported this error on its stderr: %s"
                .formatted(symptom, error.headline()))
        .withRemedy("Fix the line that the stack trace names.")
        .citing(error);
  }

  /** Finds that the request's handler has returned, so that nothing is blocked. */
  private Optional<Finding> findHandlerWithoutReply() {
    if (call.request().reply().isPresent()
        || !record.wasAlwaysUp(call.node())
        || !new NodeThreads(record, call.node()).allHandlersReturned()) {
      return Optional.empty();
    }
    List<ClientCall> sameType =
        callsAtNode().stream().filter(other -> other.hasType(call.type())).toList();
    long answered = sameType.stream().filter(ClientCall::wasAnswered).count();
    Finding returned =
        Finding.of(Mistake.NEVER_REPLIES, noReply())
            .and(
                ("The handler returned without replying: no handler was running at the end. The"
                        + " node replied to %d of %d such requests.")
                    .formatted(answered, sameType.size()))
            .withRemedy(
                "Returning nil sends nothing, and neither does a Reply whose error is ignored."
                    + " Every path through the handler must reply, or leave that to a callback or a"
                    + " queue that is sure to run.")
            .citing(call.request());
    return new BlockedThreadRules(record, call.node())
        .addStalledThreads(returned)
        .or(() -> Optional.of(returned));
  }

  /** Finds a node that replied to no client from this call on, although it kept running. */
  private Optional<Finding> findStuckNode() {
    List<ClientCall> later = callsAtNodeSince(call);
    boolean isOnlyType = later.stream().allMatch(other -> other.hasType(call.type()));
    boolean repliedBefore =
        callsAtNode().stream().anyMatch(other -> other.operation() != null && other.wasAnswered());
    if (later.stream().filter(ClientCall::timedOut).count() < 2
        || later.stream().anyMatch(other -> other.request().reply().isPresent())
        || (isOnlyType && !repliedBefore)
        || !record.wasAlwaysUp(call.node())
        || !new RpcRules(record, call).wasIdle(later)) {
      return Optional.empty();
    }
    if (record.peerMessages().stream()
        .anyMatch(
            message ->
                message.src().equals(call.node()) && message.timeNanos() > call.deadlineNanos())) {
      return Optional.of(ignoresClients(later.size()));
    }
    Optional<TracedMessage> lastSent =
        record.messages().stream()
            .filter(message -> message.src().equals(call.node()))
            .filter(message -> message.isReply() || message.isRpc())
            .filter(message -> message.timeNanos() <= call.deadlineNanos())
            .reduce((earlier, latest) -> latest);
    Finding stuck =
        Finding.of(
                Mistake.STUCK,
                ("%s is stuck: it replied to none of the %d requests that clients sent"
                        + " it from %s on.")
                    .formatted(call.node(), later.size(), Phrases.time(call.startNanos())))
            .citing(call.request())
            .citing(
                lastSent.map(sent -> sent.request().orElse(sent).withReply()).orElse(List.of()));
    boolean waitedInVain =
        lastSent
                .filter(sent -> sent.isRpc() && call.spans(sent) && sent.reply().isPresent())
                .isPresent()
            && record.messagesDuring(call).stream()
                .noneMatch(message -> message.src().equals(call.node()) && message.isReply());
    if (lastSent.isPresent() && waitedInVain) {
      return Optional.of(
          stuck
              .and(
                  "It had sent %s to %s, and did not react to the reply."
                      .formatted(lastSent.get().type(), lastSent.get().dest()))
              .withRemedy(
                  "While a handler waits for a reply, another thread must read stdin, and must not"
                      + " need a lock that the handler holds."));
    }
    return Optional.of(
        stuck
            .and("The first of them was " + call.type() + ".")
            .withRemedy(
                "Look for a deadlock in that handler or in the last one that ran: a lock that is"
                    + " taken twice or not released on some path, a channel that nobody reads, or"
                    + " an endless loop."));
  }

  private Finding ignoresClients(int unanswered) {
    String claim =
        ("%s replied to none of the %d requests that clients sent it from %s on, although it went"
                + " on sending messages to its peers.")
            .formatted(call.node(), unanswered, Phrases.time(call.startNanos()));
    return Finding.of(Mistake.NEVER_REPLIES, claim)
        .withRemedy(
            "Follow a client's request through its handler. It may block on a lock that is never"
                + " released, or be queued or passed on to a node that never answers it.")
        .citing(call.request());
  }

  /** Finds a type of request that the node leaves unanswered while it replies to other types. */
  private Optional<Finding> findUnansweredType() {
    String type = call.type();
    List<ClientCall> sameType =
        callsAtNodeSince(call).stream().filter(other -> other.hasType(type)).toList();
    long replies = sameType.stream().filter(other -> other.request().reply().isPresent()).count();
    // A few blocked handlers may be released by a timeout, long after their clients gave up.
    if (sameType.stream().anyMatch(ClientCall::wasAnswered)
        || 2 * replies > sameType.size()
        || !record.wasAlwaysUp(call.node())
        || !new RpcRules(record, call).wasIdle(sameType)) {
      return Optional.empty();
    }
    long answered =
        callsAtNode().stream().filter(other -> other.hasType(type) && other.wasAnswered()).count();
    if (answered == 0) {
      return Optional.of(
          Finding.of(
                  Mistake.NEVER_REPLIES,
                  "%s never replied to %s%s. Clients sent it %s."
                      .formatted(
                          call.node(),
                          type,
                          replies > 0 ? " in time" : "",
                          Phrases.count(sameType.size(), "such request")))
              .and(
                  passedValueOn()
                      ? "The handler does run, because the node passed the value on."
                      : "")
              .withRemedy(
                  ("The node needs a handler for %s that cannot block or fail, and"
                          + " replies with %s_ok.")
                      .formatted(type, type))
              .citing(call.request()));
    }
    if (sameType.size() < MIN_UNANSWERED) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.STUCK,
                "%s replied to %s, and from %s on to none of the other %d."
                    .formatted(
                        call.node(),
                        Phrases.count(answered, type + " request"),
                        Phrases.time(call.startNanos()),
                        sameType.size()))
            .withRemedy(
                "Look for a lock that this handler needs and that is not released on some path, or"
                    + " a channel or queue that has filled up.")
            .citing(call.request()));
  }

  private boolean passedValueOn() {
    return ClientValue.writtenBy(call).stream()
        .flatMap(new ValueSearch(record)::carriersOf)
        .anyMatch(message -> message.src().equals(call.node()));
  }

  /** States how the node dealt with requests like this one. */
  private Finding describe() {
    List<ClientCall> sameType =
        callsAtNode().stream().filter(other -> other.hasType(call.type())).toList();
    long answered = sameType.stream().filter(ClientCall::wasAnswered).count();
    List<TracedMessage> sent =
        record.messagesDuring(call).stream()
            .filter(message -> message.src().equals(call.node()) && message.isBetweenServers())
            .toList();
    return Finding.of(Mistake.UNPROVEN, noReply())
        .and("It replied in time to %d of %d such requests.".formatted(answered, sameType.size()))
        .and(
            "While the client waited, it sent %s to other servers."
                .formatted(Phrases.count(sent.size(), "message")))
        .citing(call.messages())
        .withDetails(TrafficRules.countByType(sent));
  }

  /** Returns when the node last replied to a request of this type. */
  private long lastReplyNanos() {
    return callsAtNode().stream()
        .filter(other -> other.hasType(call.type()) && other.wasAnswered())
        .mapToLong(ClientCall::endNanos)
        .max()
        .orElse(0);
  }

  private List<ClientCall> callsAtNode() {
    return record.clientCalls().stream().filter(other -> other.node().equals(call.node())).toList();
  }

  private List<ClientCall> callsAtNodeSince(ClientCall first) {
    List<ClientCall> calls = callsAtNode();
    return calls.subList(calls.indexOf(first), calls.size());
  }

  private String noReply() {
    return call.request().reply().isPresent()
        ? "%s replied to %s only after %d ms, when the client had timed out."
            .formatted(call.node(), call.type(), (call.endNanos() - call.startNanos()) / 1_000_000)
        : "%s did not reply to %s%s."
            .formatted(call.node(), call.type(), record.wasAlwaysUp(call.node()) ? "" : " in time");
  }
}

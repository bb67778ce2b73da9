package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Explains why a client's request received an error, or no reply in time. */
record ReplyRules(String anomalyKind, Transcript transcript) {
  /** This many round trips during one client request suggest that the node is in a loop. */
  private static final int MIN_ROUND_TRIPS_OF_A_LOOP = 50;

  /** Explains the first request, such as {@code init} or {@code topology}, that failed. */
  Optional<Cause> explainFailedSetUp() {
    return explainFirstFailure(request -> true, TracedMessage.NEVER);
  }

  /** Explains the first failed request that a client sent on behalf of an operation. */
  Optional<Cause> explainFailedOperation(Operation operation) {
    long endNanos = operation.hasEnded() ? operation.completedAtNanos() : TracedMessage.NEVER;
    Predicate<TracedMessage> belongsToOperation =
        request ->
            request.dest().equals(operation.node())
                && request.sentNanos() >= operation.invokedAtNanos()
                && request.sentNanos() <= endNanos;
    return explainFirstFailure(belongsToOperation, endNanos);
  }

  private Optional<Cause> explainFirstFailure(
      Predicate<TracedMessage> isCandidate, long deadlineNanos) {
    return transcript
        .messages()
        .filter(request -> request.isFromClient() && request.hasArrived())
        .filter(isCandidate)
        .filter(request -> !hasReplyBy(request, deadlineNanos) || request.wasRefused())
        .findFirst()
        .flatMap(request -> explain(request, deadlineNanos));
  }

  private static boolean hasReplyBy(TracedMessage request, long deadlineNanos) {
    return request.reply().filter(reply -> reply.sentNanos() <= deadlineNanos).isPresent();
  }

  private Optional<Cause> explain(TracedMessage request, long deadlineNanos) {
    if (hasReplyBy(request, deadlineNanos)) {
      return Optional.of(explainError(request, request.reply().orElseThrow()));
    }
    List<TracedMessage> meanwhile =
        transcript
            .messagesAfter(request)
            .filter(message -> message.sentNanos() < deadlineNanos)
            .toList();
    Optional<Cause> misaddressed = findMisaddressedReply(request, meanwhile);
    // For a missing reply to init, the anomaly itself says more: it quotes stdout and stderr.
    if (misaddressed.isPresent() || request.hasType("init")) {
      return misaddressed;
    }
    return Optional.of(explainMissingReply(request, meanwhile));
  }

  private Cause explainError(TracedMessage request, TracedMessage error) {
    String code = error.field("code");
    String text = error.field("text");
    String remedy =
        switch (code) {
          case "10" -> "Give the node a handler for " + request.type() + ".";
          case "20" -> "A store returns that error until a key is written: take that as empty.";
          case "22" -> "A cas fails whenever another was quicker: read again and repeat it.";
          default -> "Look where the handler of " + request.type() + " returns that error.";
        };
    String quotedText = text.isEmpty() ? "" : ": " + Phrases.abbreviate(text);
    String observation =
        "%s replied to %s with error %s%s."
            .formatted(request.dest(), request.type(), code, quotedText);
    return new Cause(anomalyKind, observation, remedy, request, error);
  }

  /** Finds a reply with a wrong {@code in_reply_to}, or with the request's src and dest. */
  private Optional<Cause> findMisaddressedReply(
      TracedMessage request, List<TracedMessage> meanwhile) {
    String replied = request.dest() + " replied to " + request.type();
    for (TracedMessage message : meanwhile) {
      if (message.dest().equals(request.src())) {
        String inReplyTo = message.field("in_reply_to");
        String observation =
            "%s %s, but the request had msg_id %s, so the client went on waiting."
                .formatted(
                    replied,
                    inReplyTo.isEmpty() ? "without in_reply_to" : "with in_reply_to " + inReplyTo,
                    request.field("msg_id"));
        String remedy =
            "Copy the request's msg_id, a number, into in_reply_to in the reply's body.";
        return Optional.of(new Cause(anomalyKind, observation, remedy, request, message));
      }
      if (message.src().equals(request.src()) && message.hasType(request.type() + "_ok")) {
        String observation =
            replied + " with the request's own src and dest, so it wrote to itself.";
        String remedy = "Swap src and dest in a reply.";
        return Optional.of(new Cause(anomalyKind, observation, remedy, request, message));
      }
    }
    return Optional.empty();
  }

  /** Decides whether the node was retrying in vain, was busy, was waiting, or did nothing. */
  private Cause explainMissingReply(TracedMessage request, List<TracedMessage> meanwhile) {
    String node = request.dest();
    List<TracedMessage> sent =
        meanwhile.stream().filter(message -> message.src().equals(node)).toList();
    List<TracedMessage> refused = sent.stream().filter(TracedMessage::wasRefused).toList();
    if (refused.size() >= MIN_ROUND_TRIPS_OF_A_LOOP) {
      return retryingInVain(request, refused);
    }
    if (wasBusy(node, meanwhile)) {
      return new Cause(
          anomalyKind,
          "%s. Meanwhile it sent %s."
              .formatted(noReplyTo(request), Phrases.count(sent.size(), "other message")),
          "Do the nodes send more than this machine can handle? Or does the handler loop, wait too"
              + " long, or end without a reply?",
          request);
    }
    return sent.stream()
        .filter(ReplyRules::isUnansweredRpc)
        .findFirst()
        .map(rpc -> waitingForRpc(request, rpc))
        .orElseGet(() -> noSignOfWork(request));
  }

  private Cause retryingInVain(TracedMessage request, List<TracedMessage> refused) {
    TracedMessage last = refused.get(refused.size() - 1);
    return new Cause(
        anomalyKind,
        "%s. Meanwhile %s refused %d of its requests."
            .formatted(noReplyTo(request), last.dest(), refused.size()),
        "Does the node repeat a request that cannot succeed? A cas needs a new read each time, and"
            + " a new key needs create_if_not_exists.",
        request,
        last,
        last.reply().orElseThrow());
  }

  /**
   * Returns whether the node was slow rather than blocked: none of its messages was dropped, and it
   * kept receiving replies or did reply to the client in the end.
   */
  private boolean wasBusy(String node, List<TracedMessage> meanwhile) {
    long repliesReceived =
        meanwhile.stream()
            .filter(message -> message.dest().equals(node) && message.isReply())
            .count();
    boolean nothingDropped =
        meanwhile.stream()
            .filter(message -> message.src().equals(node) || message.dest().equals(node))
            .noneMatch(TracedMessage::wasDropped);
    boolean repliedLate = anomalyKind.equals("late-answer");
    return nothingDropped && (repliesReceived >= MIN_ROUND_TRIPS_OF_A_LOOP || repliedLate);
  }

  /** Returns whether a message is a request to another server whose reply never came back. */
  private static boolean isUnansweredRpc(TracedMessage message) {
    boolean expectsReply = message.msgId() != null || message.isToStore();
    boolean replyIsMissing = message.reply().map(TracedMessage::wasDropped).orElse(true);
    return message.isBetweenServers() && !message.isReply() && expectsReply && replyIsMissing;
  }

  private Cause waitingForRpc(TracedMessage request, TracedMessage rpc) {
    String waiting =
        "%s. It had sent %s to %s".formatted(noReplyTo(request), rpc.type(), rpc.dest());
    TracedMessage lastLeg = rpc.reply().orElse(rpc);
    if (lastLeg.wasDropped()) {
      String lost = rpc.reply().isPresent() ? "the reply" : "that request";
      return new Cause(
          anomalyKind,
          "%s, and %s dropped %s.".formatted(waiting, lastLeg.droppedBy(), lost),
          "Does the handler wait for that reply? Wait with a timeout, or reply to the client first"
              + " and send in the background.",
          request,
          lastLeg);
    }
    String remedy =
        rpc.isToStore()
            ? "A store knows only read, write and cas, each with a msg_id."
            : ("Does the handler of %s reply? Or do the nodes wait for each other, each holding a"
                    + " lock or its only thread?")
                .formatted(rpc.type());
    return new Cause(anomalyKind, waiting + ", which never replied.", remedy, request, rpc);
  }

  /** Decides whether the whole node is stuck, a handler is missing, or a handler is unreliable. */
  private Cause noSignOfWork(TracedMessage request) {
    String node = request.dest();
    boolean neverRepliedAgain =
        transcript
            .messagesAfter(request)
            .noneMatch(message -> message.src().equals(node) && message.isToClient());
    // A failed set-up ends the run, so the node has no chance to reply to anything else.
    if (neverRepliedAgain && !anomalyKind.equals("no-set-up")) {
      TracedMessage lastSent =
          transcript
              .messages()
              .filter(message -> message.src().equals(node))
              .reduce(request, (earlier, later) -> later);
      return new Cause(
          anomalyKind,
          noReplyTo(request) + ", nor to any client after that.",
          "Is the node stuck? Look for a lock that is not released, or a handler that waits for a"
              + " reply while nothing reads stdin.",
          request,
          lastSent);
    }

    String type = request.type();
    List<TracedMessage> requestsOfType =
        transcript
            .messages()
            .filter(message -> message.isFromClient() && message.dest().equals(node))
            .filter(message -> message.hasType(type))
            .toList();
    long replies = requestsOfType.stream().filter(message -> message.reply().isPresent()).count();
    if (replies == 0) {
      return new Cause(
          anomalyKind,
          node + " never replied to " + type + ".",
          "The node needs a handler for " + type + " that replies with " + type + "_ok.",
          request);
    }
    return new Cause(
        anomalyKind,
        "%s; it replied to %d of %d such requests."
            .formatted(noReplyTo(request), replies, requestsOfType.size()),
        "Does every path through the handler reply with " + type + "_ok, and soon?",
        request);
  }

  private static String noReplyTo(TracedMessage request) {
    return request.dest() + " did not reply to " + request.type() + " in time";
  }
}

package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds a reply that was sent but could not be matched with its request. */
record ReplyAddressRule(RunRecord record) {
  /** Checks a request, of a client or of a node, that arrived and has no reply. */
  Optional<Finding> check(TracedMessage request) {
    List<TracedMessage> messages = record.messages();
    for (TracedMessage message : messages.subList((int) request.id() + 1, messages.size())) {
      if (message.isReply() || !message.hasType(request.type() + "_ok")) {
        continue;
      }
      Optional<Finding> finding = checkStrayReply(request, message);
      if (finding.isPresent()) {
        return finding.map(found -> found.citing(request, message));
      }
    }
    return Optional.empty();
  }

  /** Decides whether a message of the right type that answers no request was meant for this one. */
  private Optional<Finding> checkStrayReply(TracedMessage request, TracedMessage stray) {
    String replied = "%s replied to %s".formatted(request.dest(), request.type());
    boolean hasRightId = Objects.equals(stray.inReplyTo(), request.msgId());
    boolean isFromReceiver = stray.src().equals(request.dest());
    if (stray.dest().equals(request.src())
        && (isFromReceiver || request.isFromClient())
        && !repeatsAnEarlierReply(stray)) {
      JsonTree id = stray.body().get("in_reply_to");
      String claim =
          "%s replied to %s %s, but the request had msg_id %d, so %s did not recognize the reply."
              .formatted(
                  stray.src(),
                  request.type(),
                  id.isMissing() ? "without in_reply_to" : "with in_reply_to " + id,
                  request.msgId(),
                  request.isFromClient() ? "the client" : request.src());
      return misaddressed(
          claim, "Copy the request's msg_id, a number, into in_reply_to in the reply's body.");
    }
    if (hasRightId && stray.src().equals(request.src()) && stray.dest().equals(request.dest())) {
      return misaddressed(
          replied + " with the request's own src and dest, so it wrote to itself.",
          "Swap src and dest in a reply.");
    }
    if (hasRightId && isFromReceiver && request.isFromClient() && neverRepliesTo(request)) {
      return misaddressed(
          "%s, but sent the reply to %s instead of %s."
              .formatted(replied, stray.dest(), request.src()),
          "The dest of a reply is the src of its request.");
    }
    return Optional.empty();
  }

  /** Returns whether a message is a second reply to a request that has its reply already. */
  private boolean repeatsAnEarlierReply(TracedMessage stray) {
    return stray.inReplyTo() != null
        && record.messages().stream()
            .limit(stray.id())
            .filter(message -> message.isReply() && message.dest().equals(stray.dest()))
            .anyMatch(message -> Objects.equals(message.inReplyTo(), stray.inReplyTo()));
  }

  private boolean neverRepliesTo(TracedMessage request) {
    return record.clientCalls(request.type()).stream().noneMatch(ClientCall::wasAnswered);
  }

  private static Optional<Finding> misaddressed(String claim, String remedy) {
    return Optional.of(Finding.of(Mistake.MISADDRESSED_REPLY, claim).withRemedy(remedy));
  }
}

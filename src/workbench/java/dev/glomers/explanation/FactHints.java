package dev.glomers.explanation;

import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.workload.Gravity;

/**
 * The hints that follow from facts. A fact is true, but it need not be the reason for the anomaly:
 * correct nodes also lose messages and receive retries. Each hint is about one mistake, and appears
 * only if that mistake can cause the anomaly, and if the fact's messages show what the hint
 * presumes.
 */
final class FactHints {
  private static final String RETRY =
      "A message can be lost at any time. Use a timeout, and retry until the receiver"
          + " acknowledges. Keep the pauses between retries short.";

  private final Focus focus;

  /** Whether data is still missing after the nodes have had time to converge. */
  private final boolean isLoss;

  /** Whether two calls got the same result, which had to be unique. */
  private final boolean isCollision;

  /** Whether the anomaly is a loss, or a reply that lacks a value that it had to have at once. */
  private final boolean lacksValue;

  /** Whether the anomaly is only that a call got an error, a late reply or no reply. */
  private final boolean isFailedCall;

  FactHints(Focus focus, ValuePath path) {
    this.focus = focus;
    isLoss = focus.gravity() == Gravity.MISSING_DATA;
    isCollision = !focus.collidingCalls().isEmpty();
    boolean namesValue = focus.evidence().subjectValue().isPresent() && path.target().isPresent();
    lacksValue = isLoss || (namesValue && !isCollision);
    boolean hasFailed = focus.failingCall().filter(Call::hasFailed).isPresent();
    isFailedCall = (hasFailed || focus.isReplyMissing()) && !lacksValue && !isCollision;
  }

  /** Returns the hint of a fact, or an empty text if the fact does not bear on the anomaly. */
  String hintFor(Fact fact) {
    return switch (fact.kind()) {
      case LOGGED_ERROR ->
          when(
              isFailedCall || isLoss,
              "If nothing catches this error, it ends its handler or loop, so fix it first.");
      case MISADDRESSED_REPLY ->
          when(
              focus.isReplyMissing(),
              "A reply goes to the request's src, and has the request's msg_id as its in_reply_to.");
      case HUGE_NUMBER ->
          when(
              isCollision && focus.run().hasGoSource(),
              "The Reply of Maelstrom's Go library rounds such numbers. Send a string that also"
                  + " names the node.");
      case FLOOD ->
          when(
              isFailedCall || isLoss || !focus.gravity().isAboutData(),
              "Look for a message that is forwarded or retried without end, or sent too often.");
      case KILLED -> "A kill erases a node's memory. Store data durably before you reply.";
      case RECEIVER_KILLED ->
          "A killed node loses its memory, and misses messages. After its restart, it must"
              + " catch up from its peers.";
      case NO_COMMUNICATION ->
          isCollision
              ? "Each node chose this value alone. The nodes must either coordinate, or choose"
                  + " from sets of values that cannot overlap."
              : when(
                  lacksValue,
                  "Nodes share no memory, so they must pass data to each other or through a store.");
      case REFUSED_REPEATEDLY ->
          when(
              isCasConflict(cited(fact)),
              "A retry needs a fresh read, and can still starve if many handlers compete for one"
                  + " key.");
      case OVERWRITE ->
          "A plain write replaces whatever was stored in the meantime. Use cas, and start again"
              + " when it fails.";
      case STALE_REPLY -> forStaleReply(cited(fact).src());
      case ERROR_PASSED_ON -> forErrorPassedOn(cited(fact));
      case BACKLOG ->
          when(
              isLoss,
              "The nodes must catch up before the final reads. Send a peer all that it lacks at"
                  + " once, and keep the pauses between retries short: at most about 5 s, and"
                  + " less if a value needs several hops.");
      case VALUE_DROPPED -> when(isLoss, RETRY);
      case DROPPED_FOR_GOOD ->
          isFailedCall
              ? "A message can be lost at any time. Use a timeout, and retry. If the client does not"
                  + " need the answer, reply first, and retry in the background."
              : when(isLoss, RETRY);
      case VALUE_NOT_SENT ->
          when(isLoss, "Look at how the nodes decide what to send, and to whom.");
      case VALUE_RECEIVED ->
          when(
              lacksValue,
              "Look at what the node does with the value after it arrives, and at how it builds the"
                  + " reply.");
      case THROWN_EXCEPTION, UNANSWERED, VALUE_LATE, TRAFFIC -> "";
    };
  }

  private static String forStaleReply(String store) {
    return store.equals("seq-kv")
        ? "seq-kv may answer from the past. Write a unique value before a read that must be recent."
        : store + " may answer from the past. Use lin-kv for a read that must be recent.";
  }

  /** Returns the hint for an error reply that a node has passed on, or has exited with. */
  static String forErrorPassedOn(RecordedMessage error) {
    if (error.access().isEmpty() || !error.isError(ErrorCode.KEY_DOES_NOT_EXIST)) {
      return when(
          isCasConflict(error),
          "A refused cas is normal. Read again and retry instead of failing.");
    } else if (error.access().get().type().equals("cas")) {
      return "A cas fails on a missing key, unless it has create_if_not_exists.";
    }
    return error.access().get().newest() == null
        ? "A key does not exist until it is written. Treat that error as an empty value."
        : "The key exists, but this store may answer from a time before it was written."
            + " Handle error 20 like any other stale read.";
  }

  private static String when(boolean applies, String hint) {
    return applies ? hint : "";
  }

  /** Returns the first message that a fact speaks of. */
  private RecordedMessage cited(Fact fact) {
    return focus.run().message(fact.messageIds().get(0)).orElseThrow();
  }

  private static boolean isCasConflict(RecordedMessage reply) {
    return reply.access().isPresent() && reply.isError(ErrorCode.PRECONDITION_FAILED);
  }
}

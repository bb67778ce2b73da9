package dev.glomers.explanation.fact;

import dev.glomers.explanation.recording.RecordedMessage;
import java.util.List;
import java.util.Optional;

/**
 * A statement that has been checked on the recorded run.
 *
 * @param messageIds the IDs of the messages that the sentence speaks of
 * @param contextIds the IDs of further messages that a reader needs in order to confirm it
 * @param quotation lines that a node wrote, such as a stack trace; usually empty
 */
public record Fact(
    Kind kind,
    String sentence,
    List<Long> messageIds,
    List<Long> contextIds,
    List<String> quotation) {

  /**
   * The kinds of facts, each with its hint. The first kind that holds and that has a hint supplies
   * the hint.
   */
  public enum Kind {
    /** A node wrote an exception or a panic to its stderr, and kept running. */
    LOGGED_ERROR("An exception ends the handler or the loop in which it occurs, so fix it first."),

    /** A reply has an {@code in_reply_to} that names no request of its receiver. */
    MISADDRESSED_REPLY(
        "A reply goes to the request's src, and has the request's msg_id as its in_reply_to."),

    /** A reply contains an integer that a double cannot hold exactly. */
    HUGE_NUMBER(
        "JavaScript and the Reply of Maelstrom's Go library round such numbers. Send a"
            + " string."),

    /** The nodes sent hundreds of messages for each operation, most of them of one type. */
    FLOOD("Look for a message that is forwarded or retried without end."),

    /** A node acknowledged a request, and was killed before the failing operation. */
    KILLED("A kill erases a node's memory. Store data durably before you reply."),

    /** The nodes sent no message to each other or to a store. */
    NO_COMMUNICATION(
        "Nodes share no memory. They must exchange messages, or divide the work by their IDs."),

    /** A store or the nodes refused every request of one type. */
    ALL_REFUSED("Compare the request with the error: a retry of it cannot succeed."),

    /** A node received many errors while a client waited for it in vain. */
    REFUSED_REPEATEDLY(
        "A retry needs a fresh read, and can still starve if many handlers compete for one key."),

    /** A node replied with a value that it had not received from anyone. */
    VALUE_CHOSEN_LOCALLY(
        "A unique value needs one authority. Let one node choose it, or derive it from the stored"
            + " value and use it only once a cas of that value succeeds."),

    /** A write without cas replaced a value that its sender had not read. */
    OVERWRITE(
        "Another write can come between a read and a write. Use cas, and start again when it"
            + " fails."),

    /** A store refused a cas, and the sender did not write that key again in time. */
    REFUSAL_NOT_RETRIED(
        "A cas fails whenever another write was quicker. Read again, and retry until it"
            + " succeeds."),

    /** A write or a cas replaced a value with one that holds less. */
    LOSSY_WRITE("Build the new value from the value that the key holds."),

    /** A store answered from an outdated copy. */
    STALE_REPLY(
        "seq-kv and lww-kv may answer from the past. On seq-kv, write a unique value before a"
            + " read that must be recent."),

    /** A node's error reply has the same code as an error that it had just received. */
    ERROR_PASSED_ON("A missing key and a refused cas are normal. Handle them instead of failing."),

    /** A write was refused with a definite error, and a later reply contains its value. */
    REFUSED_VALUE_RETURNED(
        "A definite error promises that nothing changed. If the outcome is unknown, reply with"
            + " error 0 or 13."),

    /** A node received the same request twice, because the first reply did not arrive in time. */
    DELIVERED_TWICE("A retry can arrive twice, so its handler must be idempotent."),

    /** The network dropped every message that had the value for the failing node. */
    VALUE_DROPPED(
        "A message can be lost at any time. Use a timeout, and retry until the receiver"
            + " acknowledges."),

    /** The network dropped a message, and no copy of it arrived later. */
    DROPPED_FOR_GOOD(
        "A message can be lost at any time. Use a timeout, and retry until the receiver"
            + " acknowledges."),

    /** Servers answered none of the requests of one type that a node sent to them. */
    PEER_NEVER_REPLIES("The sender may be waiting for that reply."),

    /** A node stopped replying to one type of request, or never replied to it. */
    UNANSWERED(""),

    /** No message with the value was addressed to the failing node. */
    VALUE_NOT_SENT("Look at how the nodes decide what to send, and to whom."),

    /** The value was still on its way to a node when that node replied without it. */
    VALUE_LATE("A node's own copy of the data may be behind."),

    /** A node had received the value before it sent a reply that lacks the value. */
    VALUE_RECEIVED(
        "Look at what the node does with the value after it arrives, and at how it builds the"
            + " reply."),

    /** A node replied without receiving anything from a store or a peer after the request. */
    ANSWERED_ALONE(
        "The reply came from the node's own copy of the data, so look at how that copy is kept up to date."),

    /** The messages between servers, counted by type. */
    TRAFFIC("");

    private final String hint;

    Kind(String hint) {
      this.hint = hint;
    }

    /** Returns the advice that often helps if such a fact holds. */
    public Optional<String> hint() {
      return hint.isEmpty() ? Optional.empty() : Optional.of(hint);
    }
  }

  static Fact of(Kind kind, String sentence, RecordedMessage... messages) {
    return new Fact(kind, sentence, idsOf(List.of(messages)), List.of(), List.of());
  }

  Fact withContext(List<RecordedMessage> context) {
    return new Fact(kind, sentence, messageIds, idsOf(context), quotation);
  }

  Fact quoting(List<String> lines) {
    return new Fact(kind, sentence, messageIds, contextIds, lines);
  }

  private static List<Long> idsOf(List<RecordedMessage> messages) {
    return messages.stream().map(RecordedMessage::id).toList();
  }
}

package dev.glomers.explanation.fact;

import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript.LogEntry;
import java.util.List;
import java.util.stream.Stream;

/**
 * A statement that has been checked on the recorded run.
 *
 * @param messageIds the IDs of the messages that the sentence speaks of
 * @param contextIds the IDs of further messages that a reader needs in order to confirm it
 * @param quotation lines that a node wrote, such as a stack trace; usually empty
 * @param exceptionPlace the {@link LogEntry#place} of the exception that the fact quotes, or ""
 */
public record Fact(
    Kind kind,
    String sentence,
    List<Long> messageIds,
    List<Long> contextIds,
    List<String> quotation,
    String exceptionPlace) {

  /** The kinds of facts, in the order in which they are listed and are considered for the hint. */
  public enum Kind {
    /** A node wrote an exception or a panic to its stderr, and kept running. */
    LOGGED_ERROR,

    /** A node threw an exception, which a later stage or an error reply may have handled. */
    THROWN_EXCEPTION,

    /** A reply has an {@code in_reply_to} that names no request of its receiver. */
    MISADDRESSED_REPLY,

    /** A reply contains an integer that a double cannot hold exactly. */
    HUGE_NUMBER,

    /** The nodes sent hundreds of messages for each operation. */
    FLOOD,

    /** A kill made a node forget data that the node had acknowledged. */
    KILLED,

    /** A kill made the failing node forget or miss another node's value. */
    RECEIVER_KILLED,

    /** The nodes sent no message to each other or to a store. */
    NO_COMMUNICATION,

    /** A node received many errors while a client waited for it in vain. */
    REFUSED_REPEATEDLY,

    /** A write without cas replaced a value that its sender had not read. */
    OVERWRITE,

    /** A node's error reply has the code and the text of an error that the node had received. */
    ERROR_PASSED_ON,

    /** A store answered from an outdated copy. */
    STALE_REPLY,

    /** Values were still reaching the failing node when its time to recover ran out. */
    BACKLOG,

    /** The network dropped every message that had the value for the failing node. */
    VALUE_DROPPED,

    /** The network dropped a message, and no copy of it arrived later. */
    DROPPED_FOR_GOOD,

    /** A node stopped replying to one type of request, or never replied to it. */
    UNANSWERED,

    /** No message with the value was addressed to the failing node. */
    VALUE_NOT_SENT,

    /** The value was still on its way to a node when that node replied without it. */
    VALUE_LATE,

    /** A node had received the value before it sent a reply that lacks the value. */
    VALUE_RECEIVED,

    /** The messages between servers, counted by type. */
    TRAFFIC
  }

  /** Creates a fact. It must cite a message, whose row then has the fact's number. */
  static Fact of(Kind kind, String sentence, RecordedMessage first, RecordedMessage... others) {
    return new Fact(
        kind,
        sentence,
        idsOf(Stream.concat(Stream.of(first), Stream.of(others)).toList()),
        List.of(),
        List.of(),
        "");
  }

  Fact withContext(List<RecordedMessage> context) {
    return new Fact(kind, sentence, messageIds, idsOf(context), quotation, exceptionPlace);
  }

  Fact quoting(LogEntry exception) {
    return new Fact(kind, sentence, messageIds, contextIds, exception.frames(), exception.place());
  }

  private static List<Long> idsOf(List<RecordedMessage> messages) {
    return messages.stream().map(RecordedMessage::id).toList();
  }
}

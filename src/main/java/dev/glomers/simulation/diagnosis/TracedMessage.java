package dev.glomers.simulation.diagnosis;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.glomers.protocol.Message;
import dev.glomers.simulation.network.Packet;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A message that was sent in a run, with its fate: delivered or dropped, replied to or not. */
final class TracedMessage {
  /** The arrival time of a message that did not arrive. It is later than every real time. */
  static final long NEVER = Long.MAX_VALUE;

  private static final JsonFactory JSON = new JsonFactory();

  private final Packet packet;
  private final long sentNanos;
  private long arrivedNanos = NEVER;

  /** The network's reason for dropping the message, such as "partition"; null if it did not. */
  private @Nullable String dropReason;

  /** The first message whose {@code in_reply_to} names this message. */
  private @Nullable TracedMessage reply;

  /** The decoded packet. Decoding is lazy, because only failed runs are diagnosed. */
  private @Nullable Message decoded;

  TracedMessage(Packet packet, long sentNanos) {
    this.packet = packet;
    this.sentNanos = sentNanos;
  }

  void markArrived(long timeNanos) {
    arrivedNanos = timeNanos;
  }

  void markDropped(String reason) {
    dropReason = reason;
  }

  void setReply(TracedMessage reply) {
    this.reply = reply;
  }

  /** Returns the message's position among all messages of the run, in the order of sending. */
  long id() {
    return packet.id();
  }

  String src() {
    return packet.src();
  }

  String dest() {
    return packet.dest();
  }

  long sentNanos() {
    return sentNanos;
  }

  /** Returns when the message was delivered, or {@link #NEVER}. */
  long arrivedNanos() {
    return arrivedNanos;
  }

  boolean hasArrived() {
    return arrivedNanos != NEVER;
  }

  boolean wasDropped() {
    return dropReason != null;
  }

  Optional<TracedMessage> reply() {
    return Optional.ofNullable(reply);
  }

  /** Returns whether the receiver replied to this message with an error. */
  boolean wasRefused() {
    return reply != null && reply.hasType("error");
  }

  /** Returns the body's {@code type}, or a phrase that stands in for a missing type. */
  String type() {
    String type = decoded().type();
    return type == null ? "a message without a type" : type;
  }

  boolean hasType(String type) {
    return type().equals(type);
  }

  @Nullable Long msgId() {
    return decoded().msgId();
  }

  @Nullable Long inReplyTo() {
    return decoded().inReplyTo();
  }

  boolean isReply() {
    return inReplyTo() != null;
  }

  boolean isFromClient() {
    return Packet.isClient(src());
  }

  boolean isToClient() {
    return Packet.isClient(dest());
  }

  /** Returns whether the sender and the receiver are both nodes or services, and not clients. */
  boolean isBetweenServers() {
    return !packet.involvesClient();
  }

  /** Returns whether the receiver is one of Maelstrom's key-value stores, such as seq-kv. */
  boolean isToStore() {
    return dest().endsWith("-kv");
  }

  /** Returns a new parser whose current token is the opening brace of the body. */
  JsonParser parseBody() throws IOException {
    JsonParser parser = JSON.createParser(packet.body());
    parser.nextToken();
    return parser;
  }

  /** Returns the JSON text of a field of the body, or an empty text if there is no such field. */
  String field(String name) {
    try (JsonParser parser = parseBody()) {
      for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
        parser.nextToken();
        int start = (int) parser.currentTokenLocation().getCharOffset();
        parser.skipChildren().finishToken();
        if (field.equals(name)) {
          int end = (int) parser.currentLocation().getCharOffset();
          return packet.body().substring(start, end).strip();
        }
      }
      return "";
    } catch (IOException nestedTooDeeply) {
      return "";
    }
  }

  /** Names the fault that dropped the message, in a phrase such as "a partition". */
  String droppedBy() {
    return switch (String.valueOf(dropReason)) {
      case "partition", "one-way" -> "a partition";
      case "dead" -> "a kill";
      case "by hand" -> "a fault made by hand";
      default -> "the network";
    };
  }

  private Message decoded() {
    if (decoded == null) {
      decoded = packet.message();
    }
    return decoded;
  }

  /** Returns the message as a line of a timeline. */
  @Override
  public String toString() {
    String fate = wasDropped() ? ", dropped by " + droppedBy() : "";
    String body = Phrases.abbreviate(packet.body());
    return Phrases.timelineEntry(sentNanos, src() + " to " + dest() + fate + ": " + body);
  }
}

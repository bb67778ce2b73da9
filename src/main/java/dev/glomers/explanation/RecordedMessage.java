package dev.glomers.explanation;

import dev.glomers.part.NodeNames;
import dev.glomers.protocol.Message;
import dev.glomers.simulation.network.KvAccess;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.workload.Operation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A message of a run, with its fate: delivered or dropped, and replied to or not. */
final class RecordedMessage {
  /** The arrival time of a message that did not arrive. It is later than every real time. */
  static final long NEVER = Long.MAX_VALUE;

  /** The fields that the protocol itself needs, and that are therefore no payload. */
  private static final Set<String> HEADER_FIELDS = Set.of("type", "msg_id", "in_reply_to");

  private final Packet packet;
  private final long sentNanos;
  private final Origin origin;
  private final @Nullable Operation operation;
  private final @Nullable KvAccess access;

  private long arrivedNanos = NEVER;

  /** The number of messages that had been sent when this one arrived. */
  private long sentCountAtArrival = NEVER;

  /** The fault that dropped the message, such as "partition"; null if none did. */
  private @Nullable String dropReason;

  private long droppedNanos = NEVER;

  /** The first message whose {@code in_reply_to} names this message. */
  private @Nullable RecordedMessage reply;

  /** The message that this message replies to. */
  private @Nullable RecordedMessage request;

  /** The decoded packet. Decoding is lazy, because only failed runs are explained. */
  private @Nullable Message decoded;

  RecordedMessage(
      Packet packet,
      long sentNanos,
      Origin origin,
      @Nullable Operation operation,
      @Nullable KvAccess access) {
    this.packet = packet;
    this.sentNanos = sentNanos;
    this.origin = origin;
    this.operation = operation;
    this.access = access;
  }

  void markArrived(long timeNanos, long sentCount) {
    arrivedNanos = timeNanos;
    sentCountAtArrival = sentCount;
  }

  void markDropped(long timeNanos, String reason) {
    droppedNanos = timeNanos;
    dropReason = reason;
  }

  /** Makes this message a reply to a request. The request remembers only its first reply. */
  void linkTo(RecordedMessage answered) {
    request = answered;
    if (answered.reply == null) {
      answered.reply = this;
    }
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

  /** Returns whether this message arrived before another was sent, even if the times are equal. */
  boolean arrivedBefore(RecordedMessage other) {
    return sentCountAtArrival <= other.id();
  }

  Optional<String> dropReason() {
    return Optional.ofNullable(dropReason);
  }

  boolean wasDropped() {
    return dropReason != null;
  }

  long droppedNanos() {
    return droppedNanos;
  }

  Origin origin() {
    return origin;
  }

  Optional<RecordedMessage> reply() {
    return Optional.ofNullable(reply);
  }

  Optional<RecordedMessage> request() {
    return Optional.ofNullable(request);
  }

  /** Returns the request and the reply of which this message is one, or else only this message. */
  List<RecordedMessage> exchange() {
    if (request != null) {
      return List.of(request, this);
    }
    return reply == null ? List.of(this) : List.of(this, reply);
  }

  /** Returns the operation on whose behalf a client sent this message. */
  Optional<Operation> operation() {
    return Optional.ofNullable(operation);
  }

  /** Returns the access whose outcome a store reports in this message. */
  Optional<KvAccess> access() {
    return Optional.ofNullable(access);
  }

  /** Returns the body's {@code type}, or a phrase that stands in for a missing type. */
  String type() {
    return Objects.requireNonNullElse(decoded().type(), "(no type)");
  }

  boolean isError() {
    return type().equals("error");
  }

  /** Returns whether the receiver replied to this message with an error. */
  boolean wasRefused() {
    return reply != null && reply.isError();
  }

  @Nullable Long msgId() {
    return decoded().msgId();
  }

  @Nullable Long inReplyTo() {
    return decoded().inReplyTo();
  }

  /** Returns whether the message is no reply, and has an ID to which a reply could refer. */
  boolean isRequest() {
    return request == null && msgId() != null;
  }

  boolean isFromClient() {
    return Packet.isClient(src());
  }

  /** Returns whether the sender and the receiver are both nodes or services, and not clients. */
  boolean isBetweenServers() {
    return !packet.involvesClient();
  }

  boolean isToService() {
    return NodeNames.isService(dest());
  }

  boolean involves(String node) {
    return src().equals(node) || dest().equals(node);
  }

  String bodyText() {
    return packet.body();
  }

  /** Parses the body. The result is not kept, because the trees of a whole run could be huge. */
  JsonTree body() {
    return JsonTree.parse(bodyText());
  }

  /** Returns the names of a body's fields, apart from the type and the IDs. */
  static List<String> payloadFields(JsonTree body) {
    return body.fieldNames().stream().filter(name -> !HEADER_FIELDS.contains(name)).toList();
  }

  /** Returns the values of the body's fields, apart from the type and the IDs. */
  List<JsonTree> payload() {
    JsonTree body = body();
    return payloadFields(body).stream().map(body::get).toList();
  }

  /** Returns the whole numbers in the payload. */
  List<Long> numbers() {
    return payload().stream().flatMap(field -> field.integers().stream()).toList();
  }

  /** Returns whether another message has the same route, type and payload, whatever its IDs. */
  boolean isCopyOf(RecordedMessage other) {
    return src().equals(other.src()) && dest().equals(other.dest()) && hasContentOf(other);
  }

  /** Returns whether another message has the same type and payload. */
  boolean hasContentOf(RecordedMessage other) {
    return type().equals(other.type()) && payload().toString().equals(other.payload().toString());
  }

  private Message decoded() {
    if (decoded == null) {
      decoded = packet.message();
    }
    return decoded;
  }
}

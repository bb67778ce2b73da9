package dev.glomers.explanation.recording;

import dev.glomers.history.Operation;
import dev.glomers.part.NodeNames;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Message;
import dev.glomers.simulation.network.KvAccess;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.PacketDelay;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A message of a run, with its fate: delivered or dropped, and replied to or not. */
public final class RecordedMessage {
  /** The arrival time of a message that did not arrive. It is later than every real time. */
  public static final long NEVER = Long.MAX_VALUE;

  public static final Comparator<RecordedMessage> BY_ARRIVAL =
      Comparator.comparingLong(RecordedMessage::arrivedNanos)
          .thenComparingLong(message -> message.sentCountAtArrival)
          .thenComparingLong(RecordedMessage::id);

  /** The fields that the protocol itself needs, and that are therefore no payload. */
  private static final Set<String> HEADER_FIELDS = Set.of("type", "msg_id", "in_reply_to");

  private final Packet packet;
  private final long sentNanos;
  private Origin origin;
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

  private List<FieldChange> changedFields = List.of();
  private PacketDelay longestDelay = PacketDelay.NONE;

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

  void markDelayed(PacketDelay delay) {
    longestDelay = delay.nanos() > longestDelay.nanos() ? delay : longestDelay;
  }

  public PacketDelay longestDelay() {
    return longestDelay;
  }

  void markHandled(List<FieldChange> changes) {
    changedFields = changes;
  }

  /** Returns how the receiver's fields changed while it handled this message, if that is known. */
  public List<FieldChange> changedFields() {
    return changedFields;
  }

  /** Takes the source lines and the changed fields from this message in a repetition of the run. */
  public void copyDetailsFrom(RecordedMessage repeated) {
    origin = repeated.origin;
    changedFields = repeated.changedFields;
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
  public long id() {
    return packet.id();
  }

  public String src() {
    return packet.src();
  }

  public String dest() {
    return packet.dest();
  }

  public long sentNanos() {
    return sentNanos;
  }

  /** Returns when the message was delivered, or {@link #NEVER}. */
  public long arrivedNanos() {
    return arrivedNanos;
  }

  public boolean hasArrived() {
    return arrivedNanos != NEVER;
  }

  /** Returns whether this message arrived before another was sent, even if the times are equal. */
  public boolean arrivedBefore(RecordedMessage other) {
    return sentCountAtArrival <= other.id();
  }

  public Optional<String> dropReason() {
    return Optional.ofNullable(dropReason);
  }

  public boolean wasDropped() {
    return dropReason != null;
  }

  public long droppedNanos() {
    return droppedNanos;
  }

  public Origin origin() {
    return origin;
  }

  public Optional<RecordedMessage> reply() {
    return Optional.ofNullable(reply);
  }

  public Optional<RecordedMessage> request() {
    return Optional.ofNullable(request);
  }

  /** Returns the request and the reply of which this message is one, or else only this message. */
  public List<RecordedMessage> exchange() {
    if (request != null) {
      return List.of(request, this);
    }
    return reply == null ? List.of(this) : List.of(this, reply);
  }

  /** Returns the operation on whose behalf a client sent this message. */
  public Optional<Operation> operation() {
    return Optional.ofNullable(operation);
  }

  /** Returns the access whose outcome a store reports in this message. */
  public Optional<KvAccess> access() {
    return Optional.ofNullable(access);
  }

  /** Returns the body's {@code type}, or a phrase that stands in for a missing type. */
  public String type() {
    return Objects.requireNonNullElse(decoded().type(), "(no type)");
  }

  public boolean isError() {
    return type().equals("error");
  }

  public boolean isError(ErrorCode code) {
    return isError() && body().get("code").isInteger(code.code());
  }

  /** Returns whether the receiver replied to this message with an error. */
  public boolean wasRefused() {
    return reply != null && reply.isError();
  }

  @Nullable Long msgId() {
    return decoded().msgId();
  }

  public @Nullable Long inReplyTo() {
    return decoded().inReplyTo();
  }

  /** Returns whether the message is no reply, and has an ID to which a reply could refer. */
  public boolean isRequest() {
    return request == null && msgId() != null;
  }

  public boolean isFromClient() {
    return Packet.isClient(src());
  }

  /** Returns whether the sender and the receiver are both nodes or services, and not clients. */
  public boolean isBetweenServers() {
    return !packet.involvesClient();
  }

  public boolean isToService() {
    return NodeNames.isService(dest());
  }

  public boolean involves(String node) {
    return src().equals(node) || dest().equals(node);
  }

  public String bodyText() {
    return packet.body();
  }

  /** Parses the body. The result is not kept, because the trees of a whole run could be huge. */
  public JsonTree body() {
    return JsonTree.parse(bodyText());
  }

  /** Returns the names of a body's fields, apart from the type and the IDs. */
  public static List<String> payloadFields(JsonTree body) {
    return body.fieldNames().stream().filter(name -> !HEADER_FIELDS.contains(name)).toList();
  }

  /** Returns the values of the body's fields, apart from the type and the IDs. */
  public List<JsonTree> payload() {
    JsonTree body = body();
    return payloadFields(body).stream().map(body::get).toList();
  }

  /** Returns the whole numbers in the payload. */
  public List<Long> numbers() {
    return payload().stream().flatMap(field -> field.integers().stream()).toList();
  }

  /** Returns whether another message has the same route, type and payload, whatever its IDs. */
  public boolean isCopyOf(RecordedMessage other) {
    return src().equals(other.src()) && dest().equals(other.dest()) && hasContentOf(other);
  }

  /** Returns for how long a service has held back this reply. Only a fault makes a service wait. */
  public PacketDelay waitInService() {
    return request()
        .filter(RecordedMessage::isToService)
        .map(asked -> new PacketDelay(sentNanos() - asked.arrivedNanos(), "the store was slow"))
        .orElse(PacketDelay.NONE);
  }

  /** Returns whether another message has the same type and payload. */
  public boolean hasContentOf(RecordedMessage other) {
    return type().equals(other.type()) && payload().toString().equals(other.payload().toString());
  }

  private Message decoded() {
    if (decoded == null) {
      decoded = packet.message();
    }
    return decoded;
  }
}

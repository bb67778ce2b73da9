package dev.glomers.simulation.diagnosis;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.simulation.network.KvAccess;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.workload.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A message that was sent in a run, with its fate: delivered or dropped, replied to or not. */
public final class TracedMessage implements Event {
  /** The arrival time of a message that did not arrive. It is later than every real time. */
  public static final long NEVER = Long.MAX_VALUE;

  private final Packet packet;
  private final long sentNanos;
  private final @Nullable Operation operation;
  private final @Nullable KvAccess access;
  private long arrivedNanos = NEVER;

  /** The network's reason for dropping the message, such as "partition"; null if it did not. */
  private @Nullable String dropReason;

  /** The first message whose {@code in_reply_to} names this message. */
  private @Nullable TracedMessage reply;

  /** The message that this message replies to. */
  private @Nullable TracedMessage request;

  /** The decoded packet. Decoding is lazy, because only failed runs are diagnosed. */
  private @Nullable Message decoded;

  TracedMessage(
      Packet packet, long sentNanos, @Nullable Operation operation, @Nullable KvAccess access) {
    this.operation = operation;
    this.access = access;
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
    reply.request = this;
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

  /** Returns when the message was sent. */
  @Override
  public long timeNanos() {
    return sentNanos;
  }

  /** Returns when the message was delivered, or {@link #NEVER}. */
  public long arrivedNanos() {
    return arrivedNanos;
  }

  public boolean hasArrived() {
    return arrivedNanos != NEVER;
  }

  public boolean wasDropped() {
    return dropReason != null;
  }

  public Optional<TracedMessage> reply() {
    return Optional.ofNullable(reply);
  }

  /** Returns the message that this message's {@code in_reply_to} names. */
  public Optional<TracedMessage> request() {
    return Optional.ofNullable(request);
  }

  /** Returns this message and, if there is one, its reply. */
  public List<TracedMessage> withReply() {
    return reply == null ? List.of(this) : List.of(this, reply);
  }

  /** Returns when the sender received a reply to this message, or {@link #NEVER}. */
  public long replyArrivedNanos() {
    return reply == null ? NEVER : reply.arrivedNanos;
  }

  /** Returns the operation on whose behalf a client sent this message. */
  Optional<Operation> operation() {
    return Optional.ofNullable(operation);
  }

  /** Returns the access whose outcome a store reports in this message. */
  public Optional<KvAccess> access() {
    return Optional.ofNullable(access);
  }

  /** Returns whether the receiver replied to this message with an error. */
  public boolean wasRefused() {
    return reply != null && reply.hasType("error");
  }

  /** Returns the body's {@code type}, or a phrase that stands in for a missing type. */
  public String type() {
    String type = decoded().type();
    return type == null ? "a message without a type" : type;
  }

  public boolean hasType(String type) {
    return type().equals(type);
  }

  public @Nullable Long msgId() {
    return decoded().msgId();
  }

  public @Nullable Long inReplyTo() {
    return decoded().inReplyTo();
  }

  public boolean isReply() {
    return request != null;
  }

  /** Returns whether the message is a server's request to which a reply is possible. */
  public boolean isRpc() {
    return isBetweenServers() && !isReply() && (msgId() != null || isToStore());
  }

  public boolean isFromClient() {
    return Packet.isClient(src());
  }

  public boolean isToClient() {
    return Packet.isClient(dest());
  }

  /** Returns whether the sender and the receiver are both nodes or services, and not clients. */
  public boolean isBetweenServers() {
    return !packet.involvesClient();
  }

  /** Returns whether the receiver is one of Maelstrom's key-value stores, such as seq-kv. */
  public boolean isToStore() {
    return dest().endsWith("-kv");
  }

  /** Parses the body. The result is not kept, because the trees of a whole run could be huge. */
  public JsonTree body() {
    return JsonTree.parse(packet.body());
  }

  /** Names the fault that dropped the message, in a phrase such as "a partition". */
  public String droppedBy() {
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

  @Override
  public List<String> describe() {
    String fate = wasDropped() && isBetweenServers() ? ", dropped by " + droppedBy() : "";
    return List.of(src() + " to " + dest() + fate + ": " + Phrases.abbreviate(compactBody()));
  }

  /** Returns the body without spaces, and with its type first and its ids last. */
  private String compactBody() {
    JsonTree body = body();
    List<String> names = new ArrayList<>(body.fieldNames());
    names.sort(Comparator.comparingInt(TracedMessage::displayRank));
    return names.stream()
        .map(name -> Json.of(name) + ":" + body.get(name))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static int displayRank(String fieldName) {
    return switch (fieldName) {
      case "type" -> 0;
      case "key", "code" -> 1;
      case "msg_id", "in_reply_to", "create_if_not_exists" -> 3;
      default -> 2;
    };
  }
}

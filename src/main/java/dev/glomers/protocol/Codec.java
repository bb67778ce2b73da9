package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/**
 * Converts between messages and lines of JSON in Maelstrom's format. A line looks like this:
 *
 * <pre>{@code
 * {"src":"n1","dest":"c1","body":{"type":"echo_ok","in_reply_to":7,"echo":"hello"}}
 * }</pre>
 */
public final class Codec {
  // The fixed text between the values of an encoded line.
  private static final byte[] BEFORE_SRC = "{\"src\":".getBytes(UTF_8);
  private static final byte[] BEFORE_DEST = ",\"dest\":".getBytes(UTF_8);
  private static final byte[] BEFORE_TYPE = ",\"body\":{\"type\":".getBytes(UTF_8);
  private static final byte[] BEFORE_MSG_ID = ",\"msg_id\":".getBytes(UTF_8);
  private static final byte[] BEFORE_IN_REPLY_TO = ",\"in_reply_to\":".getBytes(UTF_8);
  private static final byte[] END_OF_LINE = "}}\n".getBytes(UTF_8);

  private Codec() {}

  /** Maps a message type, such as {@code "echo"}, to the record class of that message's body. */
  public interface BodyTypes {
    /** The mapping of a receiver that knows no message types in advance. */
    BodyTypes UNKNOWN = type -> null;

    /** Returns the record class for a message type, or null if the type is unknown. */
    @Nullable Class<?> classOf(String type);
  }

  /**
   * Decodes one line, which must not include its line break. Bad input never causes an exception:
   * the returned message reports it in {@link Message#problem}.
   */
  public static Message decode(byte[] line, int offset, int length) {
    return decode(line, offset, length, BodyTypes.UNKNOWN);
  }

  /**
   * Like {@link #decode(byte[], int, int)}, but also converts the body to its record in the same
   * pass, if the type is known and precedes the record's fields. {@link Message#body} then need not
   * parse the body again, which saves 4 % of the CPU time of simulating part 6c.
   */
  public static Message decode(byte[] line, int offset, int length, BodyTypes bodyTypes) {
    return MessageParser.parse(line, offset, length, bodyTypes::classOf);
  }

  /**
   * Decodes a reply only up to its {@code in_reply_to} field, for a client that will then parse the
   * body with {@link Message#closedBody}. Replies can be long, and parsing each of them twice would
   * add about 15 % to the CPU time of simulating part 3d.
   *
   * <p>The line must fill its array, and the body must be the line's last field, as in every line
   * that {@code encode} writes. The returned message reflects nothing after {@code in_reply_to}:
   * neither a later {@code msg_id} nor a syntax error. A line whose first fields are not in the
   * order that {@code encode} uses for a reply is decoded in full.
   */
  public static Message decodeReplyHeader(byte[] line) {
    return MessageParser.parseReplyHeader(line);
  }

  /**
   * Appends a message as one line, including the line break. {@link MessageType} derives the
   * message's type from the class of the body.
   *
   * @param msgId the ID of this request, or null if the sender wants no reply
   * @param inReplyTo the {@code msg_id} of the request that this message answers, or null if the
   *     message is not a reply. Any JSON value is allowed, because a service returns the ID exactly
   *     as it received it.
   * @param body a record whose components become the remaining fields of the body
   */
  public static void encode(
      JsonWriter out,
      String src,
      String dest,
      @Nullable Long msgId,
      @Nullable Object inReplyTo,
      Object body) {
    encode(out, src, dest, MessageType.of(body.getClass()), msgId, inReplyTo, body);
  }

  /** Appends a message as one line, like the other {@code encode}, but with an explicit type. */
  public static void encode(
      JsonWriter out,
      String src,
      String dest,
      String type,
      @Nullable Long msgId,
      @Nullable Object inReplyTo,
      Object body) {
    out.writeRaw(BEFORE_SRC).string(src);
    out.writeRaw(BEFORE_DEST).string(dest);
    out.writeRaw(BEFORE_TYPE).string(type);
    if (msgId != null) {
      out.writeRaw(BEFORE_MSG_ID).number(msgId);
    }
    if (inReplyTo != null) {
      out.writeRaw(BEFORE_IN_REPLY_TO).value(inReplyTo);
    }
    out.writeFields(RecordLayout.of(body.getClass()), body);
    out.writeRaw(END_OF_LINE);
  }
}

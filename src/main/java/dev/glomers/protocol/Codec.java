package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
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
  private static final byte[] BEFORE_BODY = ",\"body\":".getBytes(UTF_8);
  private static final byte[] BEFORE_TYPE = "{\"type\":".getBytes(UTF_8);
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
   * Decodes a line that fills its array and whose addresses are known, as they are on the simulated
   * network. If the line has the envelope that {@code encode} writes, only the body is parsed, and
   * the message shares the given strings.
   */
  public static Message decode(String src, String dest, byte[] line, BodyTypes bodyTypes) {
    int bodyOffset = findBody(src, dest, line);
    Message message =
        bodyOffset < 0
            ? null
            : MessageParser.parseBody(src, dest, line, bodyOffset, bodyTypes::classOf);
    return message != null ? message : decode(line, 0, line.length, bodyTypes);
  }

  /**
   * Decodes a line for a client that expects a certain reply, and that will parse the reply's body
   * with {@link Message#closedBody}. If the line begins exactly as {@code encode} begins that
   * reply, nothing is parsed here. Replies can be long, and parsing each of them twice would add
   * about 15 % to the CPU time of simulating part 3d. Any other line is decoded in full.
   *
   * <p>The line must fill its array, and the body must be the line's last field. An expected reply
   * reflects nothing after {@code in_reply_to}: neither a later {@code msg_id} nor a syntax error.
   *
   * @param scratch a buffer whose contents are replaced
   */
  public static Message decodeExpectedReply(
      byte[] line, String src, String dest, String type, long inReplyTo, JsonWriter scratch) {
    scratch.clear();
    writeHeader(scratch, src, dest, type, null, inReplyTo);
    int headerLength = scratch.length();
    int bodyOffset = findBody(src, dest, line);
    boolean isExpected =
        bodyOffset >= 0
            && headerLength < line.length
            && Arrays.equals(line, 0, headerLength, scratch.bytes(), 0, headerLength)
            && (line[headerLength] == ',' || line[headerLength] == '}');
    if (!isExpected) {
      return decode(line, 0, line.length);
    }
    int bodyLength = line.length - 1 - bodyOffset;
    return new Message(src, dest, type, null, inReplyTo, line, bodyOffset, bodyLength, null, null);
  }

  /**
   * Returns the index at which {@code encode} would begin the body for these addresses, or -1 if
   * the body's label is not just before that index.
   */
  private static int findBody(String src, String dest, byte[] line) {
    int quotes = 4;
    int labelStart = BEFORE_SRC.length + src.length() + BEFORE_DEST.length + dest.length() + quotes;
    int labelEnd = labelStart + BEFORE_BODY.length;
    boolean hasLabel =
        labelEnd < line.length
            && line[line.length - 1] == '}'
            && Arrays.equals(line, labelStart, labelEnd, BEFORE_BODY, 0, BEFORE_BODY.length);
    return hasLabel ? labelEnd : -1;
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
    writeHeader(out, src, dest, type, msgId, inReplyTo);
    if (body instanceof Record && MapperFallback.takesOver(body.getClass())) {
      MapperFallback.writeBodyFields(out, type, body);
    } else {
      out.writeFields(RecordLayout.of(body.getClass()), body);
    }
    out.writeRaw(END_OF_LINE);
  }

  /** Appends the envelope and the body's reserved fields, and leaves both objects open. */
  private static void writeHeader(
      JsonWriter out,
      String src,
      String dest,
      String type,
      @Nullable Long msgId,
      @Nullable Object inReplyTo) {
    out.writeRaw(BEFORE_SRC).string(src);
    out.writeRaw(BEFORE_DEST).string(dest);
    out.writeRaw(BEFORE_BODY).writeRaw(BEFORE_TYPE).string(type);
    if (msgId != null) {
      out.writeRaw(BEFORE_MSG_ID).number(msgId);
    }
    if (inReplyTo != null) {
      out.writeRaw(BEFORE_IN_REPLY_TO).value(inReplyTo);
    }
  }
}

package dev.glomers.protocol.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.MessageType;
import dev.glomers.protocol.text.JsonBuffer;
import dev.glomers.protocol.text.ReservedFields;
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
  /** The length of the longest message that a node or the tester reads, without its line break. */
  public static final int MAX_LINE_BYTES = 64 << 20;

  // The fixed text between the values of an encoded line.
  private static final byte[] BEFORE_SRC = "{\"src\":".getBytes(UTF_8);
  private static final byte[] BEFORE_DEST = ",\"dest\":".getBytes(UTF_8);
  private static final byte[] BEFORE_BODY = ",\"body\":".getBytes(UTF_8);
  private static final byte[] BEFORE_TYPE = "{\"type\":".getBytes(UTF_8);
  private static final byte[] BEFORE_MSG_ID = ",\"msg_id\":".getBytes(UTF_8);
  private static final byte[] BEFORE_IN_REPLY_TO = ",\"in_reply_to\":".getBytes(UTF_8);
  private static final byte[] END_OF_LINE = "}\n".getBytes(UTF_8);

  private Codec() {}

  /** A body that is encoded once, so that every retry of a request has the same content. */
  public static final class EncodedBody {
    private final Class<?> bodyClass;
    private final boolean needsMerge;

    /** The fields that follow the reserved ones, each with its leading comma. */
    private final byte[] fields;

    public EncodedBody(Record body) {
      bodyClass = body.getClass();
      // The writer puts a comma before the first field only if another value precedes it.
      JsonWriter out = new JsonWriter().value(0);
      int start = out.length();
      needsMerge = out.bodyFields(body);
      fields = Arrays.copyOfRange(out.bytes(), start, out.length());
    }
  }

  /**
   * Decodes one line, which must not include its line break. Bad input never causes an exception:
   * the returned message reports it in {@link Message#problem}.
   */
  public static Message decode(byte[] line, int offset, int length) {
    return MessageParser.parse(line, offset, length);
  }

  /**
   * Appends a message as one line, including the line break. {@link MessageType} derives the
   * message's type from the class of the body. {@link ReservedFields} has the rule for a body that
   * declares a reserved field itself.
   *
   * @param msgId the ID of this request, or null if the sender wants no reply
   * @param inReplyTo the {@code msg_id} of the request that this message answers, or null if the
   *     message is not a reply. Any JSON value is allowed, because a service returns the ID exactly
   *     as it received it.
   * @param body a record whose components become the remaining fields of the body, or an {@link
   *     EncodedBody}
   */
  public static void encode(
      JsonWriter out,
      String src,
      String dest,
      @Nullable Long msgId,
      @Nullable Object inReplyTo,
      Object body) {
    out.raw(BEFORE_SRC).string(src);
    out.raw(BEFORE_DEST).string(dest);
    Class<?> bodyClass = body instanceof EncodedBody encoded ? encoded.bodyClass : body.getClass();
    int bodyStart = out.raw(BEFORE_BODY).length();
    out.raw(BEFORE_TYPE).string(MessageType.of(bodyClass));
    if (msgId != null) {
      out.raw(BEFORE_MSG_ID).number(msgId);
    }
    if (inReplyTo != null) {
      out.raw(BEFORE_IN_REPLY_TO);
      out.value(inReplyTo);
    }
    boolean needsMerge;
    if (body instanceof EncodedBody encoded) {
      out.raw(encoded.fields);
      needsMerge = encoded.needsMerge;
    } else {
      needsMerge = out.bodyFields(body);
    }
    out.put('}');
    if (needsMerge) {
      ReservedFields.merge(out, bodyStart);
    }
    JsonBuffer.replaceLineBreaks(out.bytes(), bodyStart, out.length());
    out.raw(END_OF_LINE);
  }
}

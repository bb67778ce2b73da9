package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.protocol.Binding.OfRecord;
import dev.glomers.protocol.JsonReader.Value;
import dev.glomers.protocol.JsonTypeException.Problem;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * One line, as far as it is readable. The envelope and the three common fields of the body are
 * decoded, and null if missing, null or mistyped; the rest of the body waits until its record is
 * known.
 *
 * @param msgId the sender's number for a request; null if it wants no reply
 * @param inReplyTo the number of the request; null if this is not a reply
 * @param line the bytes that hold the line; the message keeps them in memory
 * @param read the body as the record for its type, if it was read already
 * @param problem what is wrong with the line, in words; null for a message that can be delivered
 */
public record Message(
    @Nullable String src,
    @Nullable String dest,
    @Nullable String type,
    @Nullable Long msgId,
    @Nullable Long inReplyTo,
    byte[] line,
    int bodyOffset,
    int bodyLength,
    @Nullable Object read,
    @Nullable String problem) {

  static final byte[] IN_REPLY_TO = Shape.label("in_reply_to");

  /** What stands for a line that was dropped. */
  public static Message unreadable(String problem) {
    return new Message(null, null, null, null, null, new byte[0], 0, 0, null, problem);
  }

  /**
   * The body as a record; fields that the record does not name are ignored. One that does not fit
   * is named in an {@link RpcException} with {@link ErrorCode#MALFORMED_REQUEST}.
   */
  public <T> T body(Class<T> as) {
    return as.isInstance(read) ? as.cast(read) : parse(Binding.of(as));
  }

  /** The same, but as in Maelstrom's schemas the record names all fields except the common ones. */
  public <R extends Record> R closedBody(Class<R> as) {
    OfRecord own = Binding.ofRecord(as);
    @Nullable Object[] components = own.components();
    return readClosed(
        in -> {
          startReply(in);
          own.readUsualFields(in, components);
          in.remainingFields(
              field -> {
                if (!own.readField(field, in, components)) {
                  readCommon(field, in);
                }
              });
          requireEnd(in);
          return as.cast(own.toRecord(components));
        });
  }

  /** The value of the only field that such a body has. */
  public <R> R closedBody(String only, Value<R> value) {
    return readClosed(in -> readOnly(only, value, in));
  }

  /** Throws an {@link IllegalArgumentException} whose cause says how the body breaks its schema. */
  private <R> R readClosed(Value<R> value) {
    try {
      return value.read(new JsonReader(line, bodyOffset, bodyLength));
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static <R> R readOnly(String only, Value<R> value, JsonReader in) throws IOException {
    startReply(in);
    R found = null;
    for (String field = in.nextField(); field != null; field = in.nextField()) {
      try {
        if (field.equals(only)) {
          found = value.read(in);
        } else {
          readCommon(field, in);
        }
      } catch (JsonTypeException misfit) {
        throw misfit.in(field);
      }
    }
    requireEnd(in);
    if (found == null) {
      throw new JsonTypeException(Problem.MISSING_FIELD, "missing").in(only);
    }
    return found;
  }

  /** Passes the fields with which most replies begin. */
  private static void startReply(JsonReader in) throws IOException {
    in.startObject();
    in.nextFieldIs(Heading.TYPE);
    in.nextFieldIs(IN_REPLY_TO);
  }

  private <R> R parse(Value<R> value) {
    return JsonReader.parse(line, bodyOffset, bodyLength, value);
  }

  private static void readCommon(String field, JsonReader in) throws IOException {
    if (field.equals("msg_id")) {
      // Of any size
      in.integer();
    } else if (!field.equals("type") && !field.equals("in_reply_to")) {
      throw new JsonTypeException(Problem.UNKNOWN_FIELD, "not in the protocol");
    }
  }

  private static void requireEnd(JsonReader in) throws IOException {
    if (!in.atEnd()) {
      throw new JsonTypeException("more than one JSON value");
    }
  }

  @Override
  public String toString() {
    return src + " -> " + dest + " " + new String(line, bodyOffset, bodyLength, UTF_8);
  }
}

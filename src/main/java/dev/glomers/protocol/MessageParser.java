package dev.glomers.protocol;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Parses one line into a {@link Message}.
 *
 * <p>The parser continues after a missing or mistyped field and keeps everything that it could
 * read, because a node needs {@code src} and {@code msg_id} to answer a bad request with an error.
 * If a field occurs twice, the last occurrence wins.
 */
final class MessageParser {
  /** Maps a message type to the record class of its body, or to null if the type is unknown. */
  private final Function<String, @Nullable Class<?>> bodyTypes;

  // The components of the Message that is being built.
  private @Nullable String src;
  private @Nullable String dest;
  private @Nullable String type;
  private @Nullable Long msgId;
  private @Nullable Long inReplyTo;
  private int bodyOffset;
  private int bodyLength;
  private @Nullable Object parsedBody;
  private @Nullable String problem;

  private MessageParser(Function<String, @Nullable Class<?>> bodyTypes) {
    this.bodyTypes = bodyTypes;
  }

  static Message parse(
      byte[] line, int offset, int length, Function<String, @Nullable Class<?>> bodyTypes) {
    MessageParser parser = new MessageParser(bodyTypes);
    try {
      JsonReader.read(line, offset, length, parser::readLine);
    } catch (JsonTypeException | IllegalArgumentException bodyDoesNotFitItsRecord) {
      // Parse again without the record. Message.body reports the error when it is called.
      return parse(line, offset, length, unusedType -> null);
    } catch (IOException e) {
      parser.problem = "not JSON: " + e.getMessage();
    }
    return parser.toMessage(line);
  }

  /**
   * Parses a line from its body on. The caller knows the addresses, and the body must be the last
   * field of the line. Returns null if the body is not in order, in which case {@link #parse} finds
   * out what is wrong.
   */
  static @Nullable Message parseBody(
      String src,
      String dest,
      byte[] line,
      int bodyOffset,
      Function<String, @Nullable Class<?>> bodyTypes) {
    MessageParser parser = new MessageParser(bodyTypes);
    parser.src = src;
    parser.dest = dest;
    int bodyLength = line.length - 1 - bodyOffset;
    try {
      JsonReader.read(line, bodyOffset, bodyLength, parser::readBody);
    } catch (IOException | IllegalArgumentException malformedBody) {
      return null;
    }
    boolean isLastField = parser.bodyLength == bodyLength;
    return isLastField && parser.type != null ? parser.toMessage(line) : null;
  }

  private MessageParser readLine(JsonReader reader) throws IOException {
    if (reader.token() != JsonToken.START_OBJECT) {
      problem = reader.token() == null ? "an empty line" : "not a JSON object";
      reader.skipValue();
      return this;
    }
    reader.startObject();
    for (String name = reader.nextField(); name != null; name = reader.nextField()) {
      switch (name) {
        case "src" -> src = readString("src", reader);
        case "dest" -> dest = readString("dest", reader);
        case "body" -> readBody(reader);
        default -> {} // Maelstrom adds an "id", which nodes ignore.
      }
    }
    check(!reader.skipTrailingValue(), "more than one JSON value on a line");
    check(src != null, "src: missing");
    check(dest != null, "dest: missing");
    check(bodyLength > 0, "body: missing");
    check(type != null, "body.type: missing");
    return this;
  }

  private MessageParser readBody(JsonReader reader) throws IOException {
    // Forget an earlier body, in case the line has two.
    type = null;
    msgId = null;
    inReplyTo = null;
    parsedBody = null;

    int start = reader.valueStart();
    if (reader.token() == JsonToken.START_OBJECT) {
      readBodyFields(reader);
    } else {
      reportProblem("body: not an object");
    }
    bodyLength = reader.skipValue() - start;
    bodyOffset = start;
    return this;
  }

  /** Reads the three reserved fields, and builds the body's record from the others if possible. */
  private void readBodyFields(JsonReader reader) throws IOException {
    RecordReader.Builder builder = null;
    // The record can be built in this pass only if none of its fields precedes the type.
    boolean passedRecordField = false;
    reader.startObject();
    for (String name = reader.nextField(); name != null; name = reader.nextField()) {
      switch (name) {
        case "type" -> {
          type = readString("body.type", reader);
          Class<?> bodyClass = type == null || passedRecordField ? null : bodyTypes.apply(type);
          builder =
              bodyClass == null || MapperFallback.takesOver(bodyClass)
                  ? null
                  : Bindings.forRecord(bodyClass).newBuilder();
        }
        case "msg_id" -> msgId = readId("body.msg_id", reader);
        case "in_reply_to" -> inReplyTo = readId("body.in_reply_to", reader);
        default -> {
          passedRecordField = true;
          if (builder != null) {
            builder.readField(name, reader);
          }
        }
      }
    }
    parsedBody = builder == null ? null : builder.build();
  }

  /** Reads a string, or reports a problem under the given path and returns null. */
  private @Nullable String readString(String path, JsonReader reader) throws IOException {
    try {
      return reader.readString();
    } catch (JsonTypeException e) {
      reportProblem(e.inField(path).getMessage());
      return null;
    }
  }

  /**
   * Reads a message ID. Null counts as absent, because many libraries write null for an absent
   * field.
   */
  private @Nullable Long readId(String path, JsonReader reader) throws IOException {
    try {
      return reader.isNull() ? null : reader.readLong();
    } catch (JsonTypeException e) {
      reportProblem(e.inField(path).getMessage());
      return null;
    }
  }

  private void check(boolean condition, String description) {
    if (!condition) {
      reportProblem(description);
    }
  }

  /** Records a problem with the line, unless an earlier problem has been recorded. */
  private void reportProblem(String description) {
    if (problem == null) {
      problem = description;
    }
  }

  private Message toMessage(byte[] line) {
    return new Message(
        src, dest, type, msgId, inReplyTo, line, bodyOffset, bodyLength, parsedBody, problem);
  }
}

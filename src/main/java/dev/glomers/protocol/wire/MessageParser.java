package dev.glomers.protocol.wire;

import com.fasterxml.jackson.core.JsonToken;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.text.JsonReader;
import dev.glomers.protocol.text.JsonTypeException;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Parses one line into a {@link Message}.
 *
 * <p>The parser continues after a missing or mistyped field and keeps everything that it could
 * read, because a node needs {@code src} and {@code msg_id} to answer a bad request with an error.
 * If a field occurs twice, the last occurrence wins.
 */
final class MessageParser {
  // The components of the Message that is being built.
  private long id = Message.NO_ID;
  private @Nullable String src;
  private @Nullable String dest;
  private @Nullable String type;
  private @Nullable Long msgId;
  private @Nullable Long inReplyTo;
  private int bodyOffset;
  private int bodyLength;
  private @Nullable String problem;

  private MessageParser() {}

  static Message parse(byte[] line, int offset, int length) {
    MessageParser parser = new MessageParser();
    parser.bodyOffset = offset;
    try {
      JsonReader.read(line, offset, length, parser::readLine);
    } catch (IOException e) {
      parser.problem = "not JSON: " + e.getMessage();
    }
    if (parser.problem == null || length == line.length) {
      return parser.toMessage(line);
    }
    // A malformed message may have to quote its line, so its array must hold no other lines.
    parser.bodyOffset -= offset;
    return parser.toMessage(Arrays.copyOfRange(line, offset, offset + length));
  }

  private MessageParser readLine(JsonReader reader) throws IOException {
    if (reader.token() != JsonToken.START_OBJECT) {
      problem = reader.token() == null ? "an empty line" : "not a JSON object";
      reader.skipValue();
      return this;
    }
    reader.forEachField(
        name -> {
          switch (name) {
            case "id" -> id = reader.peekUnsigned(); // Any other value gives Message.NO_ID.
            case "src" -> src = readString("src", reader);
            case "dest" -> dest = readString("dest", reader);
            case "body" -> readBody(reader);
            default -> {}
          }
        });
    check(!reader.skipTrailingValue(), "more than one JSON value on a line");
    check(src != null, "src: missing");
    check(dest != null, "dest: missing");
    check(bodyLength > 0, "body: missing");
    check(type != null, "body.type: missing");
    return this;
  }

  private void readBody(JsonReader reader) throws IOException {
    // Forget an earlier body, in case the line has two.
    type = null;
    msgId = null;
    inReplyTo = null;

    int start = reader.valueStart();
    if (reader.token() == JsonToken.START_OBJECT) {
      reader.forEachField(name -> readReservedField(name, reader));
    } else {
      reportProblem("body: not an object");
    }
    bodyLength = reader.skipValue() - start;
    bodyOffset = start;
  }

  private void readReservedField(String name, JsonReader reader) throws IOException {
    switch (name) {
      case "type" -> type = readString("body.type", reader);
      case "msg_id" -> msgId = readId("body.msg_id", reader);
      case "in_reply_to" -> inReplyTo = readId("body.in_reply_to", reader);
      default -> {} // Message.body reads the other fields.
    }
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
        id, src, dest, type, msgId, inReplyTo, line, bodyOffset, bodyLength, problem);
  }
}

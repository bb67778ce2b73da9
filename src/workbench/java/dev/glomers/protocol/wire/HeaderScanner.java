package dev.glomers.protocol.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.glomers.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Reads the reserved fields from the beginning of a well-formed line that has the layout of {@link
 * Codec#encode}. The result is the message that {@link MessageParser} would return.
 *
 * <p>A receiver needs a message's type to choose the record for its body. Without this class, the
 * simulator would therefore parse every message twice, and a run of part 3d would take about 15 %
 * more CPU time.
 */
public final class HeaderScanner {
  /** Any number with this many digits fits in a {@code long}. */
  private static final int MAX_DIGITS = 18;

  /** The line with one character for each byte, so that positions are indexes of bytes. */
  private final String text;

  private int position;

  private HeaderScanner(byte[] line) {
    text = new String(line, ISO_8859_1);
  }

  /**
   * Decodes a line of the simulated network. Such a line fills its array, is well-formed JSON with
   * the body as its last field, and has known addresses, so it need not be validated.
   */
  public static Message decode(String src, String dest, byte[] line) {
    Message message = scan(src, dest, line);
    return message != null ? message : Codec.decode(line, 0, line.length);
  }

  /** Returns the message, or null if the line has another layout or other addresses. */
  static @Nullable Message scan(String src, String dest, byte[] line) {
    HeaderScanner in = new HeaderScanner(line);
    boolean hasEnvelope =
        in.skip("{\"src\":\"")
            && in.skip(src)
            && in.skip("\",\"dest\":\"")
            && in.skip(dest)
            && in.skip("\",\"body\":")
            && in.text.endsWith("}}");
    int bodyOffset = in.position;
    if (!hasEnvelope || !in.skip("{\"type\":\"")) {
      return null;
    }
    String type = in.readWord();
    if (!in.skip("\"")) {
      return null;
    }
    Long msgId = in.readId(",\"msg_id\":");
    Long inReplyTo = in.readId(",\"in_reply_to\":");
    if (!in.isAtEndOfValue() || in.mayHaveMoreReservedFields()) {
      return null;
    }
    int bodyLength = line.length - "}".length() - bodyOffset;
    return new Message(
        Message.NO_ID, src, dest, type, msgId, inReplyTo, line, bodyOffset, bodyLength, null);
  }

  /** Advances past the expected text and returns true, or returns false if another text follows. */
  private boolean skip(String expected) {
    if (!text.startsWith(expected, position)) {
      return false;
    }
    position += expected.length();
    return true;
  }

  private String readWord() {
    int start = position;
    while (isWordCharacter(text.charAt(position))) {
      position++;
    }
    return text.substring(start, position);
  }

  /** Reads a label and the natural number after it, or returns null and does not advance. */
  private @Nullable Long readId(String label) {
    int start = position + label.length();
    if (!text.startsWith(label, position) || !isDigit(text.charAt(start))) {
      return null;
    }
    long id = 0;
    for (position = start;
        isDigit(text.charAt(position)) && position - start < MAX_DIGITS;
        position++) {
      id = 10 * id + (text.charAt(position) - '0');
    }
    return id;
  }

  private boolean isAtEndOfValue() {
    return text.charAt(position) == ',' || text.charAt(position) == '}';
  }

  /** Another program may put reserved fields anywhere, and may spell their names with escapes. */
  private boolean mayHaveMoreReservedFields() {
    return restContains("\"type\"")
        || restContains("\"msg_id\"")
        || restContains("\"in_reply_to\"")
        || restContains("\\u");
  }

  private boolean restContains(String part) {
    return text.indexOf(part, position) >= 0;
  }

  private static boolean isWordCharacter(char character) {
    return (character >= 'a' && character <= 'z') || character == '_' || isDigit(character);
  }

  private static boolean isDigit(char character) {
    return character >= '0' && character <= '9';
  }
}

package dev.glomers.protocol.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.io.NumberOutput;
import java.util.Arrays;
import java.util.Map;

/**
 * A growable byte array to which the tokens of a compact JSON text are appended in UTF-8.
 *
 * <p>Jackson formats the numbers and escapes the strings. Its {@code JsonGenerator} is not used:
 * even with a reused generator, simulating part 6c takes 9 % more CPU time.
 */
public class JsonBuffer {
  private static final int INITIAL_CAPACITY = 80;

  /** The length of {@code Long.MIN_VALUE} in decimal, including its sign. */
  private static final int MAX_LONG_LENGTH = 20;

  private byte[] bytes = new byte[INITIAL_CAPACITY];
  private int length;

  /** Returns the internal buffer, of which only the first {@link #length()} bytes are valid. */
  public final byte[] bytes() {
    return bytes;
  }

  /** Returns a copy of the bytes that have been written. */
  public final byte[] toByteArray() {
    return Arrays.copyOf(bytes, length);
  }

  /** Returns the number of bytes written since the last {@link #clear()}. */
  public final int length() {
    return length;
  }

  /** Empties the buffer, so that it can be reused for another text. */
  public final void clear() {
    length = 0;
  }

  /** Discards all bytes from the given index on. */
  final void truncate(int newLength) {
    length = newLength;
  }

  /** Appends the comma before an element or a field, unless its container is still empty. */
  public final JsonBuffer commaUnlessFirst() {
    // No JSON value ends with an opening bracket.
    byte previous = bytes[length - 1];
    return previous == '[' || previous == '{' ? this : put(',');
  }

  /** Appends an object, given the JSON text of each field's value. */
  public final void object(Map<String, byte[]> fields) {
    put('{');
    fields.forEach((name, value) -> commaUnlessFirst().string(name).put(':').raw(value));
    put('}');
  }

  /** Appends an integer. */
  public final JsonBuffer number(long value) {
    ensureSpace(MAX_LONG_LENGTH);
    length = NumberOutput.outputLong(value, bytes, length);
    return this;
  }

  /** Appends a string in quotes, with the escapes that it needs. */
  public final JsonBuffer string(String value) {
    ensureSpace(value.length() + 2);
    int end = length;
    bytes[end++] = '"';
    for (int i = 0; i < value.length(); i++) {
      char character = value.charAt(i);
      if (character < ' ' || character > '~' || character == '"' || character == '\\') {
        // The character needs an escape or several bytes. Start over, which overwrites the bytes
        // copied so far.
        return put('"').raw(escape(value).getBytes(UTF_8)).put('"');
      }
      bytes[end++] = (byte) character;
    }
    bytes[end++] = '"';
    length = end;
    return this;
  }

  /** Applies JSON's escapes, and also escapes unpaired surrogates, which have no UTF-8 form. */
  private static String escape(String value) {
    String quoted = new String(JsonStringEncoder.getInstance().quoteAsString(value));
    StringBuilder escaped = new StringBuilder(quoted.length());
    int index = 0;
    while (index < quoted.length()) {
      int codePoint = quoted.codePointAt(index);
      if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
        escaped.append("\\u").append(Integer.toHexString(codePoint));
      } else {
        escaped.appendCodePoint(codePoint);
      }
      index += Character.charCount(codePoint);
    }
    return escaped.toString();
  }

  /** Appends one ASCII character as it is, such as a bracket or a comma. */
  public final JsonBuffer put(char ascii) {
    ensureSpace(1);
    bytes[length++] = (byte) ascii;
    return this;
  }

  /** Appends bytes as they are. */
  public final JsonBuffer raw(byte[] utf8) {
    ensureSpace(utf8.length);
    System.arraycopy(utf8, 0, bytes, length, utf8.length);
    length += utf8.length;
    return this;
  }

  /**
   * Replaces the line breaks in a range of JSON text with spaces. A raw value may contain line
   * breaks, which would end a message. They can only be whitespace, because a JSON string has its
   * line breaks escaped.
   */
  public static void replaceLineBreaks(byte[] text, int start, int end) {
    for (int i = start; i < end; i++) {
      if (text[i] == '\n' || text[i] == '\r') {
        text[i] = ' ';
      }
    }
  }

  private void ensureSpace(int byteCount) {
    if (bytes.length - length < byteCount) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + byteCount));
    }
  }

  @Override
  public final String toString() {
    return new String(bytes, 0, length, UTF_8);
  }
}

package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser.NumberType;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A strictly typed cursor over a JSON text, built on Jackson's streaming parser.
 *
 * <p>The reader is positioned at one value, the <em>current value</em>. The caller may read that
 * value once, or ignore it, in which case the reader skips it when it advances. For example, this
 * code reads {@code {"offsets":[1,2]}} and ignores all other fields:
 *
 * <pre>{@code
 * reader.forEachField(name -> {
 *   if (name.equals("offsets")) {
 *     reader.forEachElement(index -> offsets.add(reader.readLong()));
 *   }
 * });
 * }</pre>
 *
 * <p>The reader never coerces: neither {@code "1"} nor {@code 1.0} is an integer. A value of the
 * wrong type causes a {@link JsonTypeException} with the path of the value, such as {@code
 * offsets[1]}.
 */
public final class JsonReader {
  /** The deepest nesting allowed within a value that is skipped or copied. */
  private static final int MAX_DEPTH = 10_000;

  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

  private final byte[] text;
  private ReusableParser parser;

  /** The first token of the current value; null once the value is consumed, or if there is none. */
  private @Nullable JsonToken current;

  /** A function that reads the reader's current value as a {@code T}. */
  public interface ValueReader<T> {
    T read(JsonReader reader) throws IOException;
  }

  /** A callback for each field of an object. It may read the field's value or ignore it. */
  public interface FieldVisitor {
    void visit(String name) throws IOException;
  }

  /** A callback for each element of an array. It may read the element or ignore it. */
  public interface ElementVisitor {
    void visit(int index) throws IOException;
  }

  private JsonReader(ReusableParser parser, byte[] text) {
    this.parser = parser;
    this.text = text;
  }

  /**
   * Applies a function to a reader that is positioned at the first value of a UTF-8 text. The
   * reader is valid only during this call.
   *
   * @throws JsonSyntaxException if the part of the text that the function consumes is not JSON
   * @throws JsonTypeException if a value does not have the type that the function expects
   */
  static <T> T read(byte[] text, int offset, int length, ValueReader<T> valueReader)
      throws IOException {
    int end = offset + length;
    int start = skipByteOrderMark(text, offset, end);
    JsonReader reader = new JsonReader(ReusableParser.acquire(text, start, end), text);
    try {
      reader.current = reader.parser.nextToken();
      return valueReader.read(reader);
    } catch (JsonParseException e) {
      throw JsonSyntaxException.from(e, text, offset, reader.parser.position());
    } finally {
      reader.parser.release();
    }
  }

  /**
   * Like {@link #read}, but reports any failure as an {@link RpcException} with the code {@link
   * ErrorCode#MALFORMED_REQUEST}.
   */
  static <T> T readRequest(byte[] text, int offset, int length, ValueReader<T> valueReader) {
    try {
      return read(text, offset, length, valueReader);
    } catch (IOException e) {
      throw new RpcException(ErrorCode.MALFORMED_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  /** Returns the index at which the text starts once a leading byte order mark is dropped. */
  private static int skipByteOrderMark(byte[] text, int start, int end) {
    int markEnd = start + BYTE_ORDER_MARK.length;
    boolean hasMark =
        markEnd <= end
            && text[start] == BYTE_ORDER_MARK[0]
            && Arrays.equals(text, start, markEnd, BYTE_ORDER_MARK, 0, BYTE_ORDER_MARK.length);
    return hasMark ? markEnd : start;
  }

  /** Returns the first token of the current value, or null if there is no unread value. */
  @Nullable JsonToken token() {
    return current;
  }

  /** Returns whether the current value is JSON's {@code null}. */
  public boolean isNull() {
    return current == JsonToken.VALUE_NULL;
  }

  /** Returns this reader, or throws if the current value is JSON's {@code null}. */
  JsonReader requireNotNull() throws JsonTypeException {
    if (isNull()) {
      throw new JsonTypeException("null");
    }
    return this;
  }

  /** Returns whether the current value is an integer that fits in 32 bits. */
  public boolean isInt() throws IOException {
    return current == JsonToken.VALUE_NUMBER_INT && parser.getNumberType() == NumberType.INT;
  }

  /** Returns the current value if it is a 32-bit integer without a minus sign, or else -1. */
  int peekUnsignedInt() throws IOException {
    return isInt() && text[parser.valueStart()] != '-' ? parser.getIntValue() : -1;
  }

  /** Returns the array index of the first byte of the current value. */
  int valueStart() {
    return parser.valueStart();
  }

  /** Reads an integer that fits in 32 bits. */
  public int readInt() throws IOException {
    consume(isInt(), "not a 32-bit integer");
    return parser.getIntValue();
  }

  /** Reads an integer that fits in 64 bits. */
  public long readLong() throws IOException {
    boolean isLong =
        current == JsonToken.VALUE_NUMBER_INT && parser.getNumberType() != NumberType.BIG_INTEGER;
    consume(isLong, "not a 64-bit integer");
    return parser.getLongValue();
  }

  /** Reads an integer of any size. */
  BigInteger readBigInteger() throws IOException {
    skipInteger();
    return new BigInteger(parser.getText());
  }

  /** Checks that the current value is an integer of any size, and discards it. */
  void skipInteger() throws JsonTypeException {
    consume(current == JsonToken.VALUE_NUMBER_INT, "not an integer");
  }

  boolean readBoolean() throws JsonTypeException {
    boolean isTrue = current == JsonToken.VALUE_TRUE;
    consume(isTrue || current == JsonToken.VALUE_FALSE, "not a boolean");
    return isTrue;
  }

  /**
   * Reads a string. The string must be valid Unicode, so that it can be written again, even as a
   * field name.
   */
  public String readString() throws IOException {
    String string = readStringUnchecked();
    // Escapes and non-ASCII characters take several bytes each. Without them, nothing can be wrong.
    int bytesBetweenQuotes = parser.position() - parser.valueStart() - 2;
    if (string.length() != bytesBetweenQuotes) {
      requireUtf8(parser.valueStart(), parser.position());
      if (!string.equals(new String(string.getBytes(UTF_8), UTF_8))) {
        throw new JsonTypeException("half of a surrogate pair");
      }
    }
    return string;
  }

  /** Reads a string that may contain invalid Unicode, such as an unpaired surrogate. */
  String readStringUnchecked() throws IOException {
    consume(current == JsonToken.VALUE_STRING, "not a string");
    return parser.getText();
  }

  /** Reads a value of any type and returns a copy of its JSON text, exactly as it was written. */
  public byte[] readRawValue() throws IOException {
    if (current == null) {
      throw new JsonSyntaxException("a value is missing");
    }
    int start = parser.valueStart();
    int end = skipValue();
    requireUtf8(start, end);
    return Arrays.copyOfRange(text, start, end);
  }

  /** Reads an object by calling the visitor for each field, with the field's value as current. */
  public void forEachField(FieldVisitor visitor) throws IOException {
    startObject();
    for (String name = nextField(); name != null; name = nextField()) {
      try {
        visitor.visit(name);
      } catch (JsonTypeException e) {
        throw e.inField(name);
      }
    }
  }

  /** Reads an array by calling the visitor for each element, with the element as current. */
  public void forEachElement(ElementVisitor visitor) throws IOException {
    startArray();
    for (int index = 0; nextElement(); index++) {
      try {
        visitor.visit(index);
      } catch (JsonTypeException e) {
        throw e.inElement(index);
      }
    }
  }

  /** Enters an object. The caller must then call {@link #nextField} until it returns null. */
  void startObject() throws JsonTypeException {
    consume(current == JsonToken.START_OBJECT, "not an object");
  }

  /** Advances to the next field's value and returns its name, or null at the end of the object. */
  @Nullable String nextField() throws IOException {
    skipUnreadValue();
    parser = parser.renewIfExhausted();
    String name = parser.nextFieldName();
    if (name != null) {
      if (!isUtf8(parser.nameStart(), parser.valueStart())) {
        throw parser.invalidUtf8InName();
      }
      current = parser.nextToken();
    }
    return name;
  }

  /** Enters an array. The caller must then call {@link #nextElement} until it returns false. */
  public void startArray() throws IOException {
    consume(current == JsonToken.START_ARRAY, "not an array");
  }

  /** Advances to the next element and returns true, or returns false at the end of the array. */
  public boolean nextElement() throws IOException {
    skipUnreadValue();
    JsonToken token = parser.nextToken();
    current = token == JsonToken.END_ARRAY ? null : token;
    return current != null;
  }

  /** Skips a second top-level value, if one follows the first, and returns whether one did. */
  boolean skipTrailingValue() throws IOException {
    skipUnreadValue();
    current = parser.nextToken();
    boolean found = current != null;
    skipValue();
    return found;
  }

  /** Skips the current value, unless it has been read, and returns the array index of its end. */
  int skipValue() throws IOException {
    skipUnreadValue();
    parser.skipString();
    return parser.position();
  }

  private void skipUnreadValue() throws IOException {
    JsonToken first = current;
    current = null;
    if (first != null && first.isStructStart()) {
      skipRestOfContainer();
    }
  }

  /** Skips to the end of the array or object whose opening bracket was the last token. */
  private void skipRestOfContainer() throws IOException {
    int depth = 1;
    while (depth > 0) {
      parser = parser.renewIfExhausted();
      JsonToken token = parser.skipToken();
      if (token.isStructEnd()) {
        depth--;
      } else if (token.isStructStart() && ++depth > MAX_DEPTH) {
        throw new JsonSyntaxException("more than " + MAX_DEPTH + " levels deep");
      }
    }
  }

  /** Marks the current value as consumed, or throws if it does not have the expected type. */
  private void consume(boolean hasExpectedType, String errorMessage) throws JsonTypeException {
    if (!hasExpectedType) {
      throw new JsonTypeException(errorMessage);
    }
    current = null;
  }

  private void requireUtf8(int start, int end) throws JsonTypeException {
    if (!isUtf8(start, end)) {
      throw new JsonTypeException("not UTF-8");
    }
  }

  /**
   * Returns whether a range of the text is valid UTF-8. Jackson checks only that each character has
   * the right number of bytes, so it accepts overlong forms and code points that do not exist.
   */
  private boolean isUtf8(int start, int end) {
    for (int i = start; i < end; i++) {
      if (text[i] < 0) {
        // Decoding replaces invalid sequences, so only valid UTF-8 survives a round trip.
        byte[] roundTrip = new String(text, i, end - i, UTF_8).getBytes(UTF_8);
        return Arrays.equals(text, i, end, roundTrip, 0, roundTrip.length);
      }
    }
    return true;
  }
}

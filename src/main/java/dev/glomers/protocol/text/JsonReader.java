package dev.glomers.protocol.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonParser.NumberType;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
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
 *
 * <p>The JDK decodes the UTF-8, and Jackson parses the characters. Jackson's parser for bytes would
 * accept some invalid UTF-8, and reject an unpaired surrogate escape in a payload's field name,
 * which JSON allows.
 */
public final class JsonReader {
  /** The deepest nesting allowed in a field of a message's body. */
  private static final int MAX_PAYLOAD_DEPTH = 10_000;

  /** The levels around a payload: the message and its body. */
  private static final int ENVELOPE_DEPTH = 2;

  private static final String BYTE_ORDER_MARK = "\ufeff";

  /** The character that the JDK puts in the place of bytes that are not UTF-8. */
  private static final char REPLACEMENT = '\ufffd';

  private static final JsonFactory JACKSON =
      JsonFactory.builder()
          // Field names may be data, such as the keys of a map, so a table of them would only grow.
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          // A payload may be of any size.
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(ENVELOPE_DEPTH + MAX_PAYLOAD_DEPTH)
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .maxStringLength(Integer.MAX_VALUE)
                  .build())
          .build();

  private final String text;
  private final JsonParser parser;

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

  private JsonReader(String text, JsonParser parser) throws IOException {
    this.text = text;
    this.parser = parser;
    current = parser.nextToken();
  }

  /**
   * Applies a function to a reader that is positioned at the first value of a UTF-8 text. The
   * reader is valid only during this call. A leading byte order mark is ignored.
   *
   * @throws JsonSyntaxException if the part of the text that the function consumes is not JSON, or
   *     if any part is not UTF-8. The function runs even then, so that a node can find the sender
   *     of a bad message.
   * @throws JsonTypeException if a value does not have the type that the function expects
   */
  public static <T> T read(byte[] utf8, int offset, int length, ValueReader<T> valueReader)
      throws IOException {
    String text = new String(utf8, offset, length, UTF_8);
    // Jackson skips whitespace but no mark. Three spaces take as many bytes as the mark.
    T result =
        read(text.startsWith(BYTE_ORDER_MARK) ? "   " + text.substring(1) : text, valueReader);
    int replaced = text.indexOf(REPLACEMENT);
    if (replaced >= 0
        && !Arrays.equals(
            text.getBytes(UTF_8), Arrays.copyOfRange(utf8, offset, offset + length))) {
      throw JsonSyntaxException.invalidUnicode(replaced);
    }
    return result;
  }

  private static <T> T read(String text, ValueReader<T> valueReader) throws IOException {
    try (JsonParser parser = JACKSON.createParser(text)) {
      return valueReader.read(new JsonReader(text, parser));
    } catch (JsonParseException e) {
      throw JsonSyntaxException.from(e, text);
    } catch (StreamConstraintsException e) {
      throw new JsonSyntaxException("more than " + MAX_PAYLOAD_DEPTH + " levels deep");
    }
  }

  /** Returns the first token of the current value, or null if there is no unread value. */
  public @Nullable JsonToken token() {
    return current;
  }

  /** Returns whether the current value is JSON's {@code null}. */
  public boolean isNull() {
    return current == JsonToken.VALUE_NULL;
  }

  /** Returns this reader, or throws if the current value is JSON's {@code null}. */
  public JsonReader requireNotNull() throws JsonTypeException {
    if (isNull()) {
      throw new JsonTypeException("null");
    }
    return this;
  }

  /** Returns whether the current value is an integer that fits in 32 bits. */
  public boolean isInt() throws IOException {
    return current == JsonToken.VALUE_NUMBER_INT && parser.getNumberType() == NumberType.INT;
  }

  /**
   * Returns the current value if it is a 32-bit integer without a minus sign, or else a negative
   * number. The value stays unread.
   */
  public int peekUnsignedInt() throws IOException {
    int number = isInt() ? parser.getIntValue() : -1;
    boolean isNegativeZero = number == 0 && parser.getTextLength() > 1;
    return isNegativeZero ? -1 : number;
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
  public BigInteger readBigInteger() throws IOException {
    skipInteger();
    return new BigInteger(parser.getText());
  }

  /** Checks that the current value is an integer of any size, and discards it. */
  public void skipInteger() throws JsonTypeException {
    consume(current == JsonToken.VALUE_NUMBER_INT, "not an integer");
  }

  /** Reads {@code true} or {@code false}. */
  public boolean readBoolean() throws JsonTypeException {
    boolean isTrue = current == JsonToken.VALUE_TRUE;
    consume(isTrue || current == JsonToken.VALUE_FALSE, "not a boolean");
    return isTrue;
  }

  /** Reads a string, which must be valid Unicode so that any other program can read it again. */
  public String readString() throws IOException {
    String string = readStringUnchecked();
    if (hasUnpairedSurrogate(string)) {
      throw new JsonTypeException("half of a surrogate pair");
    }
    return string;
  }

  /** Reads a string that may contain an unpaired surrogate. */
  public String readStringUnchecked() throws IOException {
    consume(current == JsonToken.VALUE_STRING, "not a string");
    return parser.getText();
  }

  /** Reads a value of any type and returns its JSON text in UTF-8, exactly as it was written. */
  public byte[] readRawValue() throws IOException {
    JsonToken first = current;
    if (first == null) {
      throw new JsonSyntaxException("a value is missing");
    } else if (first.isScalarValue() && first != JsonToken.VALUE_STRING) {
      current = null;
      return parser.getText().getBytes(UTF_8);
    }
    int start = valueStart();
    return text.substring(start, skipValue()).getBytes(UTF_8);
  }

  /** Reads an object by calling the visitor for each field, with the field's value as current. */
  public void forEachField(FieldVisitor visitor) throws IOException {
    consume(current == JsonToken.START_OBJECT, "not an object");
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      if (hasUnpairedSurrogate(name)) {
        throw JsonSyntaxException.invalidUnicode(valueStart());
      }
      current = parser.nextToken();
      try {
        visitor.visit(name);
      } catch (JsonTypeException e) {
        throw e.inField(name);
      }
      skipUnreadValue();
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

  /**
   * Enters an array whose elements the caller reads one by one, such as a pair. The caller must
   * then call {@link #nextElement} until it returns false.
   */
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
  public boolean skipTrailingValue() throws IOException {
    skipUnreadValue();
    current = parser.nextToken();
    if (current == null) {
      return false;
    }
    skipValue();
    return true;
  }

  /** Returns the position of the first character of the current value. */
  public int valueStart() {
    return (int) parser.currentTokenLocation().getCharOffset();
  }

  /** Skips the current value, unless it has been read, and returns the position after its end. */
  public int skipValue() throws IOException {
    skipUnreadValue();
    parser.finishToken();
    return (int) parser.currentLocation().getCharOffset();
  }

  /** Returns the length in UTF-8 of the text before a position, which counts characters. */
  public int bytesBefore(int position) {
    return text.substring(0, position).getBytes(UTF_8).length;
  }

  private void skipUnreadValue() throws IOException {
    if (current != null) {
      current = null;
      parser.skipChildren();
    }
  }

  /** Marks the current value as consumed, or throws if it does not have the expected type. */
  private void consume(boolean hasExpectedType, String errorMessage) throws JsonTypeException {
    if (!hasExpectedType) {
      throw new JsonTypeException(errorMessage);
    }
    current = null;
  }

  private static boolean hasUnpairedSurrogate(String string) {
    for (int i = 0; i < string.length(); i++) {
      if (Character.isSurrogate(string.charAt(i))) {
        // Encoding replaces an unpaired surrogate, so only pairs survive a round trip.
        return !string.equals(new String(string.getBytes(UTF_8), UTF_8));
      }
    }
    return false;
  }
}

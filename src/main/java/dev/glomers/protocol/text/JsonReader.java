package dev.glomers.protocol.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigInteger;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * A strictly typed cursor over a JSON text.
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
  public static final int MAX_DEPTH = 10_000;

  /** A stack overflow at a lesser depth is a bug of the caller, and not the fault of the text. */
  private static final int MIN_OVERFLOW_DEPTH = 100;

  private final JsonLexer lexer;

  /** The number of objects and arrays whose visit has begun and has not completed. */
  private int visitDepth;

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

  private JsonReader(JsonLexer lexer) {
    this.lexer = lexer;
  }

  /**
   * Applies a function to a reader that is positioned at the first value of a UTF-8 text. The
   * reader is valid only during this call. A leading byte order mark is ignored.
   *
   * @throws JsonSyntaxException if the part of the text that the function consumes is not JSON.
   *     Invalid UTF-8 in a string is reported only after the function has run, so that a node can
   *     still find the sender of a bad message.
   * @throws JsonTypeException if a value does not have the type that the function expects, or is
   *     nested too deeply for a recursive function
   */
  public static <T> T read(byte[] utf8, int offset, int length, ValueReader<T> valueReader)
      throws IOException {
    JsonLexer lexer = new JsonLexer(utf8, offset, offset + length);
    JsonReader reader = new JsonReader(lexer);
    reader.current = lexer.hasMore() ? lexer.nextValue() : null;
    try {
      T result = valueReader.read(reader);
      lexer.requireUtf8();
      return result;
    } catch (StackOverflowError overflow) {
      // A fixed limit that is safe for every stack would refuse values that most stacks can hold.
      if (reader.visitDepth < MIN_OVERFLOW_DEPTH) {
        throw overflow;
      }
      throw new JsonTypeException("nested too deeply");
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
  public boolean isInt() {
    long number = peekLongOrMax();
    return number == (int) number;
  }

  /** Returns the current value if it is a 64-bit integer, or else the greatest such integer. */
  private long peekLongOrMax() {
    return isLong() ? lexer.integer() : Long.MAX_VALUE;
  }

  private boolean isLong() {
    return current == JsonToken.VALUE_NUMBER_INT && lexer.fitsLong();
  }

  /** Returns the current value if it is a 64-bit integer without a minus sign, or else -1. */
  public long peekUnsigned() {
    return isLong() && !lexer.isNegative() ? lexer.integer() : -1;
  }

  /** Reads an integer that fits in 32 bits. */
  public int readInt() throws IOException {
    long number = peekLongOrMax();
    consume(number == (int) number, "not a 32-bit integer");
    return (int) number;
  }

  /** Reads an integer that fits in 64 bits. */
  public long readLong() throws IOException {
    consume(isLong(), "not a 64-bit integer");
    return lexer.integer();
  }

  /** Reads an integer of any size. */
  public BigInteger readBigInteger() throws IOException {
    skipInteger();
    return new BigInteger(new String(lexer.bytesFrom(lexer.tokenStart()), UTF_8));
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
    return lexer.string();
  }

  /** Reads a value of any type and returns its JSON text in UTF-8, exactly as it was written. */
  public byte[] readRawValue() throws IOException {
    if (current == null) {
      throw new JsonSyntaxException("a value is missing");
    }
    int start = valueStart();
    skipUnreadValue();
    return lexer.bytesFrom(start);
  }

  /** Reads an object by calling the visitor for each field, with the field's value as current. */
  public void forEachField(FieldVisitor visitor) throws IOException {
    consume(current == JsonToken.START_OBJECT, "not an object");
    visitDepth++;
    while (lexer.nextMember('}')) {
      String name = lexer.nextName();
      if (hasUnpairedSurrogate(name)) {
        throw lexer.error("invalid Unicode", lexer.tokenStart());
      }
      current = lexer.nextValue();
      try {
        visitor.visit(name);
      } catch (JsonTypeException e) {
        throw e.inField(name);
      }
      skipUnreadValue();
    }
    visitDepth--;
  }

  /** Reads an array by calling the visitor for each element, with the element as current. */
  public void forEachElement(ElementVisitor visitor) throws IOException {
    startArray();
    visitDepth++;
    for (int index = 0; nextElement(); index++) {
      try {
        visitor.visit(index);
      } catch (JsonTypeException e) {
        throw e.inElement(index);
      }
    }
    visitDepth--;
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
    current = lexer.nextMember(']') ? lexer.nextValue() : null;
    return current != null;
  }

  /** Skips a second top-level value, if one follows the first, and returns whether one did. */
  public boolean skipTrailingValue() throws IOException {
    skipUnreadValue();
    if (!lexer.hasMore()) {
      return false;
    }
    current = lexer.nextValue();
    skipUnreadValue();
    return true;
  }

  /** Returns the array index of the first byte of the current value. */
  public int valueStart() {
    return lexer.tokenStart();
  }

  /** Skips the current value, unless it has been read, and returns the array index of its end. */
  public int skipValue() throws IOException {
    skipUnreadValue();
    return lexer.position();
  }

  private void skipUnreadValue() throws IOException {
    JsonToken first = current;
    current = null;
    if (first != null && first.isStructStart()) {
      skipRestOfContainer(first);
    }
  }

  /** Skips an array or object after its opening bracket. Recursion could overflow the stack. */
  private void skipRestOfContainer(JsonToken opening) throws IOException {
    // Bit i tells whether the container at depth i is an object.
    BitSet isObject = new BitSet();
    int depth = 1;
    isObject.set(depth, opening == JsonToken.START_OBJECT);
    while (depth > 0) {
      if (!lexer.nextMember(isObject.get(depth) ? '}' : ']')) {
        depth--;
        continue;
      }
      if (isObject.get(depth)) {
        lexer.nextName();
      }
      JsonToken token = lexer.nextValue();
      if (token.isStructStart()) {
        if (++depth > MAX_DEPTH) {
          throw new JsonSyntaxException("more than " + MAX_DEPTH + " levels deep");
        }
        isObject.set(depth, token == JsonToken.START_OBJECT);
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

  /** Examines the latest string. UTF-8 has no form for half of a pair, but an escape has. */
  private boolean hasUnpairedSurrogate(String string) {
    // Encoding replaces an unpaired surrogate, so only pairs survive a round trip.
    return lexer.hasEscape() && !string.equals(new String(string.getBytes(UTF_8), UTF_8));
  }
}

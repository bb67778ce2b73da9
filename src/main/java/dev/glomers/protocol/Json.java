package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.glomers.protocol.text.CanonicalJson;
import dev.glomers.protocol.text.JsonReader;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An immutable JSON value of any type, stored as its original text. A node uses this class for a
 * payload that it stores or forwards without interpreting it. Integers of any size, decimals,
 * escapes and the order of fields all survive a round trip.
 *
 * <p>Equality compares values and not their texts:
 *
 * <ul>
 *   <li>Strings are equal if they have the same characters, however those are escaped.
 *   <li>Objects are equal regardless of the order of their fields. If a name occurs twice, the last
 *       field with that name counts.
 *   <li>Numbers are compared exactly: {@code -0} equals {@code 0}, and {@code 1e2} equals {@code
 *       100.0}. As in Jackson and Clojure, an integer never equals a number with a fraction or an
 *       exponent, so {@code 100} differs from {@code 100.0}.
 *   <li>Extreme values are compared by their texts: decimals that have more than 1000 characters or
 *       an exponent beyond 32 bits, and values nested more than 500 levels deep.
 * </ul>
 */
public final class Json {
  /** JSON's {@code null}. */
  public static final Json NULL = ofTrustedText("null");

  /** Leaves ten levels for the messages, snapshots and journal records that enclose a payload. */
  private static final int MAX_PAYLOAD_DEPTH = JsonReader.MAX_DEPTH - 10;

  /** A node reads lines of up to 64 MiB, and other payloads may fill 1 MiB of the same message. */
  private static final int MAX_PAYLOAD_MEBIBYTES = 62;

  private static final int NOT_SMALL = -1;

  /**
   * The shared instances of the integers from 0 to 16,383, each created on first use. Most keys and
   * values are such integers, and a shared instance needs no copying or parsing. Together with
   * encoding field names only once, this saves 8 % of the CPU time of simulating part 6c. Threads
   * may race to fill an element, because either instance will do.
   */
  private static final @Nullable Json[] SMALL_INTEGERS = new Json[1 << 14];

  private final byte[] text;

  /** The value of an instance from {@link #SMALL_INTEGERS}; {@link #NOT_SMALL} for any other. */
  private final int smallInteger;

  /** The cached hash code, or 0 if it has not been computed. */
  private int hash;

  /**
   * The equal value whose text is in canonical form, or null if it has not been computed. Threads
   * may race to set this field: they compute equal values, and {@link #text} is final.
   */
  private @Nullable Json canonical;

  private Json(byte[] text) {
    this(text, NOT_SMALL);
  }

  private Json(byte[] text, int smallInteger) {
    this.text = text;
    this.smallInteger = smallInteger;
  }

  /**
   * Converts any value that Jackson can map to JSON, by the same rules as a message's body.
   *
   * @throws IllegalArgumentException if Jackson cannot write the value
   */
  public static Json of(Object value) {
    if (value instanceof Json json) {
      return json;
    } else if (value instanceof Integer number && isSmall(number)) {
      return ofSmallInteger(number);
    }
    JsonWriter out = new JsonWriter().value(value);
    return new Json(out.toByteArray());
  }

  /**
   * Converts a value like {@link #of}, for a node that will enclose it in its own messages or
   * journal records. Those must stay within the size and the depth that a node can read.
   *
   * @throws RpcException with {@link ErrorCode#MALFORMED_REQUEST} if the value is larger than 62
   *     MiB, or nested more than 9,990 levels deep
   */
  public static Json ofPayload(Object value) {
    Json json = of(value);
    requirePayloadSize(json.length());
    if (json.isNestedDeeperThan(MAX_PAYLOAD_DEPTH)) {
      throw new RpcException(
          ErrorCode.MALFORMED_REQUEST,
          "too deep to replicate: more than " + MAX_PAYLOAD_DEPTH + " levels of nesting");
    }
    return json;
  }

  /** Refuses a number of bytes that {@link #ofPayload} would refuse, and with the same error. */
  public static void requirePayloadSize(long bytes) {
    if (bytes > (MAX_PAYLOAD_MEBIBYTES << 20)) {
      throw new RpcException(
          ErrorCode.MALFORMED_REQUEST,
          "too large to replicate: more than " + MAX_PAYLOAD_MEBIBYTES + " MiB");
    }
  }

  /**
   * Wraps UTF-8 text that the caller knows to be exactly one JSON value. The array is neither
   * validated nor copied, so the caller must not change it afterwards.
   */
  public static Json ofTrustedText(byte[] utf8) {
    return new Json(utf8);
  }

  /** Wraps text that the caller knows to be exactly one JSON value. The text is not validated. */
  public static Json ofTrustedText(String text) {
    return new Json(text.getBytes(UTF_8));
  }

  /** Returns the reader's current value, whatever its type. */
  static Json read(JsonReader reader) throws IOException {
    if (reader.isNull()) {
      return NULL;
    }
    long number = reader.peekUnsigned();
    return isSmall(number) ? ofSmallInteger((int) number) : new Json(reader.readRawValue());
  }

  private static boolean isSmall(long number) {
    return number >= 0 && number < SMALL_INTEGERS.length;
  }

  private static Json ofSmallInteger(int number) {
    Json json = SMALL_INTEGERS[number];
    if (json == null) {
      json = new Json(Integer.toString(number).getBytes(UTF_8), number);
      SMALL_INTEGERS[number] = json;
    }
    return json;
  }

  /**
   * Converts this value to a Java type, such as a record, {@code String} or {@code Long}.
   *
   * @throws RpcException with {@link ErrorCode#MALFORMED_REQUEST} if the value does not fit the
   *     type
   */
  public <T> T as(Class<T> type) {
    if (smallInteger != NOT_SMALL && type == Integer.class) {
      return type.cast(smallInteger);
    }
    return ValueReaders.read(text, 0, text.length, ValueReaders.of(type));
  }

  /**
   * Converts this value to a generic type, as in {@code json.as(new TypeReference<List<Long>>()
   * {})}.
   *
   * @throws RpcException with {@link ErrorCode#MALFORMED_REQUEST} if the value does not fit the
   *     type
   */
  @SuppressWarnings("unchecked") // The reader for a type returns an instance of that type.
  public <T> T as(TypeReference<T> type) {
    return (T) ValueReaders.read(text, 0, text.length, ValueReaders.forType(type.getType()));
  }

  /** Returns whether this value is JSON's {@code null}. */
  public boolean isNull() {
    return Arrays.equals(text, NULL.text);
  }

  /** Returns the length of this value's UTF-8 text, in bytes. */
  public int length() {
    return text.length;
  }

  /** Returns whether this value has more than the given number of levels of arrays and objects. */
  private boolean isNestedDeeperThan(int levels) {
    if (text.length / 2 <= levels) {
      return false; // Each level takes two brackets.
    }
    int depth = 0;
    boolean isInString = false;
    boolean isEscaped = false;
    for (byte character : text) {
      if (isEscaped) {
        isEscaped = false;
      } else if (character == '"') {
        isInString = !isInString;
      } else if (isInString) {
        isEscaped = character == '\\';
      } else if (character == '[' || character == '{') {
        depth++;
      } else if (character == ']' || character == '}') {
        depth--;
      }
      if (depth > levels) {
        return true;
      }
    }
    return false;
  }

  /** Copies this value's UTF-8 text into {@code target}, starting at index {@code offset}. */
  public void copyTo(byte[] target, int offset) {
    System.arraycopy(text, 0, target, offset, text.length);
  }

  void writeTo(JsonWriter out) {
    out.raw(text);
  }

  @Override
  public boolean equals(Object other) {
    if (!(other instanceof Json json)) {
      return false;
    } else if (smallInteger != NOT_SMALL && json.smallInteger != NOT_SMALL) {
      return smallInteger == json.smallInteger;
    }
    return Arrays.equals(text, json.text) || Arrays.equals(canonicalText(), json.canonicalText());
  }

  @Override
  public int hashCode() {
    int result = hash;
    if (result == 0) {
      result = Arrays.hashCode(canonicalText());
      hash = result;
    }
    return result;
  }

  private byte[] canonicalText() {
    Json result = canonical;
    if (result == null) {
      byte[] canonicalText = CanonicalJson.of(text);
      result = Arrays.equals(canonicalText, text) ? this : new Json(canonicalText);
      canonical = result;
    }
    return result.text;
  }

  /** Returns this value's JSON text, exactly as it was written. */
  @Override
  public String toString() {
    return new String(text, UTF_8);
  }
}

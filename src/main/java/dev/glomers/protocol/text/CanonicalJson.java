package dev.glomers.protocol.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a JSON text in a canonical form, so that equal values have identical bytes. {@code Json}
 * defines which values are equal.
 *
 * <p>The canonical form has no whitespace, sorts the fields of objects by name, uses only necessary
 * escapes, and writes every decimal as digits and an exponent, such as {@code 15E-1}.
 */
public final class CanonicalJson {
  /** Values nested more deeply keep their original text, which bounds the recursion. */
  private static final int MAX_DEPTH = 500;

  /** Longer decimals keep their original text, because normalizing one takes quadratic time. */
  private static final int MAX_DECIMAL_LENGTH = 1000;

  private CanonicalJson() {}

  /** Returns the canonical form, or the given text itself if that cannot be parsed. */
  public static byte[] of(byte[] text) {
    if (isObviouslyCanonical(text)) {
      return text;
    }
    try {
      return JsonReader.read(text, 0, text.length, reader -> canonicalText(reader, 0));
    } catch (IOException e) {
      return text;
    }
  }

  /** Recognizes the common cases, such as a natural number or a string without escapes. */
  private static boolean isObviouslyCanonical(byte[] text) {
    boolean isString = text.length > 0 && text[0] == '"';
    for (byte character : text) {
      if (character == '\\' || (!isString && mayNeedNormalizing(character))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a character may belong to an object, a decimal, {@code -0} or whitespace. */
  private static boolean mayNeedNormalizing(byte character) {
    return switch (character) {
      case '{', '.', 'e', 'E', '-', ' ', '\t', '\r', '\n' -> true;
      default -> false;
    };
  }

  /** Reads the current value, and returns its canonical form. */
  private static byte[] canonicalText(JsonReader reader, int depth) throws IOException {
    JsonBuffer out = new JsonBuffer();
    append(reader, depth, out);
    return Arrays.copyOf(out.bytes(), out.length());
  }

  private static void append(JsonReader reader, int depth, JsonBuffer out) throws IOException {
    JsonToken token = reader.token();
    if (token == JsonToken.VALUE_STRING) {
      out.string(reader.readStringUnchecked());
    } else if (token == JsonToken.START_OBJECT && depth < MAX_DEPTH) {
      Map<String, byte[]> fields = new TreeMap<>();
      reader.forEachField(name -> fields.put(name, canonicalText(reader, depth + 1)));
      out.put('{');
      fields.forEach((name, value) -> out.commaUnlessFirst().string(name).put(':').raw(value));
      out.put('}');
    } else if (token == JsonToken.START_ARRAY && depth < MAX_DEPTH) {
      out.put('[');
      reader.forEachElement(index -> append(reader, depth + 1, out.commaUnlessFirst()));
      out.put(']');
    } else {
      String text = new String(reader.readRawValue(), UTF_8);
      out.raw(normalizeNumber(token, text).getBytes(UTF_8));
    }
  }

  /** Returns the canonical form of a number, and the text of any other value unchanged. */
  private static String normalizeNumber(@Nullable JsonToken token, String text) {
    if (token == JsonToken.VALUE_NUMBER_FLOAT && text.length() <= MAX_DECIMAL_LENGTH) {
      return normalizeDecimal(text);
    }
    return text.equals("-0") ? "0" : text;
  }

  private static String normalizeDecimal(String text) {
    try {
      BigDecimal decimal = new BigDecimal(text).stripTrailingZeros();
      long exponent = -(long) decimal.scale();
      return decimal.unscaledValue() + "E" + exponent;
    } catch (ArithmeticException | NumberFormatException exponentExceeds32Bits) {
      return text;
    }
  }
}

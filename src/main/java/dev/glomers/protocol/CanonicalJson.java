package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import dev.glomers.protocol.text.JsonReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Rewrites a JSON text in a canonical form, so that equal values have identical bytes. {@link Json}
 * defines which values are equal.
 *
 * <p>The canonical form has no whitespace, sorts the fields of objects by name, uses only necessary
 * escapes, and writes every decimal as digits and an exponent, such as {@code 15E-1}.
 */
final class CanonicalJson {
  /** Values nested more deeply keep their original text, which bounds the recursion. */
  private static final int MAX_DEPTH = 500;

  /** Longer decimals keep their original text, because normalizing one takes quadratic time. */
  private static final int MAX_DECIMAL_LENGTH = 1000;

  private CanonicalJson() {}

  /** Returns the canonical form, or the given text itself if that cannot be parsed. */
  static byte[] of(byte[] text) {
    if (isObviouslyCanonical(text)) {
      return text;
    }
    try {
      Object normalized = JsonReader.read(text, 0, text.length, reader -> normalize(reader, 0));
      JsonWriter out = new JsonWriter().value(normalized);
      return Arrays.copyOf(out.bytes(), out.length());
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

  /** Reads the current value as a Java object that {@link JsonWriter} writes in canonical form. */
  private static Object normalize(JsonReader reader, int depth) throws IOException {
    JsonToken token = reader.token();
    if (token == JsonToken.VALUE_STRING) {
      return reader.readStringUnchecked();
    } else if (token == JsonToken.START_OBJECT && depth < MAX_DEPTH) {
      Map<String, Object> fields = new TreeMap<>();
      reader.forEachField(name -> fields.put(name, normalize(reader, depth + 1)));
      return fields;
    } else if (token == JsonToken.START_ARRAY && depth < MAX_DEPTH) {
      List<Object> elements = new ArrayList<>();
      reader.forEachElement(index -> elements.add(normalize(reader, depth + 1)));
      return elements;
    }
    String text = new String(reader.readRawValue(), UTF_8);
    if (token == JsonToken.VALUE_NUMBER_FLOAT && text.length() <= MAX_DECIMAL_LENGTH) {
      return Json.ofTrustedText(normalizeDecimal(text));
    }
    return Json.ofTrustedText(text.equals("-0") ? "0" : text);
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

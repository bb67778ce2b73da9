package dev.glomers.protocol;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Any JSON value, kept as its original text: integers of any size, decimals, escapes and the order
 * of fields survive a round trip.
 *
 * <p>Equality ignores spelling. Strings are compared by their characters, and objects without
 * regard to the order of fields; the last of several fields with one name counts. Numbers are
 * compared by their exact values: {@code -0} is {@code 0}, and {@code 1e2} is {@code 100.0}; but a
 * number with a fraction or an exponent never equals one without, as in Jackson and Clojure: {@code
 * 100.0} is not {@code 100}. Decimals of more than 1000 characters or with an exponent beyond 32
 * bits, and values more than 500 levels deep, are compared by their texts.
 */
public final class Json extends JsonWriter.Writable {
  public static final Json NULL = ofTrustedText("null");

  private static final Recent<Json> SCALARS = new Recent<>(Json::new);

  private final byte[] text;

  /** 0 until it is asked for. */
  private int hash;

  /** The one of all equal values that is in canonical spelling; null until the first comparison. */
  private @Nullable Json canonical;

  private Json(byte[] text) {
    this.text = text;
  }

  /** The JSON of a Java value: a record, a collection, a map, a string, a number, a boolean. */
  public static Json of(Object value) {
    if (value instanceof Json json) {
      return json;
    }
    JsonWriter out = new JsonWriter();
    out.value(value);
    return new Json(Arrays.copyOf(out.bytes(), out.length()));
  }

  /** Wraps text that is known to be one JSON value, without a check or a copy. */
  public static Json ofTrustedText(byte[] utf8) {
    return new Json(utf8);
  }

  public static Json ofTrustedText(String text) {
    return new Json(text.getBytes(StandardCharsets.UTF_8));
  }

  static Json read(JsonReader in) throws IOException {
    return in.isNumber() || in.isNull()
        ? SCALARS.get(in.text, in.skipText(), in.at)
        : new Json(in.copy());
  }

  /** This value as a Java type; {@link ErrorCode#MALFORMED_REQUEST} if it does not fit. */
  public <T> T as(Class<T> type) {
    return JsonReader.parse(text, 0, text.length, Binding.of(type));
  }

  /** The fields of a JSON object that somebody typed; empty if the text is anything else. */
  public static Optional<Map<String, Json>> fieldsOf(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    Map<String, Json> fields = new LinkedHashMap<>();
    try {
      JsonReader in = new JsonReader(utf8, 0, utf8.length);
      in.fields(name -> fields.put(name, read(in)));
      return in.atEnd() ? Optional.of(fields) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public boolean isNull() {
    return Arrays.equals(text, NULL.text);
  }

  /** The length of the text in bytes. */
  public int length() {
    return text.length;
  }

  public void copyTo(byte[] target, int offset) {
    System.arraycopy(text, 0, target, offset, text.length);
  }

  @Override
  void writeTo(JsonWriter out) {
    out.write(text, 0, text.length);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Json json
        && (Arrays.equals(text, json.text)
            || Arrays.equals(canonical().text, json.canonical().text));
  }

  @Override
  public int hashCode() {
    int known = hash;
    if (known == 0) {
      known = Arrays.hashCode(canonical().text);
      hash = known;
    }
    return known;
  }

  // Threads may race here: they get equal results, whose text is final.
  private Json canonical() {
    Json known = canonical;
    if (known == null) {
      known = isPlain() ? this : spelt();
      canonical = known;
    }
    return known;
  }

  /** Whether a quick scan shows the text to be canonical; false if that takes a closer look. */
  private boolean isPlain() {
    for (byte b : text) {
      if (b == '\\' || (text[0] != '"' && "{.eE- \t\r\n".indexOf(b) >= 0)) {
        return false;
      }
    }
    return true;
  }

  private Json spelt() {
    try {
      return of(read(new JsonReader(text, 0, text.length), 500));
    } catch (IOException e) {
      return this;
    }
  }

  /** Reads a value as an object that {@link JsonWriter#value} always writes the same way. */
  private static Object read(JsonReader in, int depth) throws IOException {
    if (in.first() == '"') {
      return in.characters();
    } else if (in.first() == '{' && depth > 0) {
      Map<String, Object> fields = new TreeMap<>();
      in.fields(name -> fields.put(name, read(in, depth - 1)));
      return fields;
    } else if (in.first() == '[' && depth > 0) {
      List<Object> elements = new ArrayList<>();
      in.elements(i -> elements.add(read(in, depth - 1)));
      return elements;
    }
    boolean number = in.isNumber();
    Json json = read(in);
    // Longer decimals take too long to compare: nobody should be able to make a node do that.
    if (number
        && json.length() <= 1000
        && json.toString().chars().anyMatch(c -> ".eE".indexOf(c) >= 0)) {
      return decimal(json);
    }
    return json.toString().equals("-0") ? of(0) : json;
  }

  private static Json decimal(Json json) {
    try {
      BigDecimal decimal = new BigDecimal(json.toString()).stripTrailingZeros();
      return ofTrustedText(decimal.unscaledValue() + "E" + -(long) decimal.scale());
    } catch (ArithmeticException | NumberFormatException e) {
      // The exponent is beyond 32 bits.
      return json;
    }
  }

  @Override
  public String toString() {
    return new String(text, StandardCharsets.UTF_8);
  }
}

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

  /** Recent numbers by their last bits. Threads may race here: what is lost is made again. */
  private static final @Nullable Json[] NATURALS = new Json[1 << 14];

  private final byte[] text;

  /** The value, if it is known to be a natural number, as most keys and values are; else -1. */
  private final int natural;

  /** 0 until it is asked for. */
  private int hash;

  /** The one of all equal values that is in canonical spelling; null until the first comparison. */
  private @Nullable Json canonical;

  private Json(byte[] text) {
    this(text, -1);
  }

  private Json(byte[] text, int natural) {
    this.text = text;
    this.natural = natural;
  }

  private static Json ofNatural(int natural) {
    int slot = natural & (NATURALS.length - 1);
    Json json = NATURALS[slot];
    if (json == null || json.natural != natural) {
      json = new Json(Integer.toString(natural).getBytes(StandardCharsets.UTF_8), natural);
      NATURALS[slot] = json;
    }
    return json;
  }

  /** The JSON of a Java value: a record, a collection, a map, a string, a number, a boolean. */
  public static Json of(Object value) {
    if (value instanceof Json json) {
      return json;
    } else if (value instanceof Integer number && number >= 0) {
      return ofNatural(number);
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
    if (in.isNull()) {
      in.finish();
      return NULL;
    }
    int natural = in.natural();
    return natural < 0 ? new Json(in.copy()) : ofNatural(natural);
  }

  /** This value as a Java type; {@link ErrorCode#MALFORMED_REQUEST} if it does not fit. */
  public <T> T as(Class<T> type) {
    return natural >= 0 && type == Integer.class
        ? type.cast(natural)
        : JsonReader.parse(text, 0, text.length, Binding.of(type));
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
    return this == NULL || (natural < 0 && Arrays.equals(text, NULL.text));
  }

  /** The length of the text in bytes. */
  public int length() {
    return text.length;
  }

  public void copyTo(byte[] target, int offset) {
    System.arraycopy(text, 0, target, offset, text.length);
  }

  @Override
  protected void writeTo(JsonWriter out) {
    out.write(text, 0, text.length);
  }

  @Override
  public boolean equals(Object other) {
    if (!(other instanceof Json json)) {
      return false;
    }
    if (natural >= 0 && json.natural >= 0) {
      return natural == json.natural;
    }
    return Arrays.equals(text, json.text) || Arrays.equals(canonical().text, json.canonical().text);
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

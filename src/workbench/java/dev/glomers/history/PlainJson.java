package dev.glomers.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.text.JsonReader;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts any JSON value to plain Java values: numbers, strings, booleans, null, lists and maps.
 *
 * <p>The conversion never fails, and its result is safe to print recursively. A part of the value
 * that is too extreme for that becomes a string with its JSON text: an array or object more than
 * {@value #MAX_DEPTH} levels deep, a number that is very long or exceeds the range of a {@code
 * double}, or a value that is not valid Unicode.
 */
public final class PlainJson {
  private static final int MAX_DEPTH = 100;

  /** Parsing a number takes time that is quadratic in its length. */
  private static final int MAX_NUMBER_LENGTH = 1000;

  private PlainJson() {}

  public static @Nullable Object of(Json json) {
    byte[] text = json.toString().getBytes(UTF_8);
    // A reader's function must not return null, so it fills a list instead.
    List<@Nullable Object> result = new ArrayList<>();
    try {
      JsonReader.read(text, 0, text.length, reader -> result.add(read(reader, 0)));
      return result.get(0);
    } catch (IOException invalidUnicode) {
      return json.toString();
    }
  }

  private static @Nullable Object read(JsonReader reader, int depth) throws IOException {
    JsonToken token = reader.token();
    if (token == JsonToken.VALUE_NULL) {
      return null;
    } else if (token == JsonToken.VALUE_STRING) {
      return reader.readStringUnchecked();
    } else if (token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE) {
      return reader.readBoolean();
    } else if (token == JsonToken.START_OBJECT && depth < MAX_DEPTH) {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      reader.forEachField(name -> fields.put(name, read(reader, depth + 1)));
      return fields;
    } else if (token == JsonToken.START_ARRAY && depth < MAX_DEPTH) {
      List<@Nullable Object> elements = new ArrayList<>();
      reader.forEachElement(index -> elements.add(read(reader, depth + 1)));
      return elements;
    }
    String text = new String(reader.readRawValue(), UTF_8);
    if (token == JsonToken.VALUE_NUMBER_INT && text.length() <= MAX_NUMBER_LENGTH) {
      return toInteger(text);
    } else if (token == JsonToken.VALUE_NUMBER_FLOAT && text.length() <= MAX_NUMBER_LENGTH) {
      double number = Double.parseDouble(text);
      return Double.isFinite(number) ? number : text;
    }
    return text;
  }

  private static Number toInteger(String text) {
    BigInteger number = new BigInteger(text);
    return number.bitLength() < Long.SIZE ? Long.valueOf(number.longValue()) : number;
  }
}

package dev.glomers.explanation.recording;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.glomers.protocol.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A parsed JSON value that is safe to explore: asking for something that is not there returns a
 * missing value instead of throwing. Jackson's own tree model does not compile for the browser.
 */
public final class JsonTree {
  private static final JsonFactory JSON = new JsonFactory();
  private static final JsonTree MISSING = new JsonTree(JsonToken.NOT_AVAILABLE, "");

  /** The greatest magnitude up to which a double represents every integer. */
  private static final long MAX_EXACT_DOUBLE = 1L << 53;

  /** The value's first token, which determines its type. */
  private final JsonToken token;

  private final String text;
  private final List<JsonTree> elements = new ArrayList<>(0);

  /** The field names of an object. Their values have the same indexes in {@link #elements}. */
  private final List<String> names = new ArrayList<>(0);

  private JsonTree(JsonToken token, String text) {
    this.token = token;
    this.text = text;
  }

  /** Parses a text. The result is missing if the text is not JSON or is nested too deeply. */
  static JsonTree parse(String json) {
    try (JsonParser parser = JSON.createParser(json)) {
      JsonTree tree = parser.nextToken() == null ? MISSING : read(parser);
      return parser.nextToken() == null ? tree : MISSING;
    } catch (IOException notJson) {
      return MISSING;
    }
  }

  /** Parses a value that may be absent. */
  public static JsonTree of(@Nullable Json json) {
    return json == null ? MISSING : parse(json.toString());
  }

  private static JsonTree read(JsonParser parser) throws IOException {
    JsonToken token = parser.currentToken();
    if (token.isScalarValue()) {
      return new JsonTree(token, parser.getText());
    }
    JsonTree container = new JsonTree(token, "");
    while (!parser.nextValue().isStructEnd()) {
      if (container.isObject()) {
        container.names.add(parser.currentName());
      }
      container.elements.add(read(parser));
    }
    return container;
  }

  public boolean isMissing() {
    return token == JsonToken.NOT_AVAILABLE;
  }

  public boolean isString() {
    return token == JsonToken.VALUE_STRING;
  }

  public boolean isArray() {
    return token == JsonToken.START_ARRAY;
  }

  public boolean isObject() {
    return token == JsonToken.START_OBJECT;
  }

  /** Returns the value of an object's field. */
  public JsonTree get(String name) {
    return get(names.lastIndexOf(name));
  }

  /** Returns an element of an array, or the value of an object's field with that index. */
  public JsonTree get(int index) {
    return index >= 0 && index < elements.size() ? elements.get(index) : MISSING;
  }

  /** Returns the elements of an array, or the values of an object's fields. */
  public List<JsonTree> elements() {
    return elements;
  }

  public List<String> fieldNames() {
    return names;
  }

  /** Returns this value and all values that it contains, at any depth. */
  public List<JsonTree> descendants() {
    List<JsonTree> all = new ArrayList<>(List.of(this));
    for (int i = 0; i < all.size(); i++) {
      all.addAll(all.get(i).elements);
    }
    return all;
  }

  /** Returns the whole numbers that this value is or contains, at any depth. */
  public List<Long> integers() {
    return descendants().stream().flatMap(part -> part.integer().stream()).toList();
  }

  /** Returns the text of a scalar without quotes, or an empty text for any other value. */
  public String text() {
    return text;
  }

  /** Returns the value of a whole number that fits a {@code long}, also if it is written as 5.0. */
  public Optional<Long> integer() {
    if (!token.isNumeric()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Long.parseLong(text));
    } catch (NumberFormatException fractionOrExponent) {
      double value = Double.parseDouble(text);
      boolean isWhole = value == Math.floor(value) && Math.abs(value) <= MAX_EXACT_DOUBLE;
      return isWhole ? Optional.of((long) value) : Optional.empty();
    }
  }

  /** Returns whether this is a number so large that a double cannot hold all integers near it. */
  public boolean exceedsExactDoubles() {
    return token.isNumeric() && Math.abs(Double.parseDouble(text)) > MAX_EXACT_DOUBLE;
  }

  public boolean isInteger(long expected) {
    return integer().filter(value -> value == expected).isPresent();
  }

  /** Returns an array or object that a string contains as text, or else this value itself. */
  public JsonTree unquoted() {
    JsonTree inner = isString() ? parse(text) : MISSING;
    return inner.isArray() || inner.isObject() ? inner : this;
  }

  /** Returns the value as compact JSON, or an empty text if the value is missing. */
  @Override
  public String toString() {
    if (!isArray() && !isObject()) {
      return isString() ? Json.of(text).toString() : text;
    }
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < elements.size(); i++) {
      parts.add((isObject() ? Json.of(names.get(i)) + ":" : "") + elements.get(i));
    }
    String contents = String.join(",", parts);
    return isObject() ? "{" + contents + "}" : "[" + contents + "]";
  }
}

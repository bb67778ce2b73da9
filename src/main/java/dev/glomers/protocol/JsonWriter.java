package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.io.NumberOutput;
import dev.glomers.protocol.RecordLayout.Component;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A growable byte buffer that appends Java values as compact UTF-8 JSON.
 *
 * <p>Jackson formats the numbers and escapes the strings, but its {@code JsonGenerator} is not
 * used. With a reused generator, simulating part 6c takes 9 % more CPU time.
 */
public final class JsonWriter {
  private static final int INITIAL_CAPACITY = 80;

  /** The length of {@code Long.MIN_VALUE} in decimal, including its sign. */
  private static final int MAX_LONG_LENGTH = 20;

  private static final ClassValue<Optional<Method>> JSON_VALUE_METHODS =
      Reflection.cachePerClass(type -> Reflection.findAnnotatedMethod(type, JsonValue.class));

  private byte[] bytes = new byte[INITIAL_CAPACITY];
  private int length;

  /** A value that writes its own JSON text, such as {@link Json}. */
  public abstract static class Writable {
    protected abstract void writeTo(JsonWriter out);
  }

  /** Returns the internal buffer, of which only the first {@link #length()} bytes are valid. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns the number of bytes written since the last {@link #clear()}. */
  public int length() {
    return length;
  }

  /** Empties the buffer, so that it can be reused for another text. */
  public void clear() {
    length = 0;
  }

  /**
   * Appends any value that Jackson can map. This class itself writes null, {@link Json}, strings,
   * integers, booleans, {@code Optional}s, collections, {@code int[]}, maps, records, and objects
   * with a {@code @JsonValue} method. Any other value goes to {@link MapperFallback}.
   *
   * @throws IllegalArgumentException if Jackson cannot write the value
   */
  public JsonWriter value(@Nullable Object value) {
    if (value instanceof Integer number) {
      number(number);
    } else if (value instanceof Long number) {
      number(number);
    } else if (value instanceof Writable writable) {
      writable.writeTo(this);
    } else if (value instanceof String string) {
      string(string);
    } else if (value == null || value instanceof Boolean || value instanceof BigInteger) {
      writeRaw(String.valueOf(value).getBytes(UTF_8));
    } else if (value instanceof Record) {
      writeCustomType(value);
    } else if (value instanceof Optional<?> optional) {
      value(optional.orElse(null));
    } else if (value instanceof Collection<?> elements) {
      writeArray(StableOrder.of(elements));
    } else if (value instanceof int[] numbers) {
      writeArray(Arrays.stream(numbers).boxed().toList());
    } else if (value instanceof Map<?, ?> map) {
      writeObject(StableOrder.of(map));
    } else {
      writeCustomType(value);
    }
    return this;
  }

  private void writeArray(Collection<?> elements) {
    put('[');
    for (Object element : elements.toArray()) {
      writeCommaUnlessFirst();
      value(element);
    }
    put(']');
  }

  private void writeObject(Map<?, ?> fields) {
    put('{');
    for (Map.Entry<?, ?> field : fields.entrySet()) {
      writeCommaUnlessFirst();
      if (field.getKey() instanceof Integer key) {
        put('"').number(key).put('"');
      } else if (field.getKey() instanceof String key) {
        string(key);
      } else {
        string(MapperFallback.fieldName(field.getKey()));
      }
      put(':').value(field.getValue());
    }
    put('}');
  }

  static Optional<Method> jsonValueMethod(Class<?> type) {
    return JSON_VALUE_METHODS.get(type);
  }

  private void writeCustomType(Object value) {
    Optional<Method> jsonValueMethod = jsonValueMethod(value.getClass());
    boolean hasKnownShape = jsonValueMethod.isPresent() || value instanceof Record;
    if (!hasKnownShape || MapperFallback.takesOver(value.getClass())) {
      writeRaw(MapperFallback.write(value));
    } else if (jsonValueMethod.isPresent()) {
      value(Reflection.callGetter(jsonValueMethod.get(), value));
    } else {
      writeRecord(value);
    }
  }

  private void writeRecord(Object value) {
    RecordLayout layout = RecordLayout.of(value.getClass());
    put(layout.isArray() ? '[' : '{');
    writeComponents(layout, value, layout.isArray());
    put(layout.isArray() ? ']' : '}');
  }

  /** Appends a record's components as fields of the object that is being written. */
  void writeFields(RecordLayout layout, Object record) {
    writeComponents(layout, record, /* asElements= */ false);
  }

  /** Appends a record's components, except empty {@code Optional}s, without enclosing brackets. */
  private void writeComponents(RecordLayout layout, Object record, boolean asElements) {
    List<Component> components = layout.components();
    for (int i = 0; i < components.size(); i++) {
      Component component = components.get(i);
      Object value = component.valueIn(record);
      if (value instanceof Optional<?> optional && optional.isEmpty()) {
        continue;
      }
      writeCommaUnlessFirst();
      if (!asElements) {
        writeRaw(component.encodedName());
      }
      value(value);
    }
  }

  /** No JSON value ends with an opening bracket, so such a bracket means an empty container. */
  void writeCommaUnlessFirst() {
    byte previous = bytes[length - 1];
    if (previous != '[' && previous != '{') {
      put(',');
    }
  }

  /** Appends an integer. */
  public JsonWriter number(long value) {
    ensureSpace(MAX_LONG_LENGTH);
    length = NumberOutput.outputLong(value, bytes, length);
    return this;
  }

  /** Appends a string in quotes, with the escapes that it needs. */
  public JsonWriter string(String value) {
    ensureSpace(value.length() + 2);
    int end = length;
    bytes[end++] = '"';
    for (int i = 0; i < value.length(); i++) {
      char character = value.charAt(i);
      if (character < ' ' || character > '~' || character == '"' || character == '\\') {
        // The character needs an escape or several bytes. Start over, which overwrites the bytes
        // copied so far.
        return put('"').writeRaw(escape(value).getBytes(UTF_8)).put('"');
      }
      bytes[end++] = (byte) character;
    }
    bytes[end++] = '"';
    length = end;
    return this;
  }

  /** Applies JSON's escapes, and also escapes unpaired surrogates, which have no UTF-8 form. */
  private static String escape(String value) {
    String quoted = new String(JsonStringEncoder.getInstance().quoteAsString(value));
    StringBuilder escaped = new StringBuilder(quoted.length());
    int index = 0;
    while (index < quoted.length()) {
      int codePoint = quoted.codePointAt(index);
      if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
        escaped.append("\\u").append(Integer.toHexString(codePoint));
      } else {
        escaped.appendCodePoint(codePoint);
      }
      index += Character.charCount(codePoint);
    }
    return escaped.toString();
  }

  /** Appends one ASCII character as it is, such as a bracket or a comma. */
  public JsonWriter put(char ascii) {
    ensureSpace(1);
    bytes[length++] = (byte) ascii;
    return this;
  }

  /** Appends bytes as they are. */
  JsonWriter writeRaw(byte[] utf8) {
    ensureSpace(utf8.length);
    System.arraycopy(utf8, 0, bytes, length, utf8.length);
    length += utf8.length;
    return this;
  }

  private void ensureSpace(int byteCount) {
    if (bytes.length - length < byteCount) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + byteCount));
    }
  }

  @Override
  public String toString() {
    return new String(bytes, 0, length, UTF_8);
  }
}

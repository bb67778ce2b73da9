package dev.glomers.protocol;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A growing buffer to which values are appended as JSON. */
public final class JsonWriter {

  private byte[] bytes = new byte[80];
  private int length;

  /** The buffer; only the first {@link #length()} bytes are used. */
  public byte[] bytes() {
    return bytes;
  }

  public int length() {
    return length;
  }

  public void clear() {
    length = 0;
  }

  /** No interface: to tell whether a class is one takes longer. */
  abstract static class Writable {
    abstract void writeTo(JsonWriter out);
  }

  public void write(byte[] source, int offset, int count) {
    reserve(count);
    System.arraycopy(source, offset, bytes, length, count);
    length += count;
  }

  JsonWriter write(byte[] source) {
    write(source, 0, source.length);
    return this;
  }

  private JsonWriter put(char ascii) {
    reserve(1);
    bytes[length++] = (byte) ascii;
    return this;
  }

  /** Appends a string, a number, a boolean, null, a collection, a map, a record or {@link Json}. */
  JsonWriter value(@Nullable Object value) {
    if (value instanceof Integer number) {
      number(number);
    } else if (value instanceof Long number) {
      number(number);
    } else if (value instanceof Writable json) {
      json.writeTo(this);
    } else if (value instanceof String string) {
      string(string);
    } else if (value instanceof Record) {
      record(value);
    } else if (value == null || value instanceof Boolean || value instanceof BigInteger) {
      // No message here has floating-point numbers, and JSON lacks some of their values.
      write(String.valueOf(value).getBytes(StandardCharsets.UTF_8));
    } else if (value instanceof Optional<?> optional) {
      value(optional.orElse(null));
    } else if (value instanceof AbstractMap<?, ?> map) {
      // Most are, and an interface that a class lacks takes long to look for.
      map(map);
    } else if (value instanceof Collection<?> elements) {
      int start = length;
      for (Object element : elements) {
        put(',').value(element);
      }
      enclose(start, '[', ']');
    } else if (value instanceof int[] numbers) {
      value(Arrays.stream(numbers).boxed().toList());
    } else if (value instanceof Map<?, ?> map) {
      map(map);
    } else {
      value(Shape.value(value));
    }
    return this;
  }

  private void map(Map<?, ?> map) {
    int start = length;
    map.forEach((key, value) -> put(',').string(key.toString()).put(':').value(value));
    enclose(start, '{', '}');
  }

  /** Most values are numbers, and a string of each would take twice as long. */
  private void number(long value) {
    int digits = value < 0 ? 2 : 1;
    for (long rest = value / 10; rest != 0; rest /= 10) {
      digits++;
    }
    reserve(digits);
    bytes[length] = '-';
    length += digits;
    int at = length;
    for (long rest = value; rest != 0 || at == length; rest /= 10) {
      bytes[--at] = (byte) ('0' + Math.abs(rest % 10));
    }
  }

  private void record(Object value) {
    Shape shape = Shape.of(value.getClass());
    int start = length;
    if (shape.replaced) {
      value(Shape.value(value));
    } else if (shape.array) {
      components(shape, value, false).enclose(start, '[', ']');
    } else {
      components(shape, value, true).enclose(start, '{', '}');
    }
  }

  /** Appends a record's components, each after a comma, with or without its name. */
  JsonWriter components(Shape shape, Object instance, boolean named) {
    for (int i = 0; i < shape.accessors.length; i++) {
      Object value = Shape.get(shape.accessors[i], instance);
      if (!(value instanceof Optional<?> optional && optional.isEmpty())) {
        (named ? write(shape.labels[i]) : put(',')).value(value);
      }
    }
    return this;
  }

  JsonWriter string(String value) {
    int count = value.length();
    put('"').reserve(count);
    for (int i = 0; i < count; i++) {
      char c = value.charAt(i);
      if (c < ' ' || c > '~' || c == '"' || c == '\\') {
        return write(escaped(value).getBytes(StandardCharsets.UTF_8)).put('"');
      }
      bytes[length + i] = (byte) c;
    }
    length += count;
    return put('"');
  }

  private static String escaped(String value) {
    char[] quoted = JsonStringEncoder.getInstance().quoteAsString(value);
    StringBuilder out = new StringBuilder(quoted.length);
    int c;
    for (int i = 0; i < quoted.length; i += Character.charCount(c)) {
      c = Character.codePointAt(quoted, i);
      if (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE) {
        // Half of a surrogate pair has no UTF-8 form, but it has an escape.
        out.append("\\u").append(Integer.toHexString(c));
      } else {
        out.appendCodePoint(c);
      }
    }
    return out.toString();
  }

  /** Makes an array or an object of the items from an index on, each of which follows a comma. */
  private void enclose(int start, char opening, char closing) {
    if (length == start) {
      put(opening);
    }
    bytes[start] = (byte) opening;
    put(closing);
  }

  @Override
  public String toString() {
    return new String(bytes, 0, length, StandardCharsets.UTF_8);
  }

  private void reserve(int count) {
    if (bytes.length - length < count) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + count));
    }
  }
}

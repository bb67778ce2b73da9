package dev.glomers.protocol;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A growing buffer to which values are appended as JSON. */
public final class JsonWriter {

  private byte[] bytes = new byte[80];
  private int length;

  /** Of the last record: as a rule the next is of the same class. */
  private @Nullable Shape last;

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

  /** What writes itself. No interface: to tell whether a class is one takes longer. */
  public abstract static class Writable {
    protected abstract void writeTo(JsonWriter out);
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

  /** Begins an object with the {@linkplain Shape#label label} of its first field. */
  JsonWriter startObject(byte[] label) {
    write(label);
    bytes[length - label.length] = '{';
    return this;
  }

  public JsonWriter put(char ascii) {
    reserve(1);
    bytes[length++] = (byte) ascii;
    return this;
  }

  /** Appends a string, a number, a boolean, null, a collection, a map, a record or {@link Json}. */
  public JsonWriter value(@Nullable Object value) {
    if (value instanceof Integer number) {
      number(number);
    } else if (value instanceof Long number) {
      number(number);
    } else if (value instanceof Writable json) {
      json.writeTo(this);
    } else if (value instanceof String string) {
      string(string);
    } else {
      composite(value);
    }
    return this;
  }

  private void composite(@Nullable Object value) {
    if (value instanceof Record) {
      record(value);
    } else if (value instanceof ArrayList<?> elements) {
      int start = length;
      for (int i = 0; i < elements.size(); i++) {
        put(',').value(elements.get(i));
      }
      enclose(start, '[', ']');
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
  }

  private void map(Map<?, ?> map) {
    int start = length;
    for (Map.Entry<?, ?> field : map.entrySet()) {
      put(',').string(field.getKey().toString()).put(':').value(field.getValue());
    }
    enclose(start, '{', '}');
  }

  /** Most values are numbers, and a string of each would take twice as long. */
  public JsonWriter number(long value) {
    if (value < 0 || value >= 1_000_000_000) {
      return write(Long.toString(value).getBytes(StandardCharsets.UTF_8));
    }
    int rest = (int) value;
    int digits = 1;
    for (int bound = 10; bound <= rest; bound *= 10) {
      digits++;
    }
    reserve(digits);
    length += digits;
    int at = length;
    do {
      bytes[--at] = (byte) ('0' + rest % 10);
      rest /= 10;
    } while (rest > 0);
    return this;
  }

  private void record(Object value) {
    Shape shape = last != null && last.type == value.getClass() ? last : Shape.of(value.getClass());
    last = shape;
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

  public JsonWriter string(String value) {
    int count = value.length();
    reserve(count + 2);
    byte[] to = bytes;
    int at = length;
    to[at++] = '"';
    for (int i = 0; i < count; i++) {
      char c = value.charAt(i);
      if (c < ' ' || c > '~' || c == '"' || c == '\\') {
        return put('"').write(escaped(value).getBytes(StandardCharsets.UTF_8)).put('"');
      }
      to[at++] = (byte) c;
    }
    to[at++] = '"';
    length = at;
    return this;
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

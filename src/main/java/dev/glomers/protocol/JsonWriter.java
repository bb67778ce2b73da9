package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.protocol.RecordLayout.Component;
import dev.glomers.protocol.text.JsonBuffer;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The writing half of the fast binding: a buffer that also appends whole Java values as JSON. */
public final class JsonWriter extends JsonBuffer {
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
    } else if (value instanceof Json json) {
      json.writeTo(this);
    } else if (value instanceof String string) {
      string(string);
    } else if (value == null || value instanceof Boolean || value instanceof BigInteger) {
      raw(String.valueOf(value).getBytes(UTF_8));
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
      commaUnlessFirst();
      value(element);
    }
    put(']');
  }

  private void writeObject(Map<?, ?> fields) {
    put('{');
    for (Map.Entry<?, ?> field : fields.entrySet()) {
      commaUnlessFirst();
      if (field.getKey() instanceof Integer key) {
        put('"').number(key).put('"');
      } else if (field.getKey() instanceof String key) {
        string(key);
      } else {
        string(MapperFallback.fieldName(field.getKey()));
      }
      put(':');
      value(field.getValue());
    }
    put('}');
  }

  private void writeCustomType(Object value) {
    Optional<Method> jsonValueMethod = Reflection.jsonValueMethod(value.getClass());
    boolean hasKnownShape = jsonValueMethod.isPresent() || value instanceof Record;
    if (!hasKnownShape || BindingChoice.mapperTakesOver(value.getClass())) {
      raw(MapperFallback.write(value));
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

  /**
   * Appends the components of a message's body to the object that holds the reserved fields.
   *
   * @throws IllegalArgumentException if the body is not a record, or Jackson cannot write it
   */
  public void bodyFields(Object body) {
    if (body instanceof Record && BindingChoice.mapperTakesOver(body.getClass())) {
      MapperFallback.writeBodyFields(this, body);
    } else {
      writeComponents(RecordLayout.of(body.getClass()), body, /* asElements= */ false);
    }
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
      commaUnlessFirst();
      if (!asElements) {
        raw(component.encodedName());
      }
      value(value);
    }
  }
}

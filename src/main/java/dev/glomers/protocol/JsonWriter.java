package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.protocol.RecordLayout.Component;
import dev.glomers.protocol.text.JsonBuffer;
import dev.glomers.protocol.text.ReservedFields;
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
    } else if (value instanceof BigInteger number && number.bitLength() < Long.SIZE) {
      number(number.longValue());
    } else if (value instanceof Json json) {
      json.writeTo(this);
    } else if (value instanceof String string) {
      string(string);
    } else if (value == null || value instanceof Boolean || value instanceof BigInteger) {
      raw(String.valueOf(value).getBytes(UTF_8));
    } else if (value instanceof Optional<?> optional) {
      value(optional.orElse(null));
    } else if (value instanceof int[] numbers) {
      writeArray(Arrays.stream(numbers).boxed().toList());
    } else if (value instanceof Record || !isContainer(value)) {
      writeCustomType(value);
    } else if (hasOwnJsonForm(value.getClass())) {
      writeCustomContainer(value);
    } else {
      writePlainContainer(value);
    }
    return this;
  }

  private static boolean isContainer(Object value) {
    return value instanceof Collection || value instanceof Map;
  }

  /** Returns whether annotations decide how a class is written, even if it is a collection. */
  private static boolean hasOwnJsonForm(Class<?> type) {
    return !type.getName().startsWith("java.")
        && (Reflection.jsonValueMethod(type).isPresent() || BindingChoice.mapperTakesOver(type));
  }

  /**
   * A container's {@code @JsonValue} method may return {@code this}, or a copy of the same class.
   * Applying the method to that result again, as the mapper does, would never end.
   */
  private void writeCustomContainer(Object container) {
    Optional<Method> method = Reflection.ownOrInheritedJsonValueMethod(container.getClass());
    if (method.isPresent()) {
      Object result = Reflection.callGetter(method.get(), container);
      if (isContainer(result) && method.get().getDeclaringClass().isInstance(result)) {
        writePlainContainer(result);
        return;
      }
    }
    writeCustomType(container);
  }

  private void writePlainContainer(Object container) {
    if (container instanceof Collection<?> elements) {
      writeArray(StableOrder.of(elements));
    } else {
      writeObject(StableOrder.of((Map<?, ?>) container));
    }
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
    if (layout.isArray()) {
      writeElements(layout.components(), value);
    } else {
      put('{');
      writeFields(layout, value, /* isBody= */ false);
      put('}');
    }
  }

  /**
   * Appends the components of a message's body to the object that holds the reserved fields.
   *
   * @return whether a component may be a reserved field, so that the finished object needs {@link
   *     ReservedFields#merge}
   * @throws IllegalArgumentException if the body is not a record, its {@code type} is not a string,
   *     or Jackson cannot write it
   */
  public boolean bodyFields(Object body) {
    if (body instanceof Record && BindingChoice.mapperTakesOver(body.getClass())) {
      MapperFallback.writeBodyFields(this, body);
      return true;
    }
    RecordLayout layout = RecordLayout.of(body.getClass());
    writeFields(layout, body, /* isBody= */ true);
    return layout.hasReservedField();
  }

  /** Appends a record's components, except the absent ones, without enclosing braces. */
  private void writeFields(RecordLayout layout, Object record, boolean isBody) {
    layout.requireDistinctNames();
    List<Component> components = layout.components();
    for (int i = 0; i < components.size(); i++) {
      Component component = components.get(i);
      Object value = component.valueIn(record);
      if (isAbsent(component, value)) {
        continue;
      }
      int start = commaUnlessFirst().raw(component.encodedName()).length();
      value(value);
      if (isBody && layout.hasReservedField() && component.jsonName().equals("type")) {
        ReservedFields.requireValidType(
            record.getClass(), Arrays.copyOfRange(bytes(), start, length()));
      }
    }
  }

  /**
   * Appends a tuple. Absent components at its end are omitted. Any other absent component is
   * written as null, so that the later components keep their positions.
   */
  private void writeElements(List<Component> components, Object tuple) {
    put('[');
    int written = 0;
    for (int i = 0; i < components.size(); i++) {
      Object value = components.get(i).valueIn(tuple);
      if (!isAbsent(components.get(i), value)) {
        for (; written <= i; written++) {
          commaUnlessFirst();
          value(written == i ? value : null);
        }
      }
    }
    put(']');
  }

  private static boolean isAbsent(Component component, @Nullable Object value) {
    return value instanceof Optional<?> optional
        ? optional.isEmpty()
        : value == null && component.isOptional();
  }
}

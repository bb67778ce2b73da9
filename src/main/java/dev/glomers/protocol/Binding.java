package dev.glomers.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.glomers.protocol.JsonReader.Value;
import dev.glomers.protocol.JsonTypeException.Problem;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Maps JSON values to Java values. A null is a value only for {@link Json}; for an {@code Optional}
 * of any other type it means that the field is absent.
 */
final class Binding {
  private static final ClassValue<Value<?>> CLASSES = Shape.perClass(type -> of((Type) type));
  private static final ClassValue<OfRecord> RECORDS = Shape.perClass(OfRecord::new);

  private Binding() {}

  @SuppressWarnings("unchecked") // Not type.cast: long.class has Longs
  static <T> Value<T> of(Class<T> type) {
    return (Value<T>) CLASSES.get(type);
  }

  private static Value<?> of(Type type) {
    if (type == Json.class) {
      return Scalar.JSON;
    }
    if (type instanceof ParameterizedType optional && optional.getRawType() == Optional.class) {
      Value<?> value = of(optional.getActualTypeArguments()[0]);
      boolean nullIsAbsent = value != Scalar.JSON;
      return in -> nullIsAbsent && in.isNull() ? Optional.empty() : Optional.of(value.read(in));
    }
    return type instanceof ParameterizedType generic
        ? ofGeneric(generic.getRawType(), generic.getActualTypeArguments())
        : ofClass((Class<?>) type);
  }

  /** The most usual values. */
  private enum Scalar implements Value<Object> {
    JSON,
    STRING,
    LONG,
    INT;

    @Override
    public Object read(JsonReader in) throws IOException {
      if (this == JSON) {
        return Json.read(in);
      } else if (this == STRING) {
        return present(in).string();
      } else if (this == LONG) {
        return present(in).int64();
      }
      return present(in).int32();
    }
  }

  /** A call that may reach any of many classes costs more than to read a scalar. */
  private static Object read(Value<?> value, JsonReader in) throws IOException {
    return value instanceof Scalar scalar ? scalar.read(in) : value.read(in);
  }

  private static JsonReader present(JsonReader in) throws JsonTypeException {
    if (in.isNull()) {
      throw new JsonTypeException("null");
    }
    return in;
  }

  private static Value<?> ofGeneric(Type type, Type[] arguments) {
    if (type == List.class) {
      Value<?> element = of(arguments[0]);
      return in -> list(present(in), element);
    } else if (type == Map.class && arguments[0] == String.class) {
      Value<?> value = of(arguments[1]);
      return in -> {
        Map<String, Object> map = new LinkedHashMap<>();
        present(in).fields(key -> map.put(key, value.read(in)));
        return Collections.unmodifiableMap(map);
      };
    }
    throw new IllegalArgumentException("no JSON for " + type);
  }

  private static List<Object> list(JsonReader in, Value<?> element) throws IOException {
    in.startArray();
    int index = 0;
    try {
      if (!in.nextElement()) {
        return Collections.emptyList();
      }
      Object first = read(element, in);
      if (!in.nextElement()) {
        return Collections.singletonList(first);
      }
      List<Object> list = new ArrayList<>(4);
      list.add(first);
      do {
        index++;
        list.add(read(element, in));
      } while (in.nextElement());
      return Collections.unmodifiableList(list);
    } catch (JsonTypeException misfit) {
      throw misfit.in("[" + index + "]");
    }
  }

  private static Value<?> ofClass(Class<?> type) {
    if (type == String.class) {
      return Scalar.STRING;
    } else if (type == long.class || type == Long.class) {
      return Scalar.LONG;
    } else if (type == int.class || type == Integer.class) {
      return Scalar.INT;
    } else if (type == BigInteger.class) {
      return in -> present(in).integer();
    } else if (type == boolean.class || type == Boolean.class) {
      return in -> present(in).bool();
    }
    Optional<Method> creator = Shape.annotated(type, JsonCreator.class);
    if (creator.isPresent()) {
      Value<?> value = of(creator.get().getGenericParameterTypes()[0]);
      return in -> {
        Object read = value.read(present(in));
        try {
          return creator.get().invoke(null, read);
        } catch (ReflectiveOperationException e) {
          throw refused(e);
        }
      };
    }
    return RECORDS.get(type);
  }

  static OfRecord ofRecord(Class<?> type) {
    return RECORDS.get(type);
  }

  /** Reads a record: at once, or field by field into an array of its components. */
  static final class OfRecord implements Value<Object> {
    private final Shape shape;

    /** Null until the first is read, for a record may hold others of its kind. */
    private volatile Value<?> @Nullable [] readers;

    private OfRecord(Class<?> type) {
      shape = Shape.of(type);
    }

    private Value<?>[] readers() {
      Value<?>[] known = readers;
      if (known == null) {
        known =
            Arrays.stream(shape.type.getRecordComponents())
                .map(each -> of(each.getGenericType()))
                .toArray(Value<?>[]::new);
        readers = known;
      }
      return known;
    }

    /** An array for the components, none of which is read yet. */
    @Nullable Object[] components() {
      return new Object[readers().length];
    }

    @Override
    public Object read(JsonReader in) throws IOException {
      @Nullable Object[] components = components();
      if (shape.array) {
        readElements(present(in), components);
      } else {
        present(in).startObject();
        readUsualFields(in, components);
        in.remainingFields(name -> readField(name, in, components));
      }
      return toRecord(components);
    }

    /** Reads the next fields, as long as they are as this record would be written. */
    void readUsualFields(JsonReader in, @Nullable Object[] components) throws IOException {
      Value<?>[] values = readers();
      for (int i = 0;
          i < values.length && !shape.sharesNames && in.nextFieldIs(shape.labels[i]);
          i++) {
        try {
          components[i] = Binding.read(values[i], in);
        } catch (JsonTypeException misfit) {
          throw misfit.in(shape.names.get(i));
        }
      }
    }

    /** Reads a field; false, and reads nothing, if no component has this name. */
    boolean readField(String name, JsonReader in, @Nullable Object[] components)
        throws IOException {
      int i = shape.names.indexOf(name);
      if (i >= 0) {
        components[i] = readers()[i].read(in);
      }
      return i >= 0;
    }

    private void readElements(JsonReader in, @Nullable Object[] components) throws IOException {
      Value<?>[] values = readers();
      in.startArray();
      int i = 0;
      try {
        for (; in.nextElement(); i++) {
          if (i == values.length) {
            throw new JsonTypeException("more than " + values.length + " elements");
          }
          components[i] = Binding.read(values[i], in);
        }
      } catch (JsonTypeException misfit) {
        throw misfit.in("[" + i + "]");
      }
    }

    Object toRecord(@Nullable Object[] components) throws JsonTypeException {
      for (int i = 0; i < components.length; i++) {
        if (components[i] == null) {
          if (shape.absent[i] == null) {
            throw new JsonTypeException(Problem.MISSING_FIELD, "missing").in(shape.names.get(i));
          }
          components[i] = shape.absent[i];
        }
      }
      try {
        return shape.constructor.newInstance(components);
      } catch (ReflectiveOperationException e) {
        throw refused(e);
      }
    }
  }

  /** A class that refuses a value says in its exception what is wrong. */
  private static JsonTypeException refused(ReflectiveOperationException e) {
    return new JsonTypeException(
        String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
  }
}

package dev.glomers.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.glomers.protocol.JsonReader.Value;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Which values of JSON are which values of Java. Null is {@link Json} alone. */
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
      return Json::read;
    }
    if (type instanceof ParameterizedType optional && optional.getRawType() == Optional.class) {
      Value<?> value = of(optional.getActualTypeArguments()[0]);
      return in -> Optional.of(value.read(in));
    }
    return type instanceof ParameterizedType generic
        ? ofGeneric(generic.getRawType(), generic.getActualTypeArguments())
        : ofClass((Class<?>) type);
  }

  private static JsonReader present(JsonReader in) throws Misfit {
    if (in.isNull()) {
      throw new Misfit("null");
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
    List<Object> list = new ArrayList<>(4);
    in.startArray();
    try {
      while (in.nextElement()) {
        list.add(element.read(in));
      }
    } catch (Misfit misfit) {
      throw misfit.in("[" + list.size() + "]");
    }
    return Collections.unmodifiableList(list);
  }

  private static Value<?> ofClass(Class<?> type) {
    if (type == String.class) {
      return in -> present(in).string();
    } else if (type == long.class || type == Long.class) {
      return in -> present(in).int64();
    } else if (type == int.class || type == Integer.class) {
      return in -> present(in).int32();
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

  private static final class OfRecord implements Value<Object> {
    final Class<?> type;
    final Shape shape;
    final Map<String, Integer> places = new HashMap<>();

    /** Null until the first is read, for a record may hold others of its kind. */
    private volatile Value<?> @Nullable [] readers;

    OfRecord(Class<?> type) {
      this.type = type;
      shape = Shape.of(type);
      shape.names.forEach(name -> places.put(name, places.size()));
    }

    Value<?>[] readers() {
      Value<?>[] known = readers;
      if (known == null) {
        known =
            Arrays.stream(type.getRecordComponents())
                .map(each -> of(each.getGenericType()))
                .toArray(Value<?>[]::new);
        readers = known;
      }
      return known;
    }

    @Override
    public Object read(JsonReader in) throws IOException {
      Components components = new Components(this);
      if (shape.array) {
        components.readInOrder(present(in));
      } else {
        present(in).fields(name -> components.read(name, in));
      }
      return components.toRecord();
    }
  }

  /** A class that refuses a value says in its exception what is wrong. */
  private static Misfit refused(ReflectiveOperationException e) {
    return new Misfit(String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
  }

  /** A record's components as they are read. */
  static final class Components {
    private final Shape shape;
    private final Map<String, Integer> places;
    private final Value<?>[] readers;
    private final @Nullable Object[] values;

    Components(Class<?> record) {
      this(RECORDS.get(record));
    }

    private Components(OfRecord record) {
      shape = record.shape;
      places = record.places;
      readers = record.readers();
      values = new Object[readers.length];
    }

    /** Reads a field; false, and reads nothing, if no component has this name. */
    boolean read(String name, JsonReader in) throws IOException {
      int i = places.getOrDefault(name, -1);
      if (i >= 0) {
        values[i] = readers[i].read(in);
      }
      return i >= 0;
    }

    private void readInOrder(JsonReader in) throws IOException {
      in.startArray();
      int i = 0;
      try {
        for (; in.nextElement(); i++) {
          if (i == values.length) {
            throw new Misfit("more than " + values.length + " elements");
          }
          values[i] = readers[i].read(in);
        }
      } catch (Misfit misfit) {
        throw misfit.in("[" + i + "]");
      }
    }

    Object toRecord() throws Misfit {
      for (int i = 0; i < values.length; i++) {
        if (values[i] == null) {
          if (shape.absent[i] == null) {
            throw new Misfit("missing").in(shape.names.get(i));
          }
          values[i] = shape.absent[i];
        }
      }
      try {
        return shape.constructor.newInstance(values);
      } catch (ReflectiveOperationException e) {
        throw refused(e);
      }
    }
  }
}

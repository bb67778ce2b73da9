package dev.glomers.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.glomers.protocol.JsonReader.ValueReader;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses, for a Java type, the function that reads that type from JSON.
 *
 * <p>The fast binding reads {@link Json}, {@code String}, {@code int}, {@code long}, {@code
 * boolean} and their boxes, {@code BigInteger}, {@code List}, {@code Map} with string keys, {@code
 * Optional}, records, and classes with a static {@code @JsonCreator} method. Any other type goes to
 * {@link MapperFallback}.
 *
 * <p>JSON's {@code null} is a value only for {@link Json}. For an {@code Optional} of any other
 * type it means that the field is absent, and everywhere else it is an error.
 */
final class Bindings {
  private static final ClassValue<ValueReader<?>> CACHE =
      Reflection.cachePerClass(Bindings::forType);

  private static final ClassValue<RecordReader> RECORD_READERS =
      Reflection.cachePerClass(type -> new RecordReader(type, Bindings::forType));

  private Bindings() {}

  /** Returns the reader for the body of a message. */
  @SuppressWarnings("unchecked") // The mapper returns an instance of the class.
  static <T> ValueReader<T> forBody(Class<T> bodyClass) {
    return MapperFallback.takesOver(bodyClass)
        ? (ValueReader<T>) MapperFallback.bodyReader(bodyClass)
        : of(bodyClass);
  }

  static RecordReader forRecord(Class<?> recordType) {
    return RECORD_READERS.get(recordType);
  }

  // Class.cast cannot replace this cast, because long.class would reject a Long.
  @SuppressWarnings("unchecked")
  static <T> ValueReader<T> of(Class<T> type) {
    return (ValueReader<T>) CACHE.get(type);
  }

  /** Returns the reader for a type that may be generic, such as {@code List<Long>}. */
  static ValueReader<?> forType(Type type) {
    if (needsMapper(type)) {
      return MapperFallback.reader(type);
    }
    return type instanceof ParameterizedType generic
        ? forGenericType(generic.getRawType(), generic.getActualTypeArguments())
        : forClass((Class<?>) type);
  }

  /**
   * Returns whether the mapper reads a type as a whole. For a record the answer may be false
   * although the mapper reads some of its components.
   */
  static boolean needsMapper(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type rawType = generic.getRawType();
      Type[] arguments = generic.getActualTypeArguments();
      boolean isKnownContainer =
          rawType == Optional.class
              || rawType == List.class
              || (rawType == Map.class && arguments[0] == String.class);
      return !isKnownContainer || needsMapper(arguments[arguments.length - 1]);
    } else if (type instanceof Class<?> plain) {
      return !isScalar(plain)
          && (MapperFallback.takesOver(plain)
              || !(plain.isRecord() || creatorOf(plain).isPresent()));
    }
    return true;
  }

  /** Returns whether a class is one of those that {@link #forClass} reads in a single step. */
  static boolean isScalar(Class<?> type) {
    return type == Json.class
        || type == String.class
        || type == long.class
        || type == Long.class
        || type == int.class
        || type == Integer.class
        || type == BigInteger.class
        || type == boolean.class
        || type == Boolean.class;
  }

  static Optional<Method> creatorOf(Class<?> type) {
    return Reflection.findAnnotatedMethod(type, JsonCreator.class);
  }

  private static ValueReader<?> forGenericType(Type rawType, Type[] typeArguments) {
    if (rawType == Optional.class) {
      return optionalReader(typeArguments[0]);
    } else if (rawType == List.class) {
      return listReader(forType(typeArguments[0]));
    }
    return mapReader(forType(typeArguments[1]));
  }

  private static ValueReader<?> forClass(Class<?> type) {
    if (type == Json.class) {
      return Json::read;
    } else if (type == String.class) {
      return reader -> reader.requireNotNull().readString();
    } else if (type == long.class || type == Long.class) {
      return reader -> reader.requireNotNull().readLong();
    } else if (type == int.class || type == Integer.class) {
      return reader -> reader.requireNotNull().readInt();
    } else if (type == BigInteger.class) {
      return reader -> reader.requireNotNull().readBigInteger();
    } else if (type == boolean.class || type == Boolean.class) {
      return reader -> reader.requireNotNull().readBoolean();
    }
    Optional<Method> creator = creatorOf(type);
    return creator.isPresent() ? creatorReader(creator.get()) : forRecord(type);
  }

  private static ValueReader<Optional<?>> optionalReader(Type valueType) {
    ValueReader<?> valueReader = forType(valueType);
    boolean nullMeansAbsent = valueType != Json.class;
    return reader ->
        nullMeansAbsent && reader.isNull()
            ? Optional.empty()
            : Optional.of(valueReader.read(reader));
  }

  private static ValueReader<List<?>> listReader(ValueReader<?> elementReader) {
    return reader -> {
      List<Object> list = new ArrayList<>(/* initialCapacity= */ 4);
      reader.requireNotNull().forEachElement(index -> list.add(elementReader.read(reader)));
      return Collections.unmodifiableList(list);
    };
  }

  private static ValueReader<Map<String, ?>> mapReader(ValueReader<?> valueReader) {
    return reader -> {
      Map<String, Object> map = new LinkedHashMap<>();
      reader.requireNotNull().forEachField(key -> map.put(key, valueReader.read(reader)));
      return Collections.unmodifiableMap(map);
    };
  }

  /** Returns a reader that passes the JSON value to a static factory method with one parameter. */
  private static ValueReader<?> creatorReader(Method creator) {
    ValueReader<?> argumentReader = forType(creator.getGenericParameterTypes()[0]);
    return reader -> {
      Object argument = argumentReader.read(reader.requireNotNull());
      try {
        return creator.invoke(null, argument);
      } catch (ReflectiveOperationException e) {
        throw JsonTypeException.rejected(e);
      }
    };
  }
}

package dev.glomers.protocol;

import dev.glomers.protocol.text.JsonReader;
import dev.glomers.protocol.text.JsonReader.ValueReader;
import dev.glomers.protocol.text.JsonTypeException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The reading half of the fast binding: builds the function that reads a Java type from JSON. A
 * type that {@link BindingChoice} leaves to the mapper goes to {@link MapperFallback}.
 *
 * <p>JSON's {@code null} is a value only for {@link Json}. For an {@code Optional} of any other
 * type it means that the field is absent, and everywhere else it is an error.
 */
final class ValueReaders {
  private static final ClassValue<ValueReader<?>> CACHE =
      Reflection.cachePerClass(ValueReaders::forType);

  private static final ClassValue<RecordReader> RECORD_READERS =
      Reflection.cachePerClass(type -> new RecordReader(type, ValueReaders::forType));

  private static final ClassValue<ValueReader<?>> CREATOR_ARGUMENT_READERS =
      Reflection.cachePerClass(
          type ->
              forType(
                  Reflection.jsonCreatorMethod(type).orElseThrow().getGenericParameterTypes()[0]));

  private ValueReaders() {}

  /**
   * Reads a value from a UTF-8 text.
   *
   * @throws RpcException with {@link ErrorCode#MALFORMED_REQUEST} if the text does not fit
   */
  static <T> T read(byte[] text, int offset, int length, ValueReader<T> valueReader) {
    try {
      return JsonReader.read(text, offset, length, valueReader);
    } catch (IOException | IllegalArgumentException e) {
      byte[] distinct = RepeatedFields.remove(text, offset, length);
      if (distinct != null) {
        return read(distinct, 0, distinct.length, valueReader);
      } else if (e instanceof IllegalArgumentException unreadableType) {
        throw unreadableType;
      }
      throw RpcException.ofUnfitValue(String.valueOf(e.getMessage()));
    }
  }

  /** Returns the reader for the body of a message. */
  @SuppressWarnings("unchecked") // Each reader returns an instance of the class.
  static <T> ValueReader<T> forBody(Class<T> bodyClass) {
    if (BindingChoice.mapperTakesOver(bodyClass)) {
      return (ValueReader<T>) MapperFallback.bodyReader(bodyClass);
    }
    ValueReader<?> reader = of(bodyClass);
    return (ValueReader<T>) (reader instanceof RecordReader record ? record.forBody() : reader);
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
    if (BindingChoice.mapperReads(type)) {
      return MapperFallback.reader(type);
    }
    return type instanceof ParameterizedType generic
        ? forGenericType(generic.getRawType(), generic.getActualTypeArguments())
        : forClass((Class<?>) type);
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
    Optional<Method> creator = Reflection.jsonCreatorMethod(type);
    return creator.isPresent() ? creatorReader(type, creator.get()) : forRecord(type);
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
      return list;
    };
  }

  private static ValueReader<Map<String, ?>> mapReader(ValueReader<?> valueReader) {
    return reader -> {
      Map<String, Object> map = new LinkedHashMap<>();
      reader.requireNotNull().forEachField(key -> map.put(key, valueReader.read(reader)));
      return map;
    };
  }

  /** Returns a reader that passes the JSON value to a static factory method with one parameter. */
  private static ValueReader<?> creatorReader(Class<?> type, Method creator) {
    return reader -> {
      // The lookup waits until now, because the parameter may contain the class that is created.
      ValueReader<?> argumentReader = CREATOR_ARGUMENT_READERS.get(type);
      Object argument = argumentReader.read(reader.requireNotNull());
      try {
        return creator.invoke(null, argument);
      } catch (ReflectiveOperationException e) {
        throw JsonTypeException.rejected(e);
      }
    };
  }
}

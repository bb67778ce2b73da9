package dev.glomers.protocol;

import dev.glomers.protocol.JsonReader.ValueReader;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The only way from the fast binding to Jackson's data binding. No signature here names a class of
 * the data binding, so a node loads those classes only when one of its types needs them.
 *
 * <p>This class is public only so that the browser build can replace its methods.
 */
public final class MapperFallback {
  private static final ClassValue<Optional<String>> REASONS =
      new ClassValue<>() {
        @Override
        protected Optional<String> computeValue(Class<?> type) {
          return findReason(type);
        }
      };

  /** The uses of the mapper by each body class. Every simulated node registers the same classes. */
  private static final ClassValue<Map<String, Type>> USES =
      new ClassValue<>() {
        @Override
        protected Map<String, Type> computeValue(Class<?> type) {
          return usesOfMapper(type.getName(), type);
        }
      };

  private MapperFallback() {}

  /**
   * Returns whether the mapper must read and write a class even if the class has a shape that the
   * fast binding knows, such as a record.
   */
  public static boolean takesOver(Class<?> type) {
    return REASONS.get(type).isPresent();
  }

  /** Returns why the mapper {@linkplain #takesOver takes over} a class, or empty if it does not. */
  public static Optional<String> reasonToTakeOver(Class<?> type) {
    return REASONS.get(type);
  }

  private static Optional<String> findReason(Class<?> type) {
    String annotation = JacksonAnnotations.findUnsupported(type);
    if (annotation != null) {
      return Optional.of(annotation);
    } else if (MapperCustomizations.mayAffect(type)) {
      return Optional.of("a customized ObjectMapper");
    } else if (type.isRecord()) {
      for (RecordComponent component : type.getRecordComponents()) {
        if (dependsOnDeclaration(component.getGenericType())) {
          return Optional.of(describe(component));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the mapper must see a component's declaration and not only its value. The
   * mapper omits an empty {@code OptionalInt}, and it needs the type argument of {@code Box<Shape>}
   * to find the {@code @JsonTypeInfo} of {@code Shape}.
   */
  private static boolean dependsOnDeclaration(Type type) {
    if (type instanceof ParameterizedType generic) {
      for (Type argument : generic.getActualTypeArguments()) {
        if (dependsOnDeclaration(argument)
            || (argument instanceof Class<?> plain
                && JacksonAnnotations.findUnsupported(plain) != null)) {
          return true;
        }
      }
    }
    return type == OptionalInt.class || type == OptionalLong.class || type == OptionalDouble.class;
  }

  private static String describe(RecordComponent component) {
    return "the component " + component.getGenericType().getTypeName() + " " + component.getName();
  }

  /** Returns a function that reads a type with the mapper. */
  public static ValueReader<?> reader(Type type) {
    return reader -> MessageMapper.current().read(reader.readRawValue(), type);
  }

  /** Returns a function that reads a message's body, without its reserved fields. */
  public static ValueReader<?> bodyReader(Class<?> bodyClass) {
    return reader -> MessageMapper.current().readBody(reader, bodyClass);
  }

  /** Returns a value's JSON text in UTF-8, as the mapper writes it. */
  public static byte[] write(Object value) {
    return MessageMapper.current().write(value);
  }

  /** Appends a body's fields to a message whose reserved fields have been written. */
  public static void writeBodyFields(JsonWriter out, String messageType, Object body) {
    MessageMapper.current().writeBodyFields(out, messageType, body);
  }

  /** Returns the name of the JSON field that represents a key of a map. */
  public static String fieldName(Object key) {
    Class<?> type = key.getClass();
    boolean isPlain =
        key instanceof Number
            || key instanceof Json
            || !(key instanceof Date
                || takesOver(type)
                || JsonWriter.jsonValueMethod(type).isPresent());
    return isPlain ? key.toString() : MessageMapper.current().fieldName(key);
  }

  /**
   * Checks that messages can be converted to a class. The check creates the mapper only if the
   * conversion would create it too.
   *
   * @throws IllegalStateException if Jackson cannot create the class or one of its components
   */
  public static void requireReadable(Class<?> bodyClass) {
    if (!MapperCustomizations.isInfrastructure(bodyClass)) {
      for (Map.Entry<String, Type> use : usesOfMapper(bodyClass).entrySet()) {
        MessageMapper.current().requireReadable(use.getKey(), use.getValue());
      }
    }
  }

  /**
   * Returns the types for which reading a class falls back to the mapper. Each key is the place
   * where its type is declared, such as {@code com.example.Shop$Order.price}.
   */
  public static Map<String, Type> usesOfMapper(Class<?> type) {
    return USES.get(type);
  }

  /** Like {@link #usesOfMapper(Class)}, for a type that is declared at the given place. */
  public static Map<String, Type> usesOfMapper(String place, Type type) {
    Map<String, Type> uses = new LinkedHashMap<>();
    collectUses(place, type, new HashSet<>(), uses);
    return Collections.unmodifiableMap(uses);
  }

  private static void collectUses(
      String place, Type type, Set<Class<?>> visited, Map<String, Type> uses) {
    if (Bindings.needsMapper(type)) {
      uses.put(place, type);
    } else if (type instanceof ParameterizedType generic) {
      for (Type argument : generic.getActualTypeArguments()) {
        collectUses(place, argument, visited, uses);
      }
    } else if (type instanceof Class<?> plain && !Bindings.isScalar(plain) && visited.add(plain)) {
      Optional<Method> creator = Bindings.creatorOf(plain);
      if (creator.isPresent()) {
        collectUses(plain.getName(), creator.get().getGenericParameterTypes()[0], visited, uses);
        return;
      }
      for (RecordComponent component : plain.getRecordComponents()) {
        String componentPlace = plain.getName() + "." + component.getName();
        collectUses(componentPlace, component.getGenericType(), visited, uses);
      }
    }
  }
}

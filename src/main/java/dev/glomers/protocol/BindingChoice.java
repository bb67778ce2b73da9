package dev.glomers.protocol;

import dev.glomers.protocol.mapper.MapperCustomizations;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides whether the fast binding or Jackson's mapper handles a type, without creating the mapper.
 *
 * <p>The fast binding reads {@link #SCALARS}, {@code List}, {@code Map} with string keys, {@code
 * Optional}, records, and classes with a static {@code @JsonCreator} method. The mapper reads every
 * other type. The mapper also <em>takes over</em> a class of such a shape, for reading and writing,
 * if the fast binding would ignore one of its annotations or a customization of the mapper.
 *
 * <p>The bindings agree on results and on refusals, with these exceptions:
 *
 * <ul>
 *   <li>The mapper accepts Jackson's coercions, such as {@code "1"} for {@code 1}, and a string
 *       with half of a surrogate pair. Neither binding accepts a fraction for an integer.
 *   <li>The mapper refuses JSON that is nested about 1,000 levels deep or more.
 *   <li>Only the mapper applies a {@code @JsonValue} method to the whole body of a message.
 *   <li>Only the fast binding writes a collection or map that is its own {@code @JsonValue}.
 * </ul>
 */
public final class BindingChoice {
  /** The classes that the fast binding reads in a single step. */
  private static final Set<Class<?>> SCALARS =
      Set.of(
          Json.class,
          String.class,
          int.class,
          Integer.class,
          long.class,
          Long.class,
          BigInteger.class,
          boolean.class,
          Boolean.class);

  private static final ClassValue<Optional<String>> REASONS =
      Reflection.cachePerClass(BindingChoice::findReasonToTakeOver);

  /** The uses of the mapper by each body class. Every simulated node registers the same classes. */
  private static final ClassValue<Map<String, Type>> USES =
      Reflection.cachePerClass(type -> usesOfMapper(type.getName(), type));

  private BindingChoice() {}

  /** Returns whether the mapper must read and write a class, whatever its shape. */
  public static boolean mapperTakesOver(Class<?> type) {
    return REASONS.get(type).isPresent();
  }

  /** Returns why the mapper takes over a class, or empty if it does not. */
  public static Optional<String> reasonToTakeOver(Class<?> type) {
    return REASONS.get(type);
  }

  private static Optional<String> findReasonToTakeOver(Class<?> type) {
    String annotation = JacksonAnnotations.findUnsupported(type);
    if (annotation != null) {
      return Optional.of(annotation);
    } else if (MapperCustomizations.mayAffect(type)) {
      return Optional.of("a customized ObjectMapper");
    } else if (type.isRecord()) {
      for (RecordComponent component : type.getRecordComponents()) {
        Type declared = component.getGenericType();
        if (dependsOnDeclaration(declared)) {
          return Optional.of("the component " + declared.getTypeName() + " " + component.getName());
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

  /**
   * Returns whether the mapper reads a type as a whole. For a record the answer may be false
   * although the mapper reads some of its components.
   */
  static boolean mapperReads(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type rawType = generic.getRawType();
      Type[] arguments = generic.getActualTypeArguments();
      boolean isKnownContainer =
          rawType == Optional.class
              || rawType == List.class
              || (rawType == Map.class && arguments[0] == String.class);
      return !isKnownContainer || mapperReads(arguments[arguments.length - 1]);
    } else if (type instanceof Class<?> plain) {
      return !SCALARS.contains(plain)
          && (mapperTakesOver(plain)
              || !(plain.isRecord() || Reflection.jsonCreatorMethod(plain).isPresent()));
    }
    return true;
  }

  /**
   * Returns the types within a class that the mapper reads. Each key is the place where its type is
   * declared, such as {@code com.example.Shop$Order.price}.
   */
  public static Map<String, Type> usesOfMapper(Class<?> type) {
    return USES.get(type);
  }

  /** Like {@link #usesOfMapper(Class)}, for a type that is declared at the given place. */
  public static Map<String, Type> usesOfMapper(String place, Type type) {
    Map<String, Type> uses = new LinkedHashMap<>();
    collectUses(place, type, new HashSet<>(SCALARS), uses);
    return Collections.unmodifiableMap(uses);
  }

  private static void collectUses(
      String place, Type type, Set<Class<?>> visited, Map<String, Type> uses) {
    if (mapperReads(type)) {
      uses.put(place, type);
    } else if (type instanceof ParameterizedType generic) {
      for (Type argument : generic.getActualTypeArguments()) {
        collectUses(place, argument, visited, uses);
      }
    } else if (type instanceof Class<?> plain && visited.add(plain)) {
      Optional<Method> creator = Reflection.jsonCreatorMethod(plain);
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

package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a record looks as JSON: an object of its components in snake case, or for a {@link Tuple} an
 * array of them. All components are required except {@code Optional} ones; in an array only the
 * last can be optional.
 *
 * <p>This is Jackson's annotation but not its data binding: if that inspected {@code init}'s
 * records, a node would need 1.22 times the CPU time until {@code init_ok} on JDK 17, and 1.29
 * times on 25.
 */
final class Shape {
  private static final ClassValue<Shape> SHAPES = perClass(Shape::new);
  private static final ClassValue<Optional<Method>> VALUES =
      perClass(type -> annotated(type, JsonValue.class));

  private static final Object[] NO_ARGUMENTS = {};

  final Class<?> type;
  final boolean array;
  final List<String> names;
  final byte[][] labels;
  final Method[] accessors;

  /** Whether a component is named as one of the fields that all bodies have. */
  final boolean sharesNames;

  /** Whether it is written as another value. */
  final boolean replaced;

  final Constructor<?> constructor;

  /** The values of missing components; null for a required one. */
  final @Nullable Object[] absent;

  private Shape(Class<?> type) {
    if (!type.isRecord()) {
      throw new IllegalArgumentException("no JSON for " + type);
    }
    this.type = type;
    JsonFormat format = type.getAnnotation(JsonFormat.class);
    boolean tuple = Tuple.class.isAssignableFrom(type);
    array = tuple || (format != null && format.shape() == JsonFormat.Shape.ARRAY);
    RecordComponent[] components = type.getRecordComponents();
    names = Arrays.stream(components).map(Shape::jsonName).toList();
    labels = names.stream().map(Shape::label).toArray(byte[][]::new);
    sharesNames =
        names.contains("type") || names.contains("msg_id") || names.contains("in_reply_to");
    replaced = VALUES.get(type).isPresent();
    accessors = Arrays.stream(components).map(RecordComponent::getAccessor).toArray(Method[]::new);
    AccessibleObject.setAccessible(accessors, true);
    absent =
        Arrays.stream(components)
            .map(each -> each.getType() == Optional.class ? Optional.empty() : null)
            .toArray();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      constructor = type.getDeclaredConstructor(types);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
    constructor.setAccessible(true);
  }

  /** Returns the name that {@code @JsonProperty} gives, or else the Java name in snake case. */
  private static String jsonName(RecordComponent component) {
    JsonProperty property = component.getAccessor().getAnnotation(JsonProperty.class);
    return property == null || property.value().isEmpty()
        ? snakeCase(component.getName())
        : property.value();
  }

  /** What is computed once for each class. */
  static <T> ClassValue<T> perClass(Function<Class<?>, T> computed) {
    return new ClassValue<>() {
      @Override
      protected T computeValue(Class<?> type) {
        return computed.apply(type);
      }
    };
  }

  /** What stands between a value and that of the next field, which has this name. */
  static byte[] label(String name) {
    return (",\"" + name + "\":").getBytes(UTF_8);
  }

  static String snakeCase(String name) {
    return name.replaceAll("(?<!^)\\p{Lu}", "_$0").toLowerCase(Locale.ROOT);
  }

  /** The {@code @JsonValue} method of a class, or the {@code @JsonCreator} that reads its value. */
  static Optional<Method> annotated(Class<?> type, Class<? extends Annotation> annotation) {
    return Stream.concat(Stream.of(type), Arrays.stream(type.getInterfaces()))
        .flatMap(declaring -> Arrays.stream(declaring.getDeclaredMethods()))
        .filter(method -> method.isAnnotationPresent(annotation))
        .peek(method -> method.setAccessible(true))
        .findFirst();
  }

  /** What stands for an instance that is written as another value. */
  static Object value(Object instance) {
    Class<?> type = instance.getClass();
    return get(
        VALUES.get(type).orElseThrow(() -> new IllegalArgumentException("no JSON for " + type)),
        instance);
  }

  static Shape of(Class<?> type) {
    return SHAPES.get(type);
  }

  static Object get(Method method, Object instance) {
    try {
      return method.invoke(instance, NO_ARGUMENTS);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("no JSON for " + instance.getClass(), e);
    }
  }
}

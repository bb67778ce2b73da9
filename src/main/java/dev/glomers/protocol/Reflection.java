package dev.glomers.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Helpers for the reflection that maps Java classes to JSON. */
final class Reflection {
  private static final Object[] NO_ARGUMENTS = {};

  private static final ClassValue<Optional<Method>> JSON_VALUE_METHODS =
      cachePerClass(type -> findAnnotatedMethod(type, JsonValue.class));

  private Reflection() {}

  /** Returns a cache that applies a function at most once to each class, except in a race. */
  static <T> ClassValue<T> cachePerClass(Function<Class<?>, T> function) {
    return new ClassValue<>() {
      @Override
      protected T computeValue(Class<?> type) {
        return function.apply(type);
      }
    };
  }

  /** Returns the method whose result is written in the place of an instance of a class. */
  static Optional<Method> jsonValueMethod(Class<?> type) {
    return JSON_VALUE_METHODS.get(type);
  }

  /** Like {@link #jsonValueMethod}, but also searches the superclasses. */
  static Optional<Method> ownOrInheritedJsonValueMethod(Class<?> type) {
    return type.getName().startsWith("java.")
        ? Optional.empty()
        : jsonValueMethod(type).or(() -> ownOrInheritedJsonValueMethod(type.getSuperclass()));
  }

  /** Returns the factory method that creates an instance of a class from a JSON value. */
  static Optional<Method> jsonCreatorMethod(Class<?> type) {
    return findAnnotatedMethod(type, JsonCreator.class);
  }

  /** Finds a method with an annotation in a class or its direct interfaces, even a private one. */
  private static Optional<Method> findAnnotatedMethod(
      Class<?> type, Class<? extends Annotation> annotation) {
    Optional<Method> found =
        Stream.concat(Stream.of(type), Arrays.stream(type.getInterfaces()))
            .flatMap(declaringType -> Arrays.stream(declaringType.getDeclaredMethods()))
            .filter(method -> method.isAnnotationPresent(annotation))
            .findFirst();
    found.ifPresent(method -> method.setAccessible(true));
    return found;
  }

  /** Calls a method without parameters on an object that is being written as JSON. */
  static Object callGetter(Method getter, Object instance) {
    try {
      return getter.invoke(instance, NO_ARGUMENTS);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot write " + instance.getClass() + " as JSON", e);
    }
  }
}

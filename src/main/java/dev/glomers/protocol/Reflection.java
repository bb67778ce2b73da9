package dev.glomers.protocol;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Helpers for the reflection that maps Java classes to JSON. */
final class Reflection {
  private static final Object[] NO_ARGUMENTS = {};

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

  /** Converts a Java name such as {@code nodeIds} or {@code ReadOk} to snake case. */
  static String snakeCase(String javaName) {
    return javaName.replaceAll("(?<!^)\\p{Lu}", "_$0").toLowerCase(Locale.ROOT);
  }

  /** Finds a method with an annotation in a class or its direct interfaces, even a private one. */
  static Optional<Method> findAnnotatedMethod(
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

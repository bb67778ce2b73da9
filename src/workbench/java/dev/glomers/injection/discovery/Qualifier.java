package dev.glomers.injection.discovery;

import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Named;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A qualifier annotation, reduced to the parts that CDI compares.
 *
 * @param values the values of the members that are not {@link Nonbinding}, ordered by their names
 */
public record Qualifier(Class<? extends Annotation> type, List<Object> values) {
  static final Qualifier ANY = new Qualifier(Any.class, List.of());
  public static final Qualifier DEFAULT = new Qualifier(Default.class, List.of());

  public static Qualifier named(String name) {
    return new Qualifier(Named.class, List.of(name));
  }

  /** Returns the qualifiers among the annotations, as a new mutable set. */
  public static Set<Qualifier> among(List<Annotation> annotations) {
    return annotations.stream()
        .filter(Annotations::isQualifier)
        .map(annotation -> new Qualifier(annotation.annotationType(), bindingValues(annotation)))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /**
   * Returns the qualifiers among the annotations, as a new mutable set. A {@link Named} without a
   * value gets the default name.
   */
  static Set<Qualifier> among(List<Annotation> annotations, String defaultName) {
    Set<Qualifier> qualifiers = among(annotations);
    if (qualifiers.remove(named(""))) {
      qualifiers.add(named(defaultName));
    }
    return qualifiers;
  }

  private static List<Object> bindingValues(Annotation annotation) {
    // The native executable registers only the application's own classes for reflection.
    if (annotation instanceof Named named) {
      return List.of(named.value());
    } else if (annotation instanceof Identifier identifier) {
      return List.of(identifier.value());
    } else if (annotation instanceof Initialized initialized) {
      return List.of(initialized.value());
    }
    Method[] members = annotation.annotationType().getDeclaredMethods();
    Arrays.sort(members, Comparator.comparing(Method::getName));
    List<Object> values = new ArrayList<>();
    for (Method member : members) {
      if (!member.isAnnotationPresent(Nonbinding.class) && !member.isSynthetic()) {
        try {
          member.setAccessible(true);
          Object value = member.invoke(annotation);
          values.add(value instanceof Object[] array ? List.of(array) : value);
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException(e);
        }
      }
    }
    return List.copyOf(values);
  }

  @Override
  public String toString() {
    String members =
        values.stream()
            .map(value -> value instanceof String ? "\"" + value + "\"" : value.toString())
            .collect(Collectors.joining(", ", "(", ")"));
    return "@" + type.getSimpleName() + (values.isEmpty() ? "" : members);
  }
}

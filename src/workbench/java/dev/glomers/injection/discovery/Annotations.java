package dev.glomers.injection.discovery;

import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Scope;
import java.lang.annotation.Annotation;
import java.lang.annotation.Repeatable;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads annotations as CDI does. */
public final class Annotations {
  private Annotations() {}

  /** Returns the annotations of an element, with each repeated annotation listed on its own. */
  public static List<Annotation> of(AnnotatedElement element) {
    List<Annotation> annotations = new ArrayList<>();
    for (Annotation annotation : element.getAnnotations()) {
      Optional<Class<? extends Annotation>> repeated = repeatedType(annotation);
      if (repeated.isPresent()) {
        annotations.addAll(List.of(element.getAnnotationsByType(repeated.get())));
      } else {
        annotations.add(annotation);
      }
    }
    return annotations;
  }

  /** Returns the type of the annotations in a container, or empty for any other annotation. */
  private static Optional<Class<? extends Annotation>> repeatedType(Annotation container) {
    for (Method member : container.annotationType().getDeclaredMethods()) {
      Class<?> element = member.getReturnType().getComponentType();
      Repeatable repeatable = element == null ? null : element.getAnnotation(Repeatable.class);
      if (element != null
          && repeatable != null
          && repeatable.value() == container.annotationType()) {
        return Optional.of(element.asSubclass(Annotation.class));
      }
    }
    return Optional.empty();
  }

  /** Returns the annotations of an element, followed by those of its stereotypes. */
  static List<Annotation> withStereotypes(AnnotatedElement element) {
    List<Annotation> annotations = of(element);
    // The list grows during the loop, because a stereotype may have stereotypes.
    for (int i = 0; i < annotations.size(); i++) {
      if (isStereotype(annotations.get(i))) {
        of(annotations.get(i).annotationType()).stream()
            .filter(annotation -> !annotations.contains(annotation))
            .forEach(annotations::add);
      }
    }
    return annotations;
  }

  public static <A extends Annotation> Optional<A> find(
      List<Annotation> annotations, Class<A> type) {
    return annotations.stream().filter(type::isInstance).map(type::cast).findFirst();
  }

  public static boolean isScope(Annotation annotation) {
    return annotation.annotationType().isAnnotationPresent(Scope.class)
        || annotation.annotationType().isAnnotationPresent(NormalScope.class);
  }

  static boolean isStereotype(Annotation annotation) {
    return annotation.annotationType().isAnnotationPresent(Stereotype.class);
  }

  public static boolean isQualifier(Annotation annotation) {
    return annotation.annotationType().isAnnotationPresent(jakarta.inject.Qualifier.class);
  }
}

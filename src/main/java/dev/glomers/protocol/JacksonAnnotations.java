package dev.glomers.protocol;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the Jackson annotations of a class that the fast binding does not implement. This code runs
 * while a node starts, so it uses loops instead of streams and lambdas.
 */
final class JacksonAnnotations {
  private JacksonAnnotations() {}

  /**
   * Describes the first annotation of a class, its members or its supertypes that only the mapper
   * implements, as in {@code @JsonAlias on total}. Returns null if there is no such annotation.
   */
  static @Nullable String findUnsupported(Class<?> type) {
    List<AnnotatedElement> elements = new ArrayList<>();
    collectElements(type, elements);
    for (AnnotatedElement element : elements) {
      for (Annotation annotation : element.getDeclaredAnnotations()) {
        if (isJacksons(annotation) && !isSupported(annotation, element, type)) {
          return "@" + annotation.annotationType().getSimpleName() + " on " + nameOf(element);
        }
      }
    }
    return null;
  }

  private static void collectElements(@Nullable Class<?> type, List<AnnotatedElement> elements) {
    if (type == null || type.getName().startsWith("java.")) {
      return;
    }
    elements.add(type);
    Collections.addAll(elements, type.getDeclaredFields());
    collectWithParameters(type.getDeclaredMethods(), elements);
    collectWithParameters(type.getDeclaredConstructors(), elements);
    collectElements(type.getSuperclass(), elements);
    for (Class<?> implemented : type.getInterfaces()) {
      collectElements(implemented, elements);
    }
  }

  private static void collectWithParameters(
      Executable[] executables, List<AnnotatedElement> elements) {
    for (Executable executable : executables) {
      elements.add(executable);
      Annotation[][] annotationsByParameter = executable.getParameterAnnotations();
      for (int i = 0; i < annotationsByParameter.length; i++) {
        if (annotationsByParameter[i].length > 0) {
          elements.add(executable.getParameters()[i]);
        }
      }
    }
  }

  private static boolean isJacksons(Annotation annotation) {
    Class<?> type = annotation.annotationType();
    return type.getName().startsWith("com.fasterxml.jackson.")
        || type.isAnnotationPresent(JacksonAnnotationsInside.class);
  }

  private static boolean isSupported(
      Annotation annotation, AnnotatedElement element, Class<?> type) {
    if (annotation instanceof JsonProperty property) {
      return property.access() == JsonProperty.Access.AUTO
          && property.index() == JsonProperty.INDEX_UNKNOWN
          && isOnComponent(property, element, type);
    } else if (annotation instanceof JsonValue value) {
      return value.value() && element.equals(Reflection.jsonValueMethod(type).orElse(null));
    } else if (annotation instanceof JsonCreator creator) {
      return element instanceof Method method && isDelegatingFactory(creator, method, type);
    } else if (annotation instanceof JsonFormat format) {
      return element.equals(type) && format.shape() == JsonFormat.Shape.ARRAY;
    } else if (annotation instanceof JsonIgnoreProperties ignored) {
      // Unknown fields are always ignored.
      return ignored.value().length == 0;
    }
    return annotation instanceof JsonTypeName;
  }

  /**
   * Returns whether the annotation is one that {@link RecordLayout} sees on an accessor. The
   * compiler copies a component's annotation to its accessor, its field and its parameter.
   */
  private static boolean isOnComponent(
      JsonProperty property, AnnotatedElement element, Class<?> type) {
    if (type.isRecord()) {
      for (RecordComponent component : type.getRecordComponents()) {
        if (property.equals(component.getAccessor().getAnnotation(JsonProperty.class))
            && (element instanceof Parameter || nameOf(element).equals(component.getName()))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isDelegatingFactory(JsonCreator creator, Method method, Class<?> type) {
    return Modifier.isStatic(method.getModifiers())
        && method.getParameterCount() == 1
        && (creator.mode() == JsonCreator.Mode.DEFAULT
            || creator.mode() == JsonCreator.Mode.DELEGATING)
        && method.equals(Reflection.jsonCreatorMethod(type).orElse(null));
  }

  private static String nameOf(AnnotatedElement element) {
    if (element instanceof Class<?> type) {
      return type.getSimpleName();
    } else if (element instanceof Field field) {
      return field.getName();
    } else if (element instanceof Method method) {
      return method.getName();
    }
    return element instanceof Parameter parameter ? parameter.getName() : "a constructor";
  }
}

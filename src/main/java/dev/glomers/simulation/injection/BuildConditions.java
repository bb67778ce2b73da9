package dev.glomers.simulation.injection;

import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.profile.IfBuildProfile;
import io.quarkus.arc.profile.UnlessBuildProfile;
import io.quarkus.arc.properties.IfBuildProperty;
import io.quarkus.arc.properties.UnlessBuildProperty;
import io.quarkus.runtime.LaunchMode;
import jakarta.enterprise.inject.Any;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the application has a bean with {@link IfBuildProfile}, {@link IfBuildProperty}
 * or one of their {@code Unless} forms. While Quarkus is running, its container knows the answer.
 * Otherwise the conditions are evaluated as a build without further options would evaluate them.
 */
record BuildConditions(Settings settings) {
  boolean areMetBy(Bean bean) {
    if (!bean.owner().map(this::areMetBy).orElse(true)) {
      return false;
    }
    List<Boolean> results =
        bean.annotations().stream().flatMap(annotation -> evaluate(annotation).stream()).toList();
    if (results.isEmpty()) {
      return true;
    }
    ArcContainer container = Arc.container();
    // The container does not tell which method or field produces a bean.
    if (container == null || !(bean.source() instanceof Class)) {
      return !results.contains(false);
    }
    return hasBean(container, bean);
  }

  private static boolean hasBean(ArcContainer container, Bean bean) {
    return container.beanManager().getBeans(Object.class, Any.Literal.INSTANCE).stream()
        .map(real -> (InjectableBean<?>) real)
        .filter(real -> real.getKind() == InjectableBean.Kind.CLASS)
        .anyMatch(real -> real.getBeanClass().getName().equals(bean.toString()));
  }

  /** Returns whether a condition holds, or empty if the annotation is no condition. */
  private Optional<Boolean> evaluate(Annotation annotation) {
    if (annotation instanceof IfBuildProfile condition) {
      return Optional.of(isActive(condition.value(), condition.allOf(), condition.anyOf()));
    } else if (annotation instanceof UnlessBuildProfile condition) {
      return Optional.of(!isActive(condition.value(), condition.allOf(), condition.anyOf()));
    } else if (annotation instanceof IfBuildProperty condition) {
      Optional<String> value = settings.text(condition.name());
      return Optional.of(
          value.map(condition.stringValue()::equals).orElse(condition.enableIfMissing()));
    } else if (annotation instanceof UnlessBuildProperty condition) {
      Optional<String> value = settings.text(condition.name());
      return Optional.of(
          value
              .map(text -> !text.equals(condition.stringValue()))
              .orElse(condition.enableIfMissing()));
    }
    return Optional.empty();
  }

  private static boolean isActive(String value, String[] allOf, String[] anyOf) {
    String profile = LaunchMode.current().getDefaultProfile();
    return Stream.of(allOf).allMatch(profile::equals)
        && (value.isEmpty() || value.equals(profile))
        && (anyOf.length == 0 || List.of(anyOf).contains(profile));
  }
}

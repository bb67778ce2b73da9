package dev.glomers.injection.container;

import dev.glomers.injection.discovery.Annotations;
import dev.glomers.injection.discovery.InjectionPoint;
import dev.glomers.injection.discovery.Types;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Presents an injection point through CDI's interfaces, to the producer that injects them. */
record SimulatedInjectionPoint(InjectionPoint point)
    implements jakarta.enterprise.inject.spi.InjectionPoint, Annotated {
  @Override
  public Type getType() {
    return point.type();
  }

  @Override
  public Set<Annotation> getQualifiers() {
    Set<Annotation> qualifiers = getAnnotations();
    qualifiers.removeIf(annotation -> !Annotations.isQualifier(annotation));
    return qualifiers.isEmpty() ? Set.of(Default.Literal.INSTANCE) : qualifiers;
  }

  /** Returns null. A challenge that calls this method has a caveat, which names the call. */
  @Override
  public @Nullable Bean<?> getBean() {
    return null;
  }

  @Override
  public Member getMember() {
    return point.member();
  }

  @Override
  public Annotated getAnnotated() {
    return this;
  }

  @Override
  public boolean isDelegate() {
    return false;
  }

  @Override
  public boolean isTransient() {
    return point.member() instanceof Field field && Modifier.isTransient(field.getModifiers());
  }

  @Override
  public Type getBaseType() {
    return point.type();
  }

  @Override
  public Set<Type> getTypeClosure() {
    return new LinkedHashSet<>(Types.closure(point.type()));
  }

  @Override
  public <T extends Annotation> @Nullable T getAnnotation(Class<T> annotationType) {
    return point.find(annotationType).orElse(null);
  }

  @Override
  public <T extends Annotation> Set<T> getAnnotations(Class<T> annotationType) {
    return point.annotations().stream()
        .filter(annotationType::isInstance)
        .map(annotationType::cast)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  @Override
  public Set<Annotation> getAnnotations() {
    return new LinkedHashSet<>(point.annotations());
  }

  @Override
  public boolean isAnnotationPresent(Class<? extends Annotation> annotationType) {
    return point.has(annotationType);
  }

  @Override
  public String toString() {
    return point.toString();
  }
}

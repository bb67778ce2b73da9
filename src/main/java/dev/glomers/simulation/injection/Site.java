package dev.glomers.simulation.injection;

import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.InjectionPoint;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An injection point: a field or a parameter that receives a bean. A producer can inject this
 * object as its {@link InjectionPoint}.
 *
 * @param member the field, or the method or constructor that has the parameter
 * @param name the name of the field or parameter
 */
record Site(Member member, String name, Type type, List<Annotation> annotations)
    implements InjectionPoint, Annotated {

  /** Returns the qualifiers that a bean must have to be injected here. */
  Set<Qualifier> requiredQualifiers() {
    Set<Qualifier> qualifiers = Qualifier.among(annotations);
    if (qualifiers.remove(Qualifier.named(""))) {
      qualifiers.add(Qualifier.named(name));
    }
    return qualifiers.isEmpty() ? Set.of(Qualifier.DEFAULT) : qualifiers;
  }

  /** Returns the site for the {@code T} of this site's type, such as {@code Provider<T>}. */
  Site ofTypeArgument() {
    return new Site(member, name, Types.argument(type), annotations);
  }

  /** Describes the required bean, such as {@code @Store("seq-kv") dev.glomers.runtime.KvClient}. */
  String describeRequirement() {
    return requiredQualifiers().stream()
            .filter(qualifier -> !qualifier.equals(Qualifier.DEFAULT))
            .map(qualifier -> qualifier + " ")
            .collect(Collectors.joining())
        + type.getTypeName();
  }

  @Override
  public String toString() {
    return (member instanceof Field ? "the field " : "the parameter " + name + " of ")
        + Members.describe(member);
  }

  // The remaining methods implement CDI's interfaces.

  @Override
  public Type getType() {
    return type;
  }

  @Override
  public Set<Annotation> getQualifiers() {
    Set<Annotation> qualifiers = getAnnotations();
    qualifiers.removeIf(annotation -> !Annotations.isQualifier(annotation));
    return qualifiers.isEmpty() ? Set.of(Default.Literal.INSTANCE) : qualifiers;
  }

  /** Returns null. {@link Limitations} refuses a bean that calls this method. */
  @Override
  public jakarta.enterprise.inject.spi.@Nullable Bean<?> getBean() {
    return null;
  }

  @Override
  public Member getMember() {
    return member;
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
    return member instanceof Field && Modifier.isTransient(member.getModifiers());
  }

  @Override
  public Type getBaseType() {
    return type;
  }

  @Override
  public Set<Type> getTypeClosure() {
    return new LinkedHashSet<>(Types.closure(type));
  }

  @Override
  public <T extends Annotation> @Nullable T getAnnotation(Class<T> annotationType) {
    return Annotations.find(annotations, annotationType).orElse(null);
  }

  @Override
  public <T extends Annotation> Set<T> getAnnotations(Class<T> annotationType) {
    return annotations.stream()
        .filter(annotationType::isInstance)
        .map(annotationType::cast)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  @Override
  public Set<Annotation> getAnnotations() {
    return new LinkedHashSet<>(annotations);
  }

  @Override
  public boolean isAnnotationPresent(Class<? extends Annotation> annotationType) {
    return getAnnotation(annotationType) != null;
  }
}

package dev.glomers.injection.discovery;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A field or a parameter that receives a bean.
 *
 * @param member the field, or the method or constructor that has the parameter
 * @param name the name of the field or parameter
 * @param type the required type. If a bean class inherits the member from a generic class, this
 *     type has the bean class's type arguments.
 */
public record InjectionPoint(Member member, String name, Type type, List<Annotation> annotations) {
  /** Returns the injection point for a field that a bean class declares or inherits. */
  public static InjectionPoint of(Field field, Class<?> beanClass) {
    Type type = asMemberOf(beanClass, field.getGenericType());
    return new InjectionPoint(field, field.getName(), type, Annotations.of(field));
  }

  /** Returns the injection point for a parameter of a bean class's constructor or method. */
  public static InjectionPoint of(Parameter parameter, Class<?> beanClass) {
    Type type = asMemberOf(beanClass, parameter.getParameterizedType());
    return new InjectionPoint(
        parameter.getDeclaringExecutable(), parameter.getName(), type, Annotations.of(parameter));
  }

  private static Type asMemberOf(Class<?> beanClass, Type declaredType) {
    return Types.substitute(declaredType, Types.closure(Types.declaredBy(beanClass)));
  }

  /** Returns the injection point for the {@code T} of a type such as {@code Provider<T>}. */
  public InjectionPoint ofTypeArgument() {
    return new InjectionPoint(member, name, Types.argument(type), annotations);
  }

  public Class<?> rawType() {
    return Types.raw(type);
  }

  /** Returns the qualifiers that a bean must have to be injected here. */
  public Set<Qualifier> qualifiers() {
    Set<Qualifier> qualifiers = Qualifier.among(annotations, name);
    return qualifiers.isEmpty() ? Set.of(Qualifier.DEFAULT) : qualifiers;
  }

  public <A extends Annotation> Optional<A> find(Class<A> annotation) {
    return Annotations.find(annotations, annotation);
  }

  public boolean has(Class<? extends Annotation> annotation) {
    return find(annotation).isPresent();
  }

  /** Describes the required bean, such as {@code @Store("seq-kv") dev.glomers.runtime.KvClient}. */
  public String describeRequirement() {
    return qualifiers().stream()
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
}

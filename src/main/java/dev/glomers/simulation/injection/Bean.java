package dev.glomers.simulation.injection;

import io.quarkus.arc.DefaultBean;
import io.quarkus.runtime.Startup;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Named;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The definition of a bean: where its instances come from, and where they may be injected. */
final class Bean {
  /** The bean's class, its producer method or field, or a {@link BuiltIn}. */
  private final Object source;

  /** The bean whose class declares this bean's producer, or null if there is no producer. */
  private final @Nullable Bean owner;

  /** The annotations of the class or producer, including those of its stereotypes. */
  private final List<Annotation> annotations;

  private final List<Type> types;
  private final Set<Qualifier> qualifiers;
  private final Class<? extends Annotation> scope;

  private Bean(
      Object source,
      @Nullable Bean owner,
      List<Annotation> annotations,
      Type type,
      Set<Qualifier> declaredQualifiers,
      Class<? extends Annotation> scope) {
    this.source = source;
    this.owner = owner;
    this.annotations = annotations;
    this.scope = scope;
    Optional<List<Class<?>>> typed =
        Annotations.find(annotations, Typed.class).map(only -> List.of(only.value()));
    types =
        Types.closure(type).stream()
            .filter(each -> typed.isEmpty() || typed.get().contains(Types.raw(each)))
            .toList();
    qualifiers = new HashSet<>(declaredQualifiers);
    if (qualifiers.stream().allMatch(q -> q.type() == Named.class || q.equals(Qualifier.ANY))) {
      qualifiers.add(Qualifier.DEFAULT);
    }
    qualifiers.add(Qualifier.ANY);
  }

  static Bean ofClass(Class<?> type) {
    boolean isStartup =
        type.isAnnotationPresent(Startup.class)
            || Members.methods(type).stream().anyMatch(m -> m.isAnnotationPresent(Startup.class));
    return declaredBy(
        type,
        null,
        Types.declaredBy(type),
        lowerCaseFirst(type.getSimpleName()),
        isStartup ? ApplicationScoped.class : Dependent.class);
  }

  static Bean ofProducer(Bean owner, Member producer) {
    if (producer instanceof Field field) {
      return declaredBy(field, owner, field.getGenericType(), field.getName(), Dependent.class);
    }
    Method method = (Method) producer;
    Type type = method.getGenericReturnType();
    return declaredBy(method, owner, type, defaultName(method), Dependent.class);
  }

  /** Returns the name of a method, or that of its JavaBeans property if the method is a getter. */
  private static String defaultName(Method producer) {
    String name = producer.getName();
    if (!name.matches("(get|is)[A-Z].*")) {
      return name;
    }
    String property = name.replaceFirst("get|is", "");
    return property.matches("[A-Z]{2}.*") ? property : lowerCaseFirst(property);
  }

  static Bean builtIn(
      BuiltIn source, Type type, Class<? extends Annotation> scope, Set<Qualifier> qualifiers) {
    return new Bean(source, null, List.of(), type, qualifiers, scope);
  }

  private static Bean declaredBy(
      AnnotatedElement source,
      @Nullable Bean owner,
      Type type,
      String defaultName,
      Class<? extends Annotation> defaultScope) {
    List<Annotation> annotations = Annotations.withStereotypes(source);
    Set<Qualifier> qualifiers = Qualifier.among(Annotations.of(source));
    if (qualifiers.remove(Qualifier.named(""))) {
      qualifiers.add(Qualifier.named(defaultName));
    }
    // A declared scope takes precedence over an inherited one, and both over a stereotype's.
    Class<? extends Annotation> scope =
        Stream.concat(Stream.of(source.getDeclaredAnnotations()), annotations.stream())
            .filter(Annotations::isScope)
            .findFirst()
            .<Class<? extends Annotation>>map(Annotation::annotationType)
            .orElse(defaultScope);
    return new Bean(source, owner, annotations, type, qualifiers, scope);
  }

  private static String lowerCaseFirst(String name) {
    return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
  }

  /**
   * Applies CDI's rules for an injection point that several beans match. A {@link DefaultBean}
   * yields to all other beans, and the alternatives with the highest priority beat all other beans.
   *
   * @return the remaining beans in their original order. More than one is an ambiguity.
   */
  static List<Bean> preferred(List<Bean> matching) {
    List<Bean> regular = matching.stream().filter(bean -> !bean.has(DefaultBean.class)).toList();
    if (regular.isEmpty()) {
      return withHighestPriority(matching);
    }
    List<Bean> alternatives = regular.stream().filter(Bean::isAlternative).toList();
    return alternatives.isEmpty() ? regular : withHighestPriority(alternatives);
  }

  private static List<Bean> withHighestPriority(List<Bean> beans) {
    int highest = beans.stream().mapToInt(Bean::priority).max().orElse(0);
    return beans.stream().filter(bean -> bean.priority() == highest).toList();
  }

  /** Returns the order of the beans in an {@code Instance} or an {@code @All List}. */
  static Comparator<Bean> highestPriorityFirst() {
    return Comparator.comparingInt(Bean::priority).reversed();
  }

  boolean matches(Type required, Set<Qualifier> requiredQualifiers) {
    return (required == Object.class || types.stream().anyMatch(t -> Types.matches(required, t)))
        && qualifiers.containsAll(requiredQualifiers);
  }

  /** Returns false for an alternative without a priority, which CDI ignores. */
  boolean isEnabled() {
    return (owner == null || owner.isEnabled())
        && (!has(Alternative.class) || declaredPriority().isPresent());
  }

  private boolean isAlternative() {
    return has(Alternative.class) || (owner != null && owner.isAlternative());
  }

  private int priority() {
    return declaredPriority().orElse(0);
  }

  private Optional<Integer> declaredPriority() {
    return Annotations.find(annotations, Priority.class)
        .map(Priority::value)
        .or(() -> owner().flatMap(Bean::declaredPriority));
  }

  private boolean has(Class<? extends Annotation> annotation) {
    return Annotations.find(annotations, annotation).isPresent();
  }

  /** Returns the value of the bean's {@link Named} qualifier. */
  Optional<String> name() {
    return qualifiers.stream()
        .filter(qualifier -> qualifier.type() == Named.class)
        .map(qualifier -> (String) qualifier.values().get(0))
        .findFirst();
  }

  /** Returns whether an incarnation has one instance of the bean, and not one per injection. */
  boolean isShared() {
    return scope != Dependent.class;
  }

  Object source() {
    return source;
  }

  Optional<Bean> owner() {
    return Optional.ofNullable(owner);
  }

  List<Annotation> annotations() {
    return annotations;
  }

  List<Type> types() {
    return types;
  }

  Class<? extends Annotation> scope() {
    return scope;
  }

  @Override
  public String toString() {
    if (source instanceof Member producer) {
      return Members.describe(producer);
    }
    return source instanceof Class<?> type
        ? type.getName()
        : "the built-in " + Types.raw(types.get(0)).getSimpleName();
  }
}

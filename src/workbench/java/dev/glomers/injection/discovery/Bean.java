package dev.glomers.injection.discovery;

import io.quarkus.arc.DefaultBean;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Named;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The definition of a bean: its types and qualifiers, which decide where it may be injected, and
 * its scope. Each subclass adds one source of instances. Beans are compared by identity.
 */
public abstract class Bean {
  /** The annotations of the class or producer, including those of its stereotypes. */
  private final List<Annotation> annotations;

  private final List<Type> types;
  private final Class<?> implementationType;
  private final Set<Qualifier> qualifiers;
  private final Class<? extends Annotation> scope;

  /** Defines a bean by the annotations on a class or a producer. */
  Bean(
      AnnotatedElement declaration,
      Type type,
      String defaultName,
      Class<? extends Annotation> defaultScope) {
    this(
        Annotations.withStereotypes(declaration),
        type,
        Qualifier.among(Annotations.of(declaration), defaultName),
        scopeOf(declaration).orElse(defaultScope));
  }

  Bean(
      List<Annotation> annotations,
      Type type,
      Set<Qualifier> declaredQualifiers,
      Class<? extends Annotation> scope) {
    this.annotations = annotations;
    this.types = beanTypes(type, annotations);
    this.implementationType = Types.raw(type);
    this.qualifiers = withImplicitQualifiers(declaredQualifiers);
    this.scope = scope;
  }

  /** A declared scope takes precedence over an inherited one, and both over a stereotype's. */
  private static Optional<Class<? extends Annotation>> scopeOf(AnnotatedElement declaration) {
    return Stream.concat(
            Stream.of(declaration.getDeclaredAnnotations()),
            Annotations.withStereotypes(declaration).stream())
        .filter(Annotations::isScope)
        .findFirst()
        .map(Annotation::annotationType);
  }

  /** Returns a type and its supertypes, or only those that a {@link Typed} annotation lists. */
  private static List<Type> beanTypes(Type type, List<Annotation> annotations) {
    Optional<Typed> typed = Annotations.find(annotations, Typed.class);
    if (typed.isEmpty()) {
      return Types.closure(type);
    }
    List<Class<?>> listed = List.of(typed.get().value());
    return Types.closure(type).stream().filter(each -> listed.contains(Types.raw(each))).toList();
  }

  /** Adds {@code @Any}, and also {@code @Default} unless there is a qualifier other than a name. */
  private static Set<Qualifier> withImplicitQualifiers(Set<Qualifier> declared) {
    Set<Qualifier> qualifiers = new HashSet<>(declared);
    if (declared.stream().allMatch(q -> q.type() == Named.class || q.equals(Qualifier.ANY))) {
      qualifiers.add(Qualifier.DEFAULT);
    }
    qualifiers.add(Qualifier.ANY);
    return qualifiers;
  }

  /** Returns the name of a class or property as CDI uses it for a bean. */
  static String lowerCaseFirst(String name) {
    return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
  }

  /** Returns whether this bean has the required type and all the required qualifiers. */
  public boolean matches(Type required, Set<Qualifier> requiredQualifiers) {
    return (required == Object.class || types.stream().anyMatch(t -> Types.matches(required, t)))
        && qualifiers.containsAll(requiredQualifiers);
  }

  /** Returns the bean whose class declares this bean's producer, or empty for any other bean. */
  public Optional<Bean> declaringBean() {
    return Optional.empty();
  }

  /** Returns whether Glomers declares this bean, as opposed to a user's project. */
  public boolean isOfGlomers() {
    return declaringBean().orElse(this).implementationType.getName().startsWith("dev.glomers.");
  }

  /** Returns false for an alternative without a priority, and for its producers. */
  public boolean isEnabled() {
    return declaringBean().map(Bean::isEnabled).orElse(true)
        && (!has(Alternative.class) || declaredPriority().isPresent());
  }

  public boolean isAlternative() {
    return has(Alternative.class) || declaringBean().map(Bean::isAlternative).orElse(false);
  }

  public boolean isDefaultBean() {
    return has(DefaultBean.class);
  }

  public int priority() {
    return declaredPriority().orElse(0);
  }

  private Optional<Integer> declaredPriority() {
    return Annotations.find(annotations, Priority.class)
        .map(Priority::value)
        .or(() -> declaringBean().flatMap(Bean::declaredPriority));
  }

  private boolean has(Class<? extends Annotation> annotation) {
    return Annotations.find(annotations, annotation).isPresent();
  }

  /** Returns the value of the bean's {@link Named} qualifier. */
  public Optional<String> name() {
    return qualifiers.stream()
        .filter(qualifier -> qualifier.type() == Named.class)
        .map(qualifier -> (String) qualifier.values().get(0))
        .findFirst();
  }

  /** Returns whether an incarnation has one instance of the bean, and not one per injection. */
  public boolean isShared() {
    return scope != Dependent.class;
  }

  public Class<? extends Annotation> scope() {
    return scope;
  }

  public List<Annotation> annotations() {
    return annotations;
  }

  /** Returns the class of the bean, or the type that its producer declares. */
  public Class<?> implementationType() {
    return implementationType;
  }

  List<Type> types() {
    return types;
  }
}

package dev.glomers.injection.discovery;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the members of a class that CDI uses, in an order that is the same in every JVM. */
public final class Members {
  private Members() {}

  /** Returns a class and its superclasses except Object, with the topmost superclass first. */
  public static List<Class<?>> hierarchy(Class<?> type) {
    List<Class<?>> hierarchy = new ArrayList<>();
    for (Class<?> c = type; c != null && c != Object.class; c = c.getSuperclass()) {
      hierarchy.add(0, c);
    }
    return hierarchy;
  }

  /** Returns the injected fields that a class declares. A qualifier implies {@code @Inject}. */
  public static List<Field> injectedFields(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(field -> !isStatic(field) && !Modifier.isFinal(field.getModifiers()))
        .filter(field -> !field.isAnnotationPresent(Produces.class))
        .filter(
            field ->
                field.isAnnotationPresent(Inject.class)
                    || Annotations.of(field).stream().anyMatch(Annotations::isQualifier))
        .sorted(Comparator.comparing(Field::getName))
        .toList();
  }

  /** Returns a class's own and inherited methods that have annotations and are not overridden. */
  public static List<Method> methods(Class<?> type) {
    List<Method> methods = new ArrayList<>();
    for (Class<?> declaring : hierarchy(type)) {
      // Bridge methods are included here, because they override methods with generic parameters.
      List<Method> declared = new ArrayList<>(List.of(declaring.getDeclaredMethods()));
      methods.removeIf(inherited -> declared.stream().anyMatch(own -> overrides(own, inherited)));
      declared.removeIf(method -> method.isSynthetic() || !isAnnotated(method));
      declared.sort(Comparator.comparing(Method::getName).thenComparing(Method::toString));
      methods.addAll(declared);
    }
    return methods;
  }

  private static boolean isAnnotated(Method method) {
    return method.getAnnotations().length > 0
        || Stream.of(method.getParameterAnnotations()).anyMatch(each -> each.length > 0);
  }

  private static boolean overrides(Method method, Method inherited) {
    int modifiers = inherited.getModifiers();
    boolean isVisible =
        Modifier.isPublic(modifiers)
            || Modifier.isProtected(modifiers)
            || (!Modifier.isPrivate(modifiers) && packageOf(method).equals(packageOf(inherited)));
    return isVisible
        && method.getName().equals(inherited.getName())
        && Arrays.equals(method.getParameterTypes(), inherited.getParameterTypes())
        && !exposesInheritedMethod(method);
  }

  /**
   * Returns whether this is the bridge that javac adds to a public class for a public method of its
   * package-private superclass. Such a bridge has no method of the same name beside it.
   */
  private static boolean exposesInheritedMethod(Method method) {
    return method.isBridge()
        && Stream.of(method.getDeclaringClass().getDeclaredMethods())
            .noneMatch(other -> !other.isBridge() && other.getName().equals(method.getName()));
  }

  private static String packageOf(Member member) {
    return member.getDeclaringClass().getPackageName();
  }

  /** Returns the producer methods and fields of a class. Producers are not inherited. */
  static List<Member> producers(Class<?> type) {
    return Stream.<Member>concat(
            Stream.of(type.getDeclaredMethods()).filter(Members::isProducer),
            Stream.of(type.getDeclaredFields()).filter(f -> f.isAnnotationPresent(Produces.class)))
        .sorted(Comparator.comparing(Member::toString))
        .toList();
  }

  /** Quarkus lets a scope, a qualifier or a stereotype on a method imply {@code @Produces}. */
  private static boolean isProducer(Method method) {
    return !method.isSynthetic()
        && method.getReturnType() != void.class
        && Annotations.of(method).stream()
            .anyMatch(
                annotation ->
                    annotation instanceof Produces
                        || Annotations.isScope(annotation)
                        || Annotations.isQualifier(annotation)
                        || Annotations.isStereotype(annotation))
        && !method.isAnnotationPresent(Inject.class)
        && Stream.of(Observes.class, ObservesAsync.class, Disposes.class)
            .noneMatch(annotation -> hasParameterWith(method, annotation));
  }

  public static boolean hasParameterWith(Method method, Class<? extends Annotation> annotation) {
    return Stream.of(method.getParameterAnnotations())
        .flatMap(Stream::of)
        .anyMatch(annotation::isInstance);
  }

  public static boolean isStatic(Member member) {
    return Modifier.isStatic(member.getModifiers());
  }

  /** Names a member for an error message, such as {@code org.acme.Counter.load()}. */
  public static String describe(Member member) {
    String owner = member.getDeclaringClass().getName();
    if (member instanceof Constructor) {
      return "the constructor of " + owner;
    }
    return owner + "." + member.getName() + (member instanceof Method ? "()" : "");
  }
}

package dev.glomers.injection.discovery;

import dev.glomers.support.index.ClassIndex;
import io.quarkus.runtime.Startup;
import io.smallrye.common.annotation.Identifier;
import jakarta.decorator.Decorator;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Model;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Scope;
import jakarta.inject.Singleton;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the application's bean classes. The class index yields the classes that use one of CDI's
 * annotations anywhere, so only those classes are loaded and examined.
 */
final class BeanClasses {
  /** The packages whose beans run the process. The simulator has built-in beans instead. */
  private static final List<String> PROCESS_PACKAGES =
      List.of("dev.glomers.node.", "dev.glomers.protocol.", "dev.glomers.startup.");

  /** The annotations of CDI and Quarkus that can make a class a bean class. */
  private static final List<Class<? extends Annotation>> STANDARD_ANNOTATIONS =
      List.of(
          Singleton.class,
          ApplicationScoped.class,
          Dependent.class,
          RequestScoped.class,
          SessionScoped.class,
          Model.class,
          Identifier.class,
          Produces.class,
          Observes.class,
          Startup.class,
          Decorator.class);

  /** The annotations with which an application declares further such annotations. */
  private static final List<Class<? extends Annotation>> META_ANNOTATIONS =
      List.of(Scope.class, NormalScope.class, Stereotype.class, jakarta.inject.Qualifier.class);

  private BeanClasses() {}

  /** Returns the classes that have a scope, a stereotype, a producer or an observer. */
  static Stream<Class<?>> ofApplication() {
    List<Class<? extends Annotation>> annotations = new ArrayList<>(STANDARD_ANNOTATIONS);
    for (Class<? extends Annotation> meta : META_ANNOTATIONS) {
      ClassIndex.annotatedBy(meta)
          .forEach(own -> annotations.add(own.asSubclass(Annotation.class)));
    }
    return ClassIndex.using(
            annotations, name -> PROCESS_PACKAGES.stream().noneMatch(name::startsWith))
        .stream()
        .filter(BeanClasses::isBeanClass);
  }

  private static boolean isBeanClass(Class<?> type) {
    return Stream.of(type.getDeclaredAnnotations())
            .anyMatch(each -> Annotations.isScope(each) || Annotations.isStereotype(each))
        || !Members.producers(type).isEmpty()
        || !Observer.of(new ClassBean(type)).isEmpty();
  }
}

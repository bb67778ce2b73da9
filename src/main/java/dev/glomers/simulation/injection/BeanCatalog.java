package dev.glomers.simulation.injection;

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
import jakarta.enterprise.inject.Vetoed;
import jakarta.inject.Scope;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All beans and observers that a node could use. Nothing here is validated, so a problem in a bean
 * affects only the challenges that use the bean.
 */
final class BeanCatalog {
  /** The packages whose beans run the process. The simulator has {@link BuiltIn} beans instead. */
  private static final List<String> PROCESS_PACKAGES =
      List.of(
          "dev.glomers.cli.", "dev.glomers.node.", "dev.glomers.protocol.", "dev.glomers.startup.");

  /** The packages whose classes become beans only through a producer. */
  private static final List<String> LIBRARY_PACKAGES =
      List.of("java.", "jakarta.", "io.quarkus.", "io.smallrye.", "dev.glomers.runtime.");

  private final List<Class<?>> classes;
  private final List<Bean> beans = new ArrayList<>(BuiltInBeans.ofNode());
  private final Map<Class<?>, Bean> beansByClass = new HashMap<>();
  private final List<Observer> observers = new ArrayList<>();
  private final List<Class<?>> decorators = new ArrayList<>();

  /** Discovers the application's beans, and adds classes that are not indexed, such as a test's. */
  BeanCatalog(List<Class<?>> additionalClasses) {
    this(Stream.concat(indexedBeanClasses(), additionalClasses.stream()));
  }

  private BeanCatalog(Stream<Class<?>> beanClasses) {
    classes = beanClasses.distinct().sorted(Comparator.comparing(Class::getName)).toList();
    classes.forEach(this::add);
    observers.sort(Comparator.comparingInt(Observer::priority));
  }

  /** Returns a catalog of the same beans, with a loader's copies of the user's classes. */
  BeanCatalog loadedBy(IncarnationClassLoader loader) {
    return new BeanCatalog(classes.stream().map(loader::copyOf));
  }

  private static Stream<Class<?>> indexedBeanClasses() {
    List<Class<? extends Annotation>> hints =
        new ArrayList<>(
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
                Decorator.class));
    Stream.of(Scope.class, NormalScope.class, Stereotype.class, jakarta.inject.Qualifier.class)
        .flatMap(kind -> ClassIndex.annotatedBy(kind).stream())
        .forEach(annotation -> hints.add(annotation.asSubclass(Annotation.class)));
    return ClassIndex.using(hints, name -> PROCESS_PACKAGES.stream().noneMatch(name::startsWith))
        .stream()
        .filter(BeanCatalog::isDiscovered);
  }

  private static boolean isDiscovered(Class<?> type) {
    return Stream.of(type.getDeclaredAnnotations())
            .anyMatch(each -> Annotations.isScope(each) || Annotations.isStereotype(each))
        || !Members.producers(type).isEmpty()
        || !Observer.of(Bean.ofClass(type)).isEmpty();
  }

  private void add(Class<?> type) {
    if (type.isAnnotationPresent(Decorator.class)) {
      decorators.add(type);
    } else if (canBeBean(type)) {
      Bean bean = Bean.ofClass(type);
      beansByClass.put(type, bean);
      add(bean);
      Members.producers(type).forEach(producer -> add(Bean.ofProducer(bean, producer)));
    }
  }

  private void add(Bean bean) {
    beans.add(bean);
    if (bean.isEnabled()) {
      observers.addAll(Observer.of(bean));
    }
  }

  private static boolean canBeBean(Class<?> type) {
    // Interfaces and array classes are abstract too.
    return !Modifier.isAbstract(type.getModifiers())
        && !type.isEnum()
        && !type.isAnnotationPresent(Interceptor.class)
        && !type.isAnnotationPresent(Vetoed.class)
        && !type.getPackage().isAnnotationPresent(Vetoed.class);
  }

  /** Returns the beans that have a type and qualifiers, including disabled alternatives. */
  List<Bean> matching(Type type, Set<Qualifier> qualifiers) {
    return beans.stream()
        .filter(bean -> bean.matches(type, qualifiers))
        .sorted(Bean.highestPriorityFirst())
        .toList();
  }

  /**
   * Returns the bean of a class, even if the class was not discovered. A test's helper classes are
   * not indexed, and they need no annotations.
   */
  Optional<Bean> ofClass(Class<?> type) {
    if (LIBRARY_PACKAGES.stream().anyMatch(type.getName()::startsWith) || !canBeBean(type)) {
      return Optional.empty();
    }
    if (!beansByClass.containsKey(type)) {
      Bean bean = Bean.ofClass(type);
      beansByClass.put(type, bean);
      observers.addAll(Observer.of(bean));
      observers.sort(Comparator.comparingInt(Observer::priority));
    }
    return Optional.ofNullable(beansByClass.get(type));
  }

  /** Returns the observers in the order in which they are notified. */
  List<Observer> observers() {
    return List.copyOf(observers);
  }

  List<Class<?>> decorators() {
    return decorators;
  }
}

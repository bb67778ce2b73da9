package dev.glomers.injection.discovery;

import dev.glomers.runtime.Challenge;
import jakarta.decorator.Decorator;
import jakarta.enterprise.inject.Vetoed;
import jakarta.interceptor.Interceptor;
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

/** All beans and observers that a node could use. */
public final class BeanCatalog {
  /** The packages whose classes become beans only through a producer. */
  private static final List<String> LIBRARY_PACKAGES =
      List.of("java.", "jakarta.", "io.quarkus.", "io.smallrye.", "dev.glomers.runtime.");

  /** The discovered classes, ordered by name so that every JVM lists the beans alike. */
  private final List<Class<?>> classes;

  private final List<Bean> beans = new ArrayList<>(BuiltInBean.ofNode());
  private final Map<Class<?>, Bean> beansByClass = new HashMap<>();
  private final List<Observer> observers = new ArrayList<>();

  private BeanCatalog(Stream<Class<?>> discovered) {
    classes = discovered.distinct().sorted(Comparator.comparing(Class::getName)).toList();
    for (Class<?> type : classes) {
      if (canBeBean(type) && !type.isAnnotationPresent(Decorator.class)) {
        Bean bean = new ClassBean(type);
        beansByClass.put(type, bean);
        add(bean);
        Members.producers(type).forEach(producer -> add(new ProducerBean(bean, producer)));
      }
    }
  }

  /** Discovers the application's beans, and those in additional classes such as a test's. */
  public static BeanCatalog discover(List<Class<?>> additionalClasses) {
    return new BeanCatalog(Stream.concat(BeanClasses.ofApplication(), additionalClasses.stream()));
  }

  /** Returns a catalog of the same beans, with a loader's copies of their classes. */
  public BeanCatalog loadedBy(ClassLoader loader) {
    return new BeanCatalog(classes.stream().map(type -> load(type.getName(), loader)));
  }

  private static Class<?> load(String className, ClassLoader loader) {
    try {
      return loader.loadClass(className);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns whether Quarkus itself may supply a bean of a type, which no catalog would list. */
  public static boolean mayBeOfQuarkus(Class<?> type) {
    return Stream.of("jakarta.", "io.quarkus.", "io.smallrye.", "org.eclipse.", "picocli.")
        .anyMatch(type.getName()::startsWith);
  }

  private static boolean canBeBean(Class<?> type) {
    // Interfaces and array classes are abstract too.
    return !Modifier.isAbstract(type.getModifiers())
        && !type.isEnum()
        && !type.isAnnotationPresent(Interceptor.class)
        && !type.isAnnotationPresent(Vetoed.class)
        && !type.getPackage().isAnnotationPresent(Vetoed.class);
  }

  private void add(Bean bean) {
    beans.add(bean);
    if (bean.isEnabled()) {
      observers.addAll(Observer.of(bean));
    }
  }

  /**
   * Returns the bean of a class, and defines one if the class was not discovered. This lets a
   * test's challenge inject helper classes that have no annotations. Such a bean's observers join
   * the catalog, but {@link #matching} never returns the bean.
   *
   * @return empty if the class cannot be a bean
   */
  public Optional<Bean> findOrDefine(Class<?> type) {
    if (LIBRARY_PACKAGES.stream().anyMatch(type.getName()::startsWith) || !canBeBean(type)) {
      return Optional.empty();
    }
    Bean bean = beansByClass.get(type);
    if (bean == null) {
      bean = new ClassBean(type);
      beansByClass.put(type, bean);
      observers.addAll(Observer.of(bean));
    }
    return Optional.of(bean);
  }

  /**
   * Returns the beans that have a type and qualifiers, including disabled alternatives. The highest
   * priority comes first, as it does in an {@code Instance} or an {@code @All List}.
   */
  public List<Bean> matching(Type type, Set<Qualifier> qualifiers) {
    return beans.stream()
        .filter(bean -> bean.matches(type, qualifiers))
        .sorted(Comparator.comparingInt(Bean::priority).reversed())
        .toList();
  }

  /** Returns the names of the challenges, in alphabetical order. */
  public List<String> challengeNames() {
    return matching(Challenge.class, Set.of()).stream()
        .filter(Bean::isEnabled)
        .flatMap(bean -> bean.name().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the observers in the order in which they are notified. */
  public List<Observer> observers() {
    return observers.stream().sorted(Comparator.comparingInt(Observer::priority)).toList();
  }

  public List<Class<?>> decorators() {
    return classes.stream().filter(type -> type.isAnnotationPresent(Decorator.class)).toList();
  }
}

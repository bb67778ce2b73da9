package dev.glomers.injection.discovery;

import io.quarkus.runtime.Startup;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An observer of a synchronous event: a bean's method with an {@link Observes} parameter. The
 * annotation {@link Startup}, on a bean or a method, is short for an observer of {@link
 * StartupEvent}.
 *
 * @param method the method to call. It is empty for a {@link Startup} bean, which is only created.
 * @param priority orders the observers of an event; the lowest number comes first
 */
public record Observer(
    Bean bean, Optional<Method> method, Type eventType, Set<Qualifier> qualifiers, int priority) {

  /** Returns the observers that a bean declares or inherits. */
  static List<Observer> of(Bean bean) {
    List<Observer> observers = new ArrayList<>();
    Annotations.find(bean.annotations(), Startup.class)
        .ifPresent(startup -> observers.add(ofStartup(bean, Optional.empty(), startup)));
    if (bean instanceof ClassBean classBean) {
      Class<?> type = classBean.beanClass();
      for (Method method : Members.methods(type)) {
        if (Members.isStatic(method) && method.getDeclaringClass() != type) {
          continue;
        }
        Startup startup = method.getAnnotation(Startup.class);
        if (startup != null && !Members.producers(type).contains(method)) {
          observers.add(ofStartup(bean, Optional.of(method), startup));
        }
        Stream.of(method.getParameters())
            .filter(parameter -> parameter.isAnnotationPresent(Observes.class))
            .forEach(parameter -> observers.add(ofParameter(bean, method, parameter)));
      }
    }
    return observers;
  }

  private static Observer ofStartup(Bean bean, Optional<Method> method, Startup startup) {
    return new Observer(bean, method, StartupEvent.class, Set.of(), startup.value());
  }

  private static Observer ofParameter(Bean bean, Method method, Parameter event) {
    Priority priority = event.getAnnotation(Priority.class);
    return new Observer(
        bean,
        Optional.of(method),
        Types.substitute(event.getParameterizedType(), bean.types()),
        Qualifier.among(Annotations.of(event)),
        priority == null ? ObserverMethod.DEFAULT_PRIORITY : priority.value());
  }

  /** Returns whether an event that is fired as the given type could reach this observer. */
  public boolean mayObserve(Type firedAs) {
    Class<?> observed = Types.raw(eventType);
    Class<?> fired = Types.raw(firedAs);
    return observed.isAssignableFrom(fired)
        || fired.isAssignableFrom(observed)
        || (observed.isInterface() && !Modifier.isFinal(fired.getModifiers()));
  }

  /**
   * Returns whether this observer receives an event.
   *
   * @param firedAs the {@code T} of the {@code Event<T>}, which supplies the erased type arguments
   */
  public boolean observes(Class<?> eventClass, Type firedAs, Set<Qualifier> eventQualifiers) {
    return Types.raw(eventType).isAssignableFrom(eventClass)
        && qualifiers.stream().allMatch(q -> q.equals(Qualifier.ANY) || eventQualifiers.contains(q))
        && (!(eventType instanceof ParameterizedType)
            || Stream.concat(Types.closure(firedAs).stream(), Types.closure(eventClass).stream())
                .filter(type -> type instanceof ParameterizedType && !hasVariables(type))
                .anyMatch(type -> Types.matches(eventType, type)));
  }

  private static boolean hasVariables(Type type) {
    return Stream.of(((ParameterizedType) type).getActualTypeArguments())
        .anyMatch(argument -> argument instanceof TypeVariable);
  }
}

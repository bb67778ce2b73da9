package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.InjectionPoint;
import java.util.List;

/**
 * A resolved injection point, which says how to obtain the value to inject. For a wrapper such as
 * {@code Provider<T>}, the type of the {@link #point} is the {@code T}.
 */
public sealed interface Dependency {
  InjectionPoint point();

  /** Returns the beans that a node can obtain through this dependency. */
  default List<Bean> beans() {
    return List.of();
  }

  /** An instance of one bean. */
  record OfBean(InjectionPoint point, Bean bean) implements Dependency {
    @Override
    public List<Bean> beans() {
      return List.of(bean);
    }
  }

  /** An {@code @All List} with an instance of each bean. */
  record OfList(InjectionPoint point, List<Bean> beans) implements Dependency {}

  /** A {@code Provider}, which obtains an instance of the bean when it is called. */
  record OfProvider(InjectionPoint point, Bean bean) implements Dependency {
    @Override
    public List<Bean> beans() {
      return List.of(bean);
    }
  }

  /** An {@code Instance}, which chooses among the beans when it is called. */
  record OfInstance(InjectionPoint point, List<Bean> beans) implements Dependency {}

  /** An {@code Event}, which notifies observers. */
  record OfEvent(InjectionPoint point) implements Dependency {}

  /**
   * The cause of the call: the event that an observer method receives, or the injection point for
   * which a bean is created.
   */
  record OfCause(InjectionPoint point) implements Dependency {}
}

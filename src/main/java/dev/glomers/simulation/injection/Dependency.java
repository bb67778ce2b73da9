package dev.glomers.simulation.injection;

import java.util.List;

/** A resolved injection point, which says how to obtain the value to inject. */
sealed interface Dependency {
  Site site();

  /** An instance of one bean. */
  record Single(Site site, Bean bean) implements Dependency {}

  /** An {@code @All List} with an instance of each bean. */
  record Every(Site site, List<Bean> beans) implements Dependency {}

  /** A {@code Provider} or an {@code Instance}, which chooses among the beans when it is called. */
  record Lazy(Site site, List<Bean> candidates, boolean isProvider) implements Dependency {}

  /** An {@code Event}, which notifies observers. */
  record Events(Site site) implements Dependency {}

  /**
   * The reason for the call: the event for an observer method, or the {@code InjectionPoint} for
   * which a bean is created.
   */
  record Trigger(Site site) implements Dependency {}
}

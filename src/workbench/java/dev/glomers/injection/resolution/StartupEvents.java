package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Observer;
import dev.glomers.injection.discovery.Qualifier;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import java.util.List;
import java.util.Set;

/** The two events that a node fires before it creates its challenge. */
public final class StartupEvents {
  /** The qualifiers of the first event, which is a plain object. */
  public static final Set<Qualifier> CONTEXT_INITIALIZED =
      Set.of(new Qualifier(Initialized.class, List.of(ApplicationScoped.class)));

  /** The qualifiers of the second event, which is a {@link StartupEvent}. */
  public static final Set<Qualifier> STARTED = Set.of(Qualifier.DEFAULT);

  private StartupEvents() {}

  static boolean areObservedBy(Observer observer) {
    return observer.observes(Object.class, Object.class, CONTEXT_INITIALIZED)
        || observer.observes(StartupEvent.class, StartupEvent.class, STARTED);
  }
}

package dev.glomers.injection.container;

import dev.glomers.injection.discovery.Qualifier;
import dev.glomers.injection.resolution.ResolvedObserver;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.NotificationOptions;
import jakarta.enterprise.util.TypeLiteral;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * An injected {@link Event}.
 *
 * @param observers all observers of the node, in the order in which they are notified
 * @param delivery delivers an event to an observer, in the container of one incarnation
 */
record SimulatedEvent<T>(
    Type type,
    Set<Qualifier> qualifiers,
    List<ResolvedObserver> observers,
    BiConsumer<ResolvedObserver, Object> delivery)
    implements Event<T> {
  @Override
  public void fire(T event) {
    for (ResolvedObserver resolved : observers) {
      if (resolved.observer().observes(event.getClass(), type, qualifiers)) {
        delivery.accept(resolved, event);
      }
    }
  }

  @Override
  public Event<T> select(Annotation... more) {
    return narrow(type, more);
  }

  @Override
  public <U extends T> Event<U> select(Class<U> subtype, Annotation... more) {
    return narrow(subtype, more);
  }

  @Override
  public <U extends T> Event<U> select(TypeLiteral<U> subtype, Annotation... more) {
    return narrow(subtype.getType(), more);
  }

  private <U> Event<U> narrow(Type subtype, Annotation[] more) {
    Set<Qualifier> all = Qualifier.among(List.of(more));
    all.addAll(qualifiers);
    return new SimulatedEvent<>(subtype, all, observers, delivery);
  }

  // A challenge that calls one of the remaining methods has a caveat, which names the call.

  @Override
  public <U extends T> CompletionStage<U> fireAsync(U event) {
    throw new UnsupportedOperationException("the simulator has no asynchronous events");
  }

  @Override
  public <U extends T> CompletionStage<U> fireAsync(U event, NotificationOptions options) {
    return fireAsync(event);
  }
}

package dev.glomers.simulation.injection;

import dev.glomers.runtime.Challenge;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.inject.CreationException;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The bean instances of one incarnation of one simulated node. */
public final class Container {
  private final BeanGraph graph;
  private final BuiltInBeans builtIns;
  private final Map<Bean, ClientProxyFactory> proxyFactories;

  /** The client proxies that have been injected. All injection points of a bean share one. */
  private final Map<Bean, Object> proxies = new HashMap<>();

  /** The instances of the singleton and application-scoped beans that have been created. */
  private final Map<Bean, @Nullable Object> shared = new HashMap<>();

  private final Challenge challenge;

  /** Fires the startup events and then creates the challenge, as a real node does. */
  Container(BeanGraph graph, BuiltInBeans builtIns, Map<Bean, ClientProxyFactory> proxyFactories) {
    this.proxyFactories = proxyFactories;
    this.graph = graph;
    this.builtIns = builtIns;
    try {
      if (!graph.observers().isEmpty()) {
        events(Object.class, BeanGraph.CONTEXT_INITIALIZED).fire(new Object());
        events(StartupEvent.class, Set.of(Qualifier.DEFAULT)).fire(new StartupEvent());
      }
      challenge = (Challenge) Objects.requireNonNull(instance(graph.challenge(), null));
    } catch (CreationException e) {
      throw InjectionException.startFailed(Objects.requireNonNullElse(e.getCause(), e));
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
      throw InjectionException.startFailed(e);
    }
  }

  public Challenge challenge() {
    return challenge;
  }

  /**
   * Returns the instance of a singleton or application-scoped bean that the challenge uses.
   *
   * @throws NoSuchElementException unless exactly one such bean has the type
   */
  public <T> T bean(Class<T> type) {
    List<Bean> matching =
        Bean.preferred(
            graph.beans().stream().filter(b -> b.isShared() && b.matches(type, Set.of())).toList());
    if (matching.size() != 1) {
      throw new NoSuchElementException(
          "the node has %d singleton or application-scoped beans of type %s"
              .formatted(matching.size(), type.getName()));
    }
    return type.cast(Objects.requireNonNull(instance(matching.get(0), null)));
  }

  /** Returns the object to inject for a bean: its client proxy if it has one, or its instance. */
  private @Nullable Object reference(Bean bean, Site site) {
    ClientProxyFactory factory = proxyFactories.get(bean);
    if (factory == null) {
      return instance(bean, site);
    }
    return proxies.computeIfAbsent(
        bean, unused -> factory.create(() -> Objects.requireNonNull(instance(bean, null))));
  }

  /** Returns an instance of a bean, for an injection point if there is one. */
  private @Nullable Object instance(Bean bean, @Nullable Site site) {
    if (shared.containsKey(bean)) {
      return shared.get(bean);
    } else if (bean.source() instanceof BuiltIn kind) {
      return remember(bean, builtIns.create(kind, Objects.requireNonNull(site)));
    }
    Recipe recipe = graph.recipe(bean);
    Object owner = bean.owner().map(each -> receiver(each, recipe.creation())).orElse(null);
    // The instance is shared before its fields are set, because a field may lead back to it.
    Object instance = remember(bean, invoke(recipe.creation(), owner, site));
    try {
      for (Call call : recipe.initialization()) {
        invoke(call, instance, site);
      }
    } catch (RuntimeException e) {
      shared.remove(bean); // A later lookup tries again.
      throw e;
    }
    return instance;
  }

  private @Nullable Object remember(Bean bean, @Nullable Object instance) {
    if (bean.isShared()) {
      shared.put(bean, instance);
    }
    return instance;
  }

  /** Returns the instance on which to call a producer or an observer, or null if that is static. */
  private @Nullable Object receiver(Bean bean, Call call) {
    return Members.isStatic(call.member()) ? null : instance(bean, null);
  }

  private @Nullable Object invoke(Call call, @Nullable Object target, @Nullable Object trigger) {
    @Nullable Object[] values = new Object[call.arguments().size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = value(call.arguments().get(i), trigger);
    }
    return call.invoke(target, values);
  }

  private @Nullable Object value(Dependency dependency, @Nullable Object trigger) {
    Site site = dependency.site();
    if (dependency instanceof Dependency.Single single) {
      return reference(single.bean(), site);
    } else if (dependency instanceof Dependency.Every every) {
      return every.beans().stream().map(bean -> reference(bean, site)).toList();
    } else if (dependency instanceof Dependency.Lazy lazy) {
      return new Lookup<>(site, lazy.candidates(), bean -> reference(bean, site));
    } else if (dependency instanceof Dependency.Events) {
      return events(site.type(), site.requiredQualifiers());
    }
    return trigger;
  }

  private EventSource<Object> events(Type type, Set<Qualifier> qualifiers) {
    return new EventSource<>(type, qualifiers, graph.observers(), this::deliver);
  }

  private void deliver(Observer observer, Object event) {
    Optional<Call> call = graph.call(observer);
    if (call.isPresent()) {
      invoke(call.get(), receiver(observer.bean(), call.get()), event);
    } else {
      instance(observer.bean(), null);
    }
  }
}

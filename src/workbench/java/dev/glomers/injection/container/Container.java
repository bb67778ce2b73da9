package dev.glomers.injection.container;

import static java.util.Objects.requireNonNull;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.BuiltInBean;
import dev.glomers.injection.discovery.ClassBean;
import dev.glomers.injection.discovery.InjectionPoint;
import dev.glomers.injection.discovery.Members;
import dev.glomers.injection.discovery.Qualifier;
import dev.glomers.injection.resolution.AmbiguityRules;
import dev.glomers.injection.resolution.BeanGraph;
import dev.glomers.injection.resolution.Call;
import dev.glomers.injection.resolution.Dependency;
import dev.glomers.injection.resolution.InjectionException;
import dev.glomers.injection.resolution.Omission;
import dev.glomers.injection.resolution.Recipe;
import dev.glomers.injection.resolution.ResolvedObserver;
import dev.glomers.injection.resolution.StartupEvents;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.CreationException;
import jakarta.inject.Provider;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The bean instances of one incarnation of one simulated node. An instance is created when it is
 * first needed. It may be null, because a producer may return null.
 */
public final class Container {
  private final BeanGraph graph;
  private final BuiltInInstances builtIns;

  /** The instances of the singleton and application-scoped beans that have been created. */
  private final Map<Bean, @Nullable Object> sharedInstances = new LinkedHashMap<>();

  /** The client proxies that have been injected. All injection points of a bean share one. */
  private final Map<Bean, Object> proxies = new HashMap<>();

  private final Challenge challenge;

  /**
   * Fires the startup events and then creates the challenge, as a real node does.
   *
   * @throws InjectionException if a bean throws an exception
   */
  public Container(
      BeanGraph graph, MessageBus bus, Scheduler scheduler, Provider<Storage> storage) {
    this.graph = graph;
    builtIns = new BuiltInInstances(bus, scheduler, storage, graph.config());
    try {
      event(Object.class, StartupEvents.CONTEXT_INITIALIZED).fire(new Object());
      event(StartupEvent.class, StartupEvents.STARTED).fire(new StartupEvent());
      challenge = (Challenge) requireNonNull(instance(graph.challenge()));
    } catch (CreationException e) {
      throw startFailed(Objects.requireNonNullElse(e.getCause(), e));
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
      throw startFailed(e);
    }
  }

  private InjectionException startFailed(Throwable failure) {
    return InjectionException.startFailed(
        graph.config().locate(failure),
        graph.omissions().stream().map(Omission::description).toList());
  }

  public Challenge challenge() {
    return challenge;
  }

  /** Returns the instances of the shared beans that exist so far, oldest first. Creates none. */
  public List<Object> createdBeans() {
    List<Object> instances = new ArrayList<>();
    for (Object instance : sharedInstances.values()) {
      if (instance != null) {
        instances.add(instance);
      }
    }
    return instances;
  }

  /**
   * Returns the instance of a singleton or application-scoped bean that the challenge uses.
   *
   * @throws NoSuchElementException unless exactly one such bean has the type
   */
  public <T> T bean(Class<T> type) {
    List<Bean> matching =
        AmbiguityRules.preferred(
            graph.beans().stream().filter(b -> b.isShared() && b.matches(type, Set.of())).toList());
    if (matching.size() != 1) {
      throw new NoSuchElementException(
          "the node has %d singleton or application-scoped beans of type %s"
              .formatted(matching.size(), type.getName()));
    }
    return type.cast(requireNonNull(instance(matching.get(0))));
  }

  /** Returns the object to inject for a bean: its client proxy if it has one, or an instance. */
  private @Nullable Object reference(Bean bean, InjectionPoint point) {
    if (proxies.containsKey(bean)) {
      return proxies.get(bean);
    } else if (bean instanceof ClassBean classBean
        && ClientProxies.areUsedFor(classBean, graph.mode())) {
      Object proxy =
          ClientProxies.create(classBean.beanClass(), () -> requireNonNull(instance(bean)));
      proxies.put(bean, proxy);
      return proxy;
    }
    return instance(bean, point);
  }

  private @Nullable Object instance(Bean bean) {
    return instance(bean, null);
  }

  /**
   * Returns the shared instance of a bean, or creates an instance.
   *
   * @param point the injection point that receives the instance, or null if there is none
   */
  private @Nullable Object instance(Bean bean, @Nullable InjectionPoint point) {
    if (sharedInstances.containsKey(bean)) {
      return sharedInstances.get(bean);
    } else if (bean instanceof BuiltInBean builtIn) {
      Object instance = builtIns.create(builtIn.kind(), requireNonNull(point));
      keepIfShared(bean, instance);
      return instance;
    }
    return followRecipe(bean, point == null ? null : new SimulatedInjectionPoint(point));
  }

  private @Nullable Object followRecipe(Bean bean, @Nullable SimulatedInjectionPoint cause) {
    Recipe recipe = graph.recipe(bean);
    Object receiver =
        bean.declaringBean().map(declaring -> receiver(declaring, recipe.creation())).orElse(null);
    Object instance = invoke(recipe.creation(), receiver, cause);
    // The instance is kept before its fields are set, because a field may lead back to it.
    keepIfShared(bean, instance);
    try {
      for (Call call : recipe.initialization()) {
        invoke(call, instance, cause);
      }
    } catch (RuntimeException e) {
      sharedInstances.remove(bean); // A later lookup tries again.
      throw e;
    }
    return instance;
  }

  private void keepIfShared(Bean bean, @Nullable Object instance) {
    if (bean.isShared()) {
      sharedInstances.put(bean, instance);
    }
  }

  /** Returns the instance on which to call a producer or an observer, or null if that is static. */
  private @Nullable Object receiver(Bean bean, Call call) {
    return Members.isStatic(call.member()) ? null : instance(bean);
  }

  /**
   * Makes a call with injected arguments.
   *
   * @param cause the value for a {@link Dependency.OfCause}
   */
  private @Nullable Object invoke(Call call, @Nullable Object receiver, @Nullable Object cause) {
    @Nullable Object[] values = new Object[call.arguments().size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = value(call.arguments().get(i), cause);
    }
    return call.invoke(receiver, values);
  }

  private @Nullable Object value(Dependency dependency, @Nullable Object cause) {
    InjectionPoint point = dependency.point();
    if (dependency instanceof Dependency.OfBean single) {
      return reference(single.bean(), point);
    } else if (dependency instanceof Dependency.OfList) {
      return dependency.beans().stream().map(bean -> reference(bean, point)).toList();
    } else if (dependency instanceof Dependency.OfProvider
        || dependency instanceof Dependency.OfInstance) {
      // An Instance is a Provider too.
      return new SimulatedInstance<>(point, dependency.beans(), bean -> reference(bean, point));
    } else if (dependency instanceof Dependency.OfEvent) {
      return event(point.type(), point.qualifiers());
    }
    return cause;
  }

  private Event<Object> event(Type type, Set<Qualifier> qualifiers) {
    return new SimulatedEvent<>(type, qualifiers, graph.observers(), this::notifyObserver);
  }

  private void notifyObserver(ResolvedObserver resolved, Object event) {
    Bean bean = resolved.observer().bean();
    resolved
        .call()
        .ifPresentOrElse(call -> invoke(call, receiver(bean, call), event), () -> instance(bean));
  }
}

package dev.glomers.simulation;

import dev.glomers.part.ClassIndex;
import dev.glomers.part.Part;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.LinKv;
import dev.glomers.runtime.LwwKv;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.SeqKv;
import dev.glomers.runtime.Store;
import dev.glomers.runtime.TsoClient;
import io.smallrye.config.ConfigMapping;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Provider;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A minimal dependency injector that takes the place of CDI in simulated nodes. It calls the
 * constructor of a challenge with arguments that match the types and qualifiers of its parameters.
 */
final class Wiring {
  private final Part part;

  /** The part's configuration objects, by interface. Runs on different threads share them. */
  private final Map<Class<?>, Object> configs = new ConcurrentHashMap<>();

  private Wiring(Part part) {
    this.part = part;
  }

  /**
   * Returns a factory for the challenge that a part names, with the part's configuration.
   *
   * @throws NoSuchElementException if no challenge class is {@link Named} as the part requires
   */
  static NodeFactory nodeFactory(Part part) {
    Map<String, Class<?>> challengesByName = new TreeMap<>();
    for (Class<?> type : ClassIndex.annotatedBy(Named.class)) {
      if (Challenge.class.isAssignableFrom(type)) {
        challengesByName.putIfAbsent(type.getAnnotation(Named.class).value(), type);
      }
    }
    Class<?> challenge = challengesByName.get(part.challenge());
    if (challenge == null) {
      throw new NoSuchElementException(
          "glomers.challenge: no challenge %s; the challenges are %s"
              .formatted(part.challenge(), String.join(", ", challengesByName.keySet())));
    }
    return nodeFactory(part, challenge);
  }

  /** Returns a factory for the given challenge class, with the part's configuration. */
  static NodeFactory nodeFactory(Part part, Class<?> challenge) {
    Wiring wiring = new Wiring(part);
    return collaborators -> (Challenge) wiring.instantiate(challenge, collaborators);
  }

  private Object instantiate(Class<?> type, Collaborators collaborators) {
    Constructor<?> constructor =
        injectableConstructor(type)
            .orElseThrow(
                () ->
                    new NoSuchElementException(
                        "glomers.challenge: no constructor of " + type.getName() + " has @Inject"));
    constructor.setAccessible(true);
    Object[] arguments =
        Arrays.stream(constructor.getParameters())
            .map(parameter -> resolve(parameter, collaborators))
            .toArray();
    try {
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e instanceof InvocationTargetException ? e.getCause() : e);
    }
  }

  /**
   * Finds a constructor that CDI could call: the only one, or one with @Inject or no parameters.
   */
  private static Optional<Constructor<?>> injectableConstructor(Class<?> type) {
    Constructor<?>[] constructors = type.getDeclaredConstructors();
    return Arrays.stream(constructors)
        .filter(
            constructor ->
                constructors.length == 1
                    || constructor.isAnnotationPresent(Inject.class)
                    || constructor.getParameterCount() == 0)
        .findFirst();
  }

  @SuppressWarnings("deprecation") // Users' challenges may inject the deprecated types.
  private Object resolve(Parameter parameter, Collaborators collaborators) {
    Class<?> type = parameter.getType();
    if (type == MessageBus.class) {
      return collaborators.bus();
    } else if (type == Scheduler.class) {
      return collaborators.scheduler();
    } else if (type == Provider.class) {
      return collaborators.storage();
    } else if (type == KvClient.class && parameter.isAnnotationPresent(Store.class)) {
      return collaborators.store(parameter.getAnnotation(Store.class).value());
    } else if (parameter.isAnnotationPresent(SeqKv.class)) {
      return collaborators.store("seq-kv");
    } else if (parameter.isAnnotationPresent(LinKv.class)) {
      return collaborators.store("lin-kv");
    } else if (parameter.isAnnotationPresent(LwwKv.class)) {
      return collaborators.store("lww-kv");
    } else if (type == TsoClient.class) {
      return collaborators.tso();
    } else if (type.isAnnotationPresent(ConfigMapping.class)) {
      return configs.computeIfAbsent(type, part::config);
    } else if (type != KvClient.class && injectableConstructor(type).isPresent()) {
      return instantiate(type, collaborators);
    }
    throw new IllegalStateException(
        "the simulator cannot inject the parameter %s of %s"
            .formatted(parameter, parameter.getDeclaringExecutable()));
  }
}

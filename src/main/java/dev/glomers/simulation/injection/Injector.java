package dev.glomers.simulation.injection;

import dev.glomers.part.Part;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import jakarta.inject.Provider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;

/**
 * Creates the beans of one challenge, for any number of incarnations. Several threads may share an
 * injector. Tests use it through {@code dev.glomers.simulation.Wiring}.
 */
public final class Injector {
  private final BeanGraph graph;
  private final Settings settings;
  private final Map<Bean, ClientProxyFactory> proxyFactories = new HashMap<>();

  private Injector(Resolver resolver, Bean challenge) {
    graph = new BeanGraph(resolver, challenge);
    settings = resolver.settings();
    graph.builtInUses().forEach(this::checkConfiguration);
    for (Bean bean : graph.beans()) {
      ClientProxyFactory.of(bean).ifPresent(factory -> proxyFactories.put(bean, factory));
    }
  }

  /**
   * Returns an injector for the challenge that a part names.
   *
   * @throws NoSuchElementException if there is no such challenge, or if it cannot be simulated
   */
  public static Injector of(Part part) {
    Resolver resolver = new Resolver(new BeanCatalog(List.of()), new Settings(part));
    return new Injector(resolver, challengeNamed(part.challenge(), resolver));
  }

  /**
   * Returns an injector for a challenge class, with a part's configuration.
   *
   * @param beanClasses classes to use as beans in addition to the indexed ones
   * @throws NoSuchElementException if the challenge cannot be simulated
   */
  public static Injector of(
      Part part, Class<? extends Challenge> challenge, List<Class<?>> beanClasses) {
    List<Class<?>> classes = new ArrayList<>(beanClasses);
    classes.add(challenge);
    BeanCatalog catalog = new BeanCatalog(classes);
    Bean bean =
        catalog
            .ofClass(challenge)
            .orElseThrow(
                () -> new InjectionException(challenge.getName() + " is abstract or @Vetoed"));
    return new Injector(new Resolver(catalog, new Settings(part)), bean);
  }

  static Bean challengeNamed(String name, Resolver resolver) {
    BeanCatalog catalog = resolver.catalog();
    List<Bean> named =
        resolver.enabled(catalog.matching(Challenge.class, Set.of(Qualifier.named(name))));
    if (named.isEmpty()) {
      throw new InjectionException(
          "no challenge %s; a challenge needs @Singleton and @Named, and the challenges are %s"
              .formatted(name, String.join(", ", challengeNames(catalog))));
    }
    return Resolver.unambiguous("the part needs the challenge " + name, named);
  }

  /** Returns the names of the application's challenges, in alphabetical order. */
  public static List<String> challengeNames() {
    return challengeNames(new BeanCatalog(List.of()));
  }

  static List<String> challengeNames(BeanCatalog catalog) {
    return catalog.matching(Challenge.class, Set.of()).stream()
        .filter(Bean::isEnabled)
        .flatMap(bean -> bean.name().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Reads an injected setting once, so that a missing or invalid one is reported before a run. */
  private void checkConfiguration(Dependency.Single use) {
    Site site = use.site();
    if (use.bean().source() == BuiltIn.CONFIG_MAPPING) {
      settings.mapping(Types.raw(site.type()));
    } else if (use.bean().source() == BuiltIn.CONFIG_PROPERTY) {
      try {
        settings.property(site);
      } catch (RuntimeException e) {
        throw InjectionException.causedBy(e, "cannot inject " + site + ": " + e.getMessage());
      }
    }
  }

  /**
   * Creates the beans of a new incarnation.
   *
   * @throws NoSuchElementException if a bean throws an exception, so that a real node would not
   *     start. The message has the exception and the line that threw it.
   */
  public Container start(MessageBus bus, Scheduler scheduler, Provider<Storage> storage) {
    return new Container(
        graph, new BuiltInBeans(bus, scheduler, storage, settings), proxyFactories);
  }
}

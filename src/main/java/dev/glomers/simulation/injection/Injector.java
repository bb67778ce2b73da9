package dev.glomers.simulation.injection;

import dev.glomers.part.CurrentPart;
import dev.glomers.part.Part;
import dev.glomers.protocol.mapper.ApplicationMapper;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.simulation.inspection.Caveat;
import dev.glomers.simulation.inspection.Inspection;
import dev.glomers.simulation.inspection.UnsimulatedApi;
import io.quarkus.runtime.ImageMode;
import jakarta.inject.Provider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Creates the beans of one challenge, for any number of incarnations. Several threads may share an
 * injector. Tests use it through {@code dev.glomers.simulation.Wiring}.
 *
 * <p>If a part's challenge keeps state in static fields, each incarnation gets its own copy of the
 * user's classes, and a new injector for that copy. Where copies are impossible, the nodes share
 * the fields, and {@link #caveats} names them.
 */
public final class Injector {
  private final BeanGraph graph;
  private final Settings settings;
  private final Map<Bean, ClientProxyFactory> proxyFactories = new HashMap<>();

  // The following fields are assigned only by the factory methods, before they return.

  private List<Caveat> caveats = List.of();

  /** Supplies the injector for each new incarnation. */
  private Supplier<Injector> injectors = () -> this;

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
   * @param beanClasses classes to use as beans in addition to the indexed ones
   * @throws NoSuchElementException if there is no such challenge, or if it cannot be simulated
   */
  public static Injector ofNamedChallenge(Part part, List<Class<?>> beanClasses) {
    BeanCatalog catalog = new BeanCatalog(beanClasses);
    Injector injector = ofNamedChallenge(part, catalog);
    Inspection inspection = injector.inspect(part);
    // The global container knows only the original classes.
    Optional<Supplier<Injector>> copies =
        inspection.staticFields().isEmpty()
                || inspection.usedApis().contains(UnsimulatedApi.GLOBAL_CONTAINER)
            ? Optional.empty()
            : injectorsWithOwnClasses(part, catalog, injector.graph.classLoader());
    copies.ifPresent(supplier -> injector.injectors = supplier);
    injector.caveats =
        injector.graph.caveatsAnd(
            copies.isPresent()
                ? inspection.unsimulatedCode()
                : inspection.caveatsWithSharedFields(/* isUnitTest= */ false));
    return injector;
  }

  private static Injector ofNamedChallenge(Part part, BeanCatalog catalog) {
    Resolver resolver = new Resolver(catalog, new Settings(part));
    return new Injector(resolver, challengeNamed(part.challenge(), resolver));
  }

  /**
   * Returns a supplier of injectors that each have their own copy of the user's classes, or empty
   * if the copies would not work. A native executable cannot load classes, and the customizers of
   * the JSON mapper and the converters of properties know only the original classes.
   */
  private static Optional<Supplier<Injector>> injectorsWithOwnClasses(
      Part part, BeanCatalog catalog, ClassLoader application) {
    if (ImageMode.current().isNativeImage() || ApplicationMapper.isCustomized()) {
      return Optional.empty();
    }
    IncarnationClassLoader first = new IncarnationClassLoader(application);
    Supplier<Injector> injectors =
        () -> ofNamedChallenge(part, catalog.loadedBy(first.newSibling()));
    try {
      ofNamedChallenge(part, catalog.loadedBy(first));
      return Optional.of(injectors);
    } catch (RuntimeException | LinkageError needsOriginalClasses) {
      return Optional.empty();
    }
  }

  /**
   * Returns an injector for a challenge class, with a part's configuration. The nodes are instances
   * of that very class, so that a test can inspect them, and they share its static fields.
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
    Injector injector = new Injector(new Resolver(catalog, new Settings(part)), bean);
    Inspection inspection = injector.inspect(part);
    injector.caveats =
        injector.graph.caveatsAnd(inspection.caveatsWithSharedFields(/* isUnitTest= */ true));
    return injector;
  }

  /** An inspection runs static initializers, which must see the part's configuration. */
  private Inspection inspect(Part part) {
    return CurrentPart.callWith(part, graph::inspect);
  }

  /** Returns the ways in which this injector's nodes differ from real ones. */
  public List<Caveat> caveats() {
    return caveats;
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
    Injector own = injectors.get();
    return new Container(
        own.graph, new BuiltInBeans(bus, scheduler, storage, own.settings), own.proxyFactories);
  }
}

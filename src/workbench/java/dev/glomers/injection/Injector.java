package dev.glomers.injection;

import dev.glomers.injection.container.Container;
import dev.glomers.injection.discovery.BeanCatalog;
import dev.glomers.injection.inspection.Caveat;
import dev.glomers.injection.inspection.Inspection;
import dev.glomers.injection.inspection.Inspection.StaticFields;
import dev.glomers.injection.inspection.UnsimulatedApi;
import dev.glomers.injection.inspection.UserClasses;
import dev.glomers.injection.resolution.BeanGraph;
import dev.glomers.injection.resolution.GraphBuilder;
import dev.glomers.injection.resolution.Omission;
import dev.glomers.part.CurrentPart;
import dev.glomers.part.Part;
import dev.glomers.protocol.mapper.ApplicationMapper;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.watchdog.StallMonitor;
import dev.glomers.runtime.watchdog.Watchdog;
import dev.glomers.support.index.StartMode;
import io.quarkus.runtime.ImageMode;
import jakarta.inject.Provider;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates the beans of one challenge, for any number of incarnations. Several threads may share an
 * injector. Tests use it through {@code dev.glomers.simulation.Wiring}.
 *
 * <p>Normally all incarnations instantiate the same {@link BeanGraph}. If a part's challenge keeps
 * state in static fields, each incarnation gets its own copy of the user's classes instead, and a
 * graph of those copies. Where copies are impossible, the nodes share the fields, and {@link
 * #caveats} names them.
 */
public final class Injector {
  /** Supplies the graph for each new incarnation. */
  private final Supplier<BeanGraph> graphs;

  private final List<Caveat> caveats;

  private final Optional<String> unseededCall;

  private Injector(
      Supplier<BeanGraph> graphs, BeanGraph graph, Inspection code, StaticFields staticFields) {
    this.graphs = graphs;
    caveats =
        Stream.concat(code.caveats(staticFields).stream(), graph.caveats(code).stream()).toList();
    unseededCall = code.unseededCall();
  }

  /**
   * Returns an injector for a challenge class, with a part's configuration. The nodes are instances
   * of that very class, so that a test can inspect them, and they share its static fields.
   *
   * @param beanClasses classes to use as beans in addition to the application's
   * @throws NoSuchElementException if the challenge cannot be simulated
   */
  public static Injector ofChallengeClass(
      Part part, Class<? extends Challenge> challenge, List<Class<?>> beanClasses, StartMode mode) {
    List<Class<?>> classes = new ArrayList<>(beanClasses);
    classes.add(challenge);
    BeanGraph graph =
        GraphBuilder.ofChallengeClass(BeanCatalog.discover(classes), part, challenge, mode);
    graph.checkConfiguration();
    Inspection inspection = inspect(graph, part);
    // A TestCluster reports no caveats, so its user would see only a NullPointerException.
    for (Omission omission : graph.omissions()) {
      if (omission.mayMatter(inspection)) {
        throw omission.reason();
      }
    }
    return new Injector(() -> graph, graph, inspection, StaticFields.SHARED_WITH_TEST);
  }

  /**
   * Returns an injector for the challenge that a part names.
   *
   * @param beanClasses classes to use as beans in addition to the application's
   * @throws NoSuchElementException if there is no such challenge, or if it cannot be simulated
   */
  public static Injector ofNamedChallenge(Part part, List<Class<?>> beanClasses, StartMode mode) {
    BeanCatalog catalog = BeanCatalog.discover(beanClasses);
    if (mode.isQuickBuild()) {
      GraphBuilder.refuseWhatQuarkusRefuses(catalog, part, mode);
    }
    BeanGraph graph = resolve(catalog, part, mode);
    Inspection inspection = inspect(graph, part);
    if (inspection.hasStaticState()) {
      Supplier<ClassLoader> loaders =
          IncarnationClassLoader.factory(UserClasses.loaderOf(graph.beanClasses()));
      Supplier<BeanGraph> copies = () -> resolve(catalog.loadedBy(loaders.get()), part, mode);
      if (canUseCopies(inspection, copies)) {
        return new Injector(copies, graph, inspection, StaticFields.SEPARATE);
      }
    }
    return new Injector(() -> graph, graph, inspection, StaticFields.SHARED);
  }

  private static BeanGraph resolve(BeanCatalog catalog, Part part, StartMode mode) {
    BeanGraph graph = GraphBuilder.ofNamedChallenge(catalog, part, part.challenge(), mode);
    graph.checkConfiguration();
    return graph;
  }

  private static Inspection inspect(BeanGraph graph, Part part) {
    // An inspection runs static initializers, which must see the part's configuration.
    // As an event, an initializer that never ends is stopped, and the run then reports it.
    Watchdog watchdog = Watchdog.attach();
    StallMonitor.watch(watchdog, wait -> {});
    watchdog.beginEvent();
    try {
      return CurrentPart.callWith(part, () -> Inspection.ofBeans(graph.beanClasses()));
    } finally {
      StallMonitor.unwatch(watchdog);
      watchdog.detach();
    }
  }

  /**
   * Returns whether nodes would work with copies of the user's classes. A native executable cannot
   * load classes. Quarkus's container, the customizers of the JSON mapper and the converters of
   * properties know only the original classes.
   */
  private static boolean canUseCopies(Inspection inspection, Supplier<BeanGraph> copies) {
    if (ImageMode.current().isNativeImage()
        || inspection.usedApis().contains(UnsimulatedApi.GLOBAL_CONTAINER)
        || ApplicationMapper.isCustomized()) {
      return false;
    }
    try {
      // Resolving one graph converts the properties, and so finds a converter that does not fit.
      BeanGraph unused = copies.get();
      return true;
    } catch (RuntimeException | LinkageError needsOriginalClasses) {
      return false;
    }
  }

  /** Returns the names of the application's challenges, in alphabetical order. */
  public static List<String> challengeNames() {
    return BeanCatalog.discover(List.of()).challengeNames();
  }

  /** Returns the ways in which this injector's nodes differ from real ones. */
  public List<Caveat> caveats() {
    return caveats;
  }

  /**
   * Creates the beans of a new incarnation.
   *
   * @throws NoSuchElementException if a bean throws an exception, so that a real node would not
   *     start. The message has the exception and the line that threw it.
   */
  public Container start(MessageBus bus, Scheduler scheduler, Provider<Storage> storage) {
    return new Container(graphs.get(), bus, scheduler, storage);
  }

  /** See {@link Inspection#unseededCall}. */
  public Optional<String> unseededCall() {
    return unseededCall;
  }

  /** Returns the classes of the beans that the nodes of a part can reach. */
  public static List<Class<?>> beanClassesOf(Part part, StartMode mode) {
    return GraphBuilder.ofNamedChallenge(
            BeanCatalog.discover(List.of()), part, part.challenge(), mode)
        .beanClasses();
  }
}

package dev.glomers.simulation.injection;

import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.inspection.Caveat;
import dev.glomers.simulation.inspection.Inspection;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The beans and observers that the nodes of one challenge can reach, with all injection points
 * resolved and checked. A graph does not change after its construction, so all runs share it.
 */
final class BeanGraph {
  /** The qualifiers of the event that a container fires before {@link StartupEvent}. */
  static final Set<Qualifier> CONTEXT_INITIALIZED =
      Set.of(new Qualifier(Initialized.class, List.of(ApplicationScoped.class)));

  private final Resolver resolver;
  private final Bean challenge;
  private final Map<Bean, Recipe> recipes = new LinkedHashMap<>();

  /** The reachable observers, each with the call of its method if it has one. */
  private final IdentityHashMap<Observer, Optional<Call>> observerCalls = new IdentityHashMap<>();

  /** The keys of {@link #observerCalls}, in the order in which they are notified. */
  private final List<Observer> observers;

  /** The types of the events that the reachable beans can fire. */
  private final List<Type> eventTypes = new ArrayList<>();

  /** The injection points that receive a {@link BuiltIn} bean. */
  private final List<Dependency.Single> builtInUses = new ArrayList<>();

  /** The observers that the simulator cannot create, each with the reason. */
  private final Map<Observer, Caveat> omittedObservers = new LinkedHashMap<>();

  /**
   * Resolves the graph of a challenge.
   *
   * @throws InjectionException if the simulator cannot create the beans as a real node would
   */
  BeanGraph(Resolver resolver, Bean challenge) {
    this.resolver = resolver;
    this.challenge = challenge;
    add(challenge);
    // An observer's bean may fire further events, which reach further observers.
    int observerCount;
    do {
      observerCount = observerCalls.size();
      resolver.catalog().observers().stream().filter(this::isReachable).forEach(this::addOrOmit);
    } while (observerCalls.size() > observerCount);
    observers = resolver.catalog().observers().stream().filter(observerCalls::containsKey).toList();
    new Cycles(recipes).check();
  }

  private boolean isReachable(Observer observer) {
    // A real node also notifies the challenges of other parts, but it never starts them. They are
    // left out, so that a problem in one challenge does not stop the others.
    if (observer.bean().matches(Challenge.class, Set.of())
        && !recipes.containsKey(observer.bean())) {
      return false;
    }
    if (!recipes.containsKey(observer.bean()) && !resolver.meetsBuildConditions(observer.bean())) {
      return false;
    }
    return observer.observes(Object.class, Object.class, CONTEXT_INITIALIZED)
        || observer.observes(StartupEvent.class, StartupEvent.class, Set.of(Qualifier.DEFAULT))
        || eventTypes.stream().anyMatch(observer::mayObserve);
  }

  /**
   * Adds an observer, or omits it if it cannot be simulated. A startup observer belongs to every
   * challenge, so refusing it would stop even the challenges that have nothing to do with it.
   */
  private void addOrOmit(Observer observer) {
    if (observerCalls.containsKey(observer) || omittedObservers.containsKey(observer)) {
      return;
    }
    Set<Bean> beansBefore = Set.copyOf(recipes.keySet());
    int eventTypeCount = eventTypes.size();
    int builtInUseCount = builtInUses.size();
    try {
      add(observer);
    } catch (InjectionException e) {
      observerCalls.remove(observer);
      recipes.keySet().retainAll(beansBefore);
      eventTypes.subList(eventTypeCount, eventTypes.size()).clear();
      builtInUses.subList(builtInUseCount, builtInUses.size()).clear();
      String description = "the observer in %s never runs, because %s";
      omittedObservers.put(
          observer, new Caveat(description.formatted(observer.bean(), e.problem())));
    }
  }

  private void add(Observer observer) {
    Bean bean = observer.bean();
    Optional<Method> method = observer.method();
    Optional<Call> call = method.map(each -> resolver.call(each, bean.types()));
    observerCalls.put(observer, call);
    add(bean);
    call.ifPresent(this::addArguments);
  }

  private void add(Bean bean) {
    if (!recipes.containsKey(bean)) {
      Limitations.check(bean);
      Recipe recipe = resolver.recipe(bean);
      recipes.put(bean, recipe);
      bean.owner().ifPresent(this::add);
      recipe.calls().forEach(this::addArguments);
    }
  }

  private void addArguments(Call call) {
    for (Dependency argument : call.arguments()) {
      if (argument instanceof Dependency.Single single) {
        add(single.site(), single.bean());
      } else if (argument instanceof Dependency.Every every) {
        every.beans().forEach(bean -> add(every.site(), bean));
      } else if (argument instanceof Dependency.Lazy lazy) {
        lazy.candidates().forEach(bean -> add(lazy.site(), bean));
      } else if (argument instanceof Dependency.Events events) {
        eventTypes.add(events.site().type());
      }
    }
  }

  private void add(Site site, Bean bean) {
    if (bean.source() instanceof BuiltIn) {
      builtInUses.add(new Dependency.Single(site, bean));
    } else {
      add(bean);
    }
  }

  /** Inspects the code that a node with these beans can reach. */
  Inspection inspect() {
    return Inspection.of(
        Stream.concat(beanClasses(), Inspection.scheduledBeans().stream()).toList(), classLoader());
  }

  /** Returns the given caveats, and those about the features of CDI that the beans use. */
  List<Caveat> caveatsAnd(List<Caveat> others) {
    List<Caveat> caveats = new ArrayList<>(others);
    caveats.addAll(omittedObservers.values());
    for (Bean bean : beans()) {
      caveats.addAll(IgnoredFeatures.of(bean, resolver.catalog().decorators()));
    }
    return caveats;
  }

  /** Returns the loader that can see the classes of all beans. */
  ClassLoader classLoader() {
    // In dev mode and in tests, the user's classes have a child of the library's loader.
    ClassLoader library = BeanGraph.class.getClassLoader();
    return beanClasses()
        .map(Class::getClassLoader)
        .filter(loader -> !library.equals(loader))
        .findFirst()
        .orElse(library);
  }

  private Stream<Class<?>> beanClasses() {
    return beans().stream()
        .map(Bean::source)
        .filter(Class.class::isInstance)
        .<Class<?>>map(type -> (Class<?>) type);
  }

  Bean challenge() {
    return challenge;
  }

  /** Returns the beans that are not {@link BuiltIn}. */
  Set<Bean> beans() {
    return recipes.keySet();
  }

  Recipe recipe(Bean bean) {
    return Objects.requireNonNull(recipes.get(bean));
  }

  List<Observer> observers() {
    return observers;
  }

  Optional<Call> call(Observer observer) {
    return Objects.requireNonNull(observerCalls.get(observer));
  }

  List<Dependency.Single> builtInUses() {
    return builtInUses;
  }
}

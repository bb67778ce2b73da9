package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.BeanCatalog;
import dev.glomers.injection.discovery.BuiltInBean;
import dev.glomers.injection.discovery.ClassBean;
import dev.glomers.injection.discovery.Observer;
import dev.glomers.injection.inspection.Caveat;
import dev.glomers.part.Part;
import dev.glomers.runtime.Challenge;
import dev.glomers.support.index.StartMode;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the {@link BeanGraph} of a challenge. A bean is reachable if it is the challenge, if a
 * reachable bean injects it, or if it observes an event that the node can fire.
 */
public final class GraphBuilder {
  private final BeanCatalog catalog;
  private final Part part;
  private final Conditions conditions;
  private final Resolver resolver;
  private final RecipeBuilder recipeBuilder;

  /** The beans that have been reached so far. */
  private final Map<Bean, Recipe> recipes = new LinkedHashMap<>();

  /** The observers that have been reached so far, and that the simulator can create. */
  private final Map<Observer, ResolvedObserver> observers = new HashMap<>();

  /** The observers that have been reached but cannot be created, each with the reason. */
  private final Map<Observer, Caveat> omittedObservers = new LinkedHashMap<>();

  private GraphBuilder(BeanCatalog catalog, Part part, StartMode mode) {
    this.catalog = catalog;
    this.part = part;
    conditions = new Conditions(part);
    resolver = new Resolver(catalog, conditions, mode);
    recipeBuilder = new RecipeBuilder(resolver);
  }

  /**
   * Returns the graph of the challenge with a name.
   *
   * @param part supplies the configuration
   * @throws InjectionException if there is no such challenge, or if it cannot be simulated
   */
  public static BeanGraph ofNamedChallenge(
      BeanCatalog catalog, Part part, String name, StartMode mode) {
    GraphBuilder builder = new GraphBuilder(catalog, part, mode);
    Bean challenge;
    try {
      challenge = builder.resolver.challengeNamed(name);
    } catch (InjectionException e) {
      throw name.equals(part.challenge()) ? e.withLineIn(part) : e;
    }
    return builder.build(challenge);
  }

  /**
   * Returns the graph of a challenge class.
   *
   * @param part supplies the configuration
   * @throws InjectionException if the challenge cannot be simulated
   */
  public static BeanGraph ofChallengeClass(
      BeanCatalog catalog, Part part, Class<? extends Challenge> type, StartMode mode) {
    Bean challenge =
        catalog
            .findOrDefine(type)
            .orElseThrow(() -> new InjectionException(type.getName() + " is abstract or @Vetoed"));
    return new GraphBuilder(catalog, part, mode).build(challenge);
  }

  /**
   * Examines every bean of the user's, as Quarkus's build does, whether or not a part uses it.
   *
   * @throws dev.glomers.support.error.UserError if that build would fail
   */
  public static void refuseWhatQuarkusRefuses(BeanCatalog catalog, Part part, StartMode mode) {
    List<Bean> beans =
        catalog.matching(Object.class, Set.of()).stream().filter(Bean::isEnabled).toList();
    InvalidDefinitions.checkNames(beans);
    for (Bean bean : beans) {
      if (bean instanceof BuiltInBean
          || bean.isOfGlomers()
          || InvalidDefinitions.isIgnoredByQuarkus(bean)) {
        continue;
      }
      InvalidDefinitions.check(bean);
      try {
        new GraphBuilder(catalog, part, mode).validate(bean);
      } catch (InjectionException onlyInTheSimulator) {
        // A part that uses this bean reports the limit.
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // Beans are compared by identity.
  private void validate(Bean bean) {
    List<Observer> ownObservers =
        catalog.observers().stream().filter(each -> each.bean() == bean).toList();
    addWithDependencies(bean);
    for (Observer observer : ownObservers) {
      addBeansOf(recipeBuilder.resolve(observer).dependencies());
    }
    // Quarkus makes proxies only for the beans that a named or an observing bean reaches.
    if (bean.name().isPresent() || !ownObservers.isEmpty()) {
      recipes.keySet().forEach(InvalidDefinitions::checkProxy);
    }
    new CircularDependencies(recipes, resolver).check();
  }

  private BeanGraph build(Bean challenge) {
    addWithDependencies(challenge);
    // An observer's bean may fire further events, which reach further observers.
    for (Optional<Observer> next = nextObserver(); next.isPresent(); next = nextObserver()) {
      addOrOmit(next.get());
    }
    new CircularDependencies(recipes, resolver).check();

    List<ResolvedObserver> inNotificationOrder =
        catalog.observers().stream().map(observers::get).filter(Objects::nonNull).toList();
    List<Caveat> caveats = new ArrayList<>(omittedObservers.values());
    caveats.addAll(IgnoredFeatures.usedBy(recipes, catalog.decorators()));
    return new BeanGraph(
        challenge,
        recipes,
        inNotificationOrder,
        new InjectedConfig(part),
        caveats,
        resolver.mode());
  }

  private void addWithDependencies(Bean bean) {
    if (bean instanceof BuiltInBean || recipes.containsKey(bean)) {
      return;
    }
    conditions.refuseIfRemoved(bean);
    List<Omission> omittedScope =
        RefusedFeatures.scopeProblem(bean).map(problem -> new Omission(null, problem)).stream()
            .toList();
    Recipe recipe = new Recipe(recipeBuilder.creationOf(bean), List.of(), omittedScope);
    recipes.put(bean, recipe);
    bean.declaringBean().ifPresent(this::addWithDependencies);
    addBeansOf(recipe.dependencies());
    if (bean instanceof ClassBean classBean) {
      for (Member member : RecipeBuilder.initializersOf(classBean.beanClass())) {
        addOrOmitInitializer(classBean, member);
      }
    }
  }

  /**
   * Adds a field or a method to a bean's recipe, or omits the member if the simulator cannot supply
   * its values. The node may never use those values, so the challenge is not refused.
   */
  private void addOrOmitInitializer(ClassBean bean, Member member) {
    Set<Bean> beansBefore = Set.copyOf(recipes.keySet());
    Recipe recipe = Objects.requireNonNull(recipes.get(bean));
    try {
      Call call = recipeBuilder.initializationOf(member, bean.beanClass());
      recipes.put(bean, recipe.with(call));
      addBeansOf(call.arguments().stream());
      // The member's beans may lack members of their own, but not their scopes.
      refuseAny(omissionsSince(beansBefore).filter(omission -> omission.member() == null));
      new CircularDependencies(recipes, resolver).check();
    } catch (InjectionException e) {
      recipes.keySet().retainAll(beansBefore);
      recipes.put(bean, recipe.with(new Omission(member, e)));
    }
  }

  private Stream<Omission> omissionsSince(Set<Bean> beansBefore) {
    return recipes.entrySet().stream()
        .filter(entry -> !beansBefore.contains(entry.getKey()))
        .flatMap(entry -> entry.getValue().omissions().stream());
  }

  private static void refuseAny(Stream<Omission> omissions) {
    Optional<Omission> first = omissions.findFirst();
    if (first.isPresent()) {
      throw first.get().reason();
    }
  }

  private void addBeansOf(Stream<Dependency> dependencies) {
    dependencies.flatMap(each -> each.beans().stream()).forEach(this::addWithDependencies);
  }

  /** Returns a reachable observer that has been neither added nor omitted. */
  private Optional<Observer> nextObserver() {
    return catalog.observers().stream()
        .filter(each -> !observers.containsKey(each) && !omittedObservers.containsKey(each))
        .filter(each -> belongsToNode(each.bean()) && mayBeNotified(each))
        .findFirst();
  }

  private boolean belongsToNode(Bean bean) {
    // A real node also notifies the challenges of other parts, but it never starts them. They are
    // left out, so that a problem in one challenge does not stop the others.
    return recipes.containsKey(bean)
        || (!bean.matches(Challenge.class, Set.of()) && conditions.isInBuild(bean));
  }

  private boolean mayBeNotified(Observer observer) {
    return StartupEvents.areObservedBy(observer)
        || Stream.concat(
                recipes.values().stream().flatMap(Recipe::dependencies),
                observers.values().stream().flatMap(ResolvedObserver::dependencies))
            .filter(Dependency.OfEvent.class::isInstance)
            .anyMatch(event -> observer.mayObserve(event.point().type()));
  }

  /**
   * Adds an observer, or omits it if it cannot be simulated in full. A startup observer belongs to
   * every challenge, so refusing it would stop even the challenges that have nothing to do with it.
   */
  private void addOrOmit(Observer observer) {
    Set<Bean> beansBefore = Set.copyOf(recipes.keySet());
    try {
      ResolvedObserver resolved = recipeBuilder.resolve(observer);
      addWithDependencies(observer.bean());
      addBeansOf(resolved.dependencies());
      refuseAny(omissionsSince(beansBefore));
      observers.put(observer, resolved);
    } catch (InjectionException e) {
      recipes.keySet().retainAll(beansBefore);
      String description =
          "the observer in %s never runs, because %s".formatted(observer.bean(), e.problem());
      omittedObservers.put(observer, new Caveat(description));
    }
  }
}

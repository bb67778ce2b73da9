package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.BeanCatalog;
import dev.glomers.injection.discovery.BuiltInBean;
import dev.glomers.injection.discovery.InjectionPoint;
import dev.glomers.injection.discovery.Qualifier;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.support.error.UserError;
import dev.glomers.support.index.StartMode;
import io.quarkus.arc.All;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Provider;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the beans for one injection point. CDI calls this typesafe resolution. */
record Resolver(BeanCatalog catalog, Conditions conditions, StartMode mode) {
  Dependency resolve(InjectionPoint point) {
    Class<?> type = point.rawType();
    if (point.has(Observes.class) || type == jakarta.enterprise.inject.spi.InjectionPoint.class) {
      return new Dependency.OfCause(point);
    }
    RefusedFeatures.check(point);
    if (type == Event.class) {
      return new Dependency.OfEvent(point.ofTypeArgument());
    } else if (type == Instance.class) {
      return resolveInstance(point.ofTypeArgument());
    } else if (type == Provider.class) {
      return resolveProvider(point.ofTypeArgument());
    } else if (type == List.class && point.has(All.class)) {
      return resolveList(point.ofTypeArgument());
    }
    return new Dependency.OfBean(point, chooseOne(point, candidates(point, point.qualifiers())));
  }

  /** An {@code Instance} may have any number of beans, because its user can ask how many it has. */
  private Dependency resolveInstance(InjectionPoint element) {
    return new Dependency.OfInstance(element, lookUp(element, element.qualifiers()));
  }

  /** Quarkus resolves a {@code Provider} only when it is called, so its build refuses none. */
  private Dependency resolveProvider(InjectionPoint element) {
    try {
      return new Dependency.OfProvider(
          element, chooseOne(element, lookUp(element, element.qualifiers())));
    } catch (UserError unresolved) {
      throw InjectionException.limit(String.valueOf(unresolved.getMessage()));
    }
  }

  /** An {@code @All List} without further qualifiers does not require {@code @Default}. */
  private Dependency resolveList(InjectionPoint element) {
    Set<Qualifier> qualifiers = Qualifier.among(element.annotations());
    qualifiers.removeIf(qualifier -> qualifier.type() == All.class);
    return new Dependency.OfList(element, AmbiguityRules.preferred(lookUp(element, qualifiers)));
  }

  Bean challengeNamed(String name) {
    List<Bean> named = enabledBeans(Challenge.class, Set.of(Qualifier.named(name)));
    if (named.isEmpty()) {
      throw new InjectionException(
          "no challenge %s; a challenge needs @Singleton and @Named, and the challenges are %s"
              .formatted(name, String.join(", ", namesToSuggest())));
    }
    return unambiguous("the part needs the challenge " + name, named, "change one @Named");
  }

  /** The built-in names would bury those of a user's own project. */
  private List<String> namesToSuggest() {
    List<String> own =
        enabledBeans(Challenge.class, Set.of()).stream()
            .filter(bean -> !bean.isOfGlomers())
            .flatMap(bean -> bean.name().stream())
            .sorted()
            .toList();
    return own.isEmpty() ? catalog.challengeNames() : own;
  }

  /** Returns the candidates for a programmatic lookup, which a property may suppress. */
  private List<Bean> lookUp(InjectionPoint element, Set<Qualifier> qualifiers) {
    RefusedFeatures.check(element);
    return candidates(element, qualifiers).stream().filter(conditions::allowLookupOf).toList();
  }

  /** Returns the application's matching beans, or else the bean that Quarkus would supply. */
  private List<Bean> candidates(InjectionPoint point, Set<Qualifier> qualifiers) {
    List<Bean> beans = enabledBeans(point.type(), qualifiers);
    return beans.isEmpty() ? BuiltInBean.ofQuarkus(point).stream().toList() : beans;
  }

  private List<Bean> enabledBeans(Type type, Set<Qualifier> qualifiers) {
    return catalog.matching(type, qualifiers).stream().filter(conditions::isEnabled).toList();
  }

  /** Chooses among the candidates. If there are none, the required class itself may be the bean. */
  private Bean chooseOne(InjectionPoint point, List<Bean> candidates) {
    String requirement = point + " needs " + point.describeRequirement();
    if (!candidates.isEmpty()) {
      return unambiguous(
          requirement,
          candidates,
          point.rawType() == KvClient.class
              ? "a bean with a @Store parameter must be a class, and not a record"
              : "tell them apart with a qualifier");
    }
    if (point.rawType() == KvClient.class) {
      throw rejection(
          requirement + ", but a KvClient needs @Store(\"seq-kv\"), \"lin-kv\" or \"lww-kv\"");
    }
    if (mode.isQuickBuild() && !BeanCatalog.mayBeOfQuarkus(point.rawType())) {
      throw rejection(requirement + ", which is no bean; " + remedyForMissing(point.rawType()));
    }
    return catalog
        .findOrDefine(point.rawType())
        .filter(bean -> bean.isEnabled() && bean.matches(point.type(), point.qualifiers()))
        .orElseThrow(
            () ->
                InjectionException.limit(
                    requirement
                        + ", but the simulator has no such bean; check the qualifiers, or define"
                        + " the bean in your project"));
  }

  private static String remedyForMissing(Class<?> type) {
    if (type == Cluster.class || type == Handlers.class) {
      return "use the parameter of Challenge.start instead";
    }
    return type.isInterface() || type.isPrimitive() || type.getName().startsWith("java.")
        ? "write a bean or a producer of that type, or check the qualifiers"
        : "give the class a scope such as @Singleton, or check the qualifiers";
  }

  /** Returns the preferred bean among one or more candidates. */
  private Bean unambiguous(String requirement, List<Bean> candidates, String remedy) {
    List<Bean> preferred = AmbiguityRules.preferred(candidates);
    if (preferred.size() > 1) {
      String names = preferred.stream().map(Bean::toString).collect(Collectors.joining(" and "));
      throw rejection(
          "%s, which is ambiguous between %s; %s".formatted(requirement, names, remedy));
    }
    return preferred.get(0);
  }

  /**
   * Reports a problem for which Quarkus's build would fail. A quick build takes the place of that
   * build, so the simulator must not go on without the injection point, as it otherwise may.
   */
  RuntimeException rejection(String problem) {
    return mode.isQuickBuild() ? new UserError(problem) : new InjectionException(problem);
  }
}

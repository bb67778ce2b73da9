package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.Members;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.NormalScope;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Refuses the two kinds of circular dependencies that cannot be created:
 *
 * <ul>
 *   <li>A cycle without a bean of a normal scope, such as {@link ApplicationScoped}. Quarkus
 *       refuses it too, because only such a bean has a client proxy, which postpones the bean's
 *       creation.
 *   <li>A cycle through a constructor or a producer. Where the simulator has no client proxies, it
 *       injects a bean before that bean's fields are set, so the constructor must have returned.
 * </ul>
 */
record CircularDependencies(Map<Bean, Recipe> recipes, Resolver resolver) {
  void check() {
    recipes.forEach(this::checkBean);
  }

  private void checkBean(Bean bean, Recipe recipe) {
    Predicate<Bean> hasNoProxy = each -> !each.scope().isAnnotationPresent(NormalScope.class);
    for (Bean next : prerequisites(bean, recipe, recipe.dependencies())) {
      if (hasNoProxy.test(bean) && reaches(next, bean, hasNoProxy, new HashSet<>())) {
        String place =
            recipe
                .dependencies()
                .filter(each -> each.beans().contains(next))
                .findFirst()
                .map(each -> " at " + each.point())
                .orElse("");
        throw resolver.rejection(
            "%s and %s depend on each other; inject a Provider%s, or make one of them @ApplicationScoped"
                .formatted(bean, next, place));
      }
    }
    for (Bean next : prerequisites(bean, recipe, recipe.creation().arguments().stream())) {
      if (reaches(next, bean, each -> true, new HashSet<>())) {
        throw InjectionException.limit(
            ("%s and %s depend on each other through a constructor or producer, which the"
                    + " simulator does not support; inject a field or a Provider")
                .formatted(bean, next));
      }
    }
  }

  /** Returns whether a path leads to the target, with only beans that satisfy {@code via} on it. */
  @SuppressWarnings("ReferenceEquality") // Beans are compared by identity.
  private boolean reaches(Bean from, Bean target, Predicate<Bean> via, Set<Bean> visited) {
    if (from == target) {
      return true;
    }
    Recipe recipe = recipes.get(from);
    return recipe != null
        && via.test(from)
        && visited.add(from)
        && prerequisites(from, recipe, recipe.dependencies()).stream()
            .anyMatch(next -> reaches(next, target, via, visited));
  }

  /**
   * Returns the beans that some dependencies inject directly, and the bean on which a producer is
   * called. A {@code Provider} or an {@code Instance} has no prerequisites, because it is lazy.
   */
  private static List<Bean> prerequisites(
      Bean bean, Recipe recipe, Stream<Dependency> dependencies) {
    Stream<Bean> receiver =
        Members.isStatic(recipe.creation().member())
            ? Stream.empty()
            : bean.declaringBean().stream();
    Stream<Bean> injected =
        dependencies
            .filter(each -> each instanceof Dependency.OfBean || each instanceof Dependency.OfList)
            .flatMap(each -> each.beans().stream());
    return Stream.concat(receiver, injected).toList();
  }
}

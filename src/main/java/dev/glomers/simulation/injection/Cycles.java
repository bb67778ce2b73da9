package dev.glomers.simulation.injection;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Refuses circular dependencies that cannot be created. A real node breaks a cycle with the client
 * proxy of an {@link ApplicationScoped} bean. Without Quarkus, the simulator injects the bean
 * itself before its fields are set, which requires that the bean's constructor has returned.
 */
record Cycles(Map<Bean, Recipe> recipes) {
  void check() {
    recipes.forEach(this::check);
  }

  private void check(Bean bean, Recipe recipe) {
    Predicate<Bean> hasNoProxy = each -> each.scope() != ApplicationScoped.class;
    for (Bean next : dependencies(bean, recipe.calls())) {
      if (hasNoProxy.test(bean) && reaches(next, bean, hasNoProxy, new HashSet<>())) {
        throw cycle(bean, next, "", "inject a Provider, or make one of them @ApplicationScoped");
      }
    }
    for (Bean next : dependencies(bean, Stream.of(recipe.creation()))) {
      if (reaches(next, bean, each -> true, new HashSet<>())) {
        throw cycle(
            bean,
            next,
            " through a constructor or producer, which the simulator does not support",
            "inject a field or a Provider");
      }
    }
  }

  private static InjectionException cycle(Bean bean, Bean next, String detail, String advice) {
    return new InjectionException(
        "%s and %s depend on each other%s; %s".formatted(bean, next, detail, advice));
  }

  private boolean reaches(Bean from, Bean target, Predicate<Bean> via, Set<Bean> visited) {
    if (from == target) {
      return true;
    }
    Recipe recipe = recipes.get(from);
    return recipe != null
        && via.test(from)
        && visited.add(from)
        && dependencies(from, recipe.calls()).stream()
            .anyMatch(next -> reaches(next, target, via, visited));
  }

  /** Returns the beans that must exist before some calls of a bean's recipe can be made. */
  private List<Bean> dependencies(Bean bean, Stream<Call> calls) {
    Recipe recipe = recipes.get(bean);
    Stream<Bean> owner =
        bean.owner().stream()
            .filter(unused -> recipe != null && !Members.isStatic(recipe.creation().member()));
    Stream<Bean> injected = calls.flatMap(call -> call.arguments().stream()).flatMap(Cycles::beans);
    return Stream.concat(owner, injected).toList();
  }

  private static Stream<Bean> beans(Dependency dependency) {
    if (dependency instanceof Dependency.Single single) {
      return Stream.of(single.bean());
    }
    return dependency instanceof Dependency.Every every ? every.beans().stream() : Stream.empty();
  }
}

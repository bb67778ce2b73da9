package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.BuiltInBean;
import dev.glomers.injection.discovery.ClassBean;
import dev.glomers.injection.inspection.Caveat;
import dev.glomers.injection.inspection.Inspection;
import dev.glomers.support.index.StartMode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The beans and observers that the nodes of one challenge can reach, with all injection points
 * resolved. A graph never changes, so all runs can share it.
 *
 * @param recipes the recipe of each reachable bean, except for the {@linkplain BuiltInBean built-in
 *     beans}, which need none
 * @param observers the reachable observers, in the order in which they are notified
 * @param config supplies the values of the injected properties and configuration interfaces
 * @param ignoredFeatures names the features of CDI that the beans use and the simulator ignores
 * @param mode says whether Quarkus has built the beans
 */
public record BeanGraph(
    Bean challenge,
    Map<Bean, Recipe> recipes,
    List<ResolvedObserver> observers,
    InjectedConfig config,
    List<Caveat> ignoredFeatures,
    StartMode mode) {

  /** Returns the beans that have a recipe. */
  public Set<Bean> beans() {
    return recipes.keySet();
  }

  public Recipe recipe(Bean bean) {
    return Objects.requireNonNull(recipes.get(bean));
  }

  public List<Class<?>> beanClasses() {
    return beans().stream()
        .filter(ClassBean.class::isInstance)
        .<Class<?>>map(bean -> ((ClassBean) bean).beanClass())
        .toList();
  }

  /** Returns the parts of the beans that the simulator leaves out. */
  public List<Omission> omissions() {
    return recipes.values().stream().flatMap(recipe -> recipe.omissions().stream()).toList();
  }

  /** Returns a caveat for each ignored feature and each omission, given the code of the beans. */
  public List<Caveat> caveats(Inspection code) {
    return Stream.concat(
            ignoredFeatures.stream(), omissions().stream().map(each -> each.toCaveat(code)))
        .toList();
  }

  /** Returns all injection points of the beans and observers. */
  public List<Dependency> dependencies() {
    return Stream.concat(
            recipes.values().stream().flatMap(Recipe::dependencies),
            observers.stream().flatMap(ResolvedObserver::dependencies))
        .toList();
  }

  /**
   * Reads each injected setting once, so that a missing or invalid one is reported before a run.
   */
  public void checkConfiguration() {
    for (Dependency dependency : dependencies()) {
      for (Bean bean : dependency.beans()) {
        if (bean instanceof BuiltInBean builtIn) {
          config.check(builtIn.kind(), dependency.point());
        }
      }
    }
  }
}

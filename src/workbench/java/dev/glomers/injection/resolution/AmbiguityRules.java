package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Bean;
import java.util.List;

/** CDI's rules for an injection point or a lookup that several beans match. */
public final class AmbiguityRules {
  private AmbiguityRules() {}

  /**
   * Eliminates the beans that yield to others. A {@code @DefaultBean} yields to all other beans,
   * and all other beans yield to the alternatives with the highest priority.
   *
   * @return the remaining beans in their original order. Several beans are still ambiguous.
   */
  public static List<Bean> preferred(List<Bean> matching) {
    List<Bean> regular = matching.stream().filter(bean -> !bean.isDefaultBean()).toList();
    if (regular.isEmpty()) {
      return withHighestPriority(matching);
    }
    List<Bean> alternatives = regular.stream().filter(Bean::isAlternative).toList();
    return alternatives.isEmpty() ? regular : withHighestPriority(alternatives);
  }

  private static List<Bean> withHighestPriority(List<Bean> beans) {
    int highest = beans.stream().mapToInt(Bean::priority).max().orElse(0);
    return beans.stream().filter(bean -> bean.priority() == highest).toList();
  }
}

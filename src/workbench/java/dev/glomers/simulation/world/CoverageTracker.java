package dev.glomers.simulation.world;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Records which coverage points the nodes reach in one run.
 *
 * <p>A coverage point is a named condition on a node's state, such as "a follower installed a
 * snapshot", that good tests should make true at some time. Nodes declare their coverage points
 * through {@link dev.glomers.runtime.Invariants#reaches}.
 */
public final class CoverageTracker {
  private final boolean enabled;
  private final SortedMap<String, Boolean> isReachedByName = new TreeMap<>();

  /**
   * Creates a tracker for one run.
   *
   * @param enabled if false, the tracker evaluates no conditions and its report stays empty
   */
  public CoverageTracker(boolean enabled) {
    this.enabled = enabled;
  }

  /** Evaluates the condition of the named coverage point, unless a node has reached it already. */
  void update(String name, BooleanSupplier condition) {
    if (enabled && !isReachedByName.getOrDefault(name, false)) {
      isReachedByName.put(name, condition.getAsBoolean());
    }
  }

  /** Maps the name of each declared coverage point to whether any node has reached it. */
  public SortedMap<String, Boolean> report() {
    return new TreeMap<>(isReachedByName);
  }
}

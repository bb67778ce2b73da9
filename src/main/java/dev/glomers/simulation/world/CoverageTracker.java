package dev.glomers.simulation.world;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Records which coverage points the nodes reach in one run.
 *
 * <p>A coverage point is a named condition on a node's state, such as "is a candidate", that good
 * tests should make true at some time. Nodes declare their coverage points through {@link
 * dev.glomers.runtime.Invariants#reaches}.
 */
public final class CoverageTracker {
  private final boolean enabled;
  private final Map<String, CoveragePoint> points = new HashMap<>();
  private final Set<String> startedNodes = new HashSet<>();
  private boolean anyNodeKilled;

  private static final class CoveragePoint {
    /** The live nodes for which the condition was true after their latest event. */
    final Set<String> currentNodes = new HashSet<>();

    int maxSimultaneousNodes;

    /** Whether a node was ever killed while the condition was true for it. */
    boolean reachedWhenKilled;
  }

  /**
   * Creates a tracker for one run.
   *
   * @param enabled if false, the tracker evaluates no conditions and its report stays empty
   */
  public CoverageTracker(boolean enabled) {
    this.enabled = enabled;
  }

  void onNodeStarted(String node) {
    startedNodes.add(node);
  }

  void onNodeKilled(String node) {
    anyNodeKilled = true;
    for (CoveragePoint point : points.values()) {
      if (point.currentNodes.remove(node)) {
        point.reachedWhenKilled = true;
      }
    }
  }

  /** Records whether the condition of the named coverage point is currently true for a node. */
  void update(String node, String name, BooleanSupplier condition) {
    if (!enabled) {
      return;
    }
    CoveragePoint point = points.get(name);
    if (point == null) {
      point = new CoveragePoint();
      points.put(name, point);
    }
    if (condition.getAsBoolean()) {
      point.currentNodes.add(node);
      point.maxSimultaneousNodes = Math.max(point.maxSimultaneousNodes, point.currentNodes.size());
    } else {
      point.currentNodes.remove(node);
    }
  }

  /**
   * Maps the name of each coverage point to whether any node reached it. If the run made them
   * possible, each point has two derived entries: whether two nodes were at the point at the same
   * time, and whether a node was killed while at the point.
   */
  public SortedMap<String, Boolean> report() {
    SortedMap<String, Boolean> reached = new TreeMap<>();
    points.forEach(
        (name, point) -> {
          reached.put(name, point.maxSimultaneousNodes > 0);
          if (startedNodes.size() > 1) {
            reached.put(name + ", two nodes at once", point.maxSimultaneousNodes > 1);
          }
          if (anyNodeKilled) {
            reached.put(name + ", when killed", point.reachedWhenKilled);
          }
        });
    return reached;
  }
}

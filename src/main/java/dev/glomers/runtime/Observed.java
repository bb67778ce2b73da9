package dev.glomers.runtime;

import java.util.Map;

/**
 * Exposes the internal state of a challenge to the simulator, which checks its invariants and
 * displays it in the visualizer. Implementing this interface is optional.
 *
 * <pre>{@code
 * class MyBroadcast implements Challenge, Observed {
 *   private final Set<Long> seen = new HashSet<>();
 *
 *   public void invariants(Invariants always) {
 *     always.grows("the number of values seen", seen.size());
 *   }
 *
 *   public Map<String, ?> shows() {
 *     return Map.of("values", seen.size());
 *   }
 *   ...
 * }
 * }</pre>
 *
 * <p>A real node never calls these methods, so they must not affect the challenge's behavior.
 */
public interface Observed {
  /** States the invariants. The simulator calls this method after every event at this node. */
  default void invariants(Invariants always) {}

  /**
   * Returns the state that the visualizer displays for this node, as labels and values in display
   * order. A value may be a number, a string, a list, or a map whose values are numbers. The
   * visualizer treats the first number as the node's progress, and compares it across nodes.
   *
   * <p>Two optional entries let the visualizer trace exactly how a client's value spreads through
   * the cluster. They require that each incarnation (one run of a node's process) has a name and
   * gives consecutive sequence numbers to the values that its clients add:
   *
   * <ul>
   *   <li>{@code added} is a list of this incarnation's name and the last sequence number that it
   *       assigned.
   *   <li>{@code has} is a version vector, which maps the name of each incarnation to the last of
   *       its sequence numbers that this node holds.
   * </ul>
   */
  default Map<String, ?> shows() {
    return Map.of();
  }
}

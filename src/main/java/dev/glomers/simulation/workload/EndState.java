package dev.glomers.simulation.workload;

import dev.glomers.runtime.Challenge;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How a run ended.
 *
 * @param core the nodes for which the faults ended, with time to recover: none of them may lack
 *     what another of them had. Empty if the faults never ended; then only violations of safety are
 *     anomalies
 * @param nodes the challenge that each node runs at the end, in the order of the nodes, for
 *     inspection; a node that was killed runs another object than at the start
 * @param killsNanos when each node was killed
 * @param lasting the nodes with a disk, which forget nothing that they have acknowledged
 */
public record EndState(
    Set<String> core,
    Map<String, Challenge> nodes,
    Map<String, List<Long>> killsNanos,
    Set<String> lasting) {
  /** Whether the faults ended for at least some nodes, with time to recover. */
  public boolean converged() {
    return !core.isEmpty();
  }

  /** Whether the faults ended for all nodes. */
  public boolean isWhole() {
    return core.size() == nodes.size();
  }

  public boolean anyKilled() {
    return !killsNanos.values().stream().allMatch(List::isEmpty);
  }

  /** Whether an operation was sent to a node of the core. */
  public boolean atCore(Operation operation) {
    return core.contains(operation.node());
  }

  /** How often an operation's node had been killed before the operation. */
  public int life(Operation operation) {
    int life = 0;
    for (long killedNanos : killsNanos(operation)) {
      life += killedNanos <= operation.invokedAtNanos() ? 1 : 0;
    }
    return life;
  }

  /** The same, but a node with a disk keeps its memory for all its lives. */
  public int memory(Operation operation) {
    return lasting.contains(operation.node()) ? 0 : life(operation);
  }

  /** Whether an operation's node forgot all after the operation. */
  public boolean forgot(Operation operation) {
    return !lasting.contains(operation.node()) && life(operation) < killsNanos(operation).size();
  }

  private List<Long> killsNanos(Operation operation) {
    return killsNanos.getOrDefault(operation.node(), List.of());
  }
}

package dev.glomers.workload;

import dev.glomers.history.Operation;
import dev.glomers.runtime.Challenge;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state of the cluster at the end of a run, which tells a checker what it may demand.
 *
 * @param core the nodes for which all faults ended, and which then had time to recover. These nodes
 *     must converge: none may lack a value that another of them had. The set is empty if the faults
 *     never ended, and then only safety can be checked.
 * @param nodes the solution object of each node's last incarnation, in the order of the node ids,
 *     for checkers that inspect the nodes' state
 * @param killTimesNanos for each node, the times at which it was killed
 * @param durableNodes the nodes that keep a journal, and so must not lose acknowledged data when
 *     killed
 */
public record EndState(
    Set<String> core,
    Map<String, Challenge> nodes,
    Map<String, List<Long>> killTimesNanos,
    Set<String> durableNodes) {
  /** Returns whether the faults ended for at least some nodes, which must then have converged. */
  public boolean expectsConvergence() {
    return !core.isEmpty();
  }

  /** Returns whether the faults ended for every node. */
  public boolean allNodesRecovered() {
    return core.size() == nodes.size();
  }

  public boolean anyNodeKilled() {
    return !killTimesNanos.values().stream().allMatch(List::isEmpty);
  }

  /** Returns whether an operation was sent to one of the nodes for which the faults ended. */
  public boolean isAtCoreNode(Operation operation) {
    return core.contains(operation.node());
  }

  /**
   * Returns the incarnation of the node that an operation was sent to, counted from 0: the number
   * of times that the node had been killed when the operation was invoked.
   */
  public int incarnation(Operation operation) {
    int earlierKills = 0;
    for (long killedAtNanos : killTimesOfNode(operation)) {
      if (killedAtNanos <= operation.invokedAtNanos()) {
        earlierKills++;
      }
    }
    return earlierKills;
  }

  /**
   * Returns how many times an operation's node had lost its state when the operation was invoked. A
   * node without a journal loses its state at every kill, and a node with a journal never does.
   */
  public int stateLossesBefore(Operation operation) {
    return durableNodes.contains(operation.node()) ? 0 : incarnation(operation);
  }

  /** Returns whether an operation's node has no journal and was killed after the invocation. */
  public boolean lostStateAfter(Operation operation) {
    boolean killedLater = incarnation(operation) < killTimesOfNode(operation).size();
    return killedLater && !durableNodes.contains(operation.node());
  }

  private List<Long> killTimesOfNode(Operation operation) {
    return killTimesNanos.getOrDefault(operation.node(), List.of());
  }
}

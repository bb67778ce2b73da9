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
   * Returns how often an operation's node had been killed when the operation was invoked. If {@link
   * #killsAtCompletion} is greater, either incarnation may have executed the operation, because a
   * request can be redelivered after a restart.
   */
  public int killsAtInvocation(Operation operation) {
    return countKills(operation, operation.invokedAtNanos());
  }

  /** Counts all kills so far for an operation that is still in flight. */
  public int killsAtCompletion(Operation operation) {
    return countKills(
        operation, operation.hasEnded() ? operation.completedAtNanos() : Long.MAX_VALUE);
  }

  private int countKills(Operation operation, long untilNanos) {
    int earlierKills = 0;
    for (long killedAtNanos : killTimesOfNode(operation)) {
      if (killedAtNanos <= untilNanos) {
        earlierKills++;
      }
    }
    return earlierKills;
  }

  /** Returns whether an operation's node has no journal and was killed after the invocation. */
  public boolean lostStateAfter(Operation operation) {
    boolean killedLater = killsAtInvocation(operation) < killTimesOfNode(operation).size();
    return killedLater && !durableNodes.contains(operation.node());
  }

  private List<Long> killTimesOfNode(Operation operation) {
    return killTimesNanos.getOrDefault(operation.node(), List.of());
  }
}

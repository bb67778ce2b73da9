package dev.glomers.simulation.world;

import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.Findings;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the nodes' violations of Maelstrom's protocol, and tracks which nodes are silenced.
 *
 * <p>Some violations, such as a message to an unknown destination, stop the thread with which
 * Maelstrom reads the node's output. The node keeps running, but none of its later messages is
 * delivered until it restarts. We call such a node <i>silenced</i>.
 */
public final class ProtocolMonitor {
  private final Clock clock;
  private final Trace trace;
  private final int nodeCount;

  private final Findings findings = new Findings();

  /** Maps each silenced node to the violation that silenced it. */
  private final Map<String, ProtocolViolation> silencedNodes = new HashMap<>();

  private boolean workloadStarted;
  private boolean hasRejectedReplyThatMaelstromAccepts;

  /** Ends a run in which all nodes are silenced, because every further operation would time out. */
  public static final class AllNodesSilencedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  ProtocolMonitor(Clock clock, Trace trace, int nodeCount) {
    this.clock = clock;
    this.trace = trace;
    this.nodeCount = nodeCount;
  }

  /** Records a violation as an anomaly, without silencing the node or ending the run. */
  public void report(ProtocolViolation violation) {
    boolean isAcceptedByMaelstrom =
        violation instanceof ProtocolViolation.MalformedReply reply
            && reply.failure().fitsMaelstromSchema();
    hasRejectedReplyThatMaelstromAccepts |= isAcceptedByMaelstrom;
    findings.add(violation.kind(), isAcceptedByMaelstrom, violation);
  }

  /** Returns whether Maelstrom's history would have a success where ours has an unknown outcome. */
  public boolean hasRejectedReplyThatMaelstromAccepts() {
    return hasRejectedReplyThatMaelstromAccepts;
  }

  public Findings findings() {
    return findings;
  }

  /**
   * Notes that the clients have started their operations. From then on, the run continues even if a
   * node is silenced before it has answered {@code init}.
   */
  public void onWorkloadStarted() {
    workloadStarted = true;
  }

  /** Notes that a node has started a new process, whose output Maelstrom would read again. */
  void onNodeStarted(String node) {
    silencedNodes.remove(node);
  }

  /**
   * Records a violation and silences the offending node, unless that node is already silenced. Ends
   * the run if the node's silence prevents the cluster from starting, or if all nodes are silenced.
   *
   * @param initialized whether the node has answered {@code init}
   */
  void silence(ProtocolViolation violation, boolean initialized) {
    String node = violation.node();
    if (isSilenced(node)) {
      return;
    }
    ProtocolViolation silenced = new ProtocolViolation.Silenced(clock.nowNanos(), violation);
    silencedNodes.put(node, silenced);
    trace.logged(clock.nowNanos(), node, silenced.description());
    report(silenced);
    if (!workloadStarted && !initialized) {
      endRun(new Violation(new ProtocolViolation.SilencedBeforeInit(node)));
    } else if (workloadStarted && silencedNodes.size() == nodeCount) {
      endRun(new AllNodesSilencedException());
    }
  }

  Optional<ProtocolViolation> causeOfSilence(String node) {
    return Optional.ofNullable(silencedNodes.get(node));
  }

  boolean isSilenced(String node) {
    return silencedNodes.containsKey(node);
  }

  /** Returns whether at least one node is currently silenced. */
  public boolean isAnyNodeSilenced() {
    return !silencedNodes.isEmpty();
  }

  /** Throws from a separate event, because the node's code is on the stack and might catch it. */
  private void endRun(RuntimeException reason) {
    clock.after(
        0,
        () -> {
          throw reason;
        });
  }
}

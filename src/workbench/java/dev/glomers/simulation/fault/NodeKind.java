package dev.glomers.simulation.fault;

import java.util.Set;

/** The ways in which the tester can run a node. They decide which faults it can inject. */
public enum NodeKind {
  /** A challenge in the tester's JVM, with a simulated clock and disk. */
  JAVA,

  /** A WebAssembly module with a simulated clock, whose threads the simulator can interrupt. */
  PREEMPTIBLE_MODULE,

  /** Any other WebAssembly module. */
  OTHER_MODULE,

  /** A real process, whose clock and disk the tester does not control. */
  PROCESS;

  static final Set<NodeKind> ALL = Set.of(values());
}

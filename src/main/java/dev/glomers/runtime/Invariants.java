package dev.glomers.runtime;

import java.util.function.BooleanSupplier;

/**
 * Assertions about a node's internal state, which the simulator checks after every event that the
 * node handles. The first assertion that fails ends the run with an anomaly. A real node never
 * evaluates these assertions.
 *
 * <p>A challenge states its invariants in {@link Observed#invariants}:
 *
 * <pre>{@code
 * public void invariants(Invariants always) {
 *   always.holds("the log contains every committed entry", committed <= log.size());
 *   int alreadyReported = (int) always.grows("the number of committed entries", committed);
 *   for (int i = alreadyReported; i < committed; i++) {
 *     always.has("the committed log", log.get(i));
 *   }
 *   if (isLeader) {
 *     always.settles("the leader of term " + term, self);
 *   }
 *   always.reaches("a leader stepped down", () -> wasLeader && !isLeader);
 * }
 * }</pre>
 *
 * <p>{@link #holds} and {@link #grows} concern a single node. {@link #has}, {@link #settles} and
 * {@link #knows} compare the nodes with each other, which only a simulator can do.
 */
public interface Invariants {
  /**
   * Asserts that a condition is true.
   *
   * @param description states the condition as a sentence, for the failure message
   */
  void holds(String description, boolean condition);

  /**
   * Asserts that a number never decreases during one incarnation of this node, that is, from a
   * start of its process until the next crash.
   *
   * @param name identifies the number within this node, and appears in the failure message
   * @return the value that this incarnation last reported under this name, or 0 on the first call
   */
  long grows(String name, long value);

  /**
   * Reports the next item in this node's copy of a replicated, append-only sequence, and asserts
   * that all copies agree: for any two running nodes, one node's copy is a prefix of the other's.
   *
   * <p>Report each item once, in order. After a restart, begin again with the first item. The
   * simulator forgets items that only crashed nodes had reported.
   *
   * @param sequence the name of the sequence, which must be equal on all nodes
   */
  void has(Object sequence, Object item);

  /**
   * Asserts that a value is decided once and for all: no node ever reports a different value under
   * the same name, even after every node that knew the value has crashed. For example, {@code
   * settles("the leader of term 3", "n1")} fails if any node has reported another leader for term
   * 3.
   */
  void settles(Object name, Object value);

  /**
   * Asserts that this node does not overestimate a peer's progress: the peer has reported at least
   * {@code count} items of the sequence through {@link #has}. For example, a leader that records
   * five entries as replicated on n2 calls {@code knows("n2", "the log", 5)}.
   *
   * <p>The assertion is skipped if the peer has ever crashed, because the count may describe an
   * earlier incarnation of the peer.
   */
  void knows(String peer, Object sequence, long count);

  /**
   * Declares a coverage point: an interesting state, such as "a snapshot was installed", that some
   * node should reach in at least one run of a sweep over many seeds. A coverage point that no run
   * reaches reveals a gap in the tests. This method never fails a run.
   *
   * @param isReached returns whether this node is in that state now. It is called only if the run
   *     records coverage.
   */
  default void reaches(String coveragePoint, BooleanSupplier isReached) {}

  /**
   * Returns whether to run the expensive assertions in this check too. The result is true for only
   * a small fraction of the checks, so guard any assertion that scans the whole state with {@code
   * if (always.inFull())}.
   */
  boolean inFull();
}

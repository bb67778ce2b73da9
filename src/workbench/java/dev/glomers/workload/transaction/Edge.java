package dev.glomers.workload.transaction;

/**
 * An edge of the {@link DependencyGraph}: a reason why one transaction must precede another in any
 * serial order that explains the history.
 *
 * @param from the id of the transaction that must come first
 * @param to the id of the transaction that must come later
 * @param key the key that causes the dependency; {@link #NO_KEY} for session and real-time edges
 */
public record Edge(int from, int to, Type type, int key, Observation observation) {
  /** The key of an edge that does not come from reads or writes. */
  public static final int NO_KEY = -1;

  /** Creates an edge that follows from the timing of its transactions, and not from any value. */
  public Edge(int from, int to, Type type, int key) {
    this(from, to, type, key, Observation.TIMING);
  }

  /** The reasons why the source of an edge must precede its target. */
  public enum Type {
    /** A write dependency: the target wrote a later version of a key than the source did. */
    WW,

    /** A read dependency: the target read a version that the source wrote. */
    WR,

    /** An anti-dependency: the source read a version older than the one that the target wrote. */
    RW,

    /** One client sent the source and then the target. Elle calls this process order. */
    SESSION,

    /** The source completed before the target was invoked. */
    REAL_TIME
  }
}

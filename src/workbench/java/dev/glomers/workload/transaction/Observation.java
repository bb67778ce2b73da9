package dev.glomers.workload.transaction;

import dev.glomers.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The observation from which a checker concluded that one transaction must precede another.
 *
 * @param earlier the value that the first transaction wrote or read
 * @param later the value that the second transaction wrote or read
 * @param witness the transaction whose read shows the order of the values, if the kind has one
 */
public record Observation(Kind kind, int earlier, int later, @Nullable Operation witness) {
  /** The observation of a session edge or a real-time edge, which is about no value. */
  static final Observation TIMING =
      new Observation(Kind.DIRECT, KeyAccess.NO_VALUE, KeyAccess.NO_VALUE);

  /** The kinds of observation. A reader can verify the earlier kinds more easily. */
  public enum Kind {
    /** The two transactions show their order, as when one reads or lacks the other's write. */
    DIRECT,

    /** The writer of the later value had read the earlier value. */
    READ_BEFORE_WRITE,

    /** The witness read a list in which the earlier value precedes the later value. */
    LIST_WITH_BOTH,

    /** The witness read a list that has the earlier value and lacks the later value. */
    LIST_WITHOUT_LATER,

    /** The witness is a final read, and returned the later value. */
    FINAL_READ,

    /** The nodes expose their versions, whose timestamps order the values. */
    TIMESTAMPS,

    /** A node exposed the later value just after it had acknowledged the earlier value. */
    SUPERSEDED,

    /** The witness returned the later value, and causally follows the earlier value's write. */
    CAUSAL_READ
  }

  /** Creates an observation of a kind that has no witness. */
  public Observation(Kind kind, int earlier, int later) {
    this(kind, earlier, later, null);
  }
}

package dev.glomers.workload;

/**
 * The classes of anomalies, gravest first. One bug usually produces anomalies of several kinds, and
 * those of a later class are often consequences of those of an earlier class.
 */
public enum Gravity {
  /** A node crashed or broke the protocol. The anomaly quotes the node, and so names a cause. */
  BROKEN_PROTOCOL,

  /** A reply has data that no correct node could have returned. */
  WRONG_DATA,

  /** An operation timed out or failed, although it had to succeed. */
  FAILED_OPERATION,

  /** A reply lacks data. A node that is stuck or that fails operations causes this too. */
  MISSING_DATA;

  public boolean isAboutData() {
    return this == WRONG_DATA || this == MISSING_DATA;
  }
}

package dev.glomers.workload;

/**
 * How much of a run is needed to prove an anomaly. A run may end early once an anomaly is certain,
 * which means that no continuation of the history could make the run valid.
 */
public enum Certainty {
  /**
   * The replies that have arrived prove the anomaly. A continuation may still rename it: a
   * dependency cycle through a transaction in flight becomes an aborted read if that transaction
   * aborts.
   */
  AT_ONCE,

  /** Only a complete run proves the anomaly, because a later operation may yet succeed. */
  AT_THE_END,

  /**
   * Only a complete run whose faults have ended proves the anomaly, because a value that seems to
   * be lost may yet arrive.
   */
  AFTER_RECOVERY
}

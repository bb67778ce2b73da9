package dev.glomers.simulation.world;

import dev.glomers.history.Anomaly;
import dev.glomers.workload.evidence.ProtocolViolation;

/**
 * An exception that ends a run early because of an anomaly, such as a broken invariant. Throw it
 * from an event on the simulation's thread, and the run's result will contain the anomaly.
 */
public final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Anomaly anomaly;

  public Violation(Anomaly anomaly) {
    super(anomaly.evidence().description());
    this.anomaly = anomaly;
  }

  /** Creates the exception for a protocol violation that would also fail a test in Maelstrom. */
  public Violation(ProtocolViolation violation) {
    this(violation.kind().toAnomaly(violation, /* beyondMaelstrom= */ false));
  }

  public Anomaly anomaly() {
    return anomaly;
  }
}

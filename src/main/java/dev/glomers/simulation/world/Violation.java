package dev.glomers.simulation.world;

import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.workload.Anomaly;

/** Something forbidden happened, which ends the run. */
public final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Anomaly anomaly;

  public Violation(Anomaly anomaly) {
    super(anomaly.words());
    this.anomaly = anomaly;
  }

  public Violation(ProtocolViolation violation) {
    this(new Anomaly(violation.kind(), violation, false));
  }

  public Anomaly anomaly() {
    return anomaly;
  }
}

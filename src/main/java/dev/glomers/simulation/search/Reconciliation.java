package dev.glomers.simulation.search;

import dev.glomers.simulation.Simulation;
import java.util.Optional;

// TRANSITIONAL: call DeterminismCheck.findDivergence, whose result is the anomaly's Evidence
/** Runs the {@link DeterminismCheck} and returns its result as text. */
public final class Reconciliation {
  private Reconciliation() {}

  public static Optional<String> check(Simulation simulation, long seed) {
    return DeterminismCheck.findDivergence(simulation, seed)
        .map(DeterminismCheck.Divergence::description);
  }
}

package dev.glomers.simulation.search;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Simulation;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Tells a failure that always happens from one that needs a fault or an unlucky order of events.
 */
public final class Recurrence {
  private static final int SEEDS = 3;

  private Recurrence() {}

  /** Returns whether a test has a kind of anomaly in each of a few seeds, even without faults. */
  public static boolean isCertainWithoutFaults(
      Simulation simulation, OfficialTest test, String kind) {
    Simulation calm = simulation.testing(test.but().nemesis(List.of()).build());
    return LongStream.rangeClosed(1, SEEDS)
        .allMatch(
            seed ->
                calm.runWithoutHistory(seed).anomalies().stream()
                    .anyMatch(anomaly -> anomaly.kind().equals(kind)));
  }
}

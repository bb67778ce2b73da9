package dev.glomers.output.page;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Operation;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The earliest moment of a run at which the checker detects a given kind of anomaly. The visualizer
 * marks this moment on its timeline.
 *
 * @param timeNanos the simulated time; if the run stops earlier, the checker reports no such
 *     anomaly
 * @param anomaly the anomaly that the checker reports at that time
 */
record FirstDetection(long timeNanos, Anomaly anomaly) {
  /** The maximum number of anomaly kinds to locate, because each kind costs several simulations. */
  private static final int MAX_KINDS = 3;

  /**
   * Locates the first detection of each kind of anomaly in a run, for up to {@link #MAX_KINDS}
   * kinds. The stream is lazy and is not sorted by time. An anomaly that can only be checked after
   * the faults have ended, such as a failure to converge, is located at the end of the run.
   *
   * @param run a completed run of this simulation, including its history
   * @param shouldContinue is polled before each simulation; false cancels the search
   */
  static Stream<FirstDetection> findAll(
      Simulation simulation, Run run, BooleanSupplier shouldContinue) {
    return run.anomalies().stream()
        .map(Anomaly::kind)
        .distinct()
        .limit(MAX_KINDS)
        .takeWhile(unused -> shouldContinue.getAsBoolean())
        .map(kind -> bisect(simulation, run, kind, shouldContinue));
  }

  /**
   * Finds the first detection by binary search: repeats the run with the same seed, stops it early,
   * and tests whether the checker already reports the anomaly. A checker sees only invocations and
   * completions of operations, so only their times are candidates.
   */
  private static FirstDetection bisect(
      Simulation simulation, Run run, String kind, BooleanSupplier shouldContinue) {
    List<Long> candidatesNanos =
        run.history().orElseThrow().operations().stream()
            .flatMapToLong(FirstDetection::eventTimesNanos)
            .sorted()
            .distinct()
            .boxed()
            .toList();
    Anomaly earliest = findAnomaly(run, kind).orElseThrow();
    int low = 0;
    int high = candidatesNanos.size() - 1;
    while (low < high && shouldContinue.getAsBoolean()) {
      int middle = (low + high) >>> 1;
      Run prefix = simulation.until(candidatesNanos.get(middle)).run(run.seed());
      Optional<Anomaly> anomaly = findAnomaly(prefix, kind);
      if (anomaly.isPresent()) {
        earliest = anomaly.get();
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return new FirstDetection(candidatesNanos.isEmpty() ? 0 : candidatesNanos.get(low), earliest);
  }

  private static LongStream eventTimesNanos(Operation operation) {
    return operation.hasEnded()
        ? LongStream.of(operation.invokedAtNanos(), operation.completedAtNanos())
        : LongStream.of(operation.invokedAtNanos());
  }

  private static Optional<Anomaly> findAnomaly(Run run, String kind) {
    return run.anomalies().stream().filter(anomaly -> anomaly.kind().equals(kind)).findFirst();
  }
}

package dev.glomers.simulation.search;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.JsonLinesTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that nodes are deterministic, by running one seed twice and comparing the traces. The
 * traces differ only if a node depends on something that the simulator does not control, such as
 * the system clock, the iteration order of a hash table or another thread. Log lines are not
 * compared, because they have no effect on the run.
 *
 * <p>The idea comes from the burn test of Cassandra's Accord.
 */
public final class DeterminismCheck {
  /** The hash code of each trace line of the first run. The lines would take too much memory. */
  private final List<Integer> firstRunHashes = new ArrayList<>();

  private int secondRunEventCount;
  private Optional<Divergence> firstDivergence = Optional.empty();

  /** The first difference between two runs of the same seed. */
  public sealed interface Divergence extends Evidence {
    @Override
    default List<Operation> operations() {
      return List.of();
    }
  }

  /**
   * The second run has an event that the first run does not have at the same position.
   *
   * @param index the event's position in the trace without its log lines, counted from 0
   * @param traceLine the second run's event, as a line of JSON
   */
  record DifferentEvent(int index, String traceLine) implements Divergence {
    @Override
    public String summary() {
      return "two runs of the same seed differ at event %d, which in the second run is %s"
          .formatted(index, traceLine);
    }
  }

  /** The trace of the second run is a proper prefix of the trace of the first run. */
  record MissingEvents(int firstRunCount, int secondRunCount) implements Divergence {
    @Override
    public String summary() {
      return "the first run of the seed had %d events, but the second run ended after %d"
          .formatted(firstRunCount, secondRunCount);
    }
  }

  private DeterminismCheck() {}

  /** Runs a seed twice, and returns the first difference between the runs if there is one. */
  public static Optional<Divergence> findDivergence(Simulation simulation, long seed) {
    DeterminismCheck check = new DeterminismCheck();
    simulation.run(
        seed, JsonLinesTrace.withoutLog(line -> check.firstRunHashes.add(line.hashCode())));
    simulation.run(seed, JsonLinesTrace.withoutLog(check::compareWithFirstRun));
    return check.firstDivergence.or(check::missingEvents);
  }

  private void compareWithFirstRun(String line) {
    int index = secondRunEventCount++;
    boolean matches = index < firstRunHashes.size() && firstRunHashes.get(index) == line.hashCode();
    if (!matches && firstDivergence.isEmpty()) {
      firstDivergence = Optional.of(new DifferentEvent(index, line));
    }
  }

  private Optional<Divergence> missingEvents() {
    return secondRunEventCount == firstRunHashes.size()
        ? Optional.empty()
        : Optional.of(new MissingEvents(firstRunHashes.size(), secondRunEventCount));
  }
}

package dev.glomers.simulation.search;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import dev.glomers.history.Anomaly;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Preemption;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.workload.evidence.SourceLine;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Finds the switch between two threads that a failure needs, by replaying its run.
 *
 * <p>A replay that stops preempting at some point is unchanged up to that point. A binary search
 * first finds the step whose preemptions bring about the failure. If a replay stops within that
 * step, the thread that was interrupted last waits while all others run on. The first preemption
 * after which such a replay fails has therefore interrupted its thread inside the race.
 *
 * <p>The number of replays grows with the logarithm of the run's length, and with the number of
 * distinct lines that were interrupted in that one step.
 */
public final class NeededPreemption {
  /** The number of steps in the first prefix of the run that is tried. */
  private static final int SHORTEST_PREFIX = 4;

  /** Identifies one occurrence of an anomaly, whichever operations have revealed it. */
  private record Subject(OptionalLong key, OptionalLong value) {
    static Subject of(Anomaly anomaly) {
      return new Subject(anomaly.evidence().subjectKey(), anomaly.evidence().subjectValue());
    }
  }

  private final Simulation simulation;
  private final long seed;
  private final Anomaly failure;

  private NeededPreemption(Simulation simulation, Run run) {
    this.simulation = simulation;
    seed = run.seed();
    failure = run.gravestAnomaly();
  }

  /** Chooses among the preemptions of an invalid run. Returns empty if its failure needs none. */
  public static Optional<Preemption> find(
      Simulation simulation, Run run, List<Preemption> preemptions) {
    List<List<Preemption>> steps =
        List.copyOf(
            preemptions.stream()
                .collect(groupingBy(Preemption::step, TreeMap::new, toList()))
                .values());
    // Most races strike early, and a prefix of the run is cheaper to replay than all of it.
    for (int count = SHORTEST_PREFIX; count < steps.size() / 2; count *= 3) {
      Duration length = Duration.ofNanos(steps.get(count).get(0).timeNanos());
      NeededPreemption prefix = new NeededPreemption(simulation.limitingMainPhase(length), run);
      if (prefix.failsWith(steps.get(count - 1))) {
        return prefix.searchSteps(steps.subList(0, count));
      }
    }
    return new NeededPreemption(simulation, run).searchSteps(steps);
  }

  /** Searches some steps, with all of whose preemptions the simulation is known to fail. */
  private Optional<Preemption> searchSteps(List<List<Preemption>> steps) {
    if (steps.isEmpty() || !replay(/* step= */ 0, /* count= */ 0).isEmpty()) {
      return Optional.empty();
    }
    return searchWithin(steps.get(bisect(-1, steps.size() - 1, i -> failsWith(steps.get(i)))));
  }

  /** Returns whether the failure recurs if preemption stops after a step. */
  private boolean failsWith(List<Preemption> step) {
    return replay(step.get(0).step(), Integer.MAX_VALUE).contains(Subject.of(failure));
  }

  /**
   * A later preemption can undo a race, and yet another can restore it, so a binary search alone
   * could end at a harmless line. This method first tries each line at its first preemption. The
   * replays may hit the race with other data than the run did, so any new subject counts.
   */
  private Optional<Preemption> searchWithin(List<Preemption> preemptions) {
    long step = preemptions.get(0).step();
    Set<Subject> earlier = replay(step, /* count= */ 0);
    IntPredicate fails = i -> !earlier.containsAll(replay(step, preemptions.get(i).number()));
    Set<List<SourceLine>> triedLines = new HashSet<>();
    int passing = -1;
    for (int i = 0; i < preemptions.size(); i++) {
      if (triedLines.add(preemptions.get(i).origin().stack()) || i == preemptions.size() - 1) {
        if (fails.test(i)) {
          return Optional.of(preemptions.get(bisect(passing, i, fails)));
        }
        passing = i;
      }
    }
    return Optional.empty();
  }

  /** Narrows a passing and a failing index until they are adjacent, and returns the failing one. */
  private static int bisect(int passing, int failing, IntPredicate fails) {
    if (failing - passing <= 1) {
      return failing;
    }
    int middle = (passing + failing) / 2;
    return fails.test(middle) ? bisect(passing, middle, fails) : bisect(middle, failing, fails);
  }

  /** Runs the seed with a limit on preemption, and returns the anomalies of the failure's kind. */
  private Set<Subject> replay(long step, int count) {
    try {
      return simulation.limitingPreemption(step, count).runWithoutHistory(seed).anomalies().stream()
          .filter(anomaly -> anomaly.kind().equals(failure.kind()))
          .map(Subject::of)
          .collect(toSet());
    } catch (CannotSimulateException e) {
      return Set.of();
    }
  }
}

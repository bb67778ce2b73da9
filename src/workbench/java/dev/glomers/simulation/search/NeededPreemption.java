package dev.glomers.simulation.search;

import dev.glomers.history.Anomaly;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Preemption;
import dev.glomers.simulation.world.CannotSimulateException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the switch between two threads that a failure needs, by replaying its run.
 *
 * <p>A replay that stops preempting after some preemption is unchanged up to that point. There, the
 * interrupted thread waits while all other threads run on. If that replay fails, and the replay
 * that stops one preemption earlier does not, then the thread was interrupted inside a race. A
 * binary search finds such a pair, so n preemptions cost about log n replays.
 */
public final class NeededPreemption {
  /** The number of preemptions in the first prefix of the run that is tried. */
  private static final int SHORTEST_PREFIX = 128;

  private NeededPreemption() {}

  /** Chooses among the preemptions of an invalid run. Returns empty if its failure needs none. */
  public static Optional<Preemption> find(
      Simulation simulation, Run run, List<Preemption> preemptions) {
    // The trace has the steps in the order of their ends, but the limit counts from their starts.
    List<Preemption> all =
        preemptions.stream().sorted(Comparator.comparingLong(Preemption::number)).toList();
    // Most races strike early, and a prefix of the run is cheaper to replay than all of it.
    for (int count = SHORTEST_PREFIX; count < all.size() / 2; count *= 3) {
      Preemption last = all.get(count - 1);
      Simulation prefix = simulation.limitingMainPhase(Duration.ofNanos(last.timeNanos()));
      if (failsAgain(prefix, last.number(), run)) {
        return search(prefix, all.subList(0, count), run);
      }
    }
    return search(simulation, all, run);
  }

  /** Searches some preemptions, with all of which a simulation is known to fail. */
  private static Optional<Preemption> search(
      Simulation simulation, List<Preemption> preemptions, Run run) {
    if (preemptions.isEmpty() || failsAgain(simulation, /* maxPreemptions= */ 0, run)) {
      return Optional.empty();
    }
    // The failure is absent if preemption stops at the first index, and present at the second.
    int passing = -1;
    int failing = preemptions.size() - 1;
    while (failing - passing > 1) {
      int middle = (passing + failing) / 2;
      if (failsAgain(simulation, preemptions.get(middle).number(), run)) {
        failing = middle;
      } else {
        passing = middle;
      }
    }
    return Optional.of(preemptions.get(failing));
  }

  private static boolean failsAgain(Simulation simulation, long maxPreemptions, Run failed) {
    try {
      Run replay = simulation.limitingPreemptions(maxPreemptions).runWithoutHistory(failed.seed());
      return replay.anomalies().stream().anyMatch(each -> isSame(each, failed.gravestAnomaly()));
    } catch (CannotSimulateException e) {
      return false;
    }
  }

  /** A replay can hit the same race with other data, which the explanation does not show. */
  private static boolean isSame(Anomaly replayed, Anomaly original) {
    return replayed.kind().equals(original.kind())
        && replayed.evidence().subjectKey().equals(original.evidence().subjectKey())
        && replayed.evidence().subjectValue().equals(original.evidence().subjectValue());
  }
}

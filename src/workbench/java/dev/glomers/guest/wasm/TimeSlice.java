package dev.glomers.guest.wasm;

import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Preemption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A part of a step in which one thread or goroutine ran without interruption.
 *
 * @param origin the message that the thread was handling, and the lines at which it was preempted
 */
public record TimeSlice(int thread, End end, Origin origin) {
  /** The way in which a time slice has ended. */
  public enum End {
    /** The thread has blocked or finished. */
    VOLUNTARY,

    /** The thread was preempted in the node's logic, where it may use shared state. */
    IN_LOGIC,

    /** The thread was preempted while it read, decoded, logged or sent a message. */
    IN_PLUMBING
  }

  /**
   * Returns the preemptions of one step that may have caused a race: those during which another
   * thread made progress, in the order in which they happened. Preemptions in the plumbing matter
   * only if shared data has escaped into a message, so they count only if there are no others.
   */
  static List<Preemption> findPreemptions(long timeNanos, String node, List<TimeSlice> slices) {
    List<TimeSlice> progress = withoutPlumbing(slices);
    List<Preemption> inLogic = findPreemptions(timeNanos, node, progress, End.IN_LOGIC);
    return inLogic.isEmpty()
        ? findPreemptions(timeNanos, node, progress, End.IN_PLUMBING)
        : inLogic;
  }

  private static List<Preemption> findPreemptions(
      long timeNanos, String node, List<TimeSlice> progress, End end) {
    Set<Preemption> preemptions = new LinkedHashSet<>();
    for (int index = 0; index < progress.size(); index++) {
      TimeSlice slice = progress.get(index);
      if (slice.end != end) {
        continue;
      }
      List<Long> causeIds =
          progress.subList(index + 1, progress.size()).stream()
              .takeWhile(other -> other.thread != slice.thread)
              .map(other -> other.origin.causeId())
              .toList();
      if (!causeIds.isEmpty()) {
        List<Long> knownIds = causeIds.stream().filter(id -> id != Origin.NO_CAUSE).toList();
        preemptions.add(new Preemption(timeNanos, node, slice.origin, knownIds));
      }
    }
    return List.copyOf(preemptions);
  }

  /** Omits the slices that began and ended within the same call of the plumbing. */
  private static List<TimeSlice> withoutPlumbing(List<TimeSlice> slices) {
    Map<Integer, TimeSlice> latestByThread = new HashMap<>();
    List<TimeSlice> progress = new ArrayList<>();
    for (TimeSlice slice : slices) {
      TimeSlice previous = latestByThread.put(slice.thread, slice);
      if (slice.end != End.IN_PLUMBING || !slice.equals(previous)) {
        progress.add(slice);
      }
    }
    return progress;
  }
}

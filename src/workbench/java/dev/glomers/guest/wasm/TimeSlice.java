package dev.glomers.guest.wasm;

import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Preemption;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of a step in which one thread or goroutine ran without interruption.
 *
 * @param preemption the number, counted from 1 within the step, of the preemption that has ended
 *     the slice; 0 if the thread has blocked or finished
 * @param origin the message that the thread was handling, and the lines at which it was preempted
 */
public record TimeSlice(int thread, int preemption, Origin origin) {
  /** Returns the preemptions of one step, in the order in which they happened. */
  static List<Preemption> findPreemptions(
      long timeNanos, String node, long step, List<TimeSlice> slices) {
    List<Preemption> preemptions = new ArrayList<>();
    for (int index = 0; index < slices.size(); index++) {
      TimeSlice slice = slices.get(index);
      if (slice.preemption > 0) {
        List<Long> overtakerIds =
            slices.subList(index + 1, slices.size()).stream()
                .takeWhile(other -> other.thread != slice.thread)
                .map(other -> other.origin.causeId())
                .filter(id -> id != Origin.NO_CAUSE)
                .toList();
        preemptions.add(
            new Preemption(step, slice.preemption, timeNanos, node, slice.origin, overtakerIds));
      }
    }
    return preemptions;
  }
}

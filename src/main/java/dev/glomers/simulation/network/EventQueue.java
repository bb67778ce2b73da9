package dev.glomers.simulation.network;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Future events by their times, and those of one time in the order of their creation. A binary heap
 * whose events know their places: most are time-outs, which are cancelled and must leave at once.
 */
public final class EventQueue {
  private ScheduledEvent[] heap = new ScheduledEvent[64];
  private int size;
  private long count;

  EventQueue() {}

  ScheduledEvent add(long timeNanos, Runnable action) {
    heap = size < heap.length ? heap : Arrays.copyOf(heap, 2 * size);
    ScheduledEvent event = new ScheduledEvent(timeNanos, count++, action);
    rise(event, size++);
    return event;
  }

  @Nullable ScheduledEvent first() {
    return size == 0 ? null : heap[0];
  }

  /** The gap sinks to the bottom, and the last event rises from there. */
  private void remove(int place) {
    ScheduledEvent last = heap[--size];
    if (place == size) {
      return;
    }
    int gap = place;
    for (int child = 2 * gap + 1; child < size; child = 2 * gap + 1) {
      child += child + 1 < size && heap[child + 1].isBefore(heap[child]) ? 1 : 0;
      put(heap[child], gap);
      gap = child;
    }
    rise(last, gap);
  }

  private void rise(ScheduledEvent event, int from) {
    int gap = from;
    for (; gap > 0 && event.isBefore(heap[(gap - 1) / 2]); gap = (gap - 1) / 2) {
      put(heap[(gap - 1) / 2], gap);
    }
    put(event, gap);
  }

  private void put(ScheduledEvent event, int place) {
    heap[place] = event;
    event.place = place;
  }

  public final class ScheduledEvent {
    final long timeNanos;
    final Runnable action;
    private final long number;
    private int place;

    private ScheduledEvent(long timeNanos, long number, Runnable action) {
      this.timeNanos = timeNanos;
      this.number = number;
      this.action = action;
    }

    /** Takes it out of the queue, if it is still there. */
    public void cancel() {
      if (place < size && heap[place] == this) {
        remove(place);
      }
    }

    private boolean isBefore(ScheduledEvent other) {
      return timeNanos == other.timeNanos ? number < other.number : timeNanos < other.timeNanos;
    }
  }
}

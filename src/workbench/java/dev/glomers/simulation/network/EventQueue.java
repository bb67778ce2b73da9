package dev.glomers.simulation.network;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The actions that a {@link Clock} has yet to run, ordered by time. Actions with equal times keep
 * the order in which they were added, which makes runs deterministic.
 *
 * <p>The queue is a binary heap in which each event knows its index. Most events are timeouts that
 * get canceled, and the index lets them leave in logarithmic time, whereas a {@code PriorityQueue}
 * would search for them. A {@code TreeSet} makes a sweep of part 3d 6 to 10 % slower.
 */
public final class EventQueue {
  /** No event is before its parent. The children of index i are at 2i + 1 and 2i + 2. */
  private ScheduledEvent[] heap = new ScheduledEvent[64];

  private int size;
  private long nextSequenceNumber;

  EventQueue() {}

  ScheduledEvent add(long timeNanos, Runnable action) {
    if (size == heap.length) {
      heap = Arrays.copyOf(heap, 2 * size);
    }
    ScheduledEvent event = new ScheduledEvent(timeNanos, nextSequenceNumber++, action);
    siftUp(event, size++);
    return event;
  }

  int size() {
    return size;
  }

  /** Returns the earliest event without removing it, or null if the queue is empty. */
  @Nullable ScheduledEvent peek() {
    return size == 0 ? null : heap[0];
  }

  /** Removes the event that {@link #peek} returns. */
  void removeFirst() {
    removeAt(0);
  }

  /**
   * Moves the hole that an event leaves down to a leaf, and fills it with the heap's last event.
   */
  private void removeAt(int index) {
    heap[index].index = ScheduledEvent.NOT_QUEUED;
    ScheduledEvent last = heap[--size];
    if (index == size) {
      return;
    }
    int hole = index;
    while (2 * hole + 1 < size) {
      int child = 2 * hole + 1;
      if (child + 1 < size && heap[child + 1].isBefore(heap[child])) {
        child++;
      }
      place(heap[child], hole);
      hole = child;
    }
    siftUp(last, hole);
  }

  /** Puts an event into a hole, or into the highest ancestor whose event is later than it. */
  private void siftUp(ScheduledEvent event, int hole) {
    while (hole > 0 && event.isBefore(heap[(hole - 1) / 2])) {
      int parent = (hole - 1) / 2;
      place(heap[parent], hole);
      hole = parent;
    }
    place(event, hole);
  }

  private void place(ScheduledEvent event, int index) {
    heap[index] = event;
    event.index = index;
  }

  /** An action that is scheduled for a point in time, and that can be canceled until it runs. */
  public final class ScheduledEvent {
    private static final int NOT_QUEUED = -1;

    private final long timeNanos;
    private final long sequenceNumber;
    private final Runnable action;

    /** The event's index in the heap, or {@link #NOT_QUEUED} once it has run or been canceled. */
    private int index;

    private ScheduledEvent(long timeNanos, long sequenceNumber, Runnable action) {
      this.timeNanos = timeNanos;
      this.sequenceNumber = sequenceNumber;
      this.action = action;
    }

    long timeNanos() {
      return timeNanos;
    }

    Runnable action() {
      return action;
    }

    /** Prevents the action from running. Does nothing if it has already run or been canceled. */
    public void cancel() {
      if (index != NOT_QUEUED) {
        removeAt(index);
      }
    }

    private boolean isBefore(ScheduledEvent other) {
      return timeNanos == other.timeNanos
          ? sequenceNumber < other.sequenceNumber
          : timeNanos < other.timeNanos;
    }
  }
}

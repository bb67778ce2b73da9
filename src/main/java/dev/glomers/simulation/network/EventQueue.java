package dev.glomers.simulation.network;

import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The actions that a {@link Clock} has yet to run, ordered by time. Actions with equal times keep
 * the order in which they were added, which makes runs deterministic.
 */
public final class EventQueue {
  /**
   * The pending events. Many are timeouts that get canceled, and a sorted set removes those in
   * logarithmic time, whereas a {@code PriorityQueue} would search for them linearly.
   */
  private final NavigableSet<ScheduledEvent> pending = new TreeSet<>(EventQueue::compare);

  private long nextSequenceNumber;

  EventQueue() {}

  private static int compare(ScheduledEvent left, ScheduledEvent right) {
    int byTime = Long.compare(left.timeNanos, right.timeNanos);
    return byTime != 0 ? byTime : Long.compare(left.sequenceNumber, right.sequenceNumber);
  }

  ScheduledEvent add(long timeNanos, Runnable action) {
    ScheduledEvent event = new ScheduledEvent(timeNanos, nextSequenceNumber++, action);
    pending.add(event);
    return event;
  }

  /** Returns the earliest event without removing it, or null if the queue is empty. */
  @Nullable ScheduledEvent peek() {
    return pending.isEmpty() ? null : pending.first();
  }

  /** Removes the event that {@link #peek} returns. */
  void removeFirst() {
    pending.pollFirst();
  }

  /** An action that is scheduled for a point in time, and that can be canceled until it runs. */
  public final class ScheduledEvent {
    private final long timeNanos;
    private final long sequenceNumber;
    private final Runnable action;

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
      pending.remove(this);
    }
  }
}

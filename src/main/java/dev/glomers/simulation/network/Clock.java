package dev.glomers.simulation.network;

import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import java.util.NoSuchElementException;
import java.util.function.BooleanSupplier;

/**
 * A world's only clock and only queue of events. Times are nanoseconds since the world's start.
 * Time is a mere number here, so waiting costs nothing; only {@link RealClock} really waits.
 */
public class Clock {
  private final EventQueue events = new EventQueue();

  private long nowNanos;

  public long nowNanos() {
    return nowNanos;
  }

  /**
   * Waits for a time. Returns false if it has not come, because an outside action had to run first,
   * which may have changed the next event.
   */
  boolean reach(long timeNanos) {
    nowNanos = Math.max(nowNanos, timeNanos);
    return true;
  }

  /**
   * Runs until a condition holds that is certain to hold. Where waiting costs nothing it is not
   * tested: enough time passes.
   */
  public void settle(long enoughNanos, BooleanSupplier settled) {
    runUntil(nowNanos() + enoughNanos);
  }

  /** Runs an action soon, on the world's thread; on a real clock it may come from any thread. */
  public void post(Runnable action) {
    after(0, action);
  }

  /** The greatest delay of an event after its time. */
  public long mostBelatedNanos() {
    return 0;
  }

  /** Runs an action at a time; if the time has passed, at once, after the events already due. */
  public final ScheduledEvent at(long timeNanos, Runnable action) {
    return events.add(Math.max(timeNanos, nowNanos()), action);
  }

  public final ScheduledEvent after(long delayNanos, Runnable action) {
    return at(nowNanos() + delayNanos, action);
  }

  /** Runs all events before a time, and advances to it. */
  public final void runUntil(long endNanos) {
    while (!advance(endNanos)) {
      // Each advance is one event.
    }
  }

  /** Runs the next event; there must be one. */
  public final void step() {
    if (advance(Long.MAX_VALUE)) {
      throw new NoSuchElementException("no event is scheduled");
    }
  }

  /** Runs the next event before a time; if there is none, advances to it and returns true. */
  final boolean advance(long endNanos) {
    ScheduledEvent next = events.first();
    if (next == null || next.timeNanos >= endNanos) {
      return reach(endNanos);
    }
    if (reach(next.timeNanos)) {
      next.cancel();
      next.action.run();
    }
    return false;
  }
}

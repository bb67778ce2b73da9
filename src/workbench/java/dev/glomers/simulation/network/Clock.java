package dev.glomers.simulation.network;

import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import dev.glomers.support.concurrent.Tasks;
import java.util.NoSuchElementException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The virtual clock and event loop of a run. Everything that happens in a run is an action that
 * this clock executes, one at a time, on the simulation's thread. An interrupt of that thread ends
 * the run before its next event.
 *
 * <p>Times are nanoseconds since the start of the run. Virtual time jumps from one event to the
 * next, so waiting costs nothing. The subclass {@link RealClock} waits in real time.
 */
public class Clock {
  private final EventQueue events = new EventQueue();

  private long nowNanos;

  /** Returns the time since the start of the run. */
  public long nowNanos() {
    return nowNanos;
  }

  /**
   * Schedules an action for a point in time. If that time has passed, the action runs as soon as
   * the events that are already due have run.
   */
  public final ScheduledEvent at(long timeNanos, Runnable action) {
    return events.add(Math.max(timeNanos, nowNanos()), action);
  }

  /** Schedules an action to run after a delay. */
  public final ScheduledEvent after(long delayNanos, Runnable action) {
    return at(nowNanos() + delayNanos, action);
  }

  /**
   * Schedules an action to run soon on the simulation's thread. On a {@link RealClock}, any thread
   * may call this method.
   */
  public void post(Runnable action) {
    after(0, action);
  }

  /**
   * Computes a result without delaying any event, and passes it to an action on the simulation's
   * thread. A {@link RealClock} computes on another thread, so the computation must not read state
   * that events modify.
   */
  public <T> void compute(Supplier<T> computation, Consumer<T> action) {
    action.accept(computation.get());
  }

  /** Returns the number of actions that are waiting to run. */
  public final int scheduledCount() {
    return events.size();
  }

  /** Runs all events that are due before {@code endNanos}, and advances the clock to that time. */
  public final void runUntil(long endNanos) {
    boolean reachedEnd = false;
    while (!reachedEnd) {
      ScheduledEvent next = events.peek();
      if (next == null || next.timeNanos() >= endNanos) {
        reachedEnd = waitUntil(endNanos);
      } else {
        runWhenDue(next);
      }
    }
  }

  /**
   * Runs events until a condition holds that is certain to become true.
   *
   * <p>The virtual clock never tests the condition. Waiting costs it nothing, so it lets {@code
   * sufficientNanos} pass, which the caller knows to be long enough. A {@link RealClock} ignores
   * that duration and tests the condition after each event.
   */
  public void runUntilSettled(long sufficientNanos, BooleanSupplier settled) {
    runUntil(nowNanos() + sufficientNanos);
  }

  /**
   * Runs the next event. A {@link RealClock} may instead run an action that another thread posts
   * before the event is due.
   *
   * @throws NoSuchElementException if the virtual clock has no event left
   */
  public final void step() {
    ScheduledEvent next = events.peek();
    if (next != null) {
      runWhenDue(next);
    } else if (waitUntil(Long.MAX_VALUE)) {
      throw new NoSuchElementException("no event is scheduled");
    }
  }

  private void runWhenDue(ScheduledEvent event) {
    Tasks.throwIfCanceled();
    if (waitUntil(event.timeNanos())) {
      events.removeFirst();
      event.action().run();
    }
  }

  /**
   * Advances the clock to a point in time.
   *
   * @return false if the wait ended early to run an action that another thread posted. That action
   *     may have changed which event is next. The virtual clock always returns true.
   */
  boolean waitUntil(long timeNanos) {
    nowNanos = Math.max(nowNanos, timeNanos);
    return true;
  }

  /** Returns the longest time by which an event ran late. It is always 0 on the virtual clock. */
  public long maxLagNanos() {
    return 0;
  }

  /** Makes {@link #maxLagNanos} ignore the events that have run so far. */
  public void forgetLag() {}
}

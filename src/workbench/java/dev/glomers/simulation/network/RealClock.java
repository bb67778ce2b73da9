package dev.glomers.simulation.network;

import dev.glomers.support.concurrent.Tasks;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A clock that runs events in real time, for tests of nodes that are separate processes. While no
 * event is due, the simulation's thread runs the actions that other threads have posted.
 */
public final class RealClock extends Clock {
  private final long startNanos = System.nanoTime();
  private final BlockingQueue<Runnable> postedActions = new LinkedBlockingQueue<>();
  private long maxLagNanos;

  @Override
  public void post(Runnable action) {
    postedActions.add(action);
  }

  @Override
  public <T> void compute(Supplier<T> computation, Consumer<T> action) {
    Runnable computeAndPost =
        () -> {
          T result = computation.get();
          post(() -> action.accept(result));
        };
    Thread thread = Tasks.newDaemon("background computation", computeAndPost);
    thread.setUncaughtExceptionHandler(
        (unused, failure) ->
            post(
                () -> {
                  throw new IllegalStateException("a background computation failed", failure);
                }));
    thread.start();
  }

  @Override
  public long nowNanos() {
    return System.nanoTime() - startNanos;
  }

  @Override
  boolean waitUntil(long timeNanos) {
    long waitNanos = timeNanos - nowNanos();
    // A due event takes priority over posted actions, so that other threads cannot starve it.
    if (waitNanos <= 0) {
      maxLagNanos = Math.max(maxLagNanos, -waitNanos);
      return true;
    }
    try {
      Runnable posted = postedActions.poll(waitNanos, TimeUnit.NANOSECONDS);
      if (posted == null) {
        return true;
      }
      posted.run();
      return false;
    } catch (InterruptedException e) {
      throw Tasks.canceledBy(e);
    }
  }

  @Override
  public void runUntilSettled(long sufficientNanos, BooleanSupplier settled) {
    long previousMaxLagNanos = maxLagNanos;
    while (!settled.getAsBoolean()) {
      step();
    }
    // No operation's latency is measured during this wait, so events that ran late do not count.
    maxLagNanos = previousMaxLagNanos;
  }

  @Override
  public long maxLagNanos() {
    return maxLagNanos;
  }

  @Override
  public void forgetLag() {
    maxLagNanos = 0;
  }
}

package dev.glomers.runtime;

import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/**
 * A node's clock, timers and random number generator. A challenge must use no other source of time
 * or randomness. The simulator supplies a virtual clock and a seeded generator here, which makes
 * every simulated run repeatable.
 *
 * <pre>{@code
 * // Sends a heartbeat to a random node twice a second.
 * Scheduler.Timer heartbeats = scheduler.every(Duration.ofMillis(500), () -> {
 *   String node = cluster.nodes().get(scheduler.random().nextInt(cluster.size()));
 *   bus.send(node, new Heartbeat());
 * });
 *
 * // Stops the heartbeats after a minute.
 * scheduler.after(Duration.ofMinutes(1), heartbeats::cancel);
 * }</pre>
 */
public interface Scheduler {
  /**
   * Returns the reading of a monotonic clock: the time since an arbitrary origin. Readings never
   * decrease, but they cannot be compared between nodes or across a restart.
   */
  Duration now();

  /** Returns the machine's wall-clock time, which may stand still or jump in either direction. */
  Instant wallClock();

  /** Returns the node's random number generator. A restarted node draws different numbers. */
  RandomGenerator random();

  /** Runs a task once, on the event loop, after at least the given delay. */
  Timer after(Duration delay, Runnable task);

  /** Returns a stage that completes on the event loop, after at least the given duration. */
  default CompletionStage<Void> delay(Duration duration) {
    CompletableFuture<Void> elapsed = new NonBlockingFuture<>();
    after(duration, () -> elapsed.complete(null));
    return elapsed;
  }

  /**
   * Runs a task repeatedly on the event loop until the returned timer is canceled. The first run is
   * after one interval. An exception from the task does not stop later runs.
   *
   * @throws IllegalArgumentException if the interval is not positive
   */
  default Timer every(Duration interval, Runnable task) {
    if (interval.isNegative() || interval.isZero()) {
      throw new IllegalArgumentException("the interval must be positive, but is " + interval);
    }
    class RepeatingTimer implements Runnable, Timer {
      // Another thread may cancel the timer while the event loop replaces nextRun. The flag then
      // stops the run that the cancellation has missed.
      private volatile boolean canceled;
      private volatile Timer nextRun = after(interval, this);

      @Override
      public void run() {
        if (canceled) {
          return;
        }
        // Schedules the next run first, because the task may throw or cancel this timer.
        nextRun = after(interval, this);
        task.run();
      }

      @Override
      public void cancel() {
        canceled = true;
        nextRun.cancel();
      }
    }
    return new RepeatingTimer();
  }

  /** A handle with which to cancel a scheduled task. */
  interface Timer {
    /** Prevents all runs of the task that the event loop has not begun yet. */
    void cancel();
  }
}

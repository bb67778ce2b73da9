package dev.glomers.node;

import dev.glomers.runtime.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Scheduler} of a real node, based on the system clock. It has no thread of its own: the
 * event loop polls it for due timers and runs them.
 */
@Singleton
final class RealScheduler implements Scheduler {
  /** Longer delays are shortened to this one, so that no deadline overflows. */
  private static final Duration MAX_DELAY = Duration.ofNanos(Long.MAX_VALUE / 2);

  private final LongSupplier nanoClock;

  /** The reading of {@link #nanoClock} at which {@link #now} is zero. */
  private final long originNanos;

  private final TreeMap<Deadline, Runnable> timers = new TreeMap<>();
  private long nextSequenceNumber;
  private @Nullable Runnable wakeEventLoop;
  private @Nullable RandomGenerator random;

  /**
   * The sort key of a timer. The sequence number makes timers that are due at the same time run in
   * the order in which they were scheduled.
   */
  private record Deadline(long dueNanos, long sequenceNumber) implements Comparable<Deadline> {
    // Avoids Comparator.comparing, because the AppCDS archive cannot store that method's lambdas
    // and creating them would slow the node's start.
    @Override
    public int compareTo(Deadline other) {
      return dueNanos == other.dueNanos
          ? Long.compare(sequenceNumber, other.sequenceNumber)
          : Long.compare(dueNanos, other.dueNanos);
    }
  }

  @Inject
  RealScheduler() {
    this(System::nanoTime);
  }

  RealScheduler(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.originNanos = nanoClock.getAsLong();
  }

  @Override
  public Duration now() {
    return Duration.ofNanos(nowNanos());
  }

  long nowNanos() {
    return toSchedulerNanos(nanoClock.getAsLong());
  }

  /** Converts a reading of {@link System#nanoTime} to nanoseconds on the scale of {@link #now}. */
  long toSchedulerNanos(long systemNanos) {
    return systemNanos - originNanos;
  }

  @Override
  public Instant wallClock() {
    return Instant.now();
  }

  @Override
  public RandomGenerator random() {
    return this::nextRandomLong;
  }

  /** Takes the lock, because a {@link SplittableRandom} can give two threads the same number. */
  private synchronized long nextRandomLong() {
    // The generator is created on first use, because seeding is slow and few challenges need it.
    if (random == null) {
      random = new SplittableRandom(new SecureRandom().nextLong());
    }
    return random.nextLong();
  }

  @Override
  public synchronized Timer after(Duration delay, Runnable task) {
    Objects.requireNonNull(task, "task");
    Duration bounded = delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay;
    long delayNanos = bounded.isNegative() ? 0 : bounded.toNanos();
    Deadline deadline = new Deadline(nowNanos() + delayNanos, nextSequenceNumber++);
    if (wakeEventLoop != null && timers.lowerKey(deadline) == null) {
      wakeEventLoop.run();
    }
    timers.put(deadline, task);
    return () -> cancel(deadline);
  }

  /** Sets the callback that announces a timer which is due before all others. */
  synchronized void onEarlierDeadline(Runnable wakeEventLoop) {
    this.wakeEventLoop = wakeEventLoop;
  }

  private synchronized void cancel(Deadline deadline) {
    timers.remove(deadline);
  }

  /**
   * Returns the time until the earliest timer is due, which is zero or negative if that timer is
   * already due. Returns {@code maxNanos} if no timer is due sooner than that.
   */
  synchronized long nanosUntilNextTimer(long maxNanos) {
    if (timers.isEmpty()) {
      return maxNanos;
    }
    return Math.min(maxNanos, timers.firstKey().dueNanos() - nowNanos());
  }

  /** Removes the earliest timer and returns its task, or returns null if none was due by then. */
  synchronized @Nullable Runnable pollTimerDueBy(long nanos) {
    boolean isDue = !timers.isEmpty() && timers.firstKey().dueNanos() <= nanos;
    return isDue ? timers.pollFirstEntry().getValue() : null;
  }
}

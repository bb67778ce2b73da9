package dev.glomers.node;

import dev.glomers.runtime.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The real clock and its timers. Only the event loop uses it. */
@Singleton
final class RealScheduler implements Scheduler {
  private final LongSupplier clock;
  private final long startNanos;
  private final TreeMap<Due, Runnable> timers = new TreeMap<>();
  private long count;
  private @Nullable RandomGenerator random;

  /** Timers that are due at the same time run in the order in which they were set. */
  private record Due(long nanos, long number) implements Comparable<Due> {
    // No Comparator.comparing: a class archive cannot hold its lambdas.
    @Override
    public int compareTo(Due other) {
      return nanos == other.nanos
          ? Long.compare(number, other.number)
          : Long.compare(nanos, other.nanos);
    }
  }

  @Inject
  RealScheduler() {
    this(System::nanoTime);
  }

  RealScheduler(LongSupplier clock) {
    this.clock = clock;
    this.startNanos = clock.getAsLong();
  }

  @Override
  public Duration now() {
    return Duration.ofNanos(nanos(clock.getAsLong()));
  }

  /** A time of the clock as nanoseconds of {@link #now}. */
  long nanos(long clockNanos) {
    return clockNanos - startNanos;
  }

  @Override
  public Instant wallClock() {
    return Instant.now();
  }

  @Override
  public RandomGenerator random() {
    // Created on first use: it takes time and few challenges need it.
    if (random == null) {
      random = new SplittableRandom(new SecureRandom().nextLong());
    }
    return random;
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    Due due = new Due(now().plus(delay).toNanos(), count++);
    timers.put(due, task);
    return () -> timers.remove(due);
  }

  /** The time until the next timer is due: 0 or less if it is due, and at most {@code most}. */
  long nanosUntilNext(long most) {
    return timers.isEmpty() ? most : Math.min(most, timers.firstKey().nanos - now().toNanos());
  }

  @Nullable Runnable takeDue() {
    return nanosUntilNext(1) <= 0 ? timers.pollFirstEntry().getValue() : null;
  }
}

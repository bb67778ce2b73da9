package dev.glomers.guest.wasm;

import dev.glomers.simulation.network.ActiveFaults;
import dev.glomers.simulation.network.RandomDraws;
import java.util.random.RandomGenerator;

/**
 * Decides how much virtual time the steps of one {@link WasmNode} take. The times resemble those of
 * a native process on a fast machine. They hardly depend on the amount of code that a step runs, so
 * adding a line of logging to a node rarely changes its runs.
 */
final class WasmTiming {
  /** Nodes start at different times, because programs seed random generators from the clock. */
  private static final long MAX_START_DELAY_NANOS = 5_000_000;

  /** The longest time that the operating system takes to wake a waiting process. */
  private static final long MAX_WAKE_DELAY_NANOS = 150_000;

  /** The longest time that input waits for further input while a fault preempts threads. */
  static final long MAX_BATCH_DELAY_NANOS = 20_000_000;

  /** A step takes a multiple of this time, so even a node that never sleeps lets time pass. */
  private static final long STEP_UNIT_NANOS = 25_000;

  /** A longer timeout is never reached, and could overflow. */
  private static final long MAX_SLEEP_NANOS = Long.MAX_VALUE / 4;

  private static final long TIMER_RESOLUTION_NANOS = 100_000;

  /** Rare preemptions keep a thread off the processor for long, and frequent ones mix finely. */
  private static final double MIN_PREEMPTION_PROBABILITY = 0.02;

  static final double MAX_PREEMPTION_PROBABILITY = 0.5;

  /** Interleaving has far fewer points at which to switch threads, so it uses each more often. */
  private static final double MIN_INTERLEAVING_PROBABILITY = 0.3;

  static final double MAX_INTERLEAVING_PROBABILITY = 0.95;

  private final RandomGenerator random;
  private final long minSleepNanos;

  WasmTiming(RandomGenerator random, long minSleepNanos) {
    this.minSleepNanos = minSleepNanos;
    this.random = random;
  }

  long drawStartDelayNanos() {
    return random.nextLong(MAX_START_DELAY_NANOS);
  }

  /**
   * Draws the time from the arrival of input to the step that reads it. While preemption is active,
   * the input waits longer, so that several messages reach their handlers in the same step.
   */
  long drawInputDelayNanos(boolean preempts) {
    return preempts
        ? (long) RandomDraws.logUniform(MAX_WAKE_DELAY_NANOS, MAX_BATCH_DELAY_NANOS, random)
        : random.nextLong(MAX_WAKE_DELAY_NANOS);
  }

  /** Draws how long a sleep with a timeout really lasts. A negative timeout has overflowed. */
  long drawSleepNanos(long timeoutNanos) {
    long bounded = timeoutNanos < 0 ? MAX_SLEEP_NANOS : Math.min(MAX_SLEEP_NANOS, timeoutNanos);
    return roundUp(Math.max(minSleepNanos, bounded), TIMER_RESOLUTION_NANOS)
        + random.nextLong(MAX_WAKE_DELAY_NANOS);
  }

  /** Draws the probability for one step, which is 0 unless a fault preempts threads. */
  double drawPreemptionProbability(ActiveFaults faults) {
    if (faults.isInterleaving()) {
      return RandomDraws.logUniform(
          MIN_INTERLEAVING_PROBABILITY, MAX_INTERLEAVING_PROBABILITY, random);
    }
    return faults.isPreempting()
        ? RandomDraws.logUniform(MIN_PREEMPTION_PROBABILITY, MAX_PREEMPTION_PROBABILITY, random)
        : 0;
  }

  /** Returns the duration of a step during which the guest's clock has advanced this far. */
  static long stepNanos(long elapsedNanos) {
    return roundUp(elapsedNanos + 1, STEP_UNIT_NANOS);
  }

  private static long roundUp(long value, long unit) {
    return (value + unit - 1) / unit * unit;
  }
}

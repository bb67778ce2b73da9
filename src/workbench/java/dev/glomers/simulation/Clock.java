package dev.glomers.simulation;

import dev.glomers.simulation.network.RealClock;

/**
 * Kept only for programs written against release bb1b943. An opaque handle to the clock that a
 * deprecated {@link Platform} returns.
 *
 * @deprecated Use {@link dev.glomers.simulation.network.Clock} for virtual time, or {@link
 *     RealClock} for real time.
 */
@Deprecated
public final class Clock {
  final dev.glomers.simulation.network.Clock delegate;

  Clock(dev.glomers.simulation.network.Clock delegate) {
    this.delegate = delegate;
  }

  /** Creates a clock that runs in real time. */
  public static Clock real() {
    return new Clock(new RealClock());
  }
}

package dev.glomers.simulation;

import dev.glomers.simulation.network.RealClock;

/**
 * The clock that a deprecated {@link Platform} returns.
 *
 * @deprecated Use {@link dev.glomers.simulation.network.Clock} or {@link RealClock}.
 */
@Deprecated
public final class Clock {
  final dev.glomers.simulation.network.Clock delegate;

  Clock(dev.glomers.simulation.network.Clock delegate) {
    this.delegate = delegate;
  }

  /** A clock that follows the machine's time. */
  public static Clock real() {
    return new Clock(new RealClock());
  }
}

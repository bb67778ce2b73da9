package dev.glomers.check.ladder;

import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.CannotSimulateException;
import java.util.concurrent.TimeUnit;

/**
 * Ends a simulated run whose nodes poll so often that real processes are the quicker test. The
 * simulator is quick because it skips the time in which all nodes sleep, and polling leaves it
 * nothing to skip. The guard counts wake-ups, so its decision is the same on every machine.
 */
final class PollingGuard implements Trace {
  /**
   * The limit for all nodes together, which a slow machine simulates in about a second. Five nodes
   * that sleep for 1 ms exceed it, and 25 nodes with a ticker of 10 ms do not.
   */
  private static final int MAX_IDLE_WAKE_UPS_PER_SECOND = 4000;

  private long second;
  private int wakeUpsInSecond;

  @Override
  public void wokeIdle(long timeNanos, String node) {
    if (TimeUnit.NANOSECONDS.toSeconds(timeNanos) != second) {
      second = TimeUnit.NANOSECONDS.toSeconds(timeNanos);
      wakeUpsInSecond = 0;
    }
    if (++wakeUpsInSecond > MAX_IDLE_WAKE_UPS_PER_SECOND) {
      throw new CannotSimulateException(
          ("the nodes woke up more than %,d times in one second without receiving or sending"
                  + " anything, which is too slow to simulate. A longer sleep, or a"
                  + " ticker with a longer period, avoids this.")
              .formatted(MAX_IDLE_WAKE_UPS_PER_SECOND));
    }
  }
}

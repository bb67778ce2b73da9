package dev.glomers.node;

import dev.glomers.runtime.watchdog.Watchdog;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The periodic work that must go on while a slow handler occupies the event loop: it records the
 * heartbeats of the process, flushes the output, and logs the line in which the loop is stuck.
 */
final class Monitor {
  private static final long INTERVAL_NANOS = 100_000_000;

  /** A throttled process runs only briefly between its stalls, and must measure that time. */
  private static final long CATCH_UP_INTERVAL_NANOS = 2_000_000;

  private final Inbox inbox;
  private final LineWriter writer;
  private final Watchdog watchdog;
  private final Consumer<String> log;
  private long nanosSinceSample;

  Monitor(Inbox inbox, LineWriter writer, Watchdog watchdog, Consumer<String> log) {
    this.inbox = inbox;
    this.writer = writer;
    this.watchdog = watchdog;
    this.log = log;
  }

  /** Repeats the work until the output is closed. The monitor thread runs this. */
  void runUntilClosed() {
    while (!writer.isClosed()) {
      LockSupport.parkNanos(runOnce());
    }
  }

  /** Does the work once, and returns the nanoseconds until it is due again. */
  long runOnce() {
    long intervalNanos = inbox.recordHeartbeat() ? CATCH_UP_INTERVAL_NANOS : INTERVAL_NANOS;
    writer.flush();
    nanosSinceSample += intervalNanos;
    // A handler that waits for a slow reader of the output has no bug.
    if (nanosSinceSample >= Watchdog.SAMPLE_INTERVAL.toNanos() && !writer.isFull()) {
      nanosSinceSample = 0;
      Watchdog.Stall stall = watchdog.sample().orElse(null);
      if (stall != null && stall.deservesWarning()) {
        log.accept(stall.bug().toString());
      }
    }
    return intervalNanos;
  }
}

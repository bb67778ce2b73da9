package dev.glomers.node;

/**
 * Detects that this process was stalled, and estimates how long its input may have waited as a
 * result. The node needs that estimate to avoid replying to clients that have timed out. All times
 * are readings of the scheduler's clock, in nanoseconds.
 *
 * <ol>
 *   <li>Normally the process reads a line as soon as Maelstrom sends it. While the process is
 *       suspended or starved of CPU, lines pile up in the stdin pipe and in Maelstrom's queue.
 *   <li>The event loop never sleeps for longer than {@link #HEARTBEAT_INTERVAL_NANOS}, and records
 *       a heartbeat whenever it wakes. A much longer gap between two heartbeats is therefore a
 *       stall.
 *   <li>After a stall, Maelstrom needs a short catch-up period to deliver the piled-up lines. Any
 *       line that is read before that period ends may have waited since the stall began.
 * </ol>
 */
final class StallDetector {
  /** The longest time for which the event loop may sleep without recording a heartbeat. */
  static final long HEARTBEAT_INTERVAL_NANOS = 200_000_000;

  /**
   * A gap between heartbeats counts as a stall if it is longer than this threshold. Shorter gaps
   * are normal on a busy machine, and the node's safety margin for late replies covers them.
   */
  private static final long STALL_THRESHOLD_NANOS = 300_000_000;

  /** The time that Maelstrom is assumed to need to deliver the lines that piled up in a stall. */
  private static final long CATCH_UP_NANOS = 300_000_000;

  private long lastHeartbeatNanos;

  /** The time at which the most recent stall, or the most recent series of stalls, began. */
  private long stallStartNanos;

  /** The time at which the catch-up period after the most recent stall ends. */
  private long catchUpEndNanos;

  StallDetector(long nowNanos) {
    lastHeartbeatNanos = nowNanos;
  }

  /** Records that the event loop is running at the given time. */
  void recordHeartbeat(long nowNanos) {
    if (nowNanos - lastHeartbeatNanos > STALL_THRESHOLD_NANOS) {
      // A stall that begins during a catch-up period extends the previous stall, because lines from
      // the previous stall may still be waiting.
      if (lastHeartbeatNanos >= catchUpEndNanos) {
        stallStartNanos = lastHeartbeatNanos;
      }
      catchUpEndNanos = nowNanos + CATCH_UP_NANOS;
    }
    lastHeartbeatNanos = nowNanos;
  }

  /** Returns the earliest time at which a line may have arrived, given the time it was read. */
  long earliestArrivalNanos(long readNanos) {
    return readNanos < catchUpEndNanos ? Math.min(stallStartNanos, readNanos) : readNanos;
  }
}

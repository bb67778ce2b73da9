package dev.glomers.workload.set;

import dev.glomers.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The operations that decide whether one element of a set is stable or lost. {@link SetChecker}
 * defines these terms. Only reads that completed after the element's add was invoked count.
 *
 * @param knownBy the acknowledged add or the first read that returned the element, whichever
 *     completed first; null if there is neither
 * @param lastPresent the last read, by invocation, that returned the element; null if none did
 * @param lastAbsent the last read, by invocation, that lacked the element; null if none did
 */
record ElementHistory(
    int element,
    Operation add,
    @Nullable Operation knownBy,
    @Nullable Operation lastPresent,
    @Nullable Operation lastAbsent) {
  private static final long NANOS_PER_MILLI = 1_000_000;

  boolean isStable() {
    return lastPresent != null
        && (lastAbsent == null || lastAbsent.invocation() < lastPresent.invocation());
  }

  boolean isLost() {
    return !isStable() && knownBy != null && lastAbsent != null && knownBy.endedBefore(lastAbsent);
  }

  /**
   * Returns the time from when the element became known until just after the invocation of the last
   * read that lacked the element. The time is rounded down to whole milliseconds, as in Jepsen.
   */
  long latencyNanos() {
    if (knownBy == null || lastAbsent == null) {
      return 0;
    }
    long stableFromNanos = lastAbsent.invokedAtNanos() + 1;
    long nanos = Math.max(0, stableFromNanos - knownBy.completedAtNanos());
    return nanos / NANOS_PER_MILLI * NANOS_PER_MILLI;
  }
}

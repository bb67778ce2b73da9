package dev.glomers.session.check;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.session.check.Trial.Outcome;
import java.time.Duration;

/**
 * Keeps count of the runs on which the verdict of one part rests, and decides when the search of
 * its {@link Conditions} has done enough.
 *
 * <p>The usual search counts its work in messages, and not in seconds, so that the same nodes get
 * the same verdict on every machine. Only the time that a user adds is real time.
 */
final class Search {
  /** The work of the later rounds. This is about as much as the official test of part 6 takes. */
  private static final long WORK = 60_000;

  /** Starting a node takes about as long as delivering this number of messages. */
  private static final int WORK_PER_NODE = 20;

  private int runCount;
  private long longestPartitionNanos;
  private long work;
  private long workLimit;
  private long deadlineNanos;

  /** Counts a run of any test. */
  void count(Outcome outcome) {
    runCount++;
    work += outcome.run().messages() + (long) WORK_PER_NODE * outcome.trial().test().nodeCount();
    long startNanos = 0;
    for (Transcript.FaultEvent event : outcome.transcript().faultEvents()) {
      if (event.isStart()) {
        startNanos = event.timeNanos();
      } else if (event.blockedSenders().values().stream().anyMatch(senders -> !senders.isEmpty())) {
        longestPartitionNanos = Math.max(longestPartitionNanos, event.timeNanos() - startNanos);
      }
    }
  }

  /**
   * Begins the later rounds.
   *
   * @param isWorthwhile whether these rounds are quick, and can show anything new
   * @param extraTime the time for which the user wants the search to last at least
   */
  void beginLaterRounds(boolean isWorthwhile, Duration extraTime) {
    workLimit = work + (isWorthwhile ? WORK : 0);
    deadlineNanos = System.nanoTime() + extraTime.toNanos();
  }

  boolean needsAnotherRound() {
    return work < workLimit || System.nanoTime() - deadlineNanos < 0;
  }

  /** Returns a phrase such as {@code 57 runs, with partitions of up to 20 s}. */
  String describe() {
    String runs = "%,d runs".formatted(runCount);
    return longestPartitionNanos == 0
        ? runs
        : "%s, with partitions of up to %.0f s".formatted(runs, longestPartitionNanos / 1e9);
  }
}

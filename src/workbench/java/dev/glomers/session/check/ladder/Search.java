package dev.glomers.session.check.ladder;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.session.check.ladder.Trial.Outcome;
import java.time.Duration;

/**
 * Keeps count of the runs on which the verdict of one part rests, and decides when the search of
 * its {@link Conditions} has done enough.
 *
 * <p>The usual search counts its work in messages, and not in seconds, so that the same nodes get
 * the same verdict on every machine. Only the time that a user adds is real time.
 */
final class Search {
  /**
   * The size of the later rounds.
   *
   * @param work the number of messages that the rounds may deliver
   * @param workPerNode the number of messages that cost as much as starting a node
   */
  record Budget(long work, int workPerNode) {
    /** This is about as much as the official test of part 6 takes. */
    static final Budget OF_BEANS = new Budget(60_000, 20);

    /** A module needs several times as long for a message. */
    static final Budget OF_MODULES = new Budget(30_000, 60);

    /** Each round of real processes lasts half a minute, so the user has to ask for them. */
    static final Budget OF_PROCESSES = new Budget(0, 0);
  }

  private final Budget budget;
  private int runCount;
  private long longestPartitionNanos;
  private long work;
  private long workLimit;
  private long deadlineNanos;

  Search(Budget budget) {
    this.budget = budget;
  }

  /** Counts a run of any test. */
  void count(Outcome outcome) {
    runCount++;
    work +=
        outcome.run().messages() + (long) budget.workPerNode() * outcome.trial().test().nodeCount();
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
   * @param extraTime the time for which the user wants the search to last at least
   */
  void beginLaterRounds(Duration extraTime) {
    workLimit = work + budget.work();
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

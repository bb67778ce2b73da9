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
   * @param networkWork the number of messages for the trials that vary the network
   * @param raceWork the number of messages for the trials that look for a race inside a node
   * @param workPerNode the number of messages that cost as much as starting a node
   */
  record Budget(long networkWork, long raceWork, int workPerNode) {
    /** This is about as much as the official test of part 6 takes. */
    static final Budget OF_BEANS = new Budget(60_000, 0, 20);

    /** A module needs several times as long for a message. */
    static final Budget OF_MODULES = new Budget(22_000, 12_000, 60);

    /** Each round of real processes lasts half a minute, so the user has to ask for them. */
    static final Budget OF_PROCESSES = new Budget(0, 0, 0);
  }

  private final Budget budget;
  private int runCount;
  private long longestPartitionNanos;
  private long networkWorkLeft;
  private long raceWorkLeft;
  private long deadlineNanos;

  Search(Budget budget) {
    this.budget = budget;
  }

  /** Counts a run of any test. */
  void count(Outcome outcome) {
    runCount++;
    long work =
        outcome.run().messages() + (long) budget.workPerNode() * outcome.trial().test().nodeCount();
    if (outcome.trial().looksForRace()) {
      raceWorkLeft -= work;
    } else {
      networkWorkLeft -= work;
    }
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
   * @param usesNetwork whether the nodes send messages to each other or to a store
   * @param extraTime the time for which the user wants the search to last at least
   */
  void beginLaterRounds(boolean usesNetwork, Duration extraTime) {
    networkWorkLeft = usesNetwork ? budget.networkWork() : 0;
    raceWorkLeft = budget.raceWork();
    deadlineNanos = System.nanoTime() + extraTime.toNanos();
  }

  boolean hasBudgetFor(Trial trial) {
    long workLeft = trial.looksForRace() ? raceWorkLeft : networkWorkLeft;
    return workLeft > 0 || System.nanoTime() - deadlineNanos < 0;
  }

  /** Returns a phrase such as {@code 57 runs, with partitions of up to 20 s}. */
  String describe() {
    String runs = "%,d runs".formatted(runCount);
    return longestPartitionNanos == 0
        ? runs
        : "%s, with partitions of up to %.0f s".formatted(runs, longestPartitionNanos / 1e9);
  }
}

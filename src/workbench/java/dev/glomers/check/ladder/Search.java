package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.session.nodes.Budget;
import java.time.Duration;

/**
 * Keeps count of the runs on which the verdict of one part rests, and decides when the search for
 * rare bugs has done enough. The search runs the later rounds of the part's {@link Conditions}, and
 * at the very end further seeds of the official test.
 *
 * <p>One rule decides the number of those seeds: another seed runs if the cost of all runs so far,
 * plus the cost of the last official run, fits the part's budget.
 *
 * <p>The usual search counts its work in messages, and not in seconds, so that the same nodes get
 * the same verdict on every machine. Only the time that a user adds is real time.
 */
final class Search {
  /** Writing and parsing this many bytes takes about as long as delivering a message. */
  private static final int BYTES_PER_MESSAGE = 400;

  private enum Phase {
    FIRST_TESTS,
    LATER_ROUNDS,
    HARDER_TESTS,
    OFFICIAL_SEEDS
  }

  private final Ladder ladder;
  private final Budget budget;

  /** The time for which the user wants the later rounds to last at least. */
  private final Duration extraTime;

  private Phase phase = Phase.FIRST_TESTS;
  private int runCount;
  private int officialRunCount;
  private long longestPartitionNanos;
  private long costOfLastOfficialRun;
  private long totalCost;
  private long networkWorkLeft;
  private long raceWorkLeft;
  private int furtherSeedCount;
  private boolean usesNetwork;
  private long deadlineNanos;

  Search(Ladder ladder, Budget budget, Duration extraTime) {
    this.ladder = ladder;
    this.budget = budget;
    this.extraTime = extraTime;
    networkWorkLeft = budget.networkWork();
    raceWorkLeft = budget.raceWork();
  }

  /** Counts a run of any test. */
  void count(Outcome outcome) {
    runCount++;
    long work = workOf(outcome);
    totalCost += costOf(outcome);
    usesNetwork |= outcome.run().serverMessages() > 0;
    if (ladder.isOfficial(outcome.trial())) {
      officialRunCount++;
      costOfLastOfficialRun = costOf(outcome);
    }
    if (phase == Phase.OFFICIAL_SEEDS) {
      furtherSeedCount++;
    } else if (phase == Phase.LATER_ROUNDS && outcome.trial().looksForRace()) {
      raceWorkLeft -= work;
    } else if (phase == Phase.LATER_ROUNDS) {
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

  private long workOf(Outcome outcome) {
    return outcome.run().messages()
        + (long) budget.workPerNode() * outcome.trial().test().nodeCount();
  }

  /** Messages can grow large in an official run, so its cost includes their size. */
  private long costOf(Outcome outcome) {
    return workOf(outcome) + outcome.transcript().sizeInBytes() / BYTES_PER_MESSAGE;
  }

  void beginOfficialSeeds() {
    phase = Phase.OFFICIAL_SEEDS;
  }

  boolean hasBudgetForOfficialRun() {
    return totalCost + costOfLastOfficialRun <= budget.totalCost();
  }

  /**
   * Nodes that talk to no peer or store have met all that the network can do in the first round.
   */
  void beginLaterRounds() {
    phase = Phase.LATER_ROUNDS;
    if (!usesNetwork) {
      networkWorkLeft = 0;
    }
    deadlineNanos = System.nanoTime() + extraTime.toNanos();
  }

  /** Returns whether the later rounds should run a trial. */
  boolean hasBudgetFor(Trial trial) {
    long workLeft = trial.looksForRace() ? raceWorkLeft : networkWorkLeft;
    return workLeft > 0 || System.nanoTime() - deadlineNanos < 0;
  }

  void endLaterRounds() {
    phase = Phase.HARDER_TESTS;
  }

  /**
   * Returns a phrase such as {@code 57 runs, 31 of them official, with partitions of up to 20 s}.
   */
  String describe() {
    String runs = "%,d runs".formatted(runCount);
    if (furtherSeedCount > 0) {
      runs += ", %d of them official".formatted(officialRunCount);
    }
    return longestPartitionNanos == 0
        ? runs
        : "%s, with partitions of up to %.0f s".formatted(runs, longestPartitionNanos / 1e9);
  }
}

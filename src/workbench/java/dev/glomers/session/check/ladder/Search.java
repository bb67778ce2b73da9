package dev.glomers.session.check.ladder;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.session.check.ladder.Trial.Outcome;
import java.time.Duration;
import java.util.List;

/**
 * Keeps count of the runs on which the verdict of one part rests, and decides when the search for
 * rare bugs has done enough. The search has two phases: further seeds of the official test, and
 * then the later rounds of the part's {@link Conditions}.
 *
 * <p>The usual search counts its work in messages, and not in seconds, so that the same nodes get
 * the same verdict on every machine. Only the time that a user adds is real time.
 */
final class Search {
  /**
   * The size of the search.
   *
   * @param officialWork the number of messages for further seeds of the official test
   * @param networkWork the number of messages for the trials that vary the network. The official
   *     seeds take up to half of it away.
   * @param raceWork the number of messages for the trials that look for a race inside a node
   * @param workPerNode the number of messages that cost as much as starting a node
   * @param maxIds the number of IDs that the nodes can issue within a few seconds
   */
  record Budget(long officialWork, long networkWork, long raceWork, int workPerNode, int maxIds) {
    /** Thirty official runs of the textbook's counter just fit. */
    static final Budget OF_BEANS = new Budget(400_000, 60_000, 0, 20, 200_000);

    /** A module needs many times as long for a message. */
    static final Budget OF_MODULES = new Budget(40_000, 22_000, 12_000, 60, 30_000);

    /**
     * The {@link Ladder} limits the official runs of real processes. Each later round lasts half a
     * minute, so the user has to ask for those.
     */
    static final Budget OF_PROCESSES = new Budget(Integer.MAX_VALUE, 0, 0, 0, 150_000);
  }

  /** This many official seeds catch a bug of one run in ten with a chance of 79 %. */
  private static final int MANY_SEEDS = Ladder.OFFICIAL_SEEDS / 2;

  private enum Phase {
    NOT_BEGUN,
    OFFICIAL_SEEDS,
    LATER_ROUNDS,
    ENDED
  }

  private final Ladder ladder;
  private final Budget budget;
  private final List<Trial> furtherOfficial;

  /** The time for which the user wants the later rounds to last at least. */
  private final Duration extraTime;

  private Phase phase = Phase.NOT_BEGUN;
  private int runCount;
  private int officialRunCount;
  private long longestPartitionNanos;
  private long workOfLastOfficialRun;
  private long officialWorkLeft;
  private long networkWorkLeft;
  private long raceWorkLeft;
  private int furtherSeedCount;
  private boolean usesNetwork;
  private long allWork;
  private double allPlannedOperations;
  private long deadlineNanos;

  Search(Ladder ladder, Budget budget, Duration extraTime) {
    this.ladder = ladder;
    this.budget = budget;
    this.extraTime = extraTime;
    furtherOfficial = ladder.furtherOfficial();
    officialWorkLeft = budget.officialWork();
    networkWorkLeft = budget.networkWork();
    raceWorkLeft = budget.raceWork();
  }

  /** Counts a run of any test. */
  void count(Outcome outcome) {
    runCount++;
    long work =
        outcome.run().messages() + (long) budget.workPerNode() * outcome.trial().test().nodeCount();
    allWork += work;
    allPlannedOperations += outcome.trial().plannedOperations();
    usesNetwork |= outcome.run().serverMessages() > 0;
    if (ladder.isOfficial(outcome.trial())) {
      officialRunCount++;
      workOfLastOfficialRun = work;
    }
    if (phase == Phase.OFFICIAL_SEEDS) {
      furtherSeedCount++;
      officialWorkLeft -= work;
      networkWorkLeft = Math.max(budget.networkWork() / 2, networkWorkLeft - work);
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

  void beginOfficialSeeds() {
    phase = Phase.OFFICIAL_SEEDS;
    officialWorkLeft = affordableOfficialWork();
  }

  /** A few seeds are worth only the time of the trials that they replace. */
  private long affordableOfficialWork() {
    boolean areFew = furtherSeedCount == 0 && MANY_SEEDS * workOfLastOfficialRun > officialWorkLeft;
    return areFew ? Math.min(officialWorkLeft, budget.networkWork() / 2) : officialWorkLeft;
  }

  boolean hasBudgetForOfficialRun() {
    return workOfLastOfficialRun <= officialWorkLeft;
  }

  /**
   * Nodes that talk to no peer or store have met all that the network can do in the first round.
   */
  void beginLaterRounds() {
    phase = Phase.LATER_ROUNDS;
    officialWorkLeft = 0;
    if (!usesNetwork) {
      networkWorkLeft = 0;
    }
    deadlineNanos = System.nanoTime() + extraTime.toNanos();
  }

  /** Returns whether the later rounds should run a trial. */
  boolean hasBudgetFor(Trial trial) {
    long workLeft = trial.looksForRace() ? raceWorkLeft : networkWorkLeft;
    return (workLeft > 0 && !hasGivenWayToOfficialSeeds(trial))
        || System.nanoTime() - deadlineNanos < 0;
  }

  /**
   * Many official seeds with partitions make the drawn partitions redundant. A few do not, so they
   * take the time of the other trials that vary the network.
   */
  private boolean hasGivenWayToOfficialSeeds(Trial trial) {
    if (furtherSeedCount == 0 || trial.looksForRace() || !furtherOfficial.get(0).hasPartitions()) {
      return false;
    }
    return furtherSeedCount >= MANY_SEEDS ? trial.hasPartitions() : !trial.hasPartitions();
  }

  void end() {
    phase = Phase.ENDED;
  }

  /** Estimates the number of messages that the search will still simulate. */
  long workLeft() {
    if (phase == Phase.ENDED) {
      return 0;
    }
    double officialOperations =
        furtherOfficial.stream().skip(furtherSeedCount).mapToDouble(Trial::plannedOperations).sum();
    long ofAllSeeds = Math.round(officialOperations * allWork / Math.max(1, allPlannedOperations));
    return Math.max(0, Math.min(ofAllSeeds, affordableOfficialWork()))
        + (usesNetwork ? Math.max(0, networkWorkLeft) : 0)
        + (ladder.canBePreempted() ? Math.max(0, raceWorkLeft) : 0);
  }

  /** Returns the rest of the time that the user has added. */
  Duration extraTimeLeft() {
    return switch (phase) {
      case NOT_BEGUN, OFFICIAL_SEEDS -> extraTime;
      case LATER_ROUNDS -> Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime()));
      case ENDED -> Duration.ZERO;
    };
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

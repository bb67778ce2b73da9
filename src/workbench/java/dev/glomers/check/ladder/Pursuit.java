package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.part.OfficialTest;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Follows up wrong or missing data that a small test had, but that has not failed the part: the run
 * had too few nodes or too little time to recover, or its repetition passed. One clean repetition
 * proves little about a rare bug, so that test runs many more times, with the official number of
 * nodes and the full recovery.
 *
 * <p>This class is thread-safe.
 */
final class Pursuit {
  /** A bug of one run in four shows in this many runs with a chance of 99 %. */
  private static final int MAX_RUNS = 16;

  /** Real processes can have this number of nodes beside the official test, which lasts longer. */
  private static final int MAX_NODES = 48;

  /** No other trial of a small test has such a high seed. */
  static final long FIRST_SEED = 101;

  private final List<Trial> smallTests;
  private final int officialNodeCount;

  /**
   * The index of the last small test with such data, or -1. A later test has more load and faults.
   */
  private int suspect = -1;

  Pursuit(Ladder ladder) {
    smallTests = ladder.small();
    officialNodeCount = ladder.lastOfficialTest().nodeCount();
  }

  /** Looks at a run of any test, whether or not the run counts for the verdict. */
  synchronized void note(Outcome outcome) {
    if (outcome.withOnly(UnconfirmedRuns::isWrongOrMissingData).isIncorrect()) {
      suspect = Math.max(suspect, smallTests.indexOf(outcome.trial()));
    }
  }

  /** Returns the trials that can confirm the anomaly, or none if no small test had any. */
  synchronized List<Trial> trials() {
    if (suspect < 0) {
      return List.of();
    }
    Trial seen = smallTests.get(suspect);
    OfficialTest test = seen.test().but().nodeCount(officialNodeCount).build();
    int count = Math.min(MAX_RUNS, MAX_NODES / officialNodeCount);
    return LongStream.range(FIRST_SEED, FIRST_SEED + count)
        .mapToObj(seen.withTest(test)::withSeed)
        .toList();
  }
}

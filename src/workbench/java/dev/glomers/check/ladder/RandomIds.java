package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.workload.uniqueids.IdSpace;
import dev.glomers.workload.uniqueids.UniqueIdsChecker;
import java.util.List;
import java.util.Optional;

/**
 * Follows up an official run whose IDs look like random draws from a small set. A run with more IDs
 * either has a duplicate, which fails the part, or shows that the IDs are not random, or leaves the
 * risk as a weakness.
 */
record RandomIds(Outcome official, IdSpace space) {
  /** A run with this mean number of duplicates has at least one with a chance of over 99 %. */
  private static final double NEARLY_CERTAIN_DUPLICATES = 5;

  /** The run with more IDs aims higher, because real processes may not reach its rate. */
  private static final double INTENDED_DUPLICATES = 7;

  /** A run with this mean number of duplicates has at least one with a chance of 50 %. */
  private static final double LIKELY_DUPLICATES = 0.7;

  /** Real processes can keep up about this rate, if each has several clients. */
  private static final double RATE = 10_000;

  private static final String CLIENTS = "4n";

  static Optional<RandomIds> findIn(Outcome official) {
    return IdSpace.estimate(historyOf(official), (long) official.trial().plannedOperations())
        .map(space -> new RandomIds(official, space));
  }

  /**
   * Returns the run with more IDs. If no affordable run is likely to have a duplicate, a brief run
   * can still show that the IDs are not random.
   *
   * @param maxIds the number of IDs that the nodes can issue within a few seconds
   */
  Trial nextTrial(int maxIds) {
    Trial first = official.trial();
    OfficialTest.Builder test =
        first.test().but().nemesis(List.of()).availability(Optional.of("0"));
    if (space.idCountFor(LIKELY_DUPLICATES) > maxIds) {
      return Trial.small(test.timeLimit(1).build(), first.seed() + 1);
    }
    double idCount = Math.min(maxIds, space.idCountFor(INTENDED_DUPLICATES));
    return new Trial(
        TrialKind.MORE_IDS,
        "a test with more IDs",
        test.concurrency(CLIENTS).rate(RATE).timeLimit((int) Math.ceil(idCount / RATE)).build(),
        first.seed() + 1);
  }

  /**
   * Returns whether a run without a duplicate shows that the IDs are no independent draws: it has
   * repeated the official run's IDs, or has had too many IDs to be only lucky.
   */
  boolean isRefutedBy(Outcome next) {
    long idCount = historyOf(next).operations().stream().filter(Operation::isOk).count();
    return space.expectedDuplicatesAmong(idCount) >= NEARLY_CERTAIN_DUPLICATES
        || IdSpace.haveSameIds(historyOf(official), historyOf(next));
  }

  /** Returns the official run with the risk as its anomaly. */
  Outcome toWeakness() {
    // The logs of a valid run are gone, and would show nothing.
    Run run =
        official
            .run()
            .without(anomaly -> true)
            .with(UniqueIdsChecker.SMALL_ID_SPACE.toAnomaly(space));
    return new Outcome(
        official.trial(),
        official.sweep(),
        run,
        official.transcript(),
        official.unanswered(),
        Optional.empty());
  }

  private static History historyOf(Outcome outcome) {
    return outcome.run().history().orElseThrow();
  }
}

package dev.glomers.sweep;

import dev.glomers.support.error.UserError;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Says how many seeds each test of a command runs, and when to stop early.
 *
 * @param seedCount the number of seeds in all shards together, or null if no number is fixed
 * @param budget the real time for all tests together, or null for no limit
 * @param maxFailedRuns the number of failed runs that stops the command, or null for no limit
 * @param untilCovered whether a test stops once it has reached every coverage point
 * @param shard this machine's share of the seeds
 */
public record SweepPlan(
    @Nullable Long seedCount,
    @Nullable Duration budget,
    @Nullable Integer maxFailedRuns,
    boolean untilCovered,
    Shard shard) {
  /** The plan that runs one seed of each test. */
  static final SweepPlan SINGLE_RUN = new SweepPlan(null, null, null, false, Shard.WHOLE);

  /** The bound of a random seed: short enough to type, yet far more seeds than anyone can run. */
  private static final long RANDOM_SEED_BOUND = 1_000_000_000_000L;

  public SweepPlan {
    UserError.throwUnless(seedCount == null || seedCount > 0, "--seeds must be positive");
    UserError.throwUnless(
        budget == null || budget.compareTo(Duration.ZERO) > 0, "--budget must be positive");
    UserError.throwUnless(
        maxFailedRuns == null || maxFailedRuns > 0, "--fail-fast must be positive");
    UserError.throwUnless(
        seedCount == null || seedCount >= shard.count(),
        "--seeds must be at least the number of shards");
  }

  /** Returns whether this plan asks for a sweep over many seeds instead of a single run. */
  public boolean isSweep() {
    return seedCount != null || budget != null || untilCovered;
  }

  /** Returns whether this plan asks for a sweep without a fixed number of seeds. */
  public boolean isUnbounded() {
    return isSweep() && seedCount == null;
  }

  /**
   * Picks a random start for {@link #seedsFrom}. Each shard picks its own start. All starts are
   * multiples of the number of shards, so that the shards still cannot overlap.
   */
  public long pickRandomStart() {
    return ThreadLocalRandom.current().nextLong(RANDOM_SEED_BOUND) * shard.count();
  }

  /**
   * Returns this machine's seeds.
   *
   * @param start the first seed of shard 0. Shard i begins i seeds later.
   */
  public SeedRange seedsFrom(long start) {
    long maxCount = Long.MAX_VALUE - Math.max(start, 0);
    if (isUnbounded()) {
      return SeedRange.of(shard, start, maxCount);
    }
    long count = seedCount == null ? 1 : seedCount;
    UserError.throwUnless(
        count <= maxCount, "--seed plus --seeds must be at most " + Long.MAX_VALUE);
    return SeedRange.of(shard, start, count);
  }
}

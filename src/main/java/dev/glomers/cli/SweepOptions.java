package dev.glomers.cli;

import dev.glomers.support.error.UserError;
import dev.glomers.sweep.SeedRange;
import dev.glomers.sweep.Shard;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose which seeds a simulated test runs, and when to stop early. */
final class SweepOptions {
  private static final String RANDOM = "random";

  /** The bound of a random seed: short enough to type, yet far more seeds than anyone can run. */
  private static final long RANDOM_SEED_BOUND = 1_000_000_000_000L;

  @Option(
      names = "--seed",
      paramLabel = "<n>",
      completionCandidates = SeedCompletions.class,
      description =
          "The seed, or the first seed of a sweep. The value 'random' picks a seed and"
              + " prints it. Default: 1, but a single run skips seeds whose faults have no effect.")
  @Nullable String seed;

  @Option(
      names = "--seeds",
      paramLabel = "<n>",
      description =
          "How many seeds to run, counting all shards. Seeds run in parallel. Default: 1,"
              + " or unlimited with --budget or --until-marked.")
  @Nullable Long seedCount;

  @Option(
      names = "--budget",
      paramLabel = "<time>",
      converter = TimeConverter.class,
      description =
          "Start no new runs after this much real time, such as 90s, 10m or 8h. Several"
              + " tests share the time equally, and each test runs at least once.")
  @Nullable Duration budget;

  @Option(
      names = "--fail-fast",
      paramLabel = "<n>",
      description = "Stop after this many runs were invalid or exceeded a performance limit.")
  @Nullable Integer maxFailedRuns;

  @Option(
      names = "--shard",
      paramLabel = "<i/n>",
      completionCandidates = ShardCompletions.class,
      description =
          "Split a sweep among n machines: machine i (0 to n-1) runs every n-th seed. Only"
              + " the value 'auto' reads i and n from the environment, which may be an AWS Batch"
              + " or Slurm array job, a parallel GitLab job, or an indexed Kubernetes job whose"
              + " manifest sets JOB_COMPLETIONS.")
  @Nullable String shard;

  @Option(
      names = "--swarm",
      description =
          "Let each seed also pick the number of nodes and clients, the rate, the latencies"
              + " and a subset of the faults: those of --nemesis, or else those that the part"
              + " claims to tolerate.")
  boolean swarm;

  @Option(
      names = "--until-marked",
      description =
          "Run seeds until every coverage point has been reached. A coverage point is a"
              + " rare state that the nodes' code declares worth testing.")
  boolean untilCovered;

  /** Returns whether the options ask for a sweep over many seeds instead of a single run. */
  boolean isSweep() {
    return seedCount != null || budget != null || untilCovered;
  }

  /** Returns whether the options ask for a sweep without a fixed number of seeds. */
  boolean isUnbounded() {
    return isSweep() && seedCount == null;
  }

  Shard parseShard() {
    return shard == null ? Shard.WHOLE : Shard.parse(shard, System.getenv());
  }

  /**
   * Validates the options and chooses this machine's seeds. With {@code --seed random}, each call
   * picks and prints a new first seed.
   */
  SeedRange chooseSeeds() {
    Shard thisShard = parseShard();
    if (Shard.AUTO.equals(shard) && thisShard.count() == 1) {
      System.err.println(
          "glomers: --shard auto found only one shard, which runs all seeds;"
              + " to rerun one of several shards, pass --shard i/n");
    }
    validate(thisShard);
    long start = chooseStart(thisShard);
    long maxCount = Long.MAX_VALUE - Math.max(start, 0);
    if (isUnbounded()) {
      return SeedRange.of(thisShard, start, maxCount);
    }
    long count = seedCount == null ? 1 : seedCount;
    UserError.throwUnless(
        count <= maxCount, "--seed plus --seeds must be at most " + Long.MAX_VALUE);
    return SeedRange.of(thisShard, start, count);
  }

  private void validate(Shard thisShard) {
    UserError.throwUnless(seedCount == null || seedCount > 0, "--seeds must be positive");
    UserError.throwUnless(
        budget == null || budget.compareTo(Duration.ZERO) > 0, "--budget must be positive");
    UserError.throwUnless(
        maxFailedRuns == null || maxFailedRuns > 0, "--fail-fast must be positive");
    UserError.throwUnless(shard == null || isSweep(), "--shard requires --seeds or --budget");
    UserError.throwUnless(
        seedCount == null || seedCount >= thisShard.count(),
        "--seeds must be at least the number of shards");
  }

  /** Returns the first seed of shard 0. Shard i begins i seeds later. */
  private long chooseStart(Shard thisShard) {
    if (RANDOM.equals(seed)) {
      // Each shard picks its own start. All starts are multiples of the number of shards, so that
      // the shards still cannot overlap.
      long start = ThreadLocalRandom.current().nextLong(RANDOM_SEED_BOUND) * thisShard.count();
      System.err.println("glomers: the first seed is " + (start + thisShard.index()));
      return start;
    }
    try {
      return seed == null ? 1 : Long.parseLong(seed);
    } catch (NumberFormatException e) {
      throw new UserError("--seed: expected a 64-bit integer or random, but got: " + seed);
    }
  }

  /** The values that shell completion offers for {@code --seed}. */
  static final class SeedCompletions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of(RANDOM).iterator();
    }
  }

  /** The values that shell completion offers for {@code --shard}. */
  static final class ShardCompletions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of(Shard.AUTO).iterator();
    }
  }
}

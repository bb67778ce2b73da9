package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.TestSpec.Mode;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import dev.glomers.sweep.Shard;
import dev.glomers.sweep.SweepPlan;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose which seeds a simulated test runs, and when to stop early. */
@InGroup(OptionGroup.SWEEP)
final class SweepOptions {
  private static final String RANDOM = "random";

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
          "How many seeds to run, counting all shards. Default: 1, or unlimited with"
              + " --budget or --until-marked.")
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
      arity = "0..1",
      fallbackValue = "1",
      description =
          "Stop after this many runs were invalid or exceeded a performance limit. Without a"
              + " number, stop at the first such run.")
  @Nullable Integer maxFailedRuns;

  @Option(
      names = "--shard",
      paramLabel = "<i/n>",
      completionCandidates = ShardCompletions.class,
      description =
          "Split a sweep among n machines: machine i (0 to n-1) runs every n-th seed. The"
              + " value 'auto' reads i and n from the environment of a batch job.")
  @Nullable String shard;

  @Option(
      names = "--swarm",
      description =
          "Let each seed also pick the number of nodes and clients, the rate, the"
              + " latencies and a subset of the faults. Our Raft solutions also get a --burst and a"
              + " --padding in some seeds.")
  boolean swarm;

  @Option(
      names = "--until-marked",
      description =
          "Run seeds until they have reached every coverage point, a rare state that the"
              + " nodes' code declares.")
  boolean untilCovered;

  @Option(
      names = "--reconcile",
      description = "Run each seed twice more, and fail if the runs differ.")
  boolean checkDeterminism;

  /** Validates the options, and returns the plan that they describe. */
  SweepPlan toPlan() {
    Shard thisShard = shard == null ? Shard.WHOLE : Shard.parse(shard, System.getenv());
    if (Shard.AUTO.equals(shard) && thisShard.count() == 1) {
      Notice.print(
          "--shard auto found only one shard, which runs all seeds;"
              + " to rerun one of several shards, pass --shard i/n");
    }
    SweepPlan plan = new SweepPlan(seedCount, budget, maxFailedRuns, untilCovered, thisShard);
    UserError.throwUnless(shard == null || plan.isSweep(), "--shard requires --seeds or --budget");
    return plan;
  }

  /** Adds the seed and the modes to a test. A random seed is picked and printed here. */
  void addTo(TestSpec.Builder test, SweepPlan plan) {
    test.modeIf(swarm, Mode.SWARM).modeIf(checkDeterminism, Mode.CHECK_DETERMINISM);
    if (RANDOM.equals(seed)) {
      long start = plan.pickRandomStart();
      Notice.print("the first seed is " + (start + plan.shard().index()));
      test.seed(start);
    } else if (seed != null) {
      try {
        test.seed(Long.parseLong(seed));
      } catch (NumberFormatException e) {
        throw new UserError("--seed: expected a 64-bit integer or random, but got: " + seed);
      }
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

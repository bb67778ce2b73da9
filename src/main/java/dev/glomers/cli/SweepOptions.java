package dev.glomers.cli;

import dev.glomers.cli.sweep.Seeds;
import dev.glomers.cli.sweep.Shard;
import dev.glomers.cli.sweep.UserError;
import io.quarkus.runtime.configuration.DurationConverter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The seeds of a test, and when to stop before the last one. */
final class SweepOptions {
  private static final String RANDOM = "random";

  @Option(
      names = "--seed",
      paramLabel = "<n>",
      completionCandidates = SeedWords.class,
      description =
          "The seed, or the first of many; random draws one and prints it (default: 1, or the first"
              + " whose faults have an effect).")
  @Nullable String seed;

  @Option(
      names = "--seeds",
      paramLabel = "<n>",
      description =
          "How many seeds to run, on all cores and in all shards together (default: 1; without end"
              + " if --budget or --until-marked is given).")
  @Nullable Long seeds;

  @Option(
      names = "--budget",
      paramLabel = "<time>",
      converter = Time.class,
      description =
          "Start no run after this time, such as 90s, 10m or 8h. Several tests get equal shares of"
              + " it, and at least one run each.")
  @Nullable Duration budget;

  @Option(
      names = "--fail-fast",
      paramLabel = "<n>",
      description = "Stop after this many runs that are invalid or over a limit.")
  @Nullable Integer failFast;

  @Option(
      names = "--shard",
      paramLabel = "<i/n>",
      completionCandidates = ShardWords.class,
      description =
          "Run only the seeds of machine i of n, from 0/n to n-1/n: every n-th, so that no two run"
              + " the same one, however far they get. auto takes i and n from JOB_COMPLETION_INDEX"
              + " and JOB_COMPLETIONS (Kubernetes sets the first, its manifest the second), from an"
              + " array job of AWS Batch or Slurm, or from GitLab's parallel jobs. Without this"
              + " option a command typed on such a machine runs all seeds.")
  @Nullable String shard;

  @Option(
      names = "--swarm",
      description =
          "Draw the whole setting from each seed: nodes, clients, rate, latencies, and some of the"
              + " faults in --nemesis, or else some of those that the part withstands.")
  boolean swarm;

  @Option(
      names = "--until-marked",
      description = "Continue until every situation that the nodes name was reached.")
  boolean untilMarked;

  private final long begunNanos = System.nanoTime();
  private @Nullable Long budgetOfTestNanos;
  private int failures;

  /** Why no test may continue, in words; null if tests may. */
  @Nullable String over;

  boolean isSweep() {
    return seeds != null || budget != null || untilMarked;
  }

  /** Begins one of the tests that are left; it may take an equal share of the time. */
  void begin(int left) {
    if (budget != null) {
      long spentNanos = System.nanoTime() - begunNanos;
      budgetOfTestNanos = spentNanos + (budget.toNanos() - spentNanos) / left;
    }
  }

  void failed() {
    if (failFast != null && ++failures == failFast) {
      over = "enough runs have failed";
    }
  }

  /** Why the current test may not continue, in words; null if it may. */
  @Nullable String overForTest() {
    boolean late = budgetOfTestNanos != null && System.nanoTime() - begunNanos >= budgetOfTestNanos;
    return over == null && late ? "its time is over" : over;
  }

  Shard share() {
    return shard == null ? Shard.WHOLE : Shard.of(shard, System.getenv());
  }

  /** Checks the options, and chooses the seeds. */
  Seeds seeds() {
    Shard share = share();
    if ("auto".equals(shard) && share.count() == 1) {
      System.err.println(
          "glomers: the only shard runs all seeds; to repeat one of many, say --shard i/n");
    }
    UserError.unless(seeds == null || seeds > 0, "--seeds must be more than 0");
    UserError.unless(
        budget == null || budget.compareTo(Duration.ZERO) > 0, "--budget must be more than 0");
    UserError.unless(failFast == null || failFast > 0, "--fail-fast must be more than 0");
    UserError.unless(shard == null || isSweep(), "--shard needs --seeds or --budget");
    UserError.unless(
        seeds == null || seeds >= share.count(), "--seeds must be at least one for each shard");
    long start = start(share);
    long room = Long.MAX_VALUE - Math.max(start, 0);
    long most = seeds != null ? seeds : isSweep() ? room : 1;
    UserError.unless(
        most <= room,
        "--seed must leave room for --seeds: the sum may be at most " + Long.MAX_VALUE);
    return Seeds.of(share, start, most);
  }

  private long start(Shard share) {
    if (RANDOM.equals(seed)) {
      // Short enough to type, and far more than anyone runs. Each shard draws its own, but all are
      // multiples of the number of shards, so that no two run the same seed.
      long drawn = ThreadLocalRandom.current().nextLong(1_000_000_000_000L) * share.count();
      System.err.println("glomers: the first seed is " + (drawn + share.index()));
      return drawn;
    }
    try {
      return seed == null ? 1 : Long.parseLong(seed);
    } catch (NumberFormatException e) {
      throw new UserError("--seed: neither a 64-bit integer nor random: " + seed);
    }
  }

  /** Times as in the configuration. */
  static final class Time implements ITypeConverter<Duration> {
    /** Deadlines are computed in nanoseconds, which overflow after 292 years. */
    private static final Duration MAX = Duration.ofDays(36_500);

    @Override
    public Duration convert(String text) {
      Duration time = parse(text);
      if (time.abs().compareTo(MAX) > 0) {
        throw new TypeConversionException(text + " is beyond the limit of " + MAX.toDays() + "d");
      }
      return time;
    }

    private static Duration parse(String text) {
      try {
        return DurationConverter.parseDuration(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException("not a time such as 90s or 10m: " + text);
      }
    }
  }

  static final class SeedWords extends ArrayList<String> {
    SeedWords() {
      super(List.of(RANDOM));
    }
  }

  static final class ShardWords extends ArrayList<String> {
    ShardWords() {
      super(List.of("auto"));
    }
  }
}

package dev.glomers.check.ladder;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.FirstPartition;
import dev.glomers.simulation.network.RandomDraws;
import dev.glomers.simulation.network.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Draws the conditions under which Maelstrom can run a part's command. Every seed gives one trial,
 * which has the official nodes and clients, and no more load than the official test. A rule that
 * breaks in such a trial can therefore break under Maelstrom too.
 *
 * <p>Consecutive seeds take the {@link #KINDS} in turn. In the first round, each kind has its most
 * revealing settings. The later rounds vary the size, the stalls and the pace of the faults. Most
 * of their runs are small, because a bug that shows only at the end of a run needs many runs.
 */
final class Conditions {
  private static final List<TrialKind> KINDS =
      List.of(
          TrialKind.LONG_PARTITION,
          TrialKind.OVERLAP,
          TrialKind.RACING_HANDLERS,
          TrialKind.BUSY_MACHINE,
          TrialKind.CHANGING_PARTITIONS);

  /** The longest times for which a busy machine leaves a process waiting for a processor. */
  private static final List<Integer> BUSY_STALL_MILLIS = List.of(100, 30);

  /** These stalls keep messages in flight when a partition begins or ends. */
  private static final List<Integer> SHORT_STALL_MILLIS = List.of(10, 3);

  /** Interleaving holds back each request, so that a client makes no more operations a second. */
  private static final double INTERLEAVED_RATE_PER_CLIENT = 50;

  /**
   * One way to make handlers race.
   *
   * @param hasHotKey whether all requests use the same key. They then come at half the rate, so
   *     that later writes do not cover up the damage before a client has read it.
   */
  private record Race(Fault fault, boolean hasHotKey) {}

  /** The rounds take these in turn. Interleaving finds most races sooner, so it has more turns. */
  private static final List<Race> RACES =
      List.of(
          new Race(Fault.INTERLEAVING, /* hasHotKey= */ false),
          new Race(Fault.PREEMPTION, /* hasHotKey= */ false),
          new Race(Fault.INTERLEAVING, /* hasHotKey= */ true),
          new Race(Fault.INTERLEAVING, /* hasHotKey= */ true));

  private static final int MAX_RACING_SECONDS = 5;

  /** The work of an operation grows with the cluster, so a larger cluster gets fewer operations. */
  private static final double OPERATIONS_TIMES_NODES = 2000;

  private static final double MIN_OPERATIONS = 10;

  /** The operations of the first long partition. Each of them may be retried for all that time. */
  private static final double LONG_PARTITION_OPERATIONS = 60;

  /** After this many rounds, a run may be as large as the official test. */
  private static final int SMALL_ROUNDS = 100;

  private static final double MIN_INTERVAL_SECONDS = 0.05;

  /** With this mean interval, the first fault practically never ends before the time limit. */
  static final double ENDLESS_INTERVAL_SECONDS = 86_400;

  private final OfficialTest official;
  private final List<TrialKind> kinds = new ArrayList<>(KINDS);

  /**
   * Creates the generator for an official test.
   *
   * @param isSimulated false for real processes, which stall by themselves
   */
  Conditions(OfficialTest official, boolean isSimulated, boolean canBePreempted) {
    this.official = official;
    if (!official.nemesis().contains(Fault.PARTITION.id())) {
      kinds.removeAll(List.of(TrialKind.LONG_PARTITION, TrialKind.CHANGING_PARTITIONS));
    }
    if (!isSimulated) {
      kinds.remove(TrialKind.BUSY_MACHINE);
    }
    if (!canBePreempted) {
      kinds.remove(TrialKind.RACING_HANDLERS);
    }
  }

  /** Returns the trials of the first seeds, which have each kind of condition once. */
  List<Trial> firstRound() {
    return round(0);
  }

  /** Returns the trials of a round. The rounds are counted from 0, and have no end. */
  List<Trial> round(long number) {
    List<Trial> trials = new ArrayList<>();
    for (TrialKind kind : kinds) {
      long seed = number * kinds.size() + trials.size() + 1;
      // Other shapes leave a path around the partition, or on few nodes block no link at all.
      while (number == 0
          && kind == TrialKind.LONG_PARTITION
          && new FirstPartition(official, seed).isolatedNodes().isEmpty()) {
        seed++;
      }
      trials.add(draw(kind, number, seed));
    }
    return trials;
  }

  /** Returns the first round's long partition, if the official test has partitions. */
  List<Trial> longPartition() {
    return kinds.contains(TrialKind.LONG_PARTITION) ? firstRound().subList(0, 1) : List.of();
  }

  private Trial draw(TrialKind kind, long round, long seed) {
    RandomGenerator random = new RandomStreams(seed).of("conditions");
    double operations = drawOperations(kind, round, random);
    OfficialTest.Builder test = official.but();
    int secondsAtFullRate =
        (int) Math.min(official.timeLimit(), Math.ceil(operations / official.rate()));
    String description =
        switch (kind) {
          case LONG_PARTITION -> {
            // Maelstrom ends a partition after at most twice the mean interval.
            int seconds =
                (int) Math.min(official.timeLimit(), Math.ceil(2 * official.nemesisInterval()));
            spread(test, operations, seconds)
                .with(TestOption.STALLS, inTurn(SHORT_STALL_MILLIS, round))
                .nemesisInterval(ENDLESS_INTERVAL_SECONDS);
            yield "a test with one partition of %d s".formatted(seconds);
          }
          case OVERLAP -> {
            spread(test, operations, secondsAtFullRate)
                .with(TestOption.JITTER, OfficialRun.PIPE_JITTER_MILLIS)
                .nemesis(List.of());
            yield "a test whose messages take up to %d ms longer"
                .formatted(OfficialRun.PIPE_JITTER_MILLIS);
          }
          case RACING_HANDLERS -> {
            provoke(inTurn(RACES, round), test, operations);
            yield "a test in which a node's handlers run at the same time";
          }
          case BUSY_MACHINE -> {
            int stallMillis = inTurn(BUSY_STALL_MILLIS, round);
            spread(test, operations, secondsAtFullRate)
                .with(TestOption.STALLS, stallMillis)
                .with(TestOption.STARTUP, OfficialRun.SLOW_STARTUP_MILLIS)
                .nemesis(List.of());
            yield "a test on a simulated busy machine (with a slow start, and stalls of up to %d ms)"
                .formatted(stallMillis);
          }
          case CHANGING_PARTITIONS -> {
            double interval =
                RandomDraws.logUniform(MIN_INTERVAL_SECONDS, official.nemesisInterval(), random);
            // The run has room for a few partitions.
            int seconds =
                (int)
                    Math.min(
                        official.timeLimit(), Math.max(secondsAtFullRate, Math.ceil(6 * interval)));
            spread(test, operations, seconds)
                .with(TestOption.STALLS, inTurn(SHORT_STALL_MILLIS, round))
                .nemesisInterval(Math.ceil(100 * interval) / 100);
            yield "a test with partitions that come and go";
          }
          default -> throw new IllegalArgumentException(kind + " is not a drawn condition");
        };
    return new Trial(kind, description, test.build(), seed);
  }

  private void provoke(Race race, OfficialTest.Builder test, double operations) {
    double maxRate = INTERLEAVED_RATE_PER_CLIENT * official.clients();
    double seconds = Math.ceil(operations / Math.min(official.rate(), maxRate));
    test.timeLimit((int) Math.min(seconds, Math.min(MAX_RACING_SECONDS, official.timeLimit())))
        .nemesis(List.of(race.fault().id()))
        .nemesisInterval(ENDLESS_INTERVAL_SECONDS);
    if (race.hasHotKey()) {
      test.keyCount(1).rate(Math.min(official.rate(), maxRate / 2));
    }
  }

  private double drawOperations(TrialKind kind, long round, RandomGenerator random) {
    double ofSmallRun = OPERATIONS_TIMES_NODES / Math.max(2, official.nodeCount());
    // A race needs many requests, and gains nothing from many short runs.
    if (round == 0 || kind == TrialKind.RACING_HANDLERS) {
      return kind == TrialKind.LONG_PARTITION ? LONG_PARTITION_OPERATIONS : ofSmallRun;
    }
    // Jitter never pauses, so it would add up in the final reads of a large run.
    boolean isSmall = round < SMALL_ROUNDS || kind == TrialKind.OVERLAP;
    double max = isSmall ? ofSmallRun : official.rate() * official.timeLimit();
    return RandomDraws.logUniform(MIN_OPERATIONS, max, random);
  }

  private static <T> T inTurn(List<T> choices, long round) {
    return choices.get((int) (round % choices.size()));
  }

  /** Spreads about a number of operations over a time, at no more than the official rate. */
  private OfficialTest.Builder spread(OfficialTest.Builder test, double operations, int seconds) {
    int timeLimit = Math.max(1, seconds);
    return test.timeLimit(timeLimit)
        .rate(Math.min(official.rate(), Math.ceil(operations / timeLimit)));
  }
}

package dev.glomers.check.ladder;

import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.PartConfig;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Fault;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The tests of one part, from the smallest to the official ones.
 *
 * <p>The official tests are those that the part's statement asks for. A small test is a reduced
 * official test: it is shorter, and has no more nodes, clients, load or faults. Its failure is
 * therefore one that the official test could have too, and so is the failure of a trial from the
 * part's {@link Conditions}. The {@link HarderTests} follow once all of these have passed.
 */
public final class Ladder {
  private static final int TINY_NODE_COUNT = 2;
  private static final int LARGE_NODE_COUNT = 15;
  private static final double TINY_RATE = 10;
  static final double SMALL_RATE = 100;

  /** A random fault often misses, and a store is not always stale, so each gets several seeds. */
  static final int SEEDS = 3;

  /** A trial that lasts no longer than this can be repeated without making the user wait. */
  static final int SHORT_TRIAL_SECONDS = 3;

  /** A bug of one run in ten shows in this many runs with a chance of 1 - 0.9^30, or 96 %. */
  private static final int OFFICIAL_SEEDS = 30;

  /** Only a simulated cluster of several nodes repeats an official test with more operations. */
  private static final int MAX_OPERATIONS_TO_REPEAT = 2000;

  /** The further official runs of real processes may together have this number of nodes. */
  private static final int NODES_OF_FURTHER_RUNS = 10;

  private final Part part;
  private final boolean isSimulated;
  private final boolean canBePreempted;

  private final List<Trial> official = new ArrayList<>();
  private final List<String> requiredFaults;
  private final List<String> advisedFaults;

  /** One second of the last official test, which is the hardest, without faults. */
  private final OfficialTest brief;

  /** Creates the ladder for simulated nodes that cannot be preempted. */
  public Ladder(Part part) {
    this(part, /* isSimulated= */ true, /* canBePreempted= */ false);
  }

  Ladder(Part part, boolean isSimulated, boolean canBePreempted) {
    this.part = part;
    this.isSimulated = isSimulated;
    this.canBePreempted = canBePreempted;
    for (OfficialTest test : part.tests()) {
      addOfficial(TrialKind.OFFICIAL, "the official test", test);
    }
    PartConfig.Check settings = part.config(PartConfig.class).check();
    requiredFaults = settings.requiredFaults().orElse(List.of());
    OfficialTest hardest = part.tests().get(part.tests().size() - 1);
    if (!requiredFaults.isEmpty()) {
      hardest = hardest.but().nemesis(requiredFaults).build();
      addOfficial(
          TrialKind.OFFICIAL_WITH_REQUIRED_FAULTS,
          "the official test with " + describeFaults(requiredFaults),
          hardest);
    }
    advisedFaults = settings.advisedFaults().orElse(List.of());
    brief =
        hardest
            .but()
            .timeLimit(1)
            .rate(Math.min(hardest.rate(), SMALL_RATE))
            .nemesis(List.of())
            .build();
  }

  private void addOfficial(TrialKind kind, String description, OfficialTest test) {
    // Real processes start at different moments by themselves.
    OfficialTest started = isSimulated ? OfficialRun.withUsualStartup(test) : test;
    // A limit describes a typical run, and not the worst one.
    boolean hasLimits = part.tests().contains(test) && !part.limit().values().isEmpty();
    official.add(
        new Trial(kind, description, started, hasLimits ? 1 : OfficialRun.worstSeedOf(test)));
  }

  /** Returns the index in {@link Part#tests} of a trial's test, or -1 if it is none of those. */
  int indexInPart(OfficialTest test) {
    return official.stream().limit(part.tests().size()).map(Trial::test).toList().indexOf(test);
  }

  /** Returns whether a trial is a whole official test, and not only the beginning of one. */
  boolean isOfficial(Trial trial) {
    return official.stream()
        .anyMatch(
            each ->
                each.kind() == trial.kind() && each.test().timeLimit() == trial.test().timeLimit());
  }

  OfficialTest lastOfficialTest() {
    return official.get(official.size() - 1).test();
  }

  static String describeFaults(List<String> faults) {
    return faults.equals(List.of(Fault.PARTITION.id())) ? "partitions" : "faults";
  }

  /** Returns a text that changes whenever a setting changes the tests or their limits. */
  public String describeSettings() {
    return List.of(
            official.stream().map(trial -> trial.test().options()).toList(),
            advisedFaults,
            part.config(PartConfig.class).check().store(),
            part.config(PartConfig.class).check().advisedLatency(),
            new TreeMap<>(part.limit().values()))
        .toString();
  }

  /** Returns the tests that come before the official tests. The first has at most two nodes. */
  List<Trial> small() {
    OfficialTest last = lastOfficialTest();
    Set<Trial> trials = new LinkedHashSet<>();
    trials.add(smallest());
    trials.add(tiny());
    trials.add(brief());
    if (!last.nemesis().isEmpty()) {
      // The first fault starts at once, and ends at the time limit.
      trials.addAll(
          Trial.withSeeds(
              TrialKind.SMALL_WITH_FAULTS,
              "a small test with " + describeFaults(last.nemesis()),
              brief.but().nemesis(last.nemesis()).build(),
              seedsBesideSearch(isLargeCluster() ? 1 : SEEDS)));
    }
    if (isSimulated) {
      trials.addAll(conditions().firstRound());
    } else {
      OfficialTest slowStart =
          brief
              .but()
              .rate(last.rate())
              .with(TestOption.STARTUP, OfficialRun.SLOW_STARTUP_MILLIS)
              .build();
      trials.add(new Trial(TrialKind.SLOW_START, "a small test with a slow start", slowStart, 3));
    }
    return List.copyOf(trials);
  }

  /**
   * Returns the long partition of real processes, for which they need as long as for the official
   * test. The simulator's small tests include it.
   */
  List<Trial> longPartition() {
    return isSimulated ? List.of() : conditions().longPartition();
  }

  Conditions conditions() {
    return conditionsOf(lastOfficialTest());
  }

  Conditions conditionsOf(OfficialTest test) {
    return new Conditions(test, isSimulated, canBePreempted);
  }

  /**
   * Returns the number of seeds for a test of partitions or of clients. The simulator's search
   * repeats those in many trials, so it needs only one seed.
   */
  int seedsBesideSearch(int seedsOfProcesses) {
    return isSimulated ? 1 : seedsOfProcesses;
  }

  /** Returns whether a trial lasts so long that repeating it would make the user wait. */
  boolean isLong(Trial trial) {
    return official.contains(trial) || trial.test().timeLimit() > SHORT_TRIAL_SECONDS;
  }

  /** Returns the smallest test that has the official number of nodes. */
  Trial tiny() {
    return Trial.small(brief.but().rate(Math.min(brief.rate(), TINY_RATE)).build(), 1);
  }

  /** Returns the {@link #tiny} test with at most two nodes. */
  Trial smallest() {
    int nodeCount = Math.min(brief.nodeCount(), TINY_NODE_COUNT);
    return tiny().withTest(tiny().test().but().nodeCount(nodeCount).build());
  }

  /** Returns the small test whose figures predict those of the official test. */
  Trial brief() {
    return Trial.small(brief, 2);
  }

  /** Returns whether a trial has fewer nodes than the official test. */
  boolean hasFewerNodes(Trial trial) {
    return trial.test().nodeCount() < brief.nodeCount();
  }

  List<Trial> official() {
    return List.copyOf(official);
  }

  /**
   * Returns further runs of the last official test, whose seeds nobody has chosen. The {@link
   * Search} decides how many of them a simulation can afford. Real processes get only the runs that
   * fit beside the first, and only if partitions make those runs differ.
   */
  List<Trial> furtherOfficial() {
    Trial first = official.get(official.size() - 1);
    OfficialTest test = first.test();
    boolean isLarge = first.plannedOperations() > MAX_OPERATIONS_TO_REPEAT;
    if (isSimulated) {
      return isLarge && test.nodeCount() == 1
          ? List.of()
          : Trial.withSeeds(
              first.kind(), first.description(), OfficialRun.withPipeDelays(test), OFFICIAL_SEEDS);
    }
    if (isLarge || test.nemesis().isEmpty()) {
      return List.of();
    }
    return Trial.withSeeds(first.kind(), first.description(), test, OFFICIAL_SEEDS).stream()
        .filter(trial -> !trial.equals(first))
        .limit(NODES_OF_FURTHER_RUNS / test.nodeCount())
        .toList();
  }

  /** Returns whether a trial is so large that its simulation should end at the first violation. */
  boolean shouldEndEarly(Trial trial) {
    return official.contains(trial)
        || trial.plannedOperations() > official.get(0).plannedOperations();
  }

  /** Returns whether a trial is judged by its latency, which other runs beside it would distort. */
  boolean limitsLatency(Trial trial) {
    return indexInPart(trial.test()) >= 0
        && Stream.of(Figure.LATENCY_MEDIAN, Figure.LATENCY_MAX, Figure.WORST_LAG)
            .anyMatch(figure -> part.limit().find(figure).isPresent());
  }

  /**
   * Returns whether a trial has a fault that the statement requires, but omits from its command.
   */
  boolean hasFaultsBeyondCommands(Trial trial) {
    return trial.test().nemesis().stream().anyMatch(requiredFaults::contains);
  }

  /** One run of a large cluster exposes as many links to a fault as several runs of a small one. */
  boolean isLargeCluster() {
    return brief.nodeCount() >= LARGE_NODE_COUNT;
  }

  /** Returns the faults that the course advises the nodes to tolerate, beyond the statement. */
  List<String> advisedFaults() {
    return advisedFaults;
  }

  boolean isSimulated() {
    return isSimulated;
  }

  boolean canBePreempted() {
    return canBePreempted;
  }
}

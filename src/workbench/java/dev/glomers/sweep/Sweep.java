package dev.glomers.sweep;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.check.Timeouts;
import dev.glomers.simulation.fault.FaultEffects;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The accumulated results of a sweep: the runs of one test with one or many seeds.
 *
 * <p>A run is <em>valid</em> if it has no anomaly. It <em>passes</em> if it also stays within the
 * official performance limits. A sweep keeps the worst value of each measurement and only a few
 * whole runs, so its memory does not grow with the number of seeds.
 */
public final class Sweep {

  private TestCase testCase;

  private boolean official;

  /** The part's performance limits, or no limits if the user changed the official test. */
  private Figures limits;

  private long runCount;

  private long inconclusiveCount;

  /** The reason why a run has ended without a verdict, if one has. */
  private Optional<String> excuse = Optional.empty();

  /** The number of runs that did not pass, because they were invalid or exceeded a limit. */
  private long failedCount;

  /** Whether a run did not pass, and had no {@linkplain Run#doubt doubt}. */
  private boolean hasCertainFailure;

  /** The run with the lowest seed that did not pass; null while every run has passed. */
  private @Nullable Run firstFailedRun;

  /** The run with the lowest seed; null until a run is added. */
  private @Nullable Run firstRun;

  /** The run with the lowest seed among those in which requests timed out; null if none did. */
  private @Nullable Run firstRunWithTimeouts;

  private final InvalidSeeds invalidSeeds = new InvalidSeeds();

  /** Whether Maelstrom's checkers would find any anomaly of the runs so far. */
  private boolean maelstromFindsAnomaly;

  private Figures worstFigures = Figures.NONE;
  private final FaultEffects faultEffects = new FaultEffects();
  private final Set<SkippedCheck> skippedChecks =
      new TreeSet<>(Comparator.comparing(SkippedCheck::description));

  /** Maps each coverage point that the nodes declare to whether any run has reached it. */
  private final Map<String, Boolean> coveragePoints = new TreeMap<>();

  private PeerTraffic peerTraffic = PeerTraffic.UNKNOWN;

  /** Creates a sweep without any runs. */
  public Sweep(TestCase testCase) {
    this(testCase, testCase.spec().isOfficial());
  }

  /**
   * Creates an empty sweep for stored results.
   *
   * @param official whether the results say that the part's limits applied to their runs
   */
  public Sweep(TestCase testCase, boolean official) {
    this.testCase = testCase;
    this.official = official;
    this.limits = official ? testCase.part().limit() : Figures.NONE;
  }

  /**
   * Replaces the interventions of the test, from the current run on. The user of {@code test
   * --watch} changes a test while it runs, and the limits then no longer apply to any of its runs.
   */
  public void setInterventions(List<String> actions) {
    TestSpec spec = testCase.spec().but().interventions(actions).build();
    testCase = new TestCase(spec, testCase.part(), testCase.name(), testCase.test());
    official &= spec.isOfficial();
    limits = official ? testCase.part().limit() : Figures.NONE;
  }

  /** Adds the result of one seed. Results may arrive in any order of seeds. */
  public void add(Run run) {
    runCount++;
    firstRun = withLowerSeed(firstRun, run);
    if (run.figures().containsKey(Timeouts.FIGURE)) {
      firstRunWithTimeouts = withLowerSeed(firstRunWithTimeouts, run);
    }
    if (!passes(run)) {
      failedCount++;
      hasCertainFailure |= run.doubt().isEmpty();
      firstFailedRun = withLowerSeed(firstFailedRun, run);
    }
    if (!run.valid()) {
      invalidSeeds.add(run);
    }
    if (run.inconclusive()) {
      inconclusiveCount++;
    }
    // No checker of Maelstrom looks for a silenced node, but that node fails all further requests.
    maelstromFindsAnomaly |=
        run.anomalies().stream()
            .anyMatch(
                each ->
                    !each.beyondMaelstrom()
                        || each.evidence() instanceof ProtocolViolation.Silenced);
    worstFigures = worstFigures.mergeWorst(run.measured());
    faultEffects.add(run.effects());
    skippedChecks.addAll(run.skippedChecks());
    run.situations()
        .forEach((name, reached) -> coveragePoints.merge(name, reached, Boolean::logicalOr));
  }

  private static Run withLowerSeed(@Nullable Run kept, Run added) {
    return kept == null || added.seed() < kept.seed() ? added : kept;
  }

  /** Returns whether the runs had faults, none of which had an effect. */
  public boolean faultsHadNoEffect() {
    return faultEffects.provesNothing();
  }

  /** Notes whether the nodes of a run needed each other, which explains faults without effect. */
  public void recordPeerTraffic(Transcript transcript) {
    if (peerTraffic != PeerTraffic.SOME) {
      peerTraffic = transcript.hasMessageBetweenNodes() ? PeerTraffic.SOME : PeerTraffic.NONE;
    }
  }

  /** Returns the performance limits that apply to the runs. */
  public Figures limits() {
    return limits;
  }

  public TestCase testCase() {
    return testCase;
  }

  /** Returns whether the test is the official test, so that its limits apply. */
  public boolean isOfficial() {
    return official;
  }

  public long runCount() {
    return runCount;
  }

  /** Returns the number of runs that had an anomaly. */
  public long invalidCount() {
    return invalidSeeds.count();
  }

  /** Returns the number of runs that had an anomaly or exceeded a performance limit. */
  public long failedCount() {
    return failedCount;
  }

  /** Notes that a further run has ended without a verdict, and so has not been added. */
  public void endWithoutVerdict(String reason) {
    excuse = Optional.of(reason);
  }

  /** Returns the reason that was passed to {@link #endWithoutVerdict}, if any. */
  public Optional<String> excuse() {
    return excuse;
  }

  /** Returns the verdict on the runs so far. */
  public Verdict verdict() {
    if (hasCertainFailure) {
      return Verdict.FAILED;
    } else if (excuse.isPresent() || failedCount > 0) {
      return Verdict.NO_VERDICT;
    }
    return inconclusiveCount > 0 ? Verdict.INCONCLUSIVE : Verdict.PASSED;
  }

  /**
   * Returns the reasons to trust a sweep without anomalies less, each as one phrase. Of the skipped
   * checks that share a remedy, only the first in alphabetical order is named.
   */
  public List<String> caveats() {
    List<String> caveats = new ArrayList<>();
    Set<String> remedies = new HashSet<>();
    for (SkippedCheck check : skippedChecks) {
      // These two checks need interfaces that no challenge asks a node to implement.
      if (check != SkippedCheck.Simple.NO_INVARIANTS
          && check != SkippedCheck.Simple.VERSIONS_NOT_INSPECTABLE
          && remedies.add(check.remedyKey())) {
        caveats.add("not checked: " + check.description());
      }
    }
    return caveats;
  }

  /** Returns the verdict on one run, under this sweep's performance limits. */
  public Verdict verdictOf(Run run) {
    if (!passes(run)) {
      return Verdict.FAILED;
    }
    return run.inconclusive() ? Verdict.INCONCLUSIVE : Verdict.PASSED;
  }

  /** Returns whether one run is valid and stays within this sweep's performance limits. */
  public boolean passes(Run run) {
    return run.valid() && exceededLimits(run.measured()).isEmpty();
  }

  /** Returns the names of the coverage points that the nodes declare but no run has reached. */
  public List<String> unreachedCoveragePoints() {
    return coveragePoints.entrySet().stream()
        .filter(point -> !point.getValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns the seed that reports explain and that output files show: the lowest seed with the
   * gravest kind of anomaly, or else the lowest seed that exceeded a limit, or else the lowest
   * seed.
   */
  public long representativeSeed() {
    return representativeRun().seed();
  }

  /** Returns the run of the {@linkplain #representativeSeed representative seed}. */
  public Run representativeRun() {
    return invalidSeeds
        .gravest()
        .map(InvalidSeeds.Group::run)
        .orElseGet(() -> firstFailedRun == null ? firstRun() : firstFailedRun);
  }

  /** Names the test and the representative seed, such as {@code 3c-broadcast, seed 7}. */
  public String describeSeed() {
    return testCase.name() + ", seed " + representativeSeed();
  }

  /** Returns the gravest anomaly of the representative seed, unless all runs were valid. */
  public Optional<Anomaly> gravestAnomaly() {
    return invalidSeeds.gravest().map(InvalidSeeds.Group::anomaly);
  }

  /**
   * Returns whether an earlier sweep of the same part has the same gravest kind of anomaly. A
   * part's second test only adds faults, so it then needs no explanation of its own.
   */
  public boolean repeatsFailureOfEarlier(List<Sweep> sweeps) {
    Optional<String> kind = gravestAnomaly().map(Anomaly::kind);
    return kind.isPresent()
        && sweeps.subList(0, sweeps.indexOf(this)).stream()
            .filter(earlier -> earlier.testCase.part().name().equals(testCase.part().name()))
            .anyMatch(earlier -> earlier.gravestAnomaly().map(Anomaly::kind).equals(kind));
  }

  /** Explains the failure as far as that is possible without running a seed again. */
  public Explanation explainWithoutMessages() {
    return gravestAnomaly()
        .map(Explainer::withoutMessages)
        .orElseGet(() -> Explainer.withoutMessages(exceededLimits(worstFigures)));
  }

  /** Describes each measurement that exceeds one of this sweep's performance limits. */
  public List<String> exceededLimits(Figures figures) {
    return figures.overLimit(limits);
  }

  /** Returns the run with the lowest seed. The sweep must have at least one run. */
  public Run firstRun() {
    return Objects.requireNonNull(firstRun);
  }

  /** Returns the run with the lowest seed among those that have the figure of {@link Timeouts}. */
  public Optional<Run> firstRunWithTimeouts() {
    return Optional.ofNullable(firstRunWithTimeouts);
  }

  /** Returns the invalid seeds by the kind of their gravest anomaly, gravest first. */
  public List<InvalidSeeds.Group> invalidGroups() {
    return invalidSeeds.groups();
  }

  /**
   * Returns a remark without a final period, if a run is invalid and Maelstrom would overlook all
   * anomalies.
   */
  public Optional<String> remarkOnMaelstrom() {
    // Maelstrom may well fail the run of which a shrunk run is only a part.
    boolean isShrunk = testCase.test().find(TestOption.OPERATIONS).isPresent();
    return invalidCount() == 0 || maelstromFindsAnomaly || isShrunk
        ? Optional.empty()
        : Optional.of(MaelstromVerdict.MISSES_ANOMALY);
  }

  public Figures worstFigures() {
    return worstFigures;
  }

  /**
   * Returns the results so far as a row of the table. The row of an invalid sweep has only its
   * verdict, because the measurements of a wrong solution mean nothing.
   */
  public ResultRow toRow() {
    return invalidCount() > 0
        ? new ResultRow(testCase, label(), false, Figures.NONE, "")
        : new ResultRow(
            testCase, label(), verdict().allowsProgress(), worstFigures, describeFaults());
  }

  private String label() {
    if (verdict() == Verdict.NO_VERDICT) {
      return "no verdict";
    }
    if (invalidCount() > 0) {
      return withSeedCount("invalid", invalidCount());
    }
    if (failedCount > 0) {
      return withSeedCount("over the limit", failedCount);
    }
    long validCount = runCount - inconclusiveCount;
    if (validCount > 0 && inconclusiveCount > 0) {
      return "%d valid, %d inconclusive".formatted(validCount, inconclusiveCount);
    }
    return validCount > 0 ? passingVerdict(runCount) : withSeedCount("inconclusive", runCount);
  }

  private String withSeedCount(String verdict, long seedCount) {
    return runCount == 1 ? verdict : "%s (%d of %d seeds)".formatted(verdict, seedCount, runCount);
  }

  /** Returns the verdict of a sweep in which this number of runs have all passed. */
  public static String passingVerdict(long runCount) {
    return runCount == 1 ? "valid" : "valid (%d seeds)".formatted(runCount);
  }

  private String describeFaults() {
    // A partition cannot affect nodes that never send messages to each other.
    if (faultEffects.onlyHarmlessPartitions()) {
      if (worstFigures.find(Figure.MSGS_PER_OP).orElse(1.0) == 0) {
        return "partition: no messages";
      } else if (peerTraffic == PeerTraffic.NONE) {
        return "partition: no messages between nodes";
      }
    }
    // The warning that the faults prove nothing concerns passing nodes that depend on their peers.
    return failedCount == 0 && peerTraffic == PeerTraffic.SOME
        ? faultEffects.toString()
        : faultEffects.describe();
  }
}

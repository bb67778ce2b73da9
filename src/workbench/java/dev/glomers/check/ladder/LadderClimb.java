package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.history.Anomaly;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.session.nodes.BusyMachine;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.simulation.Run;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the verdict of one part, by judging the tests of its {@link Ladder} until a test fails. A
 * weakness is only noted, because a later test may still fail. One instance checks its part once.
 *
 * <p>Wrong or missing data always shows in the result. A run that remains among the {@link
 * UnconfirmedRuns} fails the part if no delay can explain its data and the official test could have
 * had the same run. Any other such run makes the part weak.
 */
public final class LadderClimb {
  private final Part part;
  private final TrialRunner runner;
  private final TrialPlanner planner;
  private final ResultBuilder result;
  private final Ladder ladder;
  private final HarderTests harderTests;

  private final Search search;

  /** The first run of each official test that has passed. */
  private final List<Outcome> official = new ArrayList<>();

  /** The trials that the {@link Pursuit} asks for once the small tests have passed. */
  private List<Trial> pursuitTrials = List.of();

  private final UnconfirmedRuns unconfirmedRuns;

  LadderClimb(
      Part part,
      TrialRunner runner,
      TrialSchedule schedule,
      FailureExplainer explainer,
      Search search) {
    this.search = search;
    this.part = part;
    this.runner = runner;
    result = new ResultBuilder(part, runner, explainer);
    ladder = runner.ladder();
    unconfirmedRuns = runner.unconfirmedRuns();
    harderTests = new HarderTests(ladder);
    planner = new TrialPlanner(runner, schedule);
  }

  /**
   * Returns the tester of the real command, which takes the nodes up the ladder of each part.
   *
   * @param searchTime how long to search the {@link Conditions} of each part at least
   */
  public static PartTester tester(FindingFiles files, Duration searchTime) {
    return new Tester(files, searchTime);
  }

  private record Tester(FindingFiles files, Duration searchTime) implements PartTester {
    @Override
    public PartTester withFilesIn(CacheDirectory directory) {
      return new Tester(new FindingFiles(Optional.of(directory)), searchTime);
    }

    @Override
    public PartResult test(TestSpec spec, Part part, NodesUnderTest nodes) throws IOException {
      return test(spec, part, nodes, /* isSerial= */ false);
    }

    /** Starts anew with one cluster at a time if the clusters turn out to disturb each other. */
    private PartResult test(TestSpec spec, Part part, NodesUnderTest nodes, boolean isSerial)
        throws IOException {
      ProvisionalEvidence evidence = new ProvisionalEvidence(part, System.err::println);
      try (TrialRunner trials = new TrialRunner(spec, part, nodes);
          TrialSchedule schedule =
              trials.isSimulated()
                  ? TrialSchedule.onDemand(trials)
                  : new OverlappingSchedule(trials, evidence, isSerial)) {
        Search search = new Search(trials.ladder(), nodes.budget(), searchTime);
        LadderClimb climb =
            new LadderClimb(
                part, trials, schedule, new FailureExplainer(part, trials, files), search);
        Optional<Outcome> failure = climb.runTests();
        if (isSerial || !climb.wasDisturbed(failure)) {
          return climb.toResult(failure);
        }
      }
      Notice.print(
          "%s: the nodes fail beside other clusters, but not alone, so one cluster runs at a time. The check is faster if the nodes use no fixed port, and keep their files in $TMPDIR."
              .formatted(part));
      return test(spec, part, nodes, /* isSerial= */ true);
    }
  }

  /**
   * Runs the tests, and returns the run that fails the part. No test is running afterwards.
   *
   * @throws UserError if a test that is no harder than the official test allows no verdict
   */
  Optional<Outcome> runTests() throws IOException {
    try (Progress bar = Progress.start(part.name())) {
      bar.follow(runner.progress()::position);
      return findFailure();
    } catch (UserError noVerdict) {
      Tasks.throwIfCanceled();
      return Optional.of(endRunsAndFindWrongData().orElseThrow(() -> noVerdict));
    } finally {
      planner.endRemainingTrials();
    }
  }

  /** Returns whether other clusters may have caused the failure, or else an unconfirmed run. */
  private boolean wasDisturbed(Optional<Outcome> failure) throws IOException {
    // A failure that lateness can cause is already that of a cluster that has run alone.
    Optional<Outcome> suspect =
        failure.isPresent()
            ? failure.filter(each -> each.isIncorrect() && !BusyMachine.couldCause(each.run()))
            : unconfirmedRuns.list().stream().findFirst();
    return suspect.isPresent() && runner.mayBeDisturbed(suspect.get());
  }

  /** Returns the result of the part, given the failure that its tests have found. */
  PartResult toResult(Optional<Outcome> failure) throws IOException {
    if (failure.isEmpty()) {
      return result.toPass(official, search.describe());
    }
    runner.requireStartedProgram(failure.get());
    return result.toFailure(failure.get());
  }

  private Optional<Outcome> findFailure() throws IOException {
    Optional<Outcome> storm = runner.isSimulated() ? runner.findEarlyStorm() : Optional.empty();
    Optional<Outcome> failure = storm.isPresent() ? storm : runSmallTests();
    if (failure.isEmpty()) {
      failure = runOfficialTests();
    }
    if (failure.isEmpty()) {
      failure = findFirstFailure(ladder.longPartition());
    }
    if (failure.isEmpty()) {
      failure = pursueSmallTest();
    }
    if (failure.isEmpty()) {
      failure = pursueRandomIds();
    }
    if (failure.isEmpty()) {
      failure = searchLaterRounds();
    }
    if (failure.isEmpty()) {
      failure = runHarderTests();
    }
    if (failure.isEmpty()) {
      failure = searchOfficialSeeds();
    }
    if (failure.isEmpty()) {
      repeatRunsWithFewerNodes();
      failure = endRunsAndFindWrongData();
    }
    return failure;
  }

  private Optional<Outcome> runSmallTests() throws IOException {
    planner.beforeSmallTests();
    Optional<Outcome> failure = findFirstFailure(ladder.small());
    pursuitTrials = runner.pursuit().trials();
    planner.afterSmallTests(pursuitTrials);
    return failure;
  }

  private Optional<Outcome> runOfficialTests() throws IOException {
    for (Trial trial : ladder.official()) {
      planner.beforeOfficialTest(trial, pursuitTrials);
      Outcome outcome = await(trial);
      if (outcome.hasFailed()) {
        return Optional.of(outcome);
      }
      result.noteWeakness(outcome);
      official.add(outcome);
    }
    result.noteCaveats(official);
    planner.afterOfficialTests(pursuitTrials);
    return Optional.empty();
  }

  private Optional<Outcome> pursueSmallTest() throws IOException {
    try {
      return findFirstFailure(pursuitTrials);
    } catch (UserError e) {
      result.noteNoVerdict("a repetition of a small test", e);
      return Optional.empty();
    }
  }

  private Optional<Outcome> pursueRandomIds() throws IOException {
    Optional<RandomIds> suspicion = RandomIds.findIn(official.get(0));
    if (suspicion.isEmpty()) {
      return Optional.empty();
    }
    try {
      Outcome next = await(suspicion.get().nextTrial(runner.nodes().budget().maxIds()));
      // The official test has less load, so only a duplicate counts.
      if (BusyMachine.hasWrongData(next.run())) {
        return Optional.of(next);
      } else if (suspicion.get().isRefutedBy(next)) {
        return Optional.empty();
      }
    } catch (UserError noVerdict) {
      Tasks.throwIfCanceled(); // Otherwise, the suspicion simply remains.
    }
    result.noteWeakness(suspicion.get().toWeakness());
    return Optional.empty();
  }

  /**
   * Runs further seeds of the official test. Limits and advice describe a typical run, and not the
   * worst of many, so only a broken rule, wrong or missing data, and a request that never gets a
   * reply count here.
   */
  private Optional<Outcome> searchOfficialSeeds() throws IOException {
    search.beginOfficialSeeds();
    try {
      for (Trial trial : ladder.furtherOfficial()) {
        if (!search.hasBudgetForOfficialRun()) {
          break;
        }
        Outcome outcome = await(trial);
        if (outcome.isIncorrect()) {
          return Optional.of(outcome);
        }
        result.noteWeakness(outcome.withOnly(UnconfirmedRuns::isWrongOrMissingData));
        Outcome timeouts = outcome.withOnly(CommonAnomalies.TIMEOUTS::matches);
        if (!result.withoutKnownWeaknesses(timeouts).valid() && runner.hasStuckRequest(timeouts)) {
          result.noteWeakness(timeouts);
        }
      }
    } catch (UserError e) {
      result.noteNoVerdict("a further seed of the official test", e);
    }
    return Optional.empty();
  }

  /** Returns a failure only if a harder test of simulated nodes fails without its hardship too. */
  private Optional<Outcome> runHarderTests() throws IOException {
    List<Outcome> harderFailures =
        findFailureOfEachTest(harderTests.trials(official.get(0).transcript()));
    harderFailures.forEach(result::noteHarderFailure);
    if (!runner.isSimulated()) {
      return Optional.empty();
    }
    return findFirstFailure(
        harderFailures.stream().map(Outcome::trial).map(harderTests::withoutHardship).toList());
  }

  /**
   * Distinguishes nodes that rely on the official number of nodes, as they may, from nodes with a
   * rare bug. Only the former have the same anomaly with another seed.
   */
  private void repeatRunsWithFewerNodes() throws IOException {
    List<Trial> trials =
        unconfirmedRuns.list().stream()
            .map(Outcome::trial)
            .filter(ladder::hasFewerNodes)
            .distinct()
            .toList();
    for (Trial trial : trials) {
      try {
        unconfirmedRuns.confirm(awaitOnce(trial.withSeed(trial.seed() + 1)));
      } catch (UserError noVerdict) {
        Tasks.throwIfCanceled(); // Otherwise, the first run simply stays unconfirmed.
      }
    }
  }

  /** Stops all trials, and returns an unconfirmed run that fails the part by itself. */
  private Optional<Outcome> endRunsAndFindWrongData() {
    planner.endRemainingTrials();
    return unconfirmedRuns.list().stream()
        .filter(outcome -> BusyMachine.hasWrongData(outcome.run()))
        .filter(outcome -> !ladder.hasFewerNodes(outcome.trial()))
        .filter(outcome -> !outcome.trial().kind().isHarder())
        .findFirst();
  }

  /** Runs further rounds of the part's conditions until one fails. */
  private Optional<Outcome> searchLaterRounds() throws IOException {
    Conditions conditions = ladder.conditions();
    search.beginLaterRounds();
    Optional<Outcome> failure = Optional.empty();
    for (long round = 1; failure.isEmpty(); round++) {
      List<Trial> trials = conditions.round(round).stream().filter(search::hasBudgetFor).toList();
      if (trials.isEmpty()) {
        break;
      }
      planner.beforeTrials(trials);
      failure = findFirstFailure(trials);
    }
    search.endLaterRounds();
    return failure;
  }

  /**
   * Runs the trials that follow the official tests. Each test runs its seeds until one fails or has
   * no verdict. The latter is only a caveat, because the official tests have decided the part.
   */
  private List<Outcome> findFailureOfEachTest(List<Trial> trials) throws IOException {
    List<Outcome> failures = new ArrayList<>();
    Set<TrialKind> endedTests = EnumSet.noneOf(TrialKind.class);
    planner.beforeTrials(trials);
    for (Trial trial : trials) {
      if (endedTests.contains(trial.kind())) {
        continue;
      }
      try {
        Outcome outcome = await(trial);
        if (outcome.hasFailed()) {
          failures.add(outcome);
          endedTests.add(trial.kind());
        } else {
          result.noteWeakness(outcome);
        }
      } catch (UserError e) {
        result.noteNoVerdict(trial.description(), e);
        endedTests.add(trial.kind());
      }
    }
    return failures;
  }

  /**
   * Runs trials until one fails. A correct solution may rely on the official number of nodes, so a
   * failure of fewer nodes counts only if the next trial, which has that number, fails too.
   */
  private Optional<Outcome> findFirstFailure(List<Trial> trials) throws IOException {
    Optional<Outcome> unconfirmed = Optional.empty();
    for (Trial trial : trials) {
      Outcome outcome = await(trial);
      if (!outcome.hasFailed()) {
        unconfirmed = Optional.empty();
        result.noteWeakness(outcome);
        warnIfOverLimits(outcome);
      } else if (ladder.hasFewerNodes(trial)) {
        unconfirmed = Optional.of(outcome);
      } else {
        // The smaller run is easier to read, but it may fail for a reason of its own.
        return unconfirmed.filter(outcome::failsLike).or(() -> Optional.of(outcome));
      }
    }
    return Optional.empty();
  }

  /**
   * Warns early, because the official test, which alone decides the limits, is slow for nodes that
   * send many messages.
   */
  private void warnIfOverLimits(Outcome outcome) {
    if (!outcome.trial().equals(ladder.brief())) {
      return;
    }
    List<String> exceeded = outcome.figuresOfMainPhase().overLimit(part.limit());
    if (!exceeded.isEmpty()) {
      Notice.print(
          "%s is over its limits in a small test (%s). The official test decides."
              .formatted(part, String.join("; ", exceeded)));
    }
  }

  /** Returns the outcome by which the caller has to judge a trial. */
  private Outcome await(Trial trial) throws IOException {
    Outcome outcome = awaitWithTimeForBacklog(trial);
    if (!ladder.hasFewerNodes(trial)) {
      unconfirmedRuns.confirm(outcome);
    }
    return outcome;
  }

  /** Runs a trial, and repeats it with more time if the nodes may only have been slow. */
  private Outcome awaitWithTimeForBacklog(Trial trial) throws IOException {
    Outcome outcome = awaitOnce(trial);
    Run withoutKnown = result.withoutKnownWeaknesses(outcome);
    Optional<Trial> patient = TrialJudge.withTimeForBacklog(trial, withoutKnown);
    if (patient.isEmpty()) {
      return outcome;
    }
    Outcome withMoreTime = awaitOnce(patient.get());
    String kind = withoutKnown.gravestAnomaly().kind();
    if (withMoreTime.run().anomalies().stream().map(Anomaly::kind).anyMatch(kind::equals)) {
      return withMoreTime.hasFailed() && !outcome.hasFailed() ? withMoreTime : outcome;
    }
    if (runner.isSimulated()) {
      // The second run has continued the first one, and so proves that its data was only late.
      unconfirmedRuns.confirm(outcome);
      result.noteCaveat(
          "after a long partition, the nodes need more than %.0f s to catch up"
              .formatted(trial.test().get(TestOption.RECOVERY)));
    } else {
      unconfirmedRuns.add(outcome); // Real processes may have passed the second run by luck.
    }
    return withMoreTime;
  }

  private Outcome awaitOnce(Trial trial) throws IOException {
    Outcome outcome = planner.await(trial);
    search.count(outcome);
    result.noteErrors(outcome);
    return outcome;
  }
}

package dev.glomers.session.check.ladder;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Figures;
import dev.glomers.part.Part;
import dev.glomers.part.PartConfig;
import dev.glomers.part.TestOption;
import dev.glomers.session.check.ladder.PartResult.Failed;
import dev.glomers.session.check.ladder.PartResult.Passed;
import dev.glomers.session.check.ladder.Trial.Outcome;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.evidence.CommonAnomalies;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import dev.glomers.sweep.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs the {@link Ladder} of one part until a test fails. A weakness is only noted, because a later
 * test may still fail. One instance checks its part once.
 */
public final class LadderClimb {
  private final Part part;
  private final TrialRunner runner;
  private final TrialSchedule schedule;
  private final FailureExplainer explainer;
  private final Ladder ladder;
  private final HarderTests harderTests;

  /** The time for which the user wants the search to go on. */
  private final Duration searchTime;

  private final Search search;
  private final HandlerFailures handlerFailures = new HandlerFailures();

  /** The first passing trial that has shown each kind of weakness, by the name of the kind. */
  private final Map<String, Outcome> weakOutcomes = new LinkedHashMap<>();

  /** Runs of real processes whose anomaly did not recur with more time, perhaps only by luck. */
  private final List<Outcome> unrepeated = new ArrayList<>();

  /** The sentences that limit what a pass of this part means. */
  private final Set<String> caveats = new LinkedHashSet<>();

  /** The messages of the trial that was judged last. */
  private Transcript latestTranscript = new Transcript();

  LadderClimb(
      Part part,
      TrialRunner runner,
      TrialSchedule schedule,
      FailureExplainer explainer,
      Duration searchTime) {
    this.searchTime = searchTime;
    this.schedule = schedule;
    this.part = part;
    this.runner = runner;
    this.explainer = explainer;
    ladder = runner.ladder();
    harderTests = new HarderTests(ladder);
    search = new Search(runner.searchBudget());
  }

  /**
   * Returns the tester of the real command, which takes the nodes up the ladder of each part.
   *
   * @param searchTime how long to search the {@link Conditions} of each part at least
   */
  public static PartTester tester(FindingFiles files, Duration searchTime) {
    return (spec, part, nodes) -> {
      ProvisionalEvidence evidence = new ProvisionalEvidence(part, System.err::println);
      try (TrialRunner trials = new TrialRunner(spec, part, nodes);
          TrialSchedule schedule =
              trials.isSimulated()
                  ? TrialSchedule.onDemand(trials)
                  : new OverlappingSchedule(trials, evidence)) {
        return new LadderClimb(
                part, trials, schedule, new FailureExplainer(part, trials, files), searchTime)
            .climb();
      }
    };
  }

  /**
   * Returns the result of the part.
   *
   * @throws UserError if a test that is no harder than the official test allows no verdict
   */
  PartResult climb() throws IOException {
    // The simulator's small tests include the long partition, for which real processes need as long
    // as for the official test.
    List<Trial> besideOfficial =
        runner.isSimulated() ? List.of() : ladder.conditions().longPartition();
    // Trials start in this order. The first gives the quickest failure, and the official ones last
    // longest.
    schedule.announce(ladder.small().subList(0, 1));
    if (ladder.official().stream().noneMatch(ladder::limitsLatency)) {
      schedule.announce(ladder.official());
      schedule.announce(besideOfficial);
    }
    schedule.announce(ladder.small());
    Optional<Outcome> failure = findFirstFailure(ladder.small());
    if (failure.isPresent()) {
      return toFailure(failure.get());
    }
    List<Outcome> official = new ArrayList<>();
    for (Trial trial : ladder.official()) {
      if (!ladder.limitsLatency(trial)) {
        schedule.announce(List.of(trial));
        schedule.announce(besideOfficial);
        // The nodes probably talk to the same peers and stores in the official test.
        schedule.announce(harderTests.trials(latestTranscript));
      }
      Outcome outcome = await(trial);
      if (outcome.hasFailed()) {
        return toFailure(outcome);
      }
      noteWeakness(outcome);
      official.add(outcome);
    }
    noteCaveats(official);
    failure = findFirstFailure(besideOfficial);
    if (failure.isEmpty()) {
      failure = searchLaterRounds(official.get(0).run().serverMessages() > 0);
    }
    if (failure.isPresent()) {
      return toFailure(failure.get());
    }
    List<Outcome> harderFailures =
        findFailureOfEachTest(harderTests.trials(official.get(0).transcript()));
    if (runner.isSimulated()) {
      failure =
          findFirstFailure(
              harderFailures.stream()
                  .map(Outcome::trial)
                  .map(harderTests::withoutHardship)
                  .toList());
    }
    return failure.isPresent() ? toFailure(failure.get()) : toPass(official, harderFailures);
  }

  /**
   * Runs further rounds of the part's conditions until one fails.
   *
   * @param nodesCommunicate whether the nodes talk to each other or to a store. Otherwise the
   *     network cannot affect them in a way that the first round has not tried.
   */
  private Optional<Outcome> searchLaterRounds(boolean nodesCommunicate) throws IOException {
    Conditions conditions = ladder.conditions();
    search.beginLaterRounds(nodesCommunicate, searchTime);
    Optional<Outcome> failure = Optional.empty();
    for (long round = 1; failure.isEmpty(); round++) {
      List<Trial> trials = conditions.round(round).stream().filter(search::hasBudgetFor).toList();
      if (trials.isEmpty()) {
        break;
      }
      schedule.announce(trials);
      failure = findFirstFailure(trials);
    }
    return failure;
  }

  /**
   * Runs the trials that follow the official tests. Each test runs its seeds until one fails or has
   * no verdict. The latter is only a caveat, because the official tests have decided the part.
   */
  private List<Outcome> findFailureOfEachTest(List<Trial> trials) throws IOException {
    List<Outcome> failures = new ArrayList<>();
    Set<String> endedTests = new HashSet<>();
    schedule.announce(trials);
    for (Trial trial : trials) {
      if (endedTests.contains(trial.description())) {
        continue;
      }
      try {
        Outcome outcome = await(trial);
        if (outcome.hasFailed()) {
          failures.add(outcome);
          endedTests.add(trial.description());
        } else {
          noteWeakness(outcome);
        }
      } catch (UserError e) {
        Tasks.throwIfCanceled();
        String reason =
            e instanceof CannotSimulateException cause ? cause.reason() : e.getMessage();
        caveats.add(
            "not checked: %s, which has no verdict: %s".formatted(trial.description(), reason));
        endedTests.add(trial.description());
      }
    }
    return failures;
  }

  private PartResult toFailure(Outcome failure) {
    String summary = failure.trial().description() + " fails";
    if (ladder.hasFaultsBeyondCommands(failure.trial())) {
      summary +=
          ". The part's statement requires correctness under these faults, but its"
              + " command for Maelstrom does not check that";
    } else if (failure.isIncorrect()) {
      summary += failure.sweep().remarkOnMaelstrom().map(remark -> ". " + remark).orElse("");
    }
    // The measurements of a wrong solution mean nothing.
    Figures figures = failure.isIncorrect() ? Figures.NONE : failure.run().measured();
    return new Failed(
        explainer.explain(failure, summary),
        handlerFailures.describe(),
        figures,
        PlatformDoubt.about(failure, runner));
  }

  /** Explains one weakness of a part that has passed, if it has any, and names the others. */
  private PartResult toPass(List<Outcome> official, List<Outcome> harderFailures) {
    runner.busyLoop().ifPresent(loop -> weakOutcomes.put(CommonAnomalies.BUSY_LOOP.name(), loop));
    List<Outcome> weak =
        Stream.of(unrepeated, harderFailures, weakOutcomes.values())
            .flatMap(Collection::stream)
            .toList();
    Optional<Finding> finding = Optional.empty();
    if (!weak.isEmpty()) {
      Outcome shown = weak.get(0);
      Set<String> namedKinds = new HashSet<>(Set.of(shown.run().gravestAnomaly().kind()));
      finding = Optional.of(explainer.explain(shown, summarizeWeakness(shown)));
      for (Outcome other : weak.subList(1, weak.size())) {
        Anomaly weakness = other.run().gravestAnomaly();
        if (namedKinds.add(weakness.kind())) {
          caveats.add(
              "another weakness is %s: %s"
                  .formatted(weakness.kind(), weakness.evidence().summary()));
        }
      }
    }
    List<String> failures = handlerFailures.describe();
    caveats.addAll(failures);
    return new Passed(
        Verdict.worstOf(official.stream().map(Outcome::verdict)),
        runner.isSimulated(),
        search.describe(),
        official.get(0).run().measured(),
        /* isWeak= */ finding.isPresent() || !failures.isEmpty(),
        List.copyOf(caveats),
        finding);
  }

  private String summarizeWeakness(Outcome weak) {
    String test = weak.trial().description();
    if (unrepeated.contains(weak)) {
      return test
          + " shows an anomaly that did not recur with more time. The nodes are slow to catch up, or have a rare bug";
    }
    return test
        + (weak.hasFailed()
            ? ", which is harder than the official test, fails"
            : " shows a weakness");
  }

  private void noteCaveats(List<Outcome> official) {
    for (Outcome outcome : official) {
      caveats.addAll(outcome.sweep().caveats());
      OfficialAdvice.describeNarrowMargin(outcome.run().measured(), outcome.sweep().limits())
          .ifPresent(caveats::add);
    }
    runner
        .preemptionObstacle()
        .ifPresent(reason -> caveats.add("not checked: preemption, because " + reason));
    Optional<String> store = part.config(PartConfig.class).check().store();
    if (store.isPresent()
        && official.stream().noneMatch(outcome -> outcome.hasMessageTo(store.get()))) {
      caveats.add(
          "the challenge asks for a solution on %s, which these nodes never use"
              .formatted(store.get()));
    }
  }

  private void noteWeakness(Outcome passed) {
    if (!passed.run().valid() && !ladder.hasFewerNodes(passed.trial())) {
      weakOutcomes.putIfAbsent(passed.run().gravestAnomaly().kind(), passed);
    }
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
        noteWeakness(outcome);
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

  /** Runs a trial, and repeats it with more time if the nodes may only have been slow. */
  private Outcome await(Trial trial) throws IOException {
    Outcome outcome = awaitOnce(trial);
    Run withoutKnown = outcome.run().without(anomaly -> weakOutcomes.containsKey(anomaly.kind()));
    Optional<Trial> patient = TrialJudge.withTimeForBacklog(trial, withoutKnown);
    if (patient.isEmpty()) {
      return outcome;
    }
    Outcome withMoreTime = awaitOnce(patient.get());
    String kind = withoutKnown.gravestAnomaly().kind();
    if (withMoreTime.run().anomalies().stream().map(Anomaly::kind).anyMatch(kind::equals)) {
      return outcome;
    }
    if (runner.isSimulated()) {
      caveats.add(
          "after a long partition, the nodes need more than %.0f s to catch up; larger batches would shorten that"
              .formatted(trial.test().get(TestOption.RECOVERY)));
    } else {
      unrepeated.add(outcome);
    }
    return withMoreTime;
  }

  private Outcome awaitOnce(Trial trial) throws IOException {
    try (Progress progress = Progress.start(part.name())) {
      Outcome outcome = schedule.await(trial, progress);
      latestTranscript = outcome.transcript();
      search.count(outcome);
      if (runner.runsBeans() && !ladder.hasFewerNodes(trial)) {
        handlerFailures.count(outcome.transcript());
      }
      return outcome;
    }
  }
}

package dev.glomers.check.ladder;

import dev.glomers.check.ladder.PartResult.Failed;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.history.Anomaly;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Figures;
import dev.glomers.part.Part;
import dev.glomers.part.PartConfig;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import dev.glomers.sweep.Verdict;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the weaknesses and caveats of one part during its climb, and then makes its result. */
final class ResultBuilder {
  private final Part part;
  private final TrialRunner runner;
  private final Ladder ladder;
  private final FailureExplainer explainer;
  private final BeanExceptions exceptions;
  private final FailedRequests failedRequests = new FailedRequests();
  private final List<Outcome> harderFailures = new ArrayList<>();

  /** The first passing trial that has shown each kind of weakness, by the name of the kind. */
  private final Map<String, Outcome> weakOutcomes = new LinkedHashMap<>();

  /** The sentences that limit what a pass of this part means. */
  private final Set<String> caveats = new LinkedHashSet<>();

  private boolean hasWarnedOfHandlerFailure;

  ResultBuilder(Part part, TrialRunner runner, FailureExplainer explainer) {
    this.part = part;
    this.runner = runner;
    this.explainer = explainer;
    ladder = runner.ladder();
    exceptions = new BeanExceptions(/* countsAll= */ runner.isSimulated());
  }

  PartResult toFailure(Outcome failure) {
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
    Finding finding = explainer.explain(failure, summary);
    return new Failed(
        finding,
        exceptions.describeExcept(finding.report().explanation().facts()),
        figures,
        PlatformDoubt.about(failure, runner));
  }

  /**
   * Explains one weakness of a part that has passed, if it has any, and names the others.
   *
   * @param official the first run of each official test
   * @param basis names the runs on which the pass rests
   */
  PartResult toPass(List<Outcome> official, String basis) {
    runner.busyLoop().ifPresent(loop -> weakOutcomes.put(CommonAnomalies.BUSY_LOOP.name(), loop));
    // A weakness that another test has shown is no rare bug, and has its own report.
    List<Outcome> unconfirmed =
        runner.unconfirmedRuns().list().stream()
            .filter(run -> !withoutKnownWeaknesses(run).valid())
            .toList();
    List<Outcome> weak = new ArrayList<>(harderFailures);
    weak.addAll(weakOutcomes.values());
    Optional<Finding> finding = Optional.empty();
    if (!unconfirmed.isEmpty()) {
      finding = Optional.of(explainUnconfirmed(unconfirmed));
    } else if (!weak.isEmpty()) {
      Outcome shown = weak.remove(0);
      finding = Optional.of(explainer.explain(shown, summarizeWeakness(shown)));
    }
    Set<String> namedKinds = new HashSet<>();
    finding.map(Finding::kind).ifPresent(namedKinds::add);
    for (Outcome other : weak) {
      Anomaly weakness = other.run().gravestAnomaly();
      if (namedKinds.add(weakness.kind())) {
        caveats.add(
            "another weakness is %s: %s".formatted(weakness.kind(), weakness.evidence().summary()));
      }
    }
    caveats.addAll(exceptions.describe());
    caveats.addAll(failedRequests.describe());
    return new Passed(
        Verdict.worstOf(official.stream().map(Outcome::verdict)),
        runner.isSimulated(),
        basis,
        official.get(0).run().measured(),
        /* isWeak= */ finding.isPresent() || exceptions.hasWeakness(),
        List.copyOf(caveats),
        finding);
  }

  /** Explains the first of some unconfirmed runs, and names the others. */
  private Finding explainUnconfirmed(List<Outcome> unconfirmed) {
    Outcome shown = unconfirmed.get(0);
    String summary =
        shown.trial().description()
            + " had an anomaly that no other run of that test has confirmed";
    Finding finding = explainer.explain(shown, summary);
    // A report of several parts explains no weakness, and the next check will hardly repeat it.
    finding
        .runFiles()
        .ifPresent(directory -> caveats.add("the unconfirmed run is kept in " + directory));
    for (Outcome other : unconfirmed.subList(1, unconfirmed.size())) {
      Anomaly anomaly = other.run().gravestAnomaly();
      caveats.add(
          "another unconfirmed run, of %s, had the anomaly %s: %s"
              .formatted(
                  other.trial().description(), anomaly.kind(), anomaly.evidence().summary()));
    }
    return finding;
  }

  private static String summarizeWeakness(Outcome weak) {
    return weak.trial().description()
        + (weak.hasFailed()
            ? ", which is harder than the official test, fails"
            : " shows a weakness")
        + weak.run().doubt().map(". The simulator may be the cause, because "::concat).orElse("");
  }

  /** Notes what limits the meaning of the official tests, once all of them have passed. */
  void noteCaveats(List<Outcome> official) {
    for (Outcome outcome : official) {
      caveats.addAll(outcome.sweep().caveats());
      OfficialAdvice.describeNarrowMargin(outcome.run().measured(), outcome.sweep().limits())
          .ifPresent(caveats::add);
    }
    runner
        .nodes()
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

  void noteWeakness(Outcome passed) {
    if (!passed.run().valid() && !ladder.hasFewerNodes(passed.trial())) {
      weakOutcomes.putIfAbsent(passed.run().gravestAnomaly().kind(), passed);
    }
  }

  Run withoutKnownWeaknesses(Outcome outcome) {
    return outcome.run().without(anomaly -> weakOutcomes.containsKey(anomaly.kind()));
  }

  void noteHarderFailure(Outcome failure) {
    harderFailures.add(failure);
  }

  /** Notes the errors of a run, which a passing run can have too. */
  void noteErrors(Outcome outcome) {
    if (ladder.hasFewerNodes(outcome.trial())) {
      return;
    }
    failedRequests.count(outcome);
    if (runner.runsBeans()) {
      exceptions.count(outcome.transcript());
      // A failed run usually ends the part, whose report then names the handlers' failures.
      if (!outcome.hasFailed()) {
        warnOfFirstHandlerFailure();
      }
    }
  }

  /** Warns early, because nodes that retry a failing request make the remaining tests slow. */
  private void warnOfFirstHandlerFailure() {
    if (!hasWarnedOfHandlerFailure && exceptions.hasWeakness()) {
      hasWarnedOfHandlerFailure = true;
      String first = exceptions.describe().get(0);
      Notice.print("%s: in the tests so far, %s".formatted(part, Layout.printable(first)));
    }
  }

  void noteCaveat(String sentence) {
    caveats.add(sentence);
  }

  /** Notes a run without a verdict, which must not undo the pass of the official tests. */
  void noteNoVerdict(String test, UserError error) {
    Tasks.throwIfCanceled();
    String reason =
        error instanceof CannotSimulateException cause ? cause.reason() : error.getMessage();
    caveats.add("not checked: %s, which has no verdict: %s".formatted(test, reason));
  }
}

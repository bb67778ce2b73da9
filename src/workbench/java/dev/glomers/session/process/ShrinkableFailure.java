package dev.glomers.session.process;

import dev.glomers.explanation.Explanation;
import dev.glomers.guest.process.StderrFilter;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.report.TestText;
import dev.glomers.output.terminal.Progress;
import dev.glomers.session.TestPool;
import dev.glomers.session.TestRunner;
import dev.glomers.session.nodes.Interference;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.process.ProcessShrinker.Confirmation;
import dev.glomers.session.process.ProcessShrinker.Reproduction;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A failed run of a user's program, with the means to look for a smaller test that fails too.
 *
 * @param run the failed run, with its history and its plan
 * @param explanation the anomaly and the facts that a smaller test must reproduce
 */
record ShrinkableFailure(
    TestCase testCase, NodesUnderTest.Real nodes, Run run, Explanation explanation) {

  /** Stands for {@link ProcessShrinker#search}, which a test replaces to avoid the real clock. */
  interface Search {
    Confirmation run(ProcessShrinker shrinker, long seed, Duration budget) throws IOException;
  }

  /**
   * The shrinker compares explanations, so its runs end as this run did. They go on past other
   * kinds of anomalies, which may appear before the kind that the shrinker looks for.
   */
  private Simulation endLikeThisRun(Simulation simulation) {
    return run.endedEarlyAt().isPresent()
        ? simulation.endingEarly(explanation.headline().kind()::equals)
        : simulation;
  }

  /**
   * Returns whether a smaller test could make the explanation clearer. A crash or a violation of
   * the protocol is clear at once. The limits and Maelstrom's objections apply to the whole test.
   */
  boolean isWorthShrinking() {
    return !run.valid()
        && !CommonAnomalies.REJECTED.matches(run.gravestAnomaly())
        && !explanation.headline().isCause();
  }

  /**
   * Searches for a smaller test that fails in the same way, and returns the report on it. The
   * experiment on {@link Interference} does not count against the budget, because its few seconds
   * would use up a short budget.
   */
  Optional<FailureReport> shrink(Duration budget, Search search) throws IOException {
    Confirmation confirmation;
    try (Progress progress = Progress.start(testCase.name())) {
      progress.show(
          "shrinking for about %d s (--shrink 0s skips this)".formatted(budget.toSeconds()));
      TestRunner program = nodes.runner(this::endLikeThisRun, StderrFilter.NONE);
      try (TestPool pool = new TestPool(new Interference(nodes, testCase.test()).exists())) {
        ProcessShrinker shrinker = new ProcessShrinker(program, testCase.test(), explanation, pool);
        confirmation = search.run(shrinker, run.seed(), budget);
      }
    }
    List<Reproduction> reproductions = confirmation.failures();
    if (reproductions.isEmpty()) {
      return Optional.empty();
    }
    Reproduction shrunk = reproductions.get(0);
    String title =
        "%s, %s; fails %d of %d runs"
            .formatted(
                testCase.name(),
                TestText.describeShrunk(shrunk.test(), shrunk.run(), run.operations()),
                reproductions.size(),
                confirmation.runCount());
    TestSpec spec =
        testCase
            .spec()
            .but()
            .optionsOf(shrunk.test(), testCase.part().tests())
            .seed(shrunk.run().seed())
            .build();
    String command = ReplayCommand.format(spec, "--shrink", "0s");
    return Optional.of(
        new FailureReport(
            title,
            /* isOfAnotherRun= */ true,
            /* isExactReplay= */ false,
            shrunk.explanation(),
            command,
            ""));
  }
}

package dev.glomers.guest.trial;

import dev.glomers.explanation.Explanation;
import dev.glomers.guest.trial.ProcessShrinker.Reproduction;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.report.TestText;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.simulation.Run;
import dev.glomers.sweep.TestCase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/**
 * A failed run of a user's program, with the means to look for a smaller test that fails too.
 *
 * @param run the failed run, with its history and its plan
 * @param explanation the anomaly and the facts that a smaller test must reproduce
 */
public record ShrinkableFailure(
    TestCase testCase, TestRunner program, Run run, Explanation explanation) {

  /** Builds the shell command that reproduces a run. */
  public interface ReplayCommand {
    /**
     * Returns the command that runs a part's test with one seed.
     *
     * @param options the options that change the part's test, each preceded by a space
     */
    String format(Part part, String options, long seed);
  }

  /**
   * Returns whether a smaller test could make the explanation clearer. A crash or a violation of
   * the protocol is clear at once, and the limits apply only to the whole test.
   */
  public boolean isWorthShrinking() {
    return !run.valid() && !explanation.headline().isCause();
  }

  /** Searches for a smaller test that fails in the same way, and returns the report on it. */
  public Optional<FailureReport> shrink(Duration budget, ReplayCommand replayCommand)
      throws InterruptedException, ExecutionException {
    List<Reproduction> reproductions;
    try (Progress progress = Progress.start(testCase.name())) {
      progress.show(
          "shrinking for about %d s (--shrink 0s skips this)".formatted(budget.toSeconds()));
      reproductions =
          ProcessShrinker.shrink(program, testCase.test(), run.seed(), explanation, budget);
    }
    if (reproductions.isEmpty()) {
      return Optional.empty();
    }
    Reproduction shrunk = reproductions.get(0);
    String title =
        "%s, %s; fails %d of %d runs"
            .formatted(
                testCase.name(),
                TestText.describeShrunk(shrunk.test(), shrunk.run()),
                reproductions.size(),
                ProcessShrinker.CONFIRMATION_RUNS);
    String options = optionsDifferingFromPart(shrunk.test()) + " --shrink 0s";
    String command = replayCommand.format(testCase.part(), options, shrunk.run().seed());
    return Optional.of(
        new FailureReport(title, /* isOfAnotherRun= */ true, shrunk.explanation(), command, ""));
  }

  /** Returns the options that turn the part's official tests into this test, each after a space. */
  private String optionsDifferingFromPart(OfficialTest test) {
    List<OfficialTest> officialTests = testCase.part().tests();
    StringBuilder options = new StringBuilder();
    for (Map.Entry<String, String> option : test.options().entrySet()) {
      String name = option.getKey();
      String value = option.getValue();
      boolean unchanged =
          officialTests.stream().allMatch(official -> value.equals(official.options().get(name)));
      if (!unchanged) {
        options.append(' ').append(name);
        if (!value.isEmpty()) {
          options.append(' ').append(TestText.shellQuote(value));
        }
      }
    }
    return options.toString();
  }
}

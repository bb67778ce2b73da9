package dev.glomers.cli.test;

import dev.glomers.cli.sweep.CausePrinter;
import dev.glomers.cli.sweep.CommandLayout;
import dev.glomers.cli.sweep.Layout;
import dev.glomers.cli.sweep.Progress;
import dev.glomers.cli.sweep.TestCase;
import dev.glomers.cli.sweep.TestText;
import dev.glomers.cli.test.ProcessShrinker.Reproduction;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.diagnosis.Cause;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * A failed run of a user's program that would be easier to understand in a smaller test.
 *
 * @param run the failed run, with its history and its plan
 * @param cause the diagnosis that a smaller test must reproduce
 */
public record ShrinkableFailure(TestCase testCase, TestRunner program, Run run, Cause cause) {
  /** Builds the shell command that reproduces a run. */
  public interface ReplayCommand {
    /**
     * Returns the command that runs a part's test with one seed.
     *
     * @param options the options that change the part's test, each preceded by a space
     */
    String format(Part part, String options, long seed);
  }

  /** Searches for a smaller test that fails in the same way, and prints the result. */
  public void shrinkAndPrint(Duration budget, ReplayCommand replayCommand, PrintWriter out)
      throws InterruptedException, ExecutionException {
    Layout layout = Layout.current();
    String announcement =
        "Looking for a smaller failing test for about %d s (--shrink 0s skips this)"
            .formatted(budget.toSeconds());
    out.println();
    layout.paragraph("", announcement).forEach(out::println);
    out.flush();
    List<Reproduction> reproductions;
    try (Progress progress = Progress.start(testCase.name())) {
      progress.show("shrinking");
      reproductions = ProcessShrinker.shrink(program, testCase.test(), run.seed(), cause, budget);
    }
    if (reproductions.isEmpty()) {
      out.println("  none of the smaller tests reproduced the failure reliably");
      return;
    }
    Reproduction shrunk = reproductions.get(0);
    layout.paragraph("  from ", TestText.describeSize(testCase.test(), run)).forEach(out::println);
    layout
        .paragraph("  to   ", TestText.describeSize(shrunk.test(), shrunk.run()))
        .forEach(out::println);
    out.printf(
        "  which fails in %d of %d runs:%n%n",
        reproductions.size(), ProcessShrinker.CONFIRMATION_RUNS);
    layout.paragraph("  ", shrunk.cause().observation()).forEach(out::println);
    out.println();
    if (!shrunk.cause().evidence().isEmpty()) {
      CausePrinter.printEvidence(shrunk.cause(), out);
      out.println();
    }
    String options = optionsDifferingFromPart(shrunk.test()) + " --shrink 0s";
    String command = replayCommand.format(testCase.part(), options, shrunk.run().seed());
    CommandLayout.labeled("to reproduce:", command, layout).forEach(out::println);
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

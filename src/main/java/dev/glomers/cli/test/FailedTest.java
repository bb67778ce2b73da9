package dev.glomers.cli.test;

import dev.glomers.cli.sweep.CauseText;
import dev.glomers.cli.sweep.TestCase;
import dev.glomers.cli.sweep.TestText;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.cause.Cause;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** A program's failure, of which a smaller test would show more. */
public record FailedTest(TestCase testCase, Runner program, Run run, Cause cause) {
  /** Writes the command that repeats a seed of a part's test, changed by some options. */
  public interface Again {
    String command(Part part, String changes, long seed);
  }

  /** Looks for a smaller test that fails in the same way, and prints the result. */
  public void shrink(Duration budget, Again again, PrintWriter out)
      throws InterruptedException, ExecutionException {
    out.printf(
        "%nLooking for a smaller test, for about %d s at most (--shrink 0s skips this)%n",
        budget.toSeconds());
    out.flush();
    List<ProcessShrinker.Witness> runs =
        ProcessShrinker.shrink(program, testCase.test(), run.seed(), cause, budget);
    if (runs.isEmpty()) {
      out.println("  none that was tried fails in the same way in most runs");
      return;
    }
    ProcessShrinker.Witness small = runs.get(0);
    out.println("  from " + TestText.size(testCase.test(), run));
    out.println("  to " + TestText.size(small.test(), small.run()));
    out.printf("  which fails in %d of %d runs:%n", runs.size(), ProcessShrinker.LAST_RUNS);
    CauseText.paragraph("  ", small.cause().what(), out);
    CauseText.evidence(small.cause(), out);
    String changes = changes(testCase.part(), small.test()) + " --shrink 0s";
    out.println("  again: " + again.command(testCase.part(), changes, small.run().seed()));
  }

  /** The options that make this test of a part's, each after a space. */
  private static String changes(Part part, OfficialTest test) {
    StringBuilder changes = new StringBuilder();
    test.options()
        .forEach(
            (name, text) -> {
              if (!part.tests().stream().allMatch(its -> text.equals(its.options().get(name)))) {
                changes
                    .append(' ')
                    .append(name)
                    .append(text.isEmpty() ? "" : " " + TestText.quoted(text));
              }
            });
    return changes.toString();
  }
}

package dev.glomers.testing;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.output.report.ExplanationPrinter;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.session.simulate.LargeRun;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.SavedFailure;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns a saved failure into a test. {@code glomers check} and {@code glomers simulate --save}
 * write such files.
 *
 * <pre>{@code
 * @Test
 * void concurrentAddsAreNotLost() {
 *   Replay.assertPasses("src/test/resources/4-g-counter-lost-add.json");
 * }
 * }</pre>
 *
 * <p>The whole cluster runs once, on the calling thread and on a virtual clock. A breakpoint in a
 * handler therefore stops all nodes, and no timeout expires during the pause. Only a failing run of
 * more than 5,000 operations is repeated, to find the source lines for its explanation.
 */
public final class Replay {
  private static final int MAX_OPERATIONS_OF_SMALL_RUN = 5_000;

  private Replay() {}

  /**
   * Repeats a saved run with the beans and the configuration that its part has now.
   *
   * @param file the saved failure, relative to the working directory, which is the project's
   * @throws AssertionError with the explanation, if the run has the saved anomaly or any failure
   */
  public static void assertPasses(String file) {
    SavedFailure saved = SavedFailure.read(Path.of(file));
    UserError.throwUnless(
        saved.module() == null, file + " is the failure of a Go or Rust node, and not of a bean");
    TestSpec spec = saved.toSpec(null);
    Part part = PartSelector.select(spec).get(0);
    OfficialTest test = spec.applyOptionsTo(part.tests().get(0));
    boolean isSmall =
        test.find(TestOption.OPERATIONS).orElse(List.of()).size() <= MAX_OPERATIONS_OF_SMALL_RUN;
    Simulation simulation = Simulation.of(part, test).continuingAfterBrokenInvariant();
    Transcript transcript = isSmall ? Transcript.withFields() : new Transcript();
    Run run =
        simulation
            .withDetailsOnlyAt(timeNanos -> isSmall)
            .run(saved.seed(), transcript)
            .without(anomaly -> isOtherWeakness(anomaly, saved));
    if (!run.valid()) {
      Explanation explanation =
          isSmall
              ? Explainer.explain(run, transcript, Figures.NONE).orElseThrow()
              : new LargeRun(simulation, run, transcript).explain(Figures.NONE).orElseThrow();
      throw new AssertionError(toText(explanation.withSourceText(SourceFiles::read)));
    }
  }

  private static boolean isOtherWeakness(Anomaly anomaly, SavedFailure saved) {
    return anomaly.isWeakness() && !saved.recursIn(List.of(anomaly));
  }

  private static String toText(Explanation explanation) {
    ExplanationPrinter printer = new ExplanationPrinter(Layout.current());
    List<String> lines = new ArrayList<>(printer.headline(explanation.headline()));
    lines.addAll(printer.body(explanation.withoutHint()));
    return "\n" + String.join("\n", lines);
  }
}

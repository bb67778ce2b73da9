package dev.glomers.testing;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Operation;
import dev.glomers.output.report.ExplanationPrinter;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.SavedFailure;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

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
 * handler therefore stops all nodes, and no timeout expires during the pause. In a run of more than
 * 5,000 operations, the explanation has full source lines only for the last 500.
 */
public final class Replay {
  private static final int MAX_OPERATIONS_OF_SMALL_RUN = 5_000;

  /** Stack traces are slow, and shrinking ends a saved run soon after its anomaly. */
  private static final int DETAILED_OPERATIONS_OF_LARGE_RUN = 500;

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
    Transcript transcript = Transcript.withFields();
    Run run =
        run(Simulation.of(part, test).continuingAfterBrokenInvariant(), saved.seed(), transcript)
            .without(anomaly -> isOtherWeakness(anomaly, saved));
    if (!run.valid()) {
      Explanation explanation = Explainer.explain(run, transcript, Figures.NONE).orElseThrow();
      throw new AssertionError(toText(explanation.withSourceText(SourceFiles::read)));
    }
  }

  /** Runs a seed once, and records source lines and fields as far as they are affordable. */
  static Run run(Simulation simulation, long seed, Transcript transcript) {
    int operationCount = simulation.test().find(TestOption.OPERATIONS).orElse(List.of()).size();
    if (operationCount <= MAX_OPERATIONS_OF_SMALL_RUN) {
      return simulation.withOrigins().run(seed, transcript);
    }
    AtomicInteger remaining = new AtomicInteger(operationCount);
    Trace countdown =
        new Trace() {
          @Override
          public void invoked(long timeNanos, Operation operation) {
            remaining.decrementAndGet();
          }
        };
    return simulation
        .withDetailsOnlyAt(timeNanos -> remaining.get() < DETAILED_OPERATIONS_OF_LARGE_RUN)
        .run(seed, Trace.all(transcript, countdown));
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

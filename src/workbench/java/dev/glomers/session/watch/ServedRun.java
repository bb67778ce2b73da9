package dev.glomers.session.watch;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Shrinker;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.output.diagram.SequenceDiagram;
import dev.glomers.output.page.EventSink;
import dev.glomers.output.page.SimulatedRun;
import dev.glomers.output.report.TestText;
import dev.glomers.session.simulate.SimulateSession;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.TestSpec;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.util.Optional;

/**
 * A run that {@code glomers watch} streams to one browser. If the run fails, the stream ends with
 * the explanation that {@code glomers simulate} prints: that of the shrunk run, with source lines.
 * The simulator inside the browser cannot do this, because it has no threads, stacks or files.
 */
record ServedRun(SimulatedRun simulated, EventSink sink) {
  /** Streams the run and its explanation. Shrinking stops as soon as the browser disconnects. */
  void stream() {
    // Each further run of a blocked node may wait for seconds, and its anomaly names the line.
    simulated
        .streamTo(sink)
        .filter(
            failed -> failed.valid() || !CommonAnomalies.BLOCKED.matches(failed.gravestAnomaly()))
        .ifPresent(this::explain);
  }

  private void explain(Run failed) {
    sink.announceDiagram();
    Optional<Shrinker.Failure> shrunk =
        isConnected() && mayShrink(failed) ? shrink(failed) : Optional.empty();
    if (!isConnected()) {
      return;
    }
    Simulation explained = simulated.simulation();
    String title = simulated.title();
    if (shrunk.isPresent()) {
      Shrinker.Failure small = shrunk.get();
      explained = explained.testing(small.test());
      title += ", " + TestText.describeShrunk(small.test(), small.run(), failed.operations());
    }
    Optional<Explanation> explanation =
        Explainer.explain(explained, simulated.seed(), simulated.limits())
            .map(found -> found.withSourceText(SourceFiles::read));
    if (explanation.isPresent()) {
      sink.sendDiagram(new SequenceDiagram(title, explanation.get()), shrunk.isPresent());
    }
  }

  /**
   * A test with {@code --faults} is itself the result of shrinking, and the shrinker cannot remove
   * or adapt the user's interventions.
   */
  private boolean mayShrink(Run run) {
    TestSpec spec = simulated.spec();
    return !run.valid() && !spec.isShrunk() && spec.interventions().isEmpty();
  }

  private Optional<Shrinker.Failure> shrink(Run failed) {
    // With the same budget, this command arrives at the same small run as glomers simulate.
    long deadlineNanos = System.nanoTime() + SimulateSession.DEFAULT_SHRINK_BUDGET.toNanos();
    return Shrinker.shrink(
        simulated.simulation(),
        simulated.seed(),
        failed.gravestAnomaly().kind(),
        () -> System.nanoTime() - deadlineNanos < 0 && isConnected(),
        /* preview= */ unused -> {});
  }

  private boolean isConnected() {
    return sink.keepAlive();
  }
}

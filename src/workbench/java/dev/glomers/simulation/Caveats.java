package dev.glomers.simulation;

import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
import dev.glomers.injection.inspection.Caveat;
import dev.glomers.runtime.watchdog.NodeBug;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.simulation.world.NodeBugEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Limits the verdict on a run to what remains true despite the {@link Caveat}s of its nodes. */
record Caveats(List<Caveat> all) {
  /**
   * Returns the run with a skipped check for each caveat, and without a claim about Maelstrom. A
   * caveat that could have caused an anomaly could also hide one, so it makes a run inconclusive.
   *
   * @throws CannotSimulateException if the run is invalid, and a caveat may be the reason
   */
  Run applyTo(Run run) {
    if (all.isEmpty()) {
      return run;
    }
    // A node that blocks or returns no reply is at fault wherever it runs.
    boolean isCertain =
        run.anomalies().stream()
            .anyMatch(
                anomaly ->
                    anomaly.evidence() instanceof NodeBugEvidence evidence
                        && evidence.bug().kind() != NodeBug.Kind.START_FAILED);
    if (!run.valid() && !isCertain && all.stream().anyMatch(Caveat::withholdsVerdict)) {
      throw explain(
          "the run has no verdict, because the simulator may itself have caused its anomaly ("
              + run.anomalies().get(0).kind()
              + ")");
    }
    List<SkippedCheck> skipped = new ArrayList<>();
    for (Caveat caveat : all) {
      String check =
          caveat.withholdsVerdict()
              ? "the verdict of real processes (run glomers test for it)"
              : "whether real processes behave the same";
      skipped.add(
          new SkippedCheck.Text(check + ": " + caveat.description(), caveat.withholdsVerdict()));
    }
    skipped.addAll(run.skippedChecks());
    return new Run(
        run.seed(),
        run.anomalies(),
        List.copyOf(skipped),
        run.figures(),
        run.latency(),
        run.operations(),
        run.messages(),
        run.serverMessages(),
        run.availability(),
        run.effects(),
        run.situations(),
        run.log(),
        run.history(),
        run.plan(),
        MaelstromVerdict.UNKNOWN);
  }

  /** Returns an exception that gives the reason for a missing verdict, and then the caveats. */
  CannotSimulateException explain(String reason) {
    String constructs =
        all.stream().map(Caveat::description).collect(Collectors.joining(". In addition, "));
    return new CannotSimulateException(
        reason + (all.isEmpty() ? "" : ": " + constructs) + ".",
        "The command glomers test runs real processes, which have no such limit.");
  }
}

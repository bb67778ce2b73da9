package dev.glomers.output.report;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;
import dev.glomers.support.text.Phrases;
import java.util.ArrayList;
import java.util.List;

/** Puts the size of a test into words. */
public final class TestText {
  private TestText() {}

  /**
   * Says how small a shrunk run is. The run must be invalid, and must have kept its {@link Plan}
   * and its history.
   */
  public static String describeShrunk(OfficialTest test, Run run, int originalOperations) {
    Plan plan = run.plan().orElseThrow();
    long operations = plan.operations().size() + countFinalOperations(run);
    // A run that has kept most of its operations does not deserve the word.
    return "%s %s, %s and %s"
        .formatted(
            2 * operations <= originalOperations ? "shrunk to" : "with",
            Phrases.count(test.nodeCount(), "node"),
            Phrases.count(operations, "operation"),
            Phrases.count(plan.faults().size(), "fault"));
  }

  /**
   * Counts the final operations that a failure involves, which a plan does not list. If the anomaly
   * names no operation, as a crash does, any final operation that ran may have caused it.
   */
  private static long countFinalOperations(Run run) {
    Evidence evidence = run.gravestAnomaly().evidence();
    List<Operation> named = new ArrayList<>(evidence.operations());
    named.addAll(evidence.proof().keySet());
    List<Operation> involved = named.isEmpty() ? run.history().orElseThrow().operations() : named;
    return involved.stream().filter(Operation::isFinal).distinct().count();
  }
}

package dev.glomers.output.report;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;

/** Puts the size of a test into words. */
public final class TestText {
  private TestText() {}

  /** Says how small a shrunk run is. The run must have kept its {@link Plan}. */
  public static String describeShrunk(OfficialTest test, Run run) {
    Plan plan = run.plan().orElseThrow();
    return "shrunk to %s, %s and %s"
        .formatted(
            count(test.nodeCount(), "node"),
            count(plan.operations().size(), "operation"),
            count(plan.faults().size(), "fault"));
  }

  /** Returns a count with a noun whose plural ends in "s". */
  public static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}

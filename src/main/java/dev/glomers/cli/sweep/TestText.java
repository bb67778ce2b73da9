package dev.glomers.cli.sweep;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;

/** Words for a test, and for the command that repeats it. */
public final class TestText {
  private TestText() {}

  public static String size(OfficialTest test, Run run) {
    Plan plan = run.plan().orElseThrow();
    return "%s for %d s: nodes %d, clients %d, faults %d, operations %d"
        .formatted(
            test.workload(),
            test.timeLimit(),
            test.nodeCount(),
            test.clients(),
            plan.faults().size(),
            plan.operations().size());
  }

  /** A word of a command, as a shell takes it. */
  public static String quoted(String word) {
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}

package dev.glomers.cli.sweep;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the size of a test, and the arguments of the command that reproduces a test. */
public final class TestText {
  private TestText() {}

  /** Describes the size of a run in one line. The run must have kept its {@link Plan}. */
  public static String describeSize(OfficialTest test, Run run) {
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

  /** Returns a node's arguments for the end of a command, after " --", or "" if there are none. */
  public static String nodeArguments(List<String> arguments) {
    return arguments.isEmpty()
        ? ""
        : arguments.stream().map(TestText::shellQuote).collect(Collectors.joining(" ", " -- ", ""));
  }

  /** Quotes an argument for a POSIX shell, unless it contains only harmless characters. */
  public static String shellQuote(String argument) {
    boolean harmless = argument.matches("[\\w@%+=:,./-]+");
    return harmless ? argument : "'" + argument.replace("'", "'\\''") + "'";
  }
}

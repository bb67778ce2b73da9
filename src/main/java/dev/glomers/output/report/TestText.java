package dev.glomers.output.report;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the size of a test, and the arguments of the command that reproduces a test. */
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

package dev.glomers.output.report;

import dev.glomers.output.terminal.Layout;
import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.sweep.InvalidSeeds;
import dev.glomers.sweep.Sweep;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * Prints the results of a command's sweeps for people: the table of results, and the notes on each
 * test. A {@link FailureReport} for each test that did not pass follows it.
 */
public final class SweepReport {

  private final Layout layout = Layout.current();
  private final Collection<Sweep> sweeps;
  private final CommandLine command;
  private final PrintWriter out;

  /** Whether all sweeps test the same part. A report on several parts omits some details. */
  private final boolean singlePart;

  /** Whether the report names the coverage points that no run has reached. */
  private final boolean showsCoverage;

  /**
   * Creates a report.
   *
   * @param showsCoverage whether the sweeps searched for rare states, so that the report should
   *     name the states that they never reached
   */
  public SweepReport(Collection<Sweep> sweeps, boolean showsCoverage, CommandLine command) {
    this.sweeps = sweeps;
    this.showsCoverage = showsCoverage;
    this.command = command;
    out = command.getOut();
    singlePart =
        sweeps.stream().map(sweep -> sweep.testCase().part().name()).distinct().count() == 1;
  }

  /** Prints the report on the command's stdout. */
  public void print() {
    ResultTable.print(sweeps.stream().map(Sweep::toRow).toList(), testsOurSolutions(), command);
    printNotes();
  }

  private boolean testsOurSolutions() {
    return sweeps.stream().noneMatch(Sweep::testsUsersProgram);
  }

  /** Prints the rest of a report whose table has been printed row by row. */
  public void printNotes() {
    List<String> lines = new ArrayList<>();
    for (Sweep sweep : sweeps) {
      for (String note : notes(sweep)) {
        lines.addAll(layout.forProse().item(sweep.testCase().name() + ": " + note));
      }
    }
    if (!lines.isEmpty()) {
      out.println();
      lines.forEach(out::println);
    }
    out.flush();
  }

  /** Returns the facts that the table has no column for, such as the checks that were skipped. */
  private List<String> notes(Sweep sweep) {
    List<String> notes = new ArrayList<>();
    List<InvalidSeeds.Group> groups = sweep.invalidGroups();
    if (sweep.invalidCount() > 1) {
      notes.add(
          groups.stream().map(InvalidSeeds.Group::describe).collect(Collectors.joining("; ")));
    }
    // The explanation of a sweep without an invalid run already begins with the limits.
    if (!groups.isEmpty()) {
      notes.addAll(sweep.exceededLimits(sweep.worstFigures()));
    }
    if (!sweep.isOfficial() && groups.isEmpty()) {
      sweep
          .worstFigures()
          .remarkOnUnenforcedLimits(sweep.testCase().part().limit())
          .ifPresent(notes::add);
    }
    if (sweep.failsOnlyOurChecks()) {
      notes.add("Maelstrom would pass this, but our checks are stricter");
    } else if (groups.stream().allMatch(group -> group.anomaly().beyondMaelstrom())) {
      // One reason for which Maelstrom would reject the run is enough.
      sweep.maelstromObjections().stream().findFirst().ifPresent(notes::add);
    }
    if (singlePart && sweep.runCount() == 1 && sweep.invalidCount() == 0) {
      sweep.firstRun().log().stream()
          .findFirst()
          .ifPresent(line -> notes.add("logged at " + line + " (--log-stderr prints all lines)"));
    }
    for (SkippedCheck check : sweep.skippedChecks()) {
      // A reader can act neither on the lack of invariants, nor on checks that a failure cut short.
      if (check != SkippedCheck.Simple.NO_INVARIANTS && groups.isEmpty()) {
        notes.add("not checked: " + check.description());
      }
    }
    if (showsCoverage) {
      for (String point : sweep.unreachedCoveragePoints()) {
        notes.add("coverage point never reached: " + point);
      }
    }
    return notes;
  }
}

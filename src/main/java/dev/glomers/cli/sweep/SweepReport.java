package dev.glomers.cli.sweep;

import dev.glomers.simulation.Run;
import dev.glomers.simulation.workload.SkippedCheck;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine;

/**
 * Prints the results of a command's sweeps for people: the diagnosed causes of failures, the table
 * of results, the notes on each test, and then the runs that did not pass.
 */
public final class SweepReport {
  private static final int MAX_LOG_LINES_PER_RUN = 5;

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
    for (Sweep sweep : sweeps) {
      if (!sweep.causes().isEmpty()) {
        printCauses(sweep);
        out.println();
      }
    }
    ResultTable.print(sweeps.stream().map(Sweep::toRow).toList(), testsOurSolutions(), command);
    printNotes();
    printFailedRuns();
  }

  /** Prints the rest of a report whose table has been printed row by row. */
  public void printWithoutTable() {
    printNotes();
    for (Sweep sweep : sweeps) {
      if (!sweep.causes().isEmpty()) {
        out.println();
        printCauses(sweep);
      }
    }
    printFailedRuns();
  }

  private void printFailedRuns() {
    for (Sweep sweep : sweeps) {
      sweep.keptInvalidRuns().forEach(run -> printInvalidRun(sweep, run));
      if (!sweep.passed() && sweep.invalidCount() == 0) {
        printFirstSeedOverLimit(sweep);
      }
    }
    out.flush();
  }

  private boolean testsOurSolutions() {
    return sweeps.stream().noneMatch(Sweep::testsUsersProgram);
  }

  private void printCauses(Sweep sweep) {
    boolean severalRuns = sweeps.size() > 1 || sweep.runCount() > 1;
    if (severalRuns) {
      printItem(sweep.testCase().name() + ", seed " + sweep.representativeSeed());
    }
    for (int index = 0; index < sweep.causes().size(); index++) {
      if (index > 0) {
        out.println();
      }
      CausePrinter.print(sweep.causes().get(index), command);
    }
  }

  private void printNotes() {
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
  }

  /** Returns the facts that the table has no column for, such as the checks that were skipped. */
  private List<String> notes(Sweep sweep) {
    List<String> notes = new ArrayList<>(sweep.exceededLimits(sweep.worstFigures()));
    if (!sweep.isOfficial()) {
      sweep
          .worstFigures()
          .remarkOnUnenforcedLimits(sweep.testCase().part().limit())
          .ifPresent(notes::add);
    }
    if (sweep.failsOnlyOurChecks()) {
      notes.add("Maelstrom would pass this, but our checks are stricter");
    }
    notes.addAll(sweep.maelstromObjections());
    if (singlePart && sweep.runCount() == 1 && sweep.invalidCount() == 0) {
      sweep.firstRun().log().stream()
          .findFirst()
          .ifPresent(line -> notes.add("logged at " + line + " (--log-stderr prints all lines)"));
    }
    for (SkippedCheck check : sweep.skippedChecks()) {
      // Stateless nodes never have invariants, so that note would clutter a report on all parts.
      if (singlePart || check != SkippedCheck.Simple.NO_INVARIANTS) {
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

  private void printInvalidRun(Sweep sweep, Run run) {
    int count = run.anomalies().size();
    String anomalyCount = count == 1 ? "one anomaly" : count + " anomalies";
    out.println();
    printItem("%s, seed %d, %s".formatted(sweep.testCase().name(), run.seed(), anomalyCount));
    if (sweep.causes().isEmpty()) {
      AnomalyPrinter.printFirst(run.anomalies(), out);
    } else {
      AnomalyPrinter.printAfterCauses(run.anomalies(), sweep.causes(), out);
    }
    run.log().stream().limit(MAX_LOG_LINES_PER_RUN).forEach(this::printLogEntry);
    if (run.log().size() > MAX_LOG_LINES_PER_RUN) {
      out.println("  the nodes logged more lines, which --log-stderr prints");
    }
    printReplayCommand(sweep, run.seed());
  }

  private void printFirstSeedOverLimit(Sweep sweep) {
    long seed = sweep.representativeSeed();
    out.println();
    printItem("%s, seed %d, over the limit".formatted(sweep.testCase().name(), seed));
    printReplayCommand(sweep, seed);
  }

  private void printReplayCommand(Sweep sweep, long seed) {
    CommandLayout.labeled("to reproduce:", sweep.replayCommand(seed), layout).forEach(out::println);
  }

  /** Prints an entry of a log, which has several lines if it includes a stack trace. */
  private void printLogEntry(String entry) {
    List<String> lines = ("logged at " + entry).lines().toList();
    printItem("  " + lines.get(0));
    lines.stream().skip(1).forEach(line -> printItem("    " + line));
  }

  private void printItem(String text) {
    layout.item(text).forEach(out::println);
  }
}

package dev.glomers.cli.sweep;

import dev.glomers.simulation.Run;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.SkippedCheck;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * Prints the results of a command's sweeps for people: the diagnosed causes of failures, the table
 * of results, and then the notes and the invalid runs of each test.
 */
public final class SweepReport {
  private static final int MAX_ANOMALIES_PER_RUN = 5;
  private static final int MAX_LOG_LINES_PER_RUN = 5;

  private final Collection<Sweep> sweeps;
  private final PrintWriter out;

  /** Whether all sweeps test the same part. A report on several parts omits some details. */
  private final boolean singlePart;

  private SweepReport(Collection<Sweep> sweeps, PrintWriter out) {
    this.sweeps = sweeps;
    this.out = out;
    singlePart =
        sweeps.stream().map(sweep -> sweep.testCase().part().name()).distinct().count() == 1;
  }

  /** Prints the report on the command's stdout. */
  public static void print(Collection<Sweep> sweeps, CommandLine command) {
    SweepReport report = new SweepReport(sweeps, command.getOut());
    report.printDisagreementWithMaelstrom();
    sweeps.forEach(report::printCauses);
    ResultTable.print(sweeps.stream().map(Sweep::toRow).toList(), command);
    sweeps.forEach(report::printDetails);
    command.getOut().flush();
  }

  private void printDisagreementWithMaelstrom() {
    String tests =
        sweeps.stream()
            .filter(Sweep::failsOnlyOurChecks)
            .map(sweep -> sweep.testCase().name())
            .collect(Collectors.joining("; "));
    if (!tests.isEmpty()) {
      out.println("Maelstrom would pass this, but our stricter checks found anomalies: " + tests);
    }
  }

  private void printCauses(Sweep sweep) {
    boolean severalRuns = sweeps.size() > 1 || sweep.runCount() > 1;
    if (severalRuns && !sweep.causes().isEmpty()) {
      String seed = sweep.invalidCount() > 0 ? ", seed " + sweep.representativeSeed() : "";
      out.println(sweep.testCase().name() + seed);
    }
    sweep.causes().forEach(cause -> CausePrinter.print(cause, out));
  }

  private void printDetails(Sweep sweep) {
    notes(sweep).forEach(note -> out.println(sweep.testCase().name() + ": " + note));
    sweep.keptInvalidRuns().forEach(run -> printInvalidRun(sweep, run));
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
    notes.addAll(sweep.maelstromObjections());
    if (singlePart && sweep.runCount() == 1 && !sweep.firstRun().figures().isEmpty()) {
      notes.add(sweep.firstRun().counted());
    }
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
    for (String point : sweep.unreachedCoveragePoints()) {
      notes.add("coverage point never reached: " + point);
    }
    return notes;
  }

  private void printInvalidRun(Sweep sweep, Run run) {
    int count = run.anomalies().size();
    String anomalyCount = count == 1 ? "one anomaly" : count + " anomalies";
    out.printf("%n%s, seed %d, %s%n", sweep.testCase().name(), run.seed(), anomalyCount);
    // If a cause has already explained the failure, a summary of the anomalies is enough.
    List<String> anomalies =
        sweep.causes().isEmpty()
            ? run.anomalies().stream().limit(MAX_ANOMALIES_PER_RUN).map(Anomaly::toString).toList()
            : summarizeByKind(run.anomalies());
    anomalies.forEach(anomaly -> out.println("  " + anomaly));
    run.log().stream()
        .limit(MAX_LOG_LINES_PER_RUN)
        .forEach(line -> out.println("  logged at " + line));
    if (run.log().size() > MAX_LOG_LINES_PER_RUN) {
      out.println("  the nodes logged more lines, which --log-stderr prints");
    }
    out.println("  to reproduce: " + sweep.replayCommand(run.seed()));
  }

  /** Returns the first line of the first anomaly of each kind, for a limited number of kinds. */
  private static List<String> summarizeByKind(List<Anomaly> anomalies) {
    Set<String> seenKinds = new HashSet<>();
    List<String> lines = new ArrayList<>();
    for (Anomaly anomaly : anomalies) {
      if (lines.size() < MAX_ANOMALIES_PER_RUN && seenKinds.add(anomaly.kind())) {
        lines.add(anomaly.toString().split("\n", 2)[0]);
      }
    }
    return lines;
  }
}

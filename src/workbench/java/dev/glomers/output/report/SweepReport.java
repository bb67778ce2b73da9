package dev.glomers.output.report;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.WhoseNodes;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepLine;
import dev.glomers.sweep.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the sweeps of one command, and prints their results on stdout: a table with notes, or
 * with {@code --json} one line for each run. The rows of several parts appear one by one, as their
 * tests finish.
 */
public final class SweepReport {
  private final boolean json;
  private final Console console;
  private final List<Sweep> sweeps = new ArrayList<>();

  /** The table that gets a row after each test, or null if the table is printed at the end. */
  private @Nullable ResultTable overview;

  /** Creates a report that prints a table on a console. */
  public SweepReport(Console console) {
    this(/* json= */ false, console);
  }

  private SweepReport(boolean json, Console console) {
    this.json = json;
    this.console = console;
  }

  /** Creates a report that prints either JSON lines or a table on stdout. */
  public static SweepReport onStdout(boolean json) {
    return new SweepReport(json, json ? Console.stderr() : Console.stdout());
  }

  /** Returns the console for explanations, which is stderr if JSON lines occupy stdout. */
  public Console console() {
    return console;
  }

  /** Announces the tests that will run, so that a table of several parts can be laid out. */
  public void expect(List<TestCase> tests, long seedsPerTest) {
    if (!json && countParts(tests.stream()) > 1) {
      overview = ResultTable.start(tests, seedsPerTest, console);
    }
  }

  /** Reports a run as soon as it has ended. Only a report of JSON lines needs the line. */
  public void addRun(Supplier<SweepLine> line) {
    if (json) {
      System.out.println(line.get().toJson());
    }
  }

  /** Adds the sweep of a test that will run no more. */
  public void add(Sweep sweep) {
    sweeps.add(sweep);
    if (overview != null) {
      overview.printRow(sweep.toRow());
    }
  }

  /** Returns the sweeps in the order in which they were added. */
  public List<Sweep> sweeps() {
    return List.copyOf(sweeps);
  }

  /**
   * Prints the rest of the table, and the notes.
   *
   * @param soughtCoverage whether the sweeps were meant to run until they had reached every
   *     coverage point
   */
  public void printSummary(boolean soughtCoverage) {
    if (json) {
      return;
    }
    if (overview == null) {
      boolean testsOurSolutions =
          sweeps.stream().allMatch(sweep -> sweep.testCase().spec().program() == null);
      ResultTable.print(sweeps.stream().map(Sweep::toRow).toList(), testsOurSolutions, console);
    }
    boolean singlePart = countParts(sweeps.stream().map(Sweep::testCase)) == 1;
    Layout layout = Layout.current().forProse();
    List<String> lines = new ArrayList<>();
    if (!sweeps.isEmpty()) {
      lines.addAll(layout.item(WhoseNodes.describe(sweeps.stream().map(Sweep::testCase).toList())));
    }
    for (Sweep sweep : sweeps) {
      for (String note : SweepNotes.of(sweep, singlePart, soughtCoverage)) {
        lines.addAll(layout.item(sweep.testCase().name() + ": " + note));
      }
    }
    console.printSection(lines);
  }

  private static long countParts(Stream<TestCase> tests) {
    return tests.map(test -> test.part().name()).distinct().count();
  }

  /** Returns the sweeps that failed, except those that only repeat an earlier failure. */
  public List<Sweep> sweepsToExplain() {
    return sweeps.stream()
        .filter(sweep -> sweep.failedCount() > 0 && !sweep.repeatsFailureOfEarlier(sweeps))
        .toList();
  }

  /** Returns the verdict on all sweeps. */
  public Verdict verdict() {
    return Verdict.worstOf(sweeps.stream().map(Sweep::verdict));
  }

  /**
   * Returns the exit status of the command. A failed test takes precedence over missing results.
   *
   * @param isComplete whether every test that the user asked for has run
   */
  public ExitStatus exitStatus(boolean isComplete) {
    Verdict ofOtherTests = isComplete ? Verdict.PASSED : Verdict.NO_VERDICT;
    return Verdict.worstOf(Stream.of(verdict(), ofOtherTests)).exitStatus();
  }
}

package dev.glomers.cli.sweep;

import dev.glomers.page.Recording;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.cause.Cause;
import dev.glomers.simulation.cause.Causes;
import dev.glomers.simulation.cause.Transcript;
import dev.glomers.simulation.fault.FaultEffects;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.SkippedCheck;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * The results of one test so far, under one or many seeds. Of many seeds the worst of each figure
 * counts, and only the first few failed runs are kept.
 */
public final class Sweep {
  private static final int MOST_SEEDS = 3;
  private static final int MOST_ANOMALIES = 5;
  private static final int MOST_LINES = 5;

  private final TestCase testCase;
  private final LongFunction<String> replay;
  private final boolean official;
  private final Figures limit;

  private long runs;
  private long failed;

  /** Whether Maelstrom would have passed all runs. */
  private boolean passesMaelstrom = true;

  private final Set<String> maelstromObjections = new TreeSet<>();
  private @Nullable Run first;
  private final TreeMap<Long, Run> failures = new TreeMap<>();
  private List<Cause> causes = List.of();
  private Figures worst = Figures.NONE;
  private final FaultEffects effects = new FaultEffects();
  private final Set<SkippedCheck> skippedChecks =
      new TreeSet<>(Comparator.comparing(SkippedCheck::description));

  /** The situations that nodes have named, and whether any node has reached them. */
  private final Map<String, Boolean> situations = new TreeMap<>();

  /**
   * @param replay the command that repeats a seed
   * @param official whether the test is unchanged, so that the official limits apply
   */
  public Sweep(TestCase testCase, LongFunction<String> replay, boolean official) {
    this.testCase = testCase;
    this.replay = replay;
    this.official = official;
    this.limit = official ? testCase.part().limit() : Figures.NONE;
  }

  public TestCase testCase() {
    return testCase;
  }

  public boolean official() {
    return official;
  }

  public void add(Run run) {
    runs++;
    passesMaelstrom &= run.passesMaelstrom();
    maelstromObjections.addAll(run.maelstrom().sentences());
    if (first == null || run.seed() < first.seed()) {
      first = run;
    }
    if (!run.valid()) {
      failed++;
      failures.put(run.seed(), run);
      if (failures.size() > MOST_SEEDS) {
        failures.pollLastEntry();
      }
    }
    worst = worst.worst(run.measured());
    effects.add(run.effects());
    skippedChecks.addAll(run.skippedChecks());
    run.situations()
        .forEach((name, reached) -> situations.merge(name, reached, Boolean::logicalOr));
  }

  /** Finds out why a run, which has its history, did not pass. */
  public List<Cause> findCauses(Run run, Transcript transcript) {
    causes = Causes.of(run, transcript, limit);
    return causes;
  }

  public long runs() {
    return runs;
  }

  public long failed() {
    return failed;
  }

  /** Whether every situation that the nodes name was reached. */
  public boolean isMarked() {
    return !situations.containsValue(false);
  }

  public boolean passed() {
    return failed == 0 && overLimit(worst).isEmpty();
  }

  public boolean passes(Run run) {
    return run.valid() && overLimit(run.measured()).isEmpty();
  }

  /** The figures that exceed an official limit, in words. */
  List<String> overLimit(Figures figures) {
    return figures.overLimit(limit);
  }

  /** The first seed that failed, or else the first. */
  public long shownSeed() {
    return failures.isEmpty() ? Objects.requireNonNull(first).seed() : failures.firstKey();
  }

  public String replay(long seed) {
    return replay.apply(seed);
  }

  public Recording recording(long seed) {
    return new Recording(testCase.part(), testCase.test(), seed, replay(seed));
  }

  private ResultRow row() {
    String verdict = failed > 0 ? "invalid" : passed() ? "valid" : "over the limit";
    if (runs != 1) {
      verdict += " (%s%d seeds)".formatted(failed > 0 ? failed + " of " : "", runs);
    }
    boolean unhurt = effects.onlyPartitions() && worst.find(Figure.MSGS_PER_OP).orElse(1.0) == 0;
    return new ResultRow(
        testCase, verdict, passed(), worst, unhurt ? "partition: no messages" : effects.toString());
  }

  /** Prints the causes of failures, a table of these sweeps, and their problems. */
  public static void tell(Collection<Sweep> sweeps, CommandLine command) {
    PrintWriter out = command.getOut();
    String onlyHere =
        sweeps.stream()
            .filter(sweep -> sweep.failed > 0 && sweep.passesMaelstrom)
            .map(sweep -> sweep.testCase.name())
            .collect(Collectors.joining("; "));
    if (!onlyHere.isEmpty()) {
      out.println("Maelstrom would pass this, but something is wrong: " + onlyHere);
    }
    for (Sweep sweep : sweeps) {
      if (!sweep.causes.isEmpty() && (sweeps.size() > 1 || sweep.runs > 1)) {
        out.println(
            sweep.testCase.name() + (sweep.failed > 0 ? ", seed " + sweep.shownSeed() : ""));
      }
      sweep.causes.forEach(cause -> CauseText.print(cause, out));
    }
    ResultRow.print(sweeps.stream().map(Sweep::row).toList(), command);
    boolean onePart =
        sweeps.stream().map(each -> each.testCase.part().name()).distinct().count() == 1;
    sweeps.forEach(sweep -> sweep.explain(onePart, out));
    out.flush();
  }

  /** Prints the counts of a single run, the problems, and how to see them again. */
  private void explain(boolean onePart, PrintWriter out) {
    List<String> remarks = new ArrayList<>(overLimit(worst));
    if (!official) {
      worst.overUnappliedLimit(testCase.part().limit()).ifPresent(remarks::add);
    }
    remarks.addAll(maelstromObjections);
    if (onePart && runs == 1 && first != null && !first.figures().isEmpty()) {
      remarks.add(first.counted());
    }
    // A node without state has no invariants to check, which is no news in a table of all parts
    skippedChecks.stream()
        .filter(check -> onePart || check != SkippedCheck.Simple.NO_INVARIANTS)
        .forEach(check -> remarks.add("not checked: " + check.description()));
    situations.entrySet().stream()
        .filter(each -> !each.getValue())
        .forEach(each -> remarks.add("never reached: " + each.getKey()));
    remarks.forEach(words -> out.println(testCase.name() + ": " + words));
    failures.values().forEach(run -> explain(run, out));
  }

  private void explain(Run run, PrintWriter out) {
    int count = run.anomalies().size();
    String anomalies = count == 1 ? "one anomaly" : count + " anomalies";
    out.printf("%n%s, seed %d, %s%n", testCase.name(), run.seed(), anomalies);
    // Below a cause, the first line of one anomaly of each kind is enough.
    Set<String> kinds = new HashSet<>();
    run.anomalies().stream()
        .filter(anomaly -> causes.isEmpty() || kinds.add(anomaly.kind()))
        .limit(MOST_ANOMALIES)
        .map(Anomaly::toString)
        .forEach(words -> out.println("  " + (causes.isEmpty() ? words : words.split("\n", 2)[0])));
    run.log().stream().limit(MOST_LINES).forEach(line -> out.println("  logged at " + line));
    out.println("  again: " + replay(run.seed()));
  }
}

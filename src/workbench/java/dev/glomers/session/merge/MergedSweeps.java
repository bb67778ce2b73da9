package dev.glomers.session.merge;

import dev.glomers.simulation.Run;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.UserError;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the sweep of each test from the {@link SweepLine}s that any number of shards printed.
 */
final class MergedSweeps {
  private final Map<String, Sweep> sweepsByTest = new TreeMap<>();
  private final Map<String, MergedSeeds> seedsByTest = new TreeMap<>();
  private final Map<String, String> moduleSha256ByTest = new TreeMap<>();

  /** The names of all tests that the shards were supposed to run, according to their lines. */
  private final Set<String> plannedTests = new TreeSet<>();

  /** The program version of the first line, which all later lines must share. */
  private @Nullable String version;

  /**
   * Adds the run of a line to its test's sweep, unless that seed was added before.
   *
   * @throws UserError if the line's version, options, module or verdict contradict an earlier line
   */
  void add(SweepLine line) {
    if (version == null) {
      version = line.version();
    }
    UserError.throwUnless(
        version.equals(line.version()),
        "this run is from version " + line.version() + ", but earlier runs are from " + version);
    plannedTests.addAll(line.plannedTests());
    TestSpec spec = line.toSpec();
    Sweep sweep =
        sweepsByTest.computeIfAbsent(
            line.test(), name -> new Sweep(TestCase.ofStoredResult(spec, name), line.official()));
    UserError.throwUnless(
        sweep.testCase().spec().but().seed(line.seed()).build().equals(spec),
        "this run has different options than earlier runs of the same test: "
            + line.replayCommand());
    requireSameModule(line);
    Run run = line.toRun(sweep.testCase().test().workload());
    MergedSeeds seeds = seedsByTest.computeIfAbsent(line.test(), unused -> new MergedSeeds());
    if (seeds.add(line, sweep.passes(run))) {
      sweep.add(run);
    }
  }

  /** Compares the hashes of the modules, because a module may be rebuilt at the same path. */
  private void requireSameModule(SweepLine line) {
    String earlier = moduleSha256ByTest.putIfAbsent(line.test(), line.moduleSha256());
    UserError.throwUnless(
        earlier == null || earlier.equals(line.moduleSha256()),
        "this run used a different module than earlier runs of the same test; build the module"
            + " once, and give it to all shards with --bin");
  }

  /** Returns the sweeps, sorted by the names of their tests. */
  List<Sweep> sweeps() {
    return List.copyOf(sweepsByTest.values());
  }

  /** Returns the names of the tests that the shards were supposed to run but have no line for. */
  List<String> missingTests() {
    return plannedTests.stream().filter(test -> !sweepsByTest.containsKey(test)).toList();
  }

  /** Returns a warning for each test that lacks seeds, and one for the tests that never ran. */
  List<String> missingResultWarnings() {
    List<String> warnings = new ArrayList<>();
    seedsByTest.forEach(
        (test, seeds) ->
            seeds.missingSeedsWarning().ifPresent(warning -> warnings.add(test + ": " + warning)));
    List<String> missingTests = missingTests();
    if (!missingTests.isEmpty()) {
      warnings.add(
          "%d of %d tests are missing: %s"
              .formatted(
                  missingTests.size(), plannedTests.size(), String.join("; ", missingTests)));
    }
    return warnings;
  }
}

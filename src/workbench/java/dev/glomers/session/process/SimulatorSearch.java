package dev.glomers.session.process;

import dev.glomers.guest.wasm.engine.NodeJs;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.session.nodes.SimulatedModule;
import dev.glomers.session.simulate.SimulatedTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Phrases;
import dev.glomers.sweep.Sweep;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Searches the simulator for an anomaly that a Go or Rust node has shown natively. A simulated
 * failure has source lines, shrinks quickly and replays exactly, so it makes the better
 * explanation.
 *
 * <p>The search begins with the native run's seed, which has the same operations and faults. Each
 * seed runs as it did natively, and then with preemption, because otherwise no data race occurs in
 * the simulator.
 */
final class SimulatorSearch {
  private static final int MAX_SEEDS = 10;

  /** A race needs several requests at one node at once, so preemption gets a short, busy test. */
  private static final int BUSY_CLIENTS_PER_NODE = 4;

  private static final double BUSY_RATE = 200;
  private static final int BUSY_SECONDS = 5;

  private SimulatorSearch() {}

  /**
   * Returns the report on a shrunk simulated run of a seed that has a native run's anomaly.
   *
   * @param failure a native run that is invalid
   * @param budget the search takes at most a third of this time, and shrinking gets the rest. A run
   *     that has begun is always finished.
   * @param console receives the reason for an empty result
   */
  static Optional<FailureReport> reproduce(
      UserProgram program, ShrinkableFailure failure, Duration budget, Console console)
      throws IOException {
    Consumer<String> whyNot =
        why -> console.printParagraph("The native run is explained below, because " + why + ".");
    try {
      NodeJs.find();
    } catch (UserError missing) {
      whyNot.accept(String.valueOf(missing.getMessage()));
      return Optional.empty();
    }
    TestCase simulated = asSimulatedTest(failure.testCase(), program);
    try (SimulatedModule module = SimulatedModule.build(program)) {
      return search(module, simulated, failure, budget, whyNot);
    } catch (UserError e) {
      // The exception's own message would recommend the command that is running.
      whyNot.accept("the simulator cannot test this node");
      console.printCommand("to see why:", ReplayCommand.format(simulated.spec()));
      return Optional.empty();
    }
  }

  private static Optional<FailureReport> search(
      SimulatedModule module,
      TestCase testCase,
      ShrinkableFailure failure,
      Duration budget,
      Consumer<String> whyNot)
      throws IOException {
    long startNanos = System.nanoTime();
    BooleanSupplier maySearch = () -> System.nanoTime() - startNanos < budget.toNanos() / 3;
    BooleanSupplier mayShrink = () -> System.nanoTime() - startNanos < budget.toNanos();
    String kind = failure.explanation().headline().kind();
    List<OfficialTest> variants = variantsOf(testCase.test(), module);
    int runCount = 0;
    do {
      long seed = failure.run().seed() + runCount / variants.size();
      OfficialTest variant = variants.get(runCount % variants.size());
      SimulatedTest test = newTest(module, testCase, variant);
      Run run;
      try (Progress progress = Progress.start(testCase.name())) {
        progress.show("simulating seed " + seed + " (--shrink 0s skips this)");
        run = test.run(seed);
      }
      runCount++;
      // The native run may have ended early, so a whole run can have a graver anomaly as well.
      if (run.anomalies().stream().anyMatch(anomaly -> anomaly.kind().equals(kind))) {
        test.sweep().add(run);
        FailureReport report =
            test.shrinkAndExplain(
                mayShrink, /* saveFile= */ null, module.toSaved(), /* preview= */ unused -> {});
        return Optional.of(markAsReproduced(report, variant));
      }
    } while (runCount < MAX_SEEDS * variants.size() && maySearch.getAsBoolean());
    whyNot.accept(
        "the simulator did not reproduce its anomaly in " + Phrases.count(runCount, "run"));
    return Optional.empty();
  }

  /**
   * A saved failure has to name a part, so a test of a workload borrows that workload's first part.
   * A replay keeps the part's availability unless the test sets its own, so the test requires 0.
   */
  private static TestCase asSimulatedTest(TestCase testCase, UserProgram program) {
    OfficialTest test = testCase.test();
    Part part =
        testCase.spec().isWorkload()
            ? Parts.find().withWorkload().stream()
                .filter(each -> each.tests().get(0).workload().equals(test.workload()))
                .findFirst()
                .orElse(testCase.part())
            : testCase.part();
    Optional<String> availability =
        test.availability().or(() -> part.tests().get(0).availability().map(required -> "0"));
    TestSpec spec =
        TestSpec.of(part.name()).program(program).properties(testCase.spec().properties()).build();
    OfficialTest simulated = test.but().availability(availability).build();
    return new TestCase(spec.withOutsideSettings(part), part, testCase.name(), simulated);
  }

  private static List<OfficialTest> variantsOf(OfficialTest test, SimulatedModule module) {
    // A test that lists its faults has no room for preemption.
    if (!module.canBePreempted() || test.find(TestOption.FAULTS).isPresent()) {
      return List.of(test);
    }
    List<String> faults = new ArrayList<>(test.nemesis());
    faults.add(Fault.PREEMPTION.id());
    int clients = Math.max(test.clients(), BUSY_CLIENTS_PER_NODE * test.nodeCount());
    OfficialTest preempted =
        test.but()
            .nemesis(faults)
            .concurrency(String.valueOf(clients))
            .rate(Math.max(test.rate(), BUSY_RATE))
            .timeLimit(Math.min(test.timeLimit(), BUSY_SECONDS))
            .build();
    return List.of(test, preempted);
  }

  private static SimulatedTest newTest(
      SimulatedModule module, TestCase original, OfficialTest variant) {
    TestSpec spec = original.spec().but().optionsOf(variant, List.of()).build();
    Sweep sweep = new Sweep(new TestCase(spec, original.part(), original.name(), variant));
    Simulation simulation = module.simulation(variant, 0);
    return new SimulatedTest(sweep, seed -> simulation);
  }

  private static FailureReport markAsReproduced(FailureReport report, OfficialTest test) {
    String how = test.nemesis().contains(Fault.PREEMPTION.id()) ? " with preemption" : "";
    return new FailureReport(
        "Reproduced in the simulator" + how + ": " + report.title(),
        /* isOfAnotherRun= */ true,
        /* isExactReplay= */ true,
        report.explanation(),
        report.replayCommand(),
        report.visualizeCommand());
  }
}

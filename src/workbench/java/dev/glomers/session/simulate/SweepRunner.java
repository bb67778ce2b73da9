package dev.glomers.session.simulate;

import dev.glomers.output.terminal.Progress;
import dev.glomers.output.terminal.Progress.Position;
import dev.glomers.part.OfficialTest;
import dev.glomers.session.RunProgress;
import dev.glomers.session.simulate.StopCondition.Reason;
import dev.glomers.simulation.Run;
import dev.glomers.support.text.Notice;
import dev.glomers.sweep.SeedRange;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepPlan;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;

/**
 * Runs the seeds of simulated tests, and adds the results to each test's sweep. It shows the
 * progress, and explains on stderr why a sweep stopped before its last seed. All tests of one
 * command share a runner.
 *
 * @param tableWillBePrinted whether the command ends with a table that counts the seeds
 * @param listener receives each run after it was added to its sweep
 */
record SweepRunner(
    SweepPlan plan,
    SeedRange seeds,
    StopCondition stopCondition,
    boolean tableWillBePrinted,
    BiConsumer<Sweep, Run> listener) {

  /**
   * Runs the seeds that the plan asks for. An interrupt may leave the sweep without any run.
   *
   * @param workers the number of seeds that may run at the same time
   */
  void run(SimulatedTest test, int workers, Progress progress) {
    Sweep sweep = test.sweep();
    if (plan.isSweep()) {
      progress.show(position(sweep));
      runInParallel(sweep, workers, test::run, () -> progress.show(position(sweep)));
      return;
    }
    OfficialTest settings = test.simulationOfSeed().apply(seeds.first()).test();
    RunProgress trace = new RunProgress(settings, /* nanoTime= */ null);
    progress.follow(trace::describe);
    if (sweep.testCase().spec().seed().isEmpty()) {
      addResult(sweep, test.runUntilFaultsHaveEffect(trace));
    } else {
      runInParallel(sweep, workers, seed -> test.run(seed, trace), () -> {});
    }
  }

  private Position position(Sweep sweep) {
    long count = sweep.runCount();
    String failed = sweep.failedCount() + " failed";
    return plan.isUnbounded()
        ? Position.of("%d seeds, %s".formatted(count, failed))
        : Position.of(
            "%d of %d seeds, %s".formatted(count, seeds.count(), failed), count, seeds.count());
  }

  private void runInParallel(
      Sweep sweep, int workers, LongFunction<Run> runSeed, Runnable afterEachRun) {
    try {
      Workers.run(
          seeds,
          workers,
          runSeed,
          () -> shouldStop(sweep),
          run -> {
            addResult(sweep, run);
            afterEachRun.run();
          });
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    // Checking the flag also catches an interrupt that arrived after the last blocking call.
    if (Thread.interrupted()) {
      stopCondition.stopCommand(Reason.INTERRUPTED);
    }
    explainEarlyStop(sweep);
  }

  private boolean shouldStop(Sweep sweep) {
    return stopCondition.testStopReason().isPresent()
        || (plan.untilCovered() && sweep.unreachedCoveragePoints().isEmpty());
  }

  private void addResult(Sweep sweep, Run run) {
    sweep.add(run);
    if (!sweep.passes(run)) {
      stopCondition.recordFailedRun();
    }
    listener.accept(sweep, run);
  }

  private void explainEarlyStop(Sweep sweep) {
    Optional<Reason> reason = stopCondition.testStopReason();
    // An unbounded sweep is expected to end with its budget, and the table counts its seeds.
    boolean tableSuffices =
        tableWillBePrinted && plan.isUnbounded() && reason.equals(Optional.of(Reason.TIME_BUDGET));
    if (sweep.runCount() >= seeds.count() || tableSuffices || System.out.checkError()) {
      return;
    }
    Notice.print(
        "%s: %s, seeds run: %d%s, failed: %d"
            .formatted(
                sweep.testCase().name(),
                reason.map(Reason::description).orElse("every coverage point was reached"),
                sweep.runCount(),
                plan.isUnbounded() ? "" : " of " + seeds.count(),
                sweep.failedCount()));
  }
}

package dev.glomers.session.simulate;

import dev.glomers.sweep.SweepPlan;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a command stops starting new runs, although seeds remain. The time budget stops only
 * the current test; every other reason also cancels the remaining tests.
 *
 * <p>Only the command's own thread may use an instance.
 */
final class StopCondition {
  /** The reason why a sweep stopped early. */
  enum Reason {
    TIME_BUDGET("the time budget ran out"),
    FAIL_FAST("the --fail-fast limit was reached"),
    INTERRUPTED("interrupted"),
    NO_VERDICT("a run had no verdict"),
    STDOUT_CLOSED("stdout was closed");

    private final String description;

    Reason(String description) {
      this.description = description;
    }

    String description() {
      return description;
    }
  }

  private final long startNanos = System.nanoTime();
  private final SweepPlan plan;

  /** The time after {@link #startNanos} at which the current test's share of the budget ends. */
  private long testDeadlineNanos = Long.MAX_VALUE;

  private int failedRuns;
  private @Nullable Reason commandStopReason;

  /** Starts the clock of the plan's time budget. */
  StopCondition(SweepPlan plan) {
    this.plan = plan;
  }

  /**
   * Gives the next test an equal share of the remaining time budget.
   *
   * @param remainingTests the number of tests that have not run yet, including the next test
   */
  void startTest(int remainingTests) {
    if (plan.budget() != null) {
      long elapsedNanos = elapsedNanos();
      testDeadlineNanos = elapsedNanos + (plan.budget().toNanos() - elapsedNanos) / remainingTests;
    }
  }

  /** Counts a failed run, and stops the command when the count reaches {@code --fail-fast}. */
  void recordFailedRun() {
    failedRuns++;
    if (plan.maxFailedRuns() != null && failedRuns == plan.maxFailedRuns()) {
      stopCommand(Reason.FAIL_FAST);
    }
  }

  /** Stops the current test and cancels the remaining tests. */
  void stopCommand(Reason reason) {
    commandStopReason = reason;
  }

  /** Returns why no test may start another run, or empty if the command may continue. */
  Optional<Reason> commandStopReason() {
    return Optional.ofNullable(commandStopReason);
  }

  /** Returns why the current test may not start another run, or empty if it may continue. */
  Optional<Reason> testStopReason() {
    if (commandStopReason == null && elapsedNanos() >= testDeadlineNanos) {
      return Optional.of(Reason.TIME_BUDGET);
    }
    return commandStopReason();
  }

  /** Returns whether a signal, such as Ctrl-C, stopped the command. */
  boolean wasInterrupted() {
    return commandStopReason == Reason.INTERRUPTED;
  }

  private long elapsedNanos() {
    return System.nanoTime() - startNanos;
  }
}

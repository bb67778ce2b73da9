package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.simulation.network.Trace;
import java.io.IOException;
import java.util.List;

/**
 * Decides when the trials of one part run. The {@link TrialPlanner} announces the trials that the
 * verdict will probably need, and then asks for their outcomes one by one.
 */
interface TrialSchedule extends AutoCloseable {
  /** Allows some trials to begin. A trial that has been announced before does not run again. */
  default void announce(List<Trial> trials) {}

  /** Announces trials for which a {@link ShortRun} would only cost time. */
  default void announceFullRuns(List<Trial> trials) {}

  /**
   * Returns the outcome of a trial, which need not have been announced.
   *
   * @throws dev.glomers.support.error.UserError if the run allows no verdict
   */
  Outcome await(Trial trial) throws IOException;

  /** Ends the trials whose outcomes nobody has asked for. */
  @Override
  default void close() {}

  /** Returns a schedule that runs each trial on demand, which suits a run that never waits. */
  static TrialSchedule onDemand(TrialRunner runner) {
    return trial -> runner.run(trial, Trace.NONE);
  }
}

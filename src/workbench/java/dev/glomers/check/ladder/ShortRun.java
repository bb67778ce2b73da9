package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.session.nodes.BusyMachine;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.Gravity;
import dev.glomers.workload.catalog.AnomalyKinds;
import java.time.Duration;

/**
 * Watches a run of real processes whose recovery is cut short, and says whether that run decides
 * its trial. It does in two cases:
 *
 * <ul>
 *   <li>The nodes have converged, and nothing has happened that could have a late effect.
 *   <li>The nodes have a failure that no further waiting could undo.
 * </ul>
 */
final class ShortRun implements Trace {
  /** The time that the nodes get to converge. */
  static final Duration RECOVERY = Duration.ofSeconds(1);

  /** Kafka's final polls would otherwise give a missing message ten more seconds. */
  private static final Duration MAX_FINAL_OPERATIONS = Duration.ofSeconds(2);

  /** A phase that takes longer than this is waiting for a timeout. */
  private static final Duration MAX_PHASE = Duration.ofSeconds(4);

  private volatile boolean mayHaveLateEffects;

  /** The real time at which the present phase began, or 0 while the nodes are starting. */
  private volatile long phaseStartNanos;

  /** Cuts the recovery and the final operations of a simulation short. */
  static Simulation shorten(Simulation simulation) {
    return simulation.recovering(RECOVERY).limitingFinalOperations(MAX_FINAL_OPERATIONS);
  }

  @Override
  public void phase(long timeNanos, String name) {
    phaseStartNanos = System.nanoTime();
  }

  /** The sender may retry seconds later, and the receiver may then apply a message twice. */
  @Override
  public void dropped(long timeNanos, Packet packet, String reason) {
    mayHaveLateEffects = true;
  }

  /** Any read of this store may be stale, so a fresh read now says nothing about a later one. */
  @Override
  public void sent(long timeNanos, Packet packet) {
    if (packet.dest().equals("seq-kv")) {
      mayHaveLateEffects = true;
    }
  }

  /** Returns whether the run is slow enough that the full run should not wait for its end. */
  boolean isOverdue() {
    long start = phaseStartNanos;
    return start != 0 && System.nanoTime() - start > MAX_PHASE.toNanos();
  }

  /** Returns whether the outcome of the watched run is the outcome of its trial. */
  boolean decides(Outcome outcome) {
    return outcome.run().valid() ? !mayHaveLateEffects : isCertainFailure(outcome);
  }

  static boolean isCertainFailure(Outcome outcome) {
    Run run = outcome.run();
    return outcome.isIncorrect()
        && (run.endedEarlyAt().isPresent()
            || BusyMachine.hasWrongData(run)
            || AnomalyKinds.gravityOf(run.gravestAnomaly()) == Gravity.BROKEN_PROTOCOL
            || lacksHandler(run));
  }

  /** An unsolved starter refuses its requests in this way, and no recovery adds a handler. */
  static boolean lacksHandler(Run run) {
    return run.gravestAnomaly().evidence().operations().stream()
        .anyMatch(operation -> operation.failedWith(ErrorCode.NOT_SUPPORTED));
  }
}

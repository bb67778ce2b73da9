package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.search.Recurrence;
import dev.glomers.simulation.world.CannotSimulateException;

/**
 * Says whether WebAssembly may have caused a failure, and how much a pass of the native build would
 * then prove. A failure in doubt blocks its part only if the native build fails too.
 *
 * <p>Nearly every simulated anomaly of Rust is in doubt, because its {@code usize} has only 32 bits
 * in WebAssembly. No symptom rules that cause out: random values collide in rare seeds, and a
 * backoff overflows only in a long partition. Go's integers have 64 bits in WebAssembly too.
 */
public enum PlatformDoubt {
  /** The failure counts as it is. */
  NONE,

  /** The failure occurs in every calm run, so a pass of the native build refutes it. */
  REFUTABLE,

  /**
   * The failure needs a fault or luck, so a few native runs may miss it even if it is a real bug.
   * It remains a weakness if the native build passes.
   */
  LASTING;

  static PlatformDoubt about(Outcome failure, TrialRunner runner) {
    boolean wouldFloodMachine = StormProbe.endedInStorm(failure.run());
    // A native run would measure the machine as much as the node, so it cannot refute a figure.
    if (!runner.nodes().mayDifferNatively() || failure.isOnlyOverLimit() || wouldFloodMachine) {
      return NONE;
    }
    return recursInCalmRuns(failure, runner) ? REFUTABLE : LASTING;
  }

  private static boolean recursInCalmRuns(Outcome failure, TrialRunner runner) {
    OfficialTest test = failure.trial().test();
    // The smallest tests have so few operations that they miss any failure in some seeds.
    OfficialTest brief = runner.ladder().brief().test();
    // Our own options force a timing that a native run has only by chance.
    OfficialTest repeated = (test.rate() < brief.rate() ? brief : test).withOnlyMaelstromOptions();
    try {
      return Recurrence.isCertainWithoutFaults(
          runner.simulationOf(repeated), repeated, failure.run().gravestAnomaly().kind());
    } catch (CannotSimulateException e) {
      return false;
    }
  }
}

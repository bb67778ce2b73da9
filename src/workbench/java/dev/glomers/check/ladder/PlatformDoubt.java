package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.guest.rust.RustModule;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.search.Recurrence;
import dev.glomers.simulation.world.CannotSimulateException;
import java.util.Optional;

/**
 * A reason why the simulator may have caused a failure. Such a failure blocks its part only if the
 * native build fails too.
 *
 * <p>A failure is in doubt if its run has {@linkplain Run#doubt recorded a reason}. A failure of
 * Rust always is, because its {@code usize} has only 32 bits in WebAssembly. No symptom rules that
 * cause out: random values collide in rare seeds, and a backoff overflows only in a long partition.
 *
 * @param cause a clause that follows "because"
 * @param isRefutable whether the failure occurs in every calm run, so that a native pass refutes
 *     it. A few native runs may miss a bug that needs a fault or luck, so any other remains a
 *     weakness.
 */
public record PlatformDoubt(String cause, boolean isRefutable) {
  static Optional<PlatformDoubt> about(Outcome failure, TrialRunner runner) {
    // A native run would measure the machine as much as the node, and a storm would flood it.
    if (failure.isOnlyOverLimit() || StormProbe.endedInStorm(failure.run())) {
      return Optional.empty();
    }
    Optional<String> ofLanguage =
        runner.simulatesRust() ? Optional.of(RustModule.DIFFERENCES) : Optional.empty();
    Optional<String> cause = failure.run().doubt().or(() -> ofLanguage);
    return cause.map(known -> new PlatformDoubt(known, recursInCalmRuns(failure, runner)));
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

package dev.glomers.session.simulate;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.session.nodes.SimulatedModule;
import dev.glomers.simulation.Run;
import dev.glomers.spec.SavedFailure;
import dev.glomers.spec.SavedModule;
import dev.glomers.support.text.Notice;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The replay of a saved failure that may not be exact. The module differs from the saved one,
 * usually because the user has tried to fix the bug, or another version of Glomers saved the
 * failure, or a variable such as {@code RUST_LOG} may have another value now.
 *
 * <p>All these changes can shift the timing of a run, and so hide a bug without fixing it. The
 * replay therefore repeats the saved operations and faults with several variations of the timing,
 * and shows the first variation that still fails.
 */
public final class ModuleReplay {
  private static final int MAX_VARIATIONS = 100;

  /**
   * A failure that could not be shrunk much gets fewer variations, so that a replay stays short.
   */
  private static final int MAX_OPERATIONS_IN_ALL_VARIATIONS = 20_000;

  private final SavedFailure failure;
  private final SimulatedModule module;
  private int variationCount;

  private ModuleReplay(SavedFailure failure, SimulatedModule module) {
    this.failure = failure;
    this.module = module;
  }

  /** Returns empty if the saved run repeats exactly. Prints a notice if the module has changed. */
  public static Optional<ModuleReplay> ifInexact(SavedFailure failure, SimulatedModule module) {
    if (failure.module() == null) {
      return Optional.empty();
    }
    ModuleReplay replay = new ModuleReplay(failure, module);
    if (replay.hasModuleChanged()) {
      Notice.print("the module has changed since this failure was saved");
    }
    boolean passesVariables = !UserEnvironment.passedToModules().isEmpty();
    return replay.hasModuleChanged() || !failure.isFromThisVersion() || passesVariables
        ? Optional.of(replay)
        : Optional.empty();
  }

  boolean hasModuleChanged() {
    SavedModule saved = failure.module();
    return saved != null && !saved.sha256().equals(module.sha256());
  }

  /** Returns the first variation with which the saved test fails as it did, or else 0. */
  public int findFailingVariation(OfficialTest test) {
    Run first = run(test, 0);
    int affordable = MAX_OPERATIONS_IN_ALL_VARIATIONS / Math.max(1, first.operations());
    variationCount = Math.max(2, Math.min(MAX_VARIATIONS, affordable));
    if (failure.recursIn(first.anomalies())) {
      return 0;
    }
    return IntStream.range(1, variationCount)
        .filter(variation -> failure.recursIn(run(test, variation).anomalies()))
        .findFirst()
        .orElse(0);
  }

  private Run run(OfficialTest test, int variation) {
    return module.simulation(test, variation).runWithoutHistory(failure.seed());
  }

  /**
   * Returns a sentence that says whether the anomalies of a changed module include the saved bug.
   */
  String conclusion(List<Anomaly> found) {
    if (failure.recursIn(found)) {
      return "The bug is still there: the changed module fails the saved test in the same way.";
    }
    if (!found.isEmpty()) {
      return "The saved anomaly is gone, but the changed module fails the test in another way.";
    }
    return ("The bug is gone from the saved test: the changed module does not show it with any of"
            + " %d timings. Run a new sweep with --seeds to confirm the fix.")
        .formatted(variationCount);
  }
}

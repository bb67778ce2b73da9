package dev.glomers.session.simulate;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.StuckNodeGuard;
import dev.glomers.session.nodes.SimulatedBeans;
import dev.glomers.session.nodes.SimulatedModule;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.SavedFailure;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * One execution of {@code glomers simulate --replay}. It runs the saved test in a {@link
 * SimulateSession}, and then tells the user how the result relates to the saved failure.
 */
public final class ReplaySession {
  private ReplaySession() {}

  /**
   * Replays a failure and prints the results.
   *
   * @param file the file from which the failure was read
   * @param spec the {@linkplain SavedFailure#toSpec saved test}, with the user's changes
   */
  public static ExitStatus run(
      Path file, SavedFailure saved, TestSpec spec, SimulateSession.Settings settings)
      throws IOException {
    List<Part> parts = PartSelector.select(spec);
    UserProgram program = spec.program();
    if (program == null) {
      SimulateSession session = new SimulateSession(spec, settings, new SimulatedBeans());
      try {
        return StuckNodeGuard.run(() -> session.run(parts));
      } finally {
        warnAboutVersion(saved, session);
      }
    }
    try (SimulatedModule module = SimulatedModule.build(program)) {
      // A sweep tries other seeds instead of other timings, and other options make another test.
      boolean isSavedTest =
          !settings.plan().isSweep()
              && spec.equals(saved.toSpec(program).but().properties(spec.properties()).build());
      Optional<ModuleReplay> inexact =
          isSavedTest ? ModuleReplay.ifInexact(saved, module) : Optional.empty();
      ToIntFunction<OfficialTest> variation =
          test -> inexact.map(replay -> replay.findFailingVariation(test)).orElse(0);
      // Only a replay finds the timing with which a changed module still fails, so the suggested
      // command has to name the file.
      TestSpec replayed = isSavedTest ? spec.but().savedIn(file).build() : spec;
      SimulateSession session =
          new SimulateSession(replayed, settings, module.withTiming(variation));
      ExitStatus status = session.run(parts);
      if (status != ExitStatus.ERROR) {
        inexact
            .filter(ModuleReplay::hasModuleChanged)
            .map(replay -> replay.conclusion(session.lastAnomalies()))
            .ifPresent(session.console()::printParagraph);
      }
      warnAboutVersion(saved, session);
      return status;
    }
  }

  private static void warnAboutVersion(SavedFailure saved, SimulateSession session) {
    saved.versionWarning(session.lastAnomalies()).ifPresent(Notice::print);
  }
}

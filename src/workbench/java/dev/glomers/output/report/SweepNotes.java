package dev.glomers.output.report;

import dev.glomers.simulation.Run;
import dev.glomers.simulation.check.Timeouts;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.text.Phrases;
import dev.glomers.sweep.InvalidSeeds;
import dev.glomers.sweep.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The facts about a sweep that the table has no column for, such as the skipped checks. */
final class SweepNotes {
  private SweepNotes() {}

  /**
   * Returns the notes, each as one phrase.
   *
   * @param singlePart whether the command tests only one part, which leaves room for details
   * @param soughtCoverage whether the sweep was meant to reach every coverage point
   */
  static List<String> of(Sweep sweep, boolean singlePart, boolean soughtCoverage) {
    if (sweep.runCount() == 0) {
      return List.of();
    }
    List<String> notes = sweep.invalidCount() > 0 ? ofInvalid(sweep) : ofValid(sweep, singlePart);
    if (soughtCoverage || sweep.testCase().spec().has(TestSpec.Mode.SWARM)) {
      for (String point : sweep.unreachedCoveragePoints()) {
        notes.add("coverage point never reached: " + point);
      }
    }
    return notes;
  }

  private static List<String> ofInvalid(Sweep sweep) {
    List<String> notes = new ArrayList<>();
    List<InvalidSeeds.Group> groups = sweep.invalidGroups();
    if (sweep.invalidCount() > 1) {
      notes.add(
          groups.stream().map(InvalidSeeds.Group::describe).collect(Collectors.joining("; ")));
    }
    // The explanation is about an anomaly, so it does not mention the limits.
    notes.addAll(sweep.exceededLimits(sweep.worstFigures()));
    sweep.remarkOnMaelstrom().ifPresent(notes::add);
    return notes;
  }

  private static List<String> ofValid(Sweep sweep, boolean singlePart) {
    List<String> notes = new ArrayList<>();
    if (!sweep.isOfficial()) {
      sweep
          .worstFigures()
          .remarkOnUnenforcedLimits(sweep.testCase().part().limit())
          .ifPresent(notes::add);
    }
    sweep.firstRunWithTimeouts().ifPresent(run -> notes.add(describeTimeouts(run, sweep)));
    if (singlePart && sweep.runCount() == 1) {
      sweep.firstRun().log().stream()
          .findFirst()
          .ifPresent(line -> notes.add("logged at " + line + " (--log-stderr prints all lines)"));
    }
    notes.addAll(sweep.caveats());
    return notes;
  }

  private static String describeTimeouts(Run run, Sweep sweep) {
    long count = run.figures().getOrDefault(Timeouts.FIGURE, 0).longValue();
    String fact = Phrases.count(count, "operation") + " timed out in seed " + run.seed();
    // A changed test may have faults or a load under which even a correct node times out.
    return sweep.isOfficial()
        ? fact + ", which breaks a rule of ours, but none of the challenge"
        : fact;
  }
}

package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.explanation.recording.Transcript;
import java.io.IOException;
import java.util.List;

/**
 * Tells the {@link TrialSchedule} and the progress bar which trials a {@link LadderClimb} will
 * probably need next. Real processes can then run those trials beside the current one. The plan
 * affects only when a trial runs, and never how it is judged.
 */
final class TrialPlanner {
  private final Ladder ladder;
  private final HarderTests harderTests;
  private final TrialSchedule schedule;
  private final PartProgress progress;

  /** The messages of the latest trial, which predict the harder tests that can affect the nodes. */
  private Transcript latestTranscript = new Transcript();

  TrialPlanner(TrialRunner runner, TrialSchedule schedule) {
    this.schedule = schedule;
    ladder = runner.ladder();
    harderTests = new HarderTests(ladder);
    progress = runner.progress();
  }

  void beforeSmallTests() {
    progress.expect(ladder.small());
    progress.expect(ladder.official());
    progress.expect(ladder.longPartition());
    progress.expect(ladder.furtherOfficial());
    // Trials start in this order. The first gives the quickest failure, and the official ones last
    // longest.
    schedule.announce(ladder.small().subList(0, 1));
    boolean mayRunBeside = ladder.official().stream().noneMatch(ladder::limitsLatency);
    if (mayRunBeside) {
      schedule.announce(ladder.official());
      schedule.announce(ladder.longPartition());
    }
    schedule.announce(ladder.small());
    if (mayRunBeside) {
      schedule.announce(ladder.furtherOfficial());
    }
  }

  void afterSmallTests(List<Trial> pursuitTrials) {
    progress.expect(pursuitTrials);
    progress.expect(harderTests.trials(latestTranscript));
  }

  void beforeOfficialTest(Trial trial, List<Trial> pursuitTrials) {
    if (!ladder.limitsLatency(trial)) {
      schedule.announce(List.of(trial));
      schedule.announce(ladder.longPartition());
      schedule.announceFullRuns(pursuitTrials);
      schedule.announce(harderTests.trials(latestTranscript));
    }
  }

  void afterOfficialTests(List<Trial> pursuitTrials) {
    schedule.announceFullRuns(pursuitTrials);
  }

  void beforeTrials(List<Trial> trials) {
    schedule.announce(trials);
  }

  Outcome await(Trial trial) throws IOException {
    progress.begin(trial);
    Outcome outcome = schedule.await(trial);
    latestTranscript = outcome.transcript();
    return outcome;
  }

  /** Ends the trials whose outcomes the climb has not asked for. */
  void endRemainingTrials() {
    schedule.close();
  }
}

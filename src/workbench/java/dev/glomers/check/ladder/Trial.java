package dev.glomers.check.ladder;

import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.output.page.Recording;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * One run on a part's {@link Ladder}.
 *
 * @param description names the test for the user, such as {@code a test with message loss}
 */
record Trial(TrialKind kind, String description, OfficialTest test, long seed) {
  static Trial small(OfficialTest test, long seed) {
    return new Trial(TrialKind.SMALL, "a small test", test, seed);
  }

  /** Returns whether this trial interrupts the threads of its nodes. */
  boolean looksForRace() {
    return test.nemesis().stream().anyMatch(id -> Fault.withId(id).orElseThrow().preemptsThreads());
  }

  /** Returns the number of operations that the clients make if the nodes keep up with them. */
  double plannedOperations() {
    return test.rate() * test.timeLimit();
  }

  /** Returns the trials of one test with the seeds from 1 to {@code count}. */
  static List<Trial> withSeeds(TrialKind kind, String description, OfficialTest test, int count) {
    return LongStream.rangeClosed(1, count)
        .mapToObj(seed -> new Trial(kind, description, test, seed))
        .toList();
  }

  /** Returns the beginning of this trial, which is the whole trial if that is no longer. */
  Trial lasting(int seconds) {
    return withTest(test.but().timeLimit(Math.min(seconds, test.timeLimit())).build());
  }

  Trial withTest(OfficialTest changed) {
    return new Trial(kind, description, changed, seed);
  }

  Trial withSeed(long changed) {
    return new Trial(kind, description, test, changed);
  }

  /** What a run of real processes leaves behind for the report on its failure. */
  record RealRun(Recording recording, Path logDirectory) {}

  /**
   * The finished run of a trial.
   *
   * @param sweep holds this run alone, and knows whether the part's limits apply to it
   * @param unanswered has watched this run
   */
  record Outcome(
      Trial trial,
      Sweep sweep,
      Run run,
      Transcript transcript,
      UnansweredRequests unanswered,
      Optional<RealRun> realRun) {
    /** Returns the verdict by the rules of the challenge, which tolerate a weakness. */
    Verdict verdict() {
      return sweep.verdictOf(run.without(Anomaly::isWeakness));
    }

    boolean hasFailed() {
      return verdict() == Verdict.FAILED;
    }

    /** Returns whether the run has failed, but only by exceeding a performance limit. */
    boolean isOnlyOverLimit() {
      return hasFailed() && !isIncorrect();
    }

    /** Returns whether the run has an anomaly that is more than a weakness. */
    boolean isIncorrect() {
      return !run.anomalies().stream().allMatch(Anomaly::isWeakness);
    }

    /** Returns whether this run has the same kind of gravest anomaly as an invalid run. */
    boolean failsLike(Outcome other) {
      return !run.valid() && run.gravestAnomaly().kind().equals(other.run.gravestAnomaly().kind());
    }

    /** Returns a copy whose run has only the anomalies that a predicate selects. */
    Outcome withOnly(Predicate<Anomaly> isKept) {
      return new Outcome(
          trial, sweep, run.without(isKept.negate()), transcript, unanswered, realRun);
    }

    boolean hasMessageTo(String dest) {
      return transcript.messages().stream().anyMatch(message -> message.dest().equals(dest));
    }

    /**
     * Returns the run's figures, without the messages after the last regular operation. In a short
     * run, the periodic messages of the recovery would outnumber all others.
     */
    Figures figuresOfMainPhase() {
      int operations = 0;
      int serverMessages = 0;
      double messagesPerOperation = 0;
      for (RecordedMessage message : transcript.messages()) {
        if (message.isBetweenServers()) {
          serverMessages++;
        } else if (message.isFromClient() && new Call(message).isOfMainPhase()) {
          operations++;
          messagesPerOperation = (double) serverMessages / operations;
        }
      }
      Map<Figure, Double> figures = new TreeMap<>(run.measured().values());
      figures.put(Figure.MSGS_PER_OP, messagesPerOperation);
      return new Figures(figures);
    }
  }
}

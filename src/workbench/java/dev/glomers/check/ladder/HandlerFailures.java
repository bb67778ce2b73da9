package dev.glomers.check.ladder;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.explanation.recording.Transcript.LogEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the failures of the beans' handlers and timers in all runs of one part. */
final class HandlerFailures {
  /** The failures at one line are usually one mistake, whatever data their texts quote. */
  private record Cause(String kind, String line) {
    static Cause of(LogEntry failure) {
      return failure.frames().isEmpty()
          ? new Cause(failure.text(), "")
          : new Cause(failure.text().split(":", 2)[0], failure.frames().get(0));
    }
  }

  private record Tally(LogEntry first, long count) {}

  private final Map<Cause, Tally> tallies = new LinkedHashMap<>();

  void count(Transcript transcript) {
    for (LogEntry failure : transcript.errors()) {
      tallies.merge(
          Cause.of(failure),
          new Tally(failure, 1),
          (old, one) -> new Tally(old.first(), old.count() + 1));
    }
  }

  /** Returns a sentence for each distinct failure, with its count and its line. */
  List<String> describe() {
    List<String> sentences = new ArrayList<>();
    tallies.forEach(
        (cause, tally) -> {
          String times = tally.count() == 1 ? "once" : "%,d times".formatted(tally.count());
          String place = cause.line().isEmpty() ? "" : " " + cause.line();
          sentences.add("a handler failed %s%s: %s".formatted(times, place, tally.first().text()));
        });
    return sentences;
  }
}

package dev.glomers.check.ladder;

import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.explanation.recording.Transcript.LogEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the failures of the beans' handlers and timers in all runs of one part. */
final class HandlerFailures {
  private record Tally(LogEntry first, long count) {}

  private final Map<String, Tally> tallies = new LinkedHashMap<>();

  void count(Transcript transcript) {
    for (LogEntry failure : transcript.errors()) {
      tallies.merge(
          failure.place(),
          new Tally(failure, 1),
          (old, one) -> new Tally(old.first(), old.count() + 1));
    }
  }

  /** Returns a sentence for each distinct failure, with its count and its line. */
  List<String> describe() {
    return describeExcept(List.of());
  }

  /** Does the same, but leaves out the failures whose lines some facts already quote. */
  List<String> describeExcept(List<Fact> facts) {
    List<String> sentences = new ArrayList<>();
    for (Tally tally : tallies.values()) {
      LogEntry first = tally.first();
      if (facts.stream().noneMatch(fact -> quotes(fact, first))) {
        String times = tally.count() == 1 ? "once" : "%,d times".formatted(tally.count());
        String line = first.frames().isEmpty() ? "" : " " + first.frames().get(0);
        sentences.add("a handler failed %s%s: %s".formatted(times, line, first.text()));
      }
    }
    return sentences;
  }

  private static boolean quotes(Fact fact, LogEntry failure) {
    return failure.frames().isEmpty()
        ? fact.sentence().endsWith(failure.text())
        : fact.quotation().indexOf(failure.frames().get(0)) == 0;
  }
}

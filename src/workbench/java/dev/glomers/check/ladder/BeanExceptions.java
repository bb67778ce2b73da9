package dev.glomers.check.ladder;

import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.explanation.recording.Transcript.LogEntry;
import dev.glomers.explanation.recording.Transcript.Tally;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the exceptions of beans in all runs of one part, separately for each place. */
final class BeanExceptions {
  /** The exceptions that have failed a handler or a timer. Each of them is a weakness. */
  private final Map<String, Tally> failures = new LinkedHashMap<>();

  /** The exceptions that change no verdict. */
  private final Map<String, Tally> others = new LinkedHashMap<>();

  /** Whether the counts are complete. A real process logs only its first exception of a place. */
  private final boolean countsAll;

  BeanExceptions(boolean countsAll) {
    this.countsAll = countsAll;
  }

  void count(Transcript transcript) {
    for (LogEntry failure : transcript.errors()) {
      failures.merge(failure.place(), new Tally("handler", failure, 1), Tally::plus);
    }
    transcript.exceptions().forEach((place, tally) -> others.merge(place, tally, Tally::plus));
  }

  boolean hasWeakness() {
    return !failures.isEmpty();
  }

  /** Returns a sentence for each place, with its count and its line. Weaknesses come first. */
  List<String> describe() {
    return describeExcept(List.of());
  }

  /** Does the same, but leaves out the places whose lines some facts already quote. */
  List<String> describeExcept(List<Fact> facts) {
    Map<String, Tally> tallies = new LinkedHashMap<>(failures);
    others.forEach(tallies::putIfAbsent);
    List<String> sentences = new ArrayList<>();
    tallies.forEach(
        (place, tally) -> {
          if (facts.stream().noneMatch(fact -> fact.exceptionPlace().equals(place))) {
            String verb =
                failures.containsKey(place) ? "failed" : countsAll ? "threw" : "threw at least";
            sentences.add("a %s %s %s".formatted(tally.source(), verb, describe(tally)));
          }
        });
    return sentences;
  }

  private static String describe(Tally tally) {
    LogEntry first = tally.first();
    String times = tally.count() == 1 ? "once" : "%,d times".formatted(tally.count());
    String line = first.frames().isEmpty() ? "" : " " + first.frames().get(0);
    return times + line + ": " + first.text();
  }
}

package dev.glomers.simulation.diagnosis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The result of a rule: a claim about the run, and the events on which the rule has checked it.
 *
 * @param claim states only facts of the run. Guesses about the node's code belong in the remedy.
 * @param evidence the events, in the order of their times
 * @param details further lines of evidence that have no time, such as counts
 */
public record Finding(
    Mistake mistake, String claim, String remedy, List<Event> evidence, List<String> details) {
  /** The indentation that aligns an event's details with the text after its time. */
  private static final String DETAIL_INDENT = " ".repeat(10);

  public static Finding of(Mistake mistake, String claim) {
    return new Finding(mistake, claim, "", List.of(), List.of());
  }

  /** Returns the finding of the first rule that has one. Later rules do not run. */
  @SafeVarargs
  public static Optional<Finding> first(Supplier<Optional<Finding>>... rules) {
    for (Supplier<Optional<Finding>> rule : rules) {
      Optional<Finding> finding = rule.get();
      if (finding.isPresent()) {
        return finding;
      }
    }
    return Optional.empty();
  }

  /** Applies a rule to each candidate in turn, and returns the first finding. */
  public static <T> Optional<Finding> firstAmong(
      List<T> candidates, Function<T, Optional<Finding>> rule) {
    for (T candidate : candidates) {
      Optional<Finding> finding = rule.apply(candidate);
      if (finding.isPresent()) {
        return finding;
      }
    }
    return Optional.empty();
  }

  public Finding withMistake(Mistake newMistake) {
    return new Finding(newMistake, claim, remedy, evidence, details);
  }

  public Finding withRemedy(String newRemedy) {
    return new Finding(mistake, claim, newRemedy, evidence, details);
  }

  /** Puts a sentence in front of the claim, usually the symptom that the claim explains. */
  public Finding after(String sentence) {
    return new Finding(mistake, (sentence + " " + claim).strip(), remedy, evidence, details);
  }

  /** Adds a sentence to the end of the claim. An empty text changes nothing. */
  public Finding and(String sentence) {
    return new Finding(mistake, (claim + " " + sentence).strip(), remedy, evidence, details);
  }

  public Finding citing(Event... events) {
    return citing(List.of(events));
  }

  public Finding citing(Collection<? extends Event> events) {
    List<Event> all = new ArrayList<>(evidence);
    events.stream().filter(event -> !all.contains(event)).forEachOrdered(all::add);
    // Many messages of a simulated run have the same time, so their ids break the tie.
    all.sort(
        Comparator.comparingLong(Event::timeNanos)
            .thenComparingLong(
                event -> event instanceof TracedMessage message ? message.id() : Long.MAX_VALUE));
    return new Finding(mistake, claim, remedy, all, details);
  }

  public Finding withDetails(List<String> lines) {
    return new Finding(mistake, claim, remedy, evidence, lines);
  }

  public boolean isProven() {
    return mistake != Mistake.UNPROVEN;
  }

  /** Returns the time of the last event that the claim needs. */
  public long lastEventNanos() {
    return evidence.isEmpty() ? TracedMessage.NEVER : evidence.get(evidence.size() - 1).timeNanos();
  }

  /** Turns this finding into text, as the explanation for anomalies of one kind. */
  Cause toCause(String anomalyKind) {
    List<String> lines = new ArrayList<>();
    for (Event event : evidence) {
      List<String> description = event.describe();
      lines.add("%8s  %s".formatted(Phrases.time(event.timeNanos()), description.get(0)));
      description.stream().skip(1).forEach(line -> lines.add(DETAIL_INDENT + line));
    }
    lines.addAll(details);
    return new Cause(anomalyKind, mistake, claim, remedy, List.copyOf(lines));
  }
}

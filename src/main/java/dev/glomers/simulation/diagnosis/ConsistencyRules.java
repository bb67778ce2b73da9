package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.Run;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.History.Clue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Explains an anomaly that is about wrong data. It starts from the {@link Clue} that the checker
 * left, and chooses the rules that fit the workload and the kind of anomaly.
 */
record ConsistencyRules(Run run, History history, Transcript transcript) {
  /** Kinds of anomalies in which two operations were given the same id or offset. */
  private static final Set<String> DUPLICATE_KINDS = Set.of("duplicate", "inconsistent-offsets");

  /** Kinds of anomalies in workloads that need consensus, where retrying a message is no fix. */
  private static final Set<String> STRONG_CONSISTENCY_KINDS =
      Set.of("nonlinearizable", "nonlinearizable-refusal", "lost-append");

  Cause explain(Anomaly anomaly) {
    List<Clue> clues =
        history.clues().stream().filter(clue -> clue.kind().equals(anomaly.kind())).toList();
    if (clues.isEmpty() || !transcript.isComplete()) {
      return GeneralAdvice.explain(anomaly);
    }
    Clue clue = clues.get(0);
    if (isCounter()) {
      return new CounterRules(clue, transcript).explain();
    }
    StoreRules storeRules = new StoreRules(clue.kind(), transcript);
    Optional<Cause> carelessWrite =
        allowsBlindWrites(clue) ? Optional.empty() : storeRules.findCarelessWrite();
    if (carelessWrite.isPresent()) {
      return carelessWrite.get();
    }
    if (DUPLICATE_KINDS.contains(clue.kind())) {
      return new DuplicateRules(clue, transcript).explain();
    }
    if (clue.kind().equals("diverged")) {
      return explainDivergence(clues);
    }

    MissingValueRules valueRules = rulesFor(clue);
    if (clue.key() == Clue.NO_KEY) {
      return valueRules.findLoss().orElseGet(valueRules::describeProgress);
    }
    Optional<Cause> loss =
        STRONG_CONSISTENCY_KINDS.contains(clue.kind()) ? Optional.empty() : valueRules.findLoss();
    return loss.or(() -> storeRules.findStaleRead(clue.conflictingOperation()))
        .orElseGet(
            () -> GeneralAdvice.explain(anomaly).withEvidence(valueRules.propagation().timeline()));
  }

  /** Returns whether the workload is a counter, whose checker alone reports the figure "sum". */
  private boolean isCounter() {
    return run.figures().containsKey("sum");
  }

  /** Returns whether the clue is about a register, which a transaction may overwrite unseen. */
  private static boolean allowsBlindWrites(Clue clue) {
    return clue.originOperation().name().equals("txn") && !clue.kind().equals("lost-append");
  }

  /**
   * Explains two nodes that ended with different values of one key. Either one of the two writes
   * never reached the other node, or both did and the nodes chose different winners.
   *
   * @param clues the first names one write; the second, if it has the same key, names the other
   */
  private Cause explainDivergence(List<Clue> clues) {
    Clue clue = clues.get(0);
    MissingValueRules first = rulesFor(clue);
    if (clues.size() < 2 || clues.get(1).key() != clue.key()) {
      return first.findLoss().orElseGet(first::describeProgress);
    }
    MissingValueRules second = rulesFor(clues.get(1));
    MissingValueRules suspect = first.propagation().readerHeldValue() ? second : first;
    if (!suspect.propagation().readerHeldValue()) {
      return suspect.findLoss().or(second::findLoss).orElseGet(suspect::describeProgress);
    }
    return new Cause(
        clue.kind(),
        "Two nodes both received two writes of key %d, and each kept another one."
            .formatted(clue.key()),
        "Writes arrive in different orders: all nodes must choose the winner by the same rule, not"
            + " by which came last.",
        Stream.of(first, second)
            .flatMap(rules -> rules.propagation().timeline().stream())
            .toList());
  }

  private MissingValueRules rulesFor(Clue clue) {
    return new MissingValueRules(new Propagation(clue, transcript));
  }
}

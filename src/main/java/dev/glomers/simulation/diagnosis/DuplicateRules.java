package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.Operation;
import java.util.List;
import java.util.Optional;

/** Explains why two operations were given the same id, or the same offset in a log. */
record DuplicateRules(Clue clue, Transcript transcript) {
  Cause explain() {
    boolean inOrder =
        clue.originOperation().invocation() < clue.conflictingOperation().invocation();
    Operation earlier = inOrder ? clue.originOperation() : clue.conflictingOperation();
    Operation later = inOrder ? clue.conflictingOperation() : clue.originOperation();
    List<String> evidence = List.of(earlier.toString(), later.toString());
    boolean isId = clue.key() == Clue.NO_KEY;
    String duplicate = isId ? "the same id" : "offset " + clue.value() + " of key " + clue.key();

    if (!earlier.node().equals(later.node())) {
      String remedy =
          isId
              ? "Counters, clocks and seeds can be equal on two nodes. What does each node have,"
                  + " after init, that no other node has?"
              : "Nodes cannot each count for themselves: they must agree on which node gives out an"
                  + " offset.";
      String observation =
          "%s and %s both gave out %s.".formatted(earlier.node(), later.node(), duplicate);
      return new Cause(clue.kind(), observation, remedy, evidence);
    }

    Optional<Long> killNanos =
        transcript.firstKillNanos(earlier.node(), earlier.invokedAtNanos(), later.invokedAtNanos());
    if (killNanos.isPresent()) {
      String remedy =
          isId
              ? "A counter starts again from the beginning after a kill: add something that differs"
                  + " for each start."
              : MissingValueRules.PERSIST_REMEDY;
      String observation =
          "%s gave out %s twice: it was killed in between, at %s, and forgot the first."
              .formatted(earlier.node(), duplicate, Phrases.time(killNanos.get()));
      return new Cause(clue.kind(), observation, remedy, evidence);
    }

    return new Cause(
        clue.kind(),
        "%s gave out %s twice.".formatted(earlier.node(), duplicate),
        "Can two handlers take the same number at once, or does the number come from a coarse clock"
            + " or too few random bits?",
        evidence);
  }
}

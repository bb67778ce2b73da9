package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.transaction.Cycle;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says in plain words what each kind of anomaly means. The diagnosis falls back on this when the
 * run proves no mistake, so the texts describe what was observed and do not guess at a reason.
 */
public final class Symptoms {
  private Symptoms() {}

  /** Describes an anomaly, and cites the checker's evidence for it. */
  public static Finding describe(Anomaly anomaly) {
    Evidence evidence = anomaly.evidence();
    return meaningOf(anomaly)
        .map(meaning -> Finding.of(Mistake.UNPROVEN, meaning).withDetails(linesOf(anomaly)))
        .orElseGet(
            () -> Finding.of(Mistake.UNPROVEN, evidence.summary()).withDetails(evidence.details()));
  }

  /** Returns the mistake for the kinds of anomalies that only one mistake can produce. */
  static Optional<Finding> findSelfEvidentMistake(Anomaly anomaly) {
    boolean wasAnswered = anomaly.evidence().operations().stream().allMatch(Operation::isOk);
    Finding finding =
        switch (anomaly.kind()) {
          case "invariant" -> Finding.of(Mistake.BREAKS_INVARIANT, anomaly.evidence().summary());
          case "wrong-echo" ->
              !wasAnswered
                  ? null
                  : Finding.of(Mistake.GARBLED_VALUE, "A node did not send back what it was sent.")
                      .withRemedy("Copy echo from the request into the reply, unchanged.");
          case "refused", "G1a", "dirty-update" ->
              Finding.of(
                      Mistake.REFUSED_WRITE_TOOK_EFFECT,
                      "A node refused a write with an error that promises no effect, but the write"
                          + " took effect.")
                  .withRemedy(
                      "Change nothing until the write is sure to succeed. If the outcome is"
                          + " unknown, reply with error 0 or 13.");
          default -> null;
        };
    return Optional.ofNullable(finding)
        .map(
            found ->
                found.withDetails(
                    linesOf(anomaly).stream()
                        .filter(line -> !line.equals(found.claim()))
                        .toList()));
  }

  /** Returns the checker's evidence, such as a summary and then each step of a cycle. */
  public static List<String> linesOf(Anomaly anomaly) {
    Evidence evidence = anomaly.evidence();
    return Stream.concat(Stream.of(evidence.summary()), evidence.details().stream()).toList();
  }

  private static Optional<String> meaningOf(Anomaly anomaly) {
    if (anomaly.evidence() instanceof Cycle) {
      return Optional.of("No order of the transactions explains what they read.");
    }
    return Optional.ofNullable(
        switch (anomaly.kind()) {
          case "duplicate-elements" ->
              "A list has an element twice, although it was appended once.";
          case "phantom", "never-written", "never-sent" ->
              "A read returned a value that no client had written there.";
          case "never-added" -> "A read returned a sum that the adds cannot produce.";
          case "poll-skip", "int-poll-skip" -> "A poll skipped a message of the log.";
          case "nonmonotonic-poll" -> "A poll returned messages from before the requested offset.";
          case "int-nonmonotonic-poll" -> "The offsets in one poll do not ascend.";
          case "nonmonotonic-send" -> "A later send received a lower offset than an earlier one.";
          case "inconsistent-offsets" -> "Two messages appear at the same offset.";
          case "unseen", "unreached" ->
              "The last polls lack a message whose send was acknowledged.";
          case "commit-skip" -> "A committed offset lies beyond a message that no poll had shown.";
          case "commit-beyond" -> "A node lists an offset that no client had committed.";
          case "commit-went-back" -> "A committed offset went back.";
          case "lost-commit" -> "A node does not list a commit that was acknowledged.";
          case "internal", "future-read" ->
              "A read does not fit the other steps of its own transaction.";
          case "G1b" -> "A transaction read a value that its writer replaced before it committed.";
          case "fractured-read" -> "A transaction saw only some writes of another transaction.";
          case "cyclic-versions", "incompatible-order" ->
              "Two reads disagree about the order of the writes to a key.";
          case "lost-update" -> "Two transactions read the same value, and both replaced it.";
          case "read-your-writes", "causal", "went-back" ->
              "A client read something older than what it had already seen.";
          case "nonlinearizable", "nonlinearizable-refusal" ->
              "No order of the operations on a key explains their results.";
          case "lost", "missing", "lost-write", "lost-append", "lost-add" ->
              "The final reads lack an acknowledged write.";
          case "diverged" -> "The nodes do not agree at the end.";
          case "wrong-sum" -> "A final read is not the sum of the adds.";
          default -> null;
        });
  }
}

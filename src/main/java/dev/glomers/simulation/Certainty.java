package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.workload.ConsistencyModels;
import dev.glomers.workload.transaction.Cycle;
import dev.glomers.workload.transaction.ReadEvidence.NeverWritten;
import java.util.Set;

/**
 * States what each kind of anomaly means when a workload's checker finds it in an unfinished run.
 *
 * <p>An anomaly is <i>certain</i> if no continuation of the history can make the run valid. The
 * checkers treat an operation that is in flight as one that may or may not take effect. A
 * continuation may still rename a certain anomaly: for example, a dependency cycle through a
 * transaction in flight becomes an aborted read if that transaction aborts.
 *
 * <p>Violations of the protocol are not listed here, because all of them are certain.
 */
final class Certainty {
  /** The kinds that are always certain, because replies that have arrived prove them. */
  private static final Set<String> CERTAIN_KINDS =
      Set.of(
          // Echo, unique ids, sets and counters
          "wrong-echo",
          "duplicate",
          "phantom",
          "refused",
          "went-back",
          "never-added",
          // Kafka
          "inconsistent-offsets",
          "int-nonmonotonic-poll",
          "poll-skip",
          "int-poll-skip",
          "nonmonotonic-send",
          "G1c-realtime",
          "commit-beyond",
          "commit-went-back",
          "commit-skip",
          // Linearizable registers
          "nonlinearizable",
          "nonlinearizable-refusal",
          // Transactions
          "internal",
          "future-read",
          "G1a",
          "G1b",
          "dirty-update",
          "lost-update",
          "duplicate-elements",
          "incompatible-order",
          "cyclic-versions",
          "fractured-read",
          "read-your-writes",
          "causal",
          "unstable-version",
          "reused-version",
          "version-went-back");

  /**
   * The kinds that only a complete run can establish. A value that seems to be lost may yet arrive,
   * and an operation that has always failed may yet succeed.
   */
  private static final Set<String> KINDS_OF_COMPLETE_RUNS =
      Set.of(
          // Values that never arrived
          "lost",
          "missing",
          "lost-write",
          "lost-append",
          "unseen",
          // Final reads
          "lost-add",
          "wrong-sum",
          "diverged",
          "unreached",
          "lost-commit",
          // Failed operations
          "availability",
          "never-ok",
          "unanswered");

  private Certainty() {}

  /** Returns whether an anomaly of an unfinished run makes every continuation of it invalid. */
  static boolean isCertain(Anomaly anomaly, OfficialTest test) {
    if (anomaly.evidence() instanceof Cycle) {
      // The order of appends is taken from the longest list that was read. If the model lets a
      // later read contradict that list, the edges of the cycle may disappear.
      return !test.workload().equals("txn-list-append")
          || ConsistencyModels.of(test.consistencyModels()).forbids("incompatible-order");
    }
    if (anomaly.evidence() instanceof NeverWritten read) {
      // A later transaction may write the value, unless the clients never write such a value.
      return read.value() < 1 || read.value() > test.maxWritesPerKey();
    }
    return switch (anomaly.kind()) {
      // A poll is judged by other rules until its commit succeeds, and only then does Maelstrom's
      // history contain the poll.
      case "never-sent", "nonmonotonic-poll" -> !anomaly.beyondMaelstrom();
      default -> CERTAIN_KINDS.contains(anomaly.kind());
    };
  }

  /** Returns whether a run that ended early must not report a kind of anomaly. */
  static boolean needsCompleteRun(String kind) {
    return KINDS_OF_COMPLETE_RUNS.contains(kind);
  }
}

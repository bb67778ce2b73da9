package dev.glomers.explanation;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.workload.Anomaly;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The classes of anomalies, gravest first. One bug usually produces anomalies of several kinds, and
 * those of a later class are often consequences of those of an earlier class.
 */
public enum Gravity {
  /** A node crashed or broke the protocol. The anomaly quotes the node, and so names a cause. */
  BROKEN_PROTOCOL,

  /** A reply has data that no correct node could have returned. */
  WRONG_DATA,

  /** An operation timed out or failed, although it had to succeed. */
  FAILED_OPERATION,

  /** A reply lacks data. A node that is stuck or that fails operations causes this too. */
  MISSING_DATA;

  private static final Set<String> PROTOCOL_KINDS =
      Set.of(
          "blocked",
          "not-a-reply",
          "ended",
          "not-a-message",
          "ignored-text",
          "closed-stdout",
          "deaf",
          "malformed-reply",
          "no-init",
          "no-set-up");

  /** The kinds of failed operations. The later ones follow from fewer failures. */
  private static final List<String> FAILED_OPERATION_KINDS =
      List.of("late-answer", "availability", "unanswered", "never-ok");

  private static final Set<String> MISSING_DATA_KINDS =
      Set.of(
          "lost",
          "missing",
          "lost-add",
          "diverged",
          "lost-write",
          "unseen",
          "unreached",
          "lost-commit",
          "lost-append");

  /**
   * Orders anomalies from the gravest to the least grave. A timeout comes before all anomalies of
   * the data, because a handler that hangs leaves its work half done. Wrong or missing data that
   * only our stricter checks find comes last.
   */
  public static final Comparator<Anomaly> GRAVEST_FIRST =
      Comparator.comparing((Anomaly anomaly) -> of(anomaly) != BROKEN_PROTOCOL)
          .thenComparing(anomaly -> !isTimeout(anomaly))
          .thenComparing(Gravity::isDataThatMaelstromAccepts)
          .thenComparing(Gravity::of)
          .thenComparing(anomaly -> FAILED_OPERATION_KINDS.indexOf(anomaly.kind()));

  public static Gravity of(Anomaly anomaly) {
    if (PROTOCOL_KINDS.contains(anomaly.kind())) {
      return BROKEN_PROTOCOL;
    }
    if (FAILED_OPERATION_KINDS.contains(anomaly.kind())) {
      return FAILED_OPERATION;
    }
    return MISSING_DATA_KINDS.contains(anomaly.kind()) ? MISSING_DATA : WRONG_DATA;
  }

  /** Returns the anomaly by which an invalid run is explained, shrunk, saved and grouped. */
  public static Anomaly gravestOf(Run run) {
    return run.anomalies().stream().sorted(GRAVEST_FIRST).findFirst().orElseThrow();
  }

  boolean isAboutData() {
    return this == WRONG_DATA || this == MISSING_DATA;
  }

  private static boolean isDataThatMaelstromAccepts(Anomaly anomaly) {
    return anomaly.beyondMaelstrom() && of(anomaly).isAboutData();
  }

  private static boolean isTimeout(Anomaly anomaly) {
    return of(anomaly) == FAILED_OPERATION
        && anomaly.evidence().operations().stream()
            .allMatch(operation -> operation.failedWith(ErrorCode.TIMEOUT));
  }
}

package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Completes a finding that a node left some work undone, in any workload, with what halted that
 * work: an exception on the node's stderr, or a goroutine that is blocked for good.
 */
public record HaltedWorkRules(RunRecord record) {
  private static final Set<Mistake> UNDONE_WORK =
      EnumSet.of(
          Mistake.UNPROVEN,
          Mistake.NOT_REPLICATED,
          Mistake.VALUE_NOT_SENT,
          Mistake.NO_RETRY,
          Mistake.VALUE_NOT_RETURNED,
          Mistake.ADDS_NOT_STORED,
          Mistake.PARTIAL_SUM);

  public Finding complete(Finding finding) {
    if (!UNDONE_WORK.contains(finding.mistake())) {
      return finding;
    }
    return addException(finding)
        .or(
            () ->
                Finding.firstAmong(
                    List.copyOf(record.nodes()),
                    node -> new BlockedThreadRules(record, node).addStalledThreads(finding)))
        .orElse(finding);
  }

  /** An error without a stack trace is usually one that the node has caught and logged. */
  private Optional<Finding> addException(Finding finding) {
    return record.transcript().errors().stream()
        .filter(error -> !error.frames().isEmpty() && error.timeNanos() <= finding.lastEventNanos())
        .findFirst()
        .map(
            error ->
                finding
                    .and(
                        "%s had reported this on its stderr: %s"
                            .formatted(error.node(), error.headline()))
                    .withRemedy(
                        ("Fix that error first, unless you expect it: it may have ended a handler"
                                + " or a background task. "
                                + finding.remedy())
                            .strip())
                    .citing(error));
  }
}

package dev.glomers.simulation.diagnosis;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.evidence.FailedOperation;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.SkippedCheck;
import java.util.List;
import java.util.Optional;

/**
 * Explains an anomaly that is about failed operations or late replies. It chooses the operation
 * that shows the problem best, and lets {@link ReplyRules} explain that operation.
 */
record AvailabilityRules(Run run, History history, Transcript transcript) {
  /** A machine that ran events this much too late may itself have caused a timeout. */
  private static final long MIN_OVERLOAD_MILLIS = 1000;

  Cause explain(Anomaly anomaly) {
    return findOverload(anomaly)
        .or(() -> explainExample(anomaly))
        .orElseGet(() -> GeneralAdvice.explain(anomaly));
  }

  private Optional<Cause> findOverload(Anomaly anomaly) {
    boolean isTimeout =
        anomaly.evidence() instanceof FailedOperation failed
            ? failed.operation().failedWith(ErrorCode.TIMEOUT)
            : anomaly.kind().equals("late-answer");
    for (SkippedCheck check : run.skippedChecks()) {
      if (isTimeout
          && check instanceof SkippedCheck.MachineOverloaded overload
          && overload.maxDelayMillis() >= MIN_OVERLOAD_MILLIS) {
        return Optional.of(
            new Cause(
                Cause.OVERLOAD,
                "Replies came too late, but this machine itself at times ran more than a second"
                    + " behind.",
                "Is the machine busy with something else, or do the nodes send more than it can"
                    + " carry?",
                List.of(overload.description())));
      }
    }
    return Optional.empty();
  }

  private Optional<Cause> explainExample(Anomaly anomaly) {
    if (!transcript.isComplete()) {
      return Optional.empty();
    }
    ReplyRules replyRules = new ReplyRules(anomaly.kind(), transcript);
    return findExample(anomaly)
        .map(this::firstOfTimeouts)
        .flatMap(replyRules::explainFailedOperation);
  }

  /**
   * Returns the operation that the anomaly names or, for a late reply, that node's first timeout.
   */
  private Optional<Operation> findExample(Anomaly anomaly) {
    if (anomaly.evidence() instanceof FailedOperation failed) {
      return Optional.of(failed.operation()).filter(operation -> !operation.isCrash());
    }
    // A kill or a pause causes timeouts that have nothing to do with the late reply.
    if (anomaly.evidence() instanceof ProtocolViolation lateReply
        && !transcript.wasKilledOrPaused(lateReply.node())) {
      return history.operations().stream()
          .filter(operation -> operation.node().equals(lateReply.node()) && !operation.isCrash())
          .filter(operation -> operation.failedWith(ErrorCode.TIMEOUT))
          .findFirst();
    }
    return Optional.empty();
  }

  /**
   * Goes back to the first operation in a node's unbroken series of timeouts. A node that is stuck
   * shows the reason at the point where it stopped replying.
   */
  private Operation firstOfTimeouts(Operation failed) {
    if (!failed.failedWith(ErrorCode.TIMEOUT) || transcript.wasKilledOrPaused(failed.node())) {
      return failed;
    }
    List<Operation> operations = history.operations();
    Operation first = failed;
    for (int i = operations.indexOf(failed) - 1; i >= 0; i--) {
      Operation earlier = operations.get(i);
      if (earlier.node().equals(failed.node()) && !earlier.isCrash()) {
        if (!earlier.failedWith(ErrorCode.TIMEOUT)) {
          break;
        }
        first = earlier;
      }
    }
    return first;
  }
}

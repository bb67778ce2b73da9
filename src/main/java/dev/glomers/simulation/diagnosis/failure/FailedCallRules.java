package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.Symptoms;
import dev.glomers.simulation.evidence.FailedOperation;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.SkippedCheck;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Explains failed operations. This class finds the call with which the failures began, and leaves
 * that call to {@link ErrorRules} or {@link MissingReplyRules}.
 */
public record FailedCallRules(RunRecord record) {
  /** The number of failed calls in which the rules look for a mistake. */
  private static final int MAX_EXAMPLES = 4;

  /** A machine that ran events this much too late may itself have caused a timeout. */
  private static final long MIN_OVERLOAD_MILLIS = 1000;

  /** Returns the first mistake that one of the anomalies proves, or else describes the first. */
  public Finding explain(List<Anomaly> anomalies) {
    Anomaly first = anomalies.get(0);
    List<ClientCall> examples =
        anomalies.stream()
            .filter(anomaly -> record.transcript().isComplete())
            // A late reply silences its node, which explains all later failures.
            .filter(
                anomaly ->
                    !(first.evidence() instanceof ProtocolViolation)
                        || anomaly.kind().equals(first.kind()))
            .flatMap(anomaly -> findExample(anomaly).stream())
            .map(this::firstOfSeries)
            .distinct()
            .limit(MAX_EXAMPLES)
            .toList();

    if (first.evidence() instanceof ProtocolViolation && findExample(first).isEmpty()) {
      return ProtocolRules.explain(first, record);
    }
    return Finding.firstAmong(
            examples, call -> Optional.of(explain(call)).filter(Finding::isProven))
        .orElseGet(
            () ->
                (examples.isEmpty() ? Symptoms.describe(first) : explain(examples.get(0)))
                    .and(describeOverload()));
  }

  private Finding explain(ClientCall call) {
    return call.gotError()
        ? new ErrorRules(record, call).explain()
        : new MissingReplyRules(record, call).explain();
  }

  /** Explains the first {@code init} or {@code topology} that failed, if its messages show why. */
  public Optional<Finding> explainFailedSetUp() {
    for (ClientCall call : record.clientCalls()) {
      if (call.operation() == null && (call.gotError() || call.timedOut())) {
        // For a missing reply to init, the anomaly says more, because it quotes stdout and stderr.
        return call.hasType("init") && call.timedOut()
            ? new ReplyAddressRule(record).check(call.request())
            : Optional.of(explain(call));
      }
    }
    return Optional.empty();
  }

  /** Finds the first reply that did not reach its client because it was addressed wrongly. */
  public Optional<Finding> findMisaddressedReply() {
    ReplyAddressRule rule = new ReplyAddressRule(record);
    return record.clientCalls().stream()
        .filter(call -> call.request().reply().isEmpty())
        .findFirst()
        .flatMap(call -> rule.check(call.request()));
  }

  /** Returns the failed call that an anomaly names, or the first call that got a late reply. */
  private Optional<ClientCall> findExample(Anomaly anomaly) {
    if (anomaly.evidence() instanceof FailedOperation failed) {
      return record.callsOf(failed.operation()).stream()
          .filter(call -> (call.gotError() && !call.gotRegularRefusal()) || call.timedOut())
          .findFirst();
    }
    if (anomaly.evidence() instanceof ProtocolViolation.Silenced silenced
        && silenced.violation() instanceof ProtocolViolation.LateReply late
        && !record.transcript().wasKilledOrPaused(late.node())) {
      return record.clientCalls().stream()
          .filter(call -> call.request().src().equals(late.client()) && call.timedOut())
          .findFirst();
    }
    return Optional.empty();
  }

  /**
   * Goes back to the call with which a node's unbroken series of timeouts began. A node that is
   * stuck shows the reason at the point where it stopped replying.
   */
  private ClientCall firstOfSeries(ClientCall failed) {
    ClientCall first = failed;
    if (!failed.timedOut()) {
      return first;
    }
    List<ClientCall> calls = record.clientCalls();
    Set<String> typesAnsweredSince = new HashSet<>();
    for (int i = calls.indexOf(failed) - 1; i >= 0; i--) {
      ClientCall earlier = calls.get(i);
      if (!earlier.node().equals(failed.node())) {
        continue;
      }
      if (record.firstKill(failed.node(), earlier.startNanos(), failed.startNanos()).isPresent()) {
        break;
      }
      if (!earlier.timedOut()) {
        typesAnsweredSince.add(earlier.type());
      } else if (!typesAnsweredSince.contains(earlier.type())) {
        first = earlier;
      }
      if (typesAnsweredSince.contains(failed.type())) {
        break;
      }
    }
    return first;
  }

  private String describeOverload() {
    for (SkippedCheck check : record.run().skippedChecks()) {
      if (check instanceof SkippedCheck.MachineOverloaded overload
          && overload.maxDelayMillis() >= MIN_OVERLOAD_MILLIS) {
        return "The machine that ran the test was overloaded, and fell up to %d ms behind."
            .formatted(overload.maxDelayMillis());
      }
    }
    return "";
  }
}

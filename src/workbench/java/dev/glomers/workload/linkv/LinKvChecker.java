package dev.glomers.workload.linkv;

import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Gravity.WRONG_DATA;
import static dev.glomers.workload.linkv.RegisterOperation.ABSENT;

import dev.glomers.history.Basis;
import dev.glomers.history.Basis.Requirement;
import dev.glomers.history.History;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.Operation;
import dev.glomers.history.SkippedCheck;
import dev.glomers.history.Source;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.linkv.LinKvEvidence.Version;
import dev.glomers.workload.linkv.LinKvWorkload.Cas;
import dev.glomers.workload.linkv.LinKvWorkload.KeyRequest;
import dev.glomers.workload.linkv.LinKvWorkload.ReadOk;
import dev.glomers.workload.linkv.LinKvWorkload.Write;
import dev.glomers.workload.linkv.Linearizer.GaveUp;
import dev.glomers.workload.linkv.Linearizer.NotLinearizable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each key behaves like a linearizable register: its operations must have a legal
 * sequential order in which each operation takes effect between its invocation and its completion.
 *
 * <p>A <i>refusal</i> is a reply that says that the key has no value, or that a compare-and-set did
 * not find its expected value. Knossos, the checker that Maelstrom uses, accepts a refusal at any
 * time. This checker requires refusals to be true.
 */
public final class LinKvChecker implements Checker {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Key-value store");

  private static final Basis LINEARIZABILITY =
      new Requirement(
          Source.workload("lin-kv"),
          "Each key must be linearizable, and the errors 20 and 22 must be true.");

  private static final AnomalyKind NONLINEARIZABLE =
      ANOMALIES
          .kind("nonlinearizable", WRONG_DATA, AT_ONCE)
          .meaning(
              "The operations on a key have no sequential order in which each takes effect"
                  + " between its request and its reply. The usual cause is a stale read.")
          .basis(LINEARIZABILITY)
          .checkedByMaelstrom()
          .declare();

  private static final AnomalyKind NONLINEARIZABLE_REFUSAL =
      ANOMALIES
          .kind("nonlinearizable-refusal", WRONG_DATA, AT_ONCE)
          .meaning(
              "A node replied that a key does not exist (error 20, or a read of `null`) or"
                  + " that a `cas` found another value (error 22), and no such order makes that"
                  + " reply true.")
          .basis(LINEARIZABILITY)
          .declare();

  private final Findings findings = new Findings();
  private final Map<Integer, List<Operation>> refusedByKey = new HashMap<>();

  @Override
  public Findings check(History history, EndState endState) {
    Map<Integer, List<RegisterOperation>> operationsByKey = new TreeMap<>();
    for (Operation operation : history.operations()) {
      int key = ((KeyRequest) operation.request()).key();
      List<RegisterOperation> operations =
          operationsByKey.computeIfAbsent(key, unused -> new ArrayList<>());
      toRegisterOperation(operation).ifPresent(operations::add);
      if (operation.isRefused()) {
        refusedByKey.computeIfAbsent(key, unused -> new ArrayList<>()).add(operation);
      }
    }
    operationsByKey.forEach(this::checkKey);
    findings.addFigure("keys", operationsByKey.size());
    findings.addFigure(
        "unknown-outcomes",
        operationsByKey.values().stream()
            .flatMap(List::stream)
            .filter(RegisterOperation::isIndeterminate)
            .count());
    return findings;
  }

  /** Returns empty for an operation that has neither changed nor revealed the register's value. */
  private static Optional<RegisterOperation> toRegisterOperation(Operation operation) {
    if (operation.request() instanceof Write write) {
      return operation.isRefused()
          ? Optional.empty()
          : Optional.of(new RegisterOperation.Write(operation, Json.of(write.value())));
    }
    if (operation.failedWith(ErrorCode.KEY_DOES_NOT_EXIST)) {
      return Optional.of(new RegisterOperation.Read(operation, ABSENT));
    }
    if (operation.request() instanceof Cas cas) {
      Json from = Json.of(cas.from());
      if (operation.failedWith(ErrorCode.PRECONDITION_FAILED)) {
        return Optional.of(new RegisterOperation.FailedCas(operation, from));
      }
      return operation.isRefused()
          ? Optional.empty()
          : Optional.of(new RegisterOperation.Cas(operation, from, Json.of(cas.to())));
    }
    return operation.result() instanceof ReadOk ok
        ? Optional.of(new RegisterOperation.Read(operation, ok.value()))
        : Optional.empty();
  }

  private void checkKey(int key, List<RegisterOperation> operations) {
    Linearizer.Result result = Linearizer.check(operations);
    if (result instanceof GaveUp gaveUp) {
      findings.addPrediction(MaelstromVerdict.UNKNOWN);
      findings.skip(new SkippedCheck.SearchTooLarge(key, gaveUp.limit(), gaveUp.quantity()));
    } else if (result instanceof NotLinearizable violation) {
      List<RegisterOperation> accepted =
          operations.stream().filter(operation -> !isRefusal(operation)).toList();
      Linearizer.Result withoutRefusals = Linearizer.check(accepted);
      if (withoutRefusals instanceof NotLinearizable violationWithoutRefusals) {
        report(NONLINEARIZABLE, key, violationWithoutRefusals, accepted);
      } else {
        report(NONLINEARIZABLE_REFUSAL, key, violation, operations);
      }
      if (withoutRefusals instanceof GaveUp) {
        findings.addPrediction(MaelstromVerdict.UNKNOWN);
      }
    }
  }

  /** Returns whether an operation is a refusal. A successful read of null counts as one. */
  private static boolean isRefusal(RegisterOperation operation) {
    return operation instanceof RegisterOperation.FailedCas
        || (operation instanceof RegisterOperation.Read read && read.value().equals(ABSENT));
  }

  private void report(
      AnomalyKind kind, int key, NotLinearizable violation, List<RegisterOperation> operations) {
    Operation unexplained = violation.operation().operation();
    Map<Json, Version> possibleValues = new LinkedHashMap<>();
    for (Configuration configuration : violation.configurations()) {
      Json value = configuration.value();
      Operation writer = configuration.writer() == null ? null : configuration.writer().operation();
      possibleValues.putIfAbsent(value, new Version(value, writer));
    }
    Version observed =
        observedValue(violation.operation())
            .map(value -> new Version(value, lastWriter(value, unexplained, operations)))
            .orElse(null);
    List<Operation> refused = refusedByKey.getOrDefault(key, List.of());
    Version refusedWrite = RefusedWriteSearch.find(violation, operations, refused).orElse(null);
    findings.add(
        kind,
        new LinKvEvidence(
            key, unexplained, List.copyOf(possibleValues.values()), observed, refusedWrite));
  }

  /** Returns the value that an operation found in the register, if its reply determines one. */
  private static Optional<Json> observedValue(RegisterOperation operation) {
    if (operation instanceof RegisterOperation.Read read && !isRefusal(read)) {
      return Optional.of(read.value());
    }
    return operation instanceof RegisterOperation.Cas cas
        ? Optional.of(cas.from())
        : Optional.empty();
  }

  /**
   * Returns the last operation that may have written a value and began before {@code reader}
   * completed, or null if there is none.
   */
  private static @Nullable Operation lastWriter(
      Json value, Operation reader, List<RegisterOperation> operations) {
    Operation lastWriter = null;
    for (RegisterOperation candidate : operations) {
      boolean writesValue =
          (candidate instanceof RegisterOperation.Write write && write.value().equals(value))
              || (candidate instanceof RegisterOperation.Cas cas && cas.to().equals(value));
      boolean isOwnWrite = candidate.operation().equals(reader);
      if (writesValue && !isOwnWrite && candidate.operation().invocation() < reader.completion()) {
        lastWriter = candidate.operation();
      }
    }
    return lastWriter;
  }
}

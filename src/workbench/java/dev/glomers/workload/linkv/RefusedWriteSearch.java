package dev.glomers.workload.linkv;

import dev.glomers.history.Operation;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.workload.linkv.LinKvEvidence.Version;
import dev.glomers.workload.linkv.LinKvWorkload.Cas;
import dev.glomers.workload.linkv.LinKvWorkload.Write;
import dev.glomers.workload.linkv.Linearizer.Linearizable;
import dev.glomers.workload.linkv.Linearizer.NotLinearizable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Searches for a write or a compare-and-set that a node refused, and that would explain a violation
 * of linearizability if it had taken effect all the same. The search only completes the evidence,
 * and has no influence on the verdict.
 */
final class RefusedWriteSearch {
  /** The number of refused operations that are tried, the latest first. Each costs one search. */
  private static final int MAX_CANDIDATES = 16;

  private RefusedWriteSearch() {}

  /**
   * Returns the refused operation and its value, if one explains the violation.
   *
   * @param operations the operations on one key in which the violation was found
   * @param refused the refused operations on that key
   */
  static Optional<Version> find(
      NotLinearizable violation, List<RegisterOperation> operations, List<Operation> refused) {
    Operation unexplained = violation.operation().operation();
    return refused.stream()
        .filter(operation -> !operation.equals(unexplained))
        .filter(operation -> operation.invocation() < unexplained.completion())
        .filter(operation -> !wasOverwritten(operation, violation))
        .sorted(Comparator.comparingInt(Operation::invocation).reversed())
        .flatMap(operation -> effectOf(operation).stream())
        .limit(MAX_CANDIDATES)
        .filter(effect -> explains(effect.step(), unexplained, operations))
        .findFirst()
        .map(Effect::version);
  }

  /** The step of the register that a refused operation would be, and the version that it leaves. */
  private record Effect(RegisterOperation step, Version version) {}

  /**
   * Returns whether every possible value was written after a refusal. There are only a few values,
   * so some earlier refusal could otherwise explain almost any stale read.
   */
  private static boolean wasOverwritten(Operation refused, NotLinearizable violation) {
    return violation.configurations().stream()
        .map(Configuration::writer)
        .allMatch(writer -> writer != null && refused.endedBefore(writer.operation()));
  }

  private static Optional<Effect> effectOf(Operation refused) {
    // A pending operation can take effect at any later time, as an entry in a Raft log can.
    Operation pending = refused.pendingCopy();
    if (refused.request() instanceof Write write) {
      Json value = Json.of(write.value());
      return Optional.of(
          new Effect(new RegisterOperation.Write(pending, value), new Version(value, refused)));
    }
    if (refused.request() instanceof Cas cas) {
      Json to = Json.of(cas.to());
      // A cas whose comparison failed can have stored its value only regardless of that comparison.
      RegisterOperation step =
          refused.failedWith(ErrorCode.PRECONDITION_FAILED)
              ? new RegisterOperation.Write(refused, to)
              : new RegisterOperation.Cas(pending, Json.of(cas.from()), to);
      return Optional.of(new Effect(step, new Version(to, refused)));
    }
    return Optional.empty();
  }

  /** Returns whether an additional step makes the history legal up to the unexplained operation. */
  private static boolean explains(
      RegisterOperation step, Operation unexplained, List<RegisterOperation> operations) {
    List<RegisterOperation> extended = new ArrayList<>(List.of(step));
    operations.stream()
        .filter(other -> other.operation().invocation() < unexplained.completion())
        .forEach(extended::add);
    Linearizer.Result result = Linearizer.check(extended);
    return result instanceof Linearizable
        || (result instanceof NotLinearizable later
            && later.operation().operation().completion() > unexplained.completion());
  }
}

package dev.glomers.simulation.workload.linkv;

import static dev.glomers.simulation.workload.linkv.RegisterOperation.ABSENT;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.linkv.RegisterOperation.Cas;
import dev.glomers.simulation.workload.linkv.RegisterOperation.FailedCas;
import dev.glomers.simulation.workload.linkv.RegisterOperation.Read;
import dev.glomers.simulation.workload.linkv.RegisterOperation.Write;
import java.util.List;

/**
 * A register with one typical mistake. {@link Counterfactual} tests whether such a register could
 * have produced a history, by translating each operation into those of a correct register.
 */
public enum RegisterVariant {
  /** An acknowledged write changes nothing. */
  WRITE_STORES_NOTHING,
  /** A successful cas compares, but changes nothing. */
  CAS_STORES_NOTHING,
  /** A cas that is refused for its comparison stores its value all the same. */
  REFUSED_CAS_STORES,
  /** A cas is refused whatever the key holds. */
  CAS_NEVER_MATCHES,
  /** A cas may report a missing key although the key exists. */
  CAS_MISSES_KEY,
  /** A cas of a missing key compares from with null or 0, and does not report the missing key. */
  CAS_COMPARES_MISSING_KEY,
  /** A cas of a missing key succeeds. */
  CAS_CREATES_KEY,
  /** A missing key and the value 0 are the same. */
  ZERO_EQUALS_MISSING,
  /** A cas compares and stores in two steps, between which other operations can run. */
  CAS_IS_NOT_ATOMIC;

  /**
   * Returns the operations of a correct register that stand for one operation of this variant.
   *
   * @param mayBeMissing whether the operation began before any write of its key was acknowledged
   */
  List<RegisterOperation> translate(RegisterOperation step, boolean mayBeMissing) {
    Operation operation = step.operation();
    List<RegisterOperation> same = List.of(step);
    return switch (this) {
      case WRITE_STORES_NOTHING -> step instanceof Write ? List.of() : same;
      case CAS_STORES_NOTHING ->
          step instanceof Cas cas ? List.of(new Read(operation, cas.from())) : same;
      case REFUSED_CAS_STORES ->
          step instanceof FailedCas
              ? List.of(
                  step,
                  new Write(operation, Json.of(operation.request(LinKvWorkload.Cas.class).to())))
              : same;
      case CAS_NEVER_MATCHES -> step instanceof FailedCas ? List.of() : same;
      case CAS_MISSES_KEY ->
          step instanceof Read && operation.request() instanceof LinKvWorkload.Cas
              ? List.of()
              : same;
      case CAS_COMPARES_MISSING_KEY -> mayBeMissing ? comparingWithZero(step) : same;
      case CAS_CREATES_KEY ->
          step instanceof Cas cas && mayBeMissing ? List.of(new Write(operation, cas.to())) : same;
      case ZERO_EQUALS_MISSING -> withZeroAsMissing(step);
      case CAS_IS_NOT_ATOMIC ->
          step instanceof Cas cas && operation.isOk()
              ? List.of(new Read(operation, cas.from()), new Write(operation, cas.to()))
              : same;
    };
  }

  private static List<RegisterOperation> comparingWithZero(RegisterOperation step) {
    if (step instanceof Cas cas && cas.from().equals(Json.of(0))) {
      return List.of(new Write(step.operation(), cas.to()));
    }
    return step instanceof FailedCas ? List.of() : List.of(step);
  }

  private static List<RegisterOperation> withZeroAsMissing(RegisterOperation step) {
    Operation operation = step.operation();
    if (step instanceof Read read) {
      return List.of(new Read(operation, zeroAsMissing(read.value())));
    } else if (step instanceof Write write) {
      return List.of(new Write(operation, zeroAsMissing(write.value())));
    } else if (step instanceof Cas cas) {
      return List.of(new Cas(operation, zeroAsMissing(cas.from()), zeroAsMissing(cas.to())));
    }
    // A correct register never compares with a missing key, so a failed cas has no translation.
    return List.of();
  }

  private static Json zeroAsMissing(Json value) {
    return value.equals(Json.of(0)) ? ABSENT : value;
  }
}

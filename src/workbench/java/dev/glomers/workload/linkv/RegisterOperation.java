package dev.glomers.workload.linkv;

import dev.glomers.history.Operation;
import dev.glomers.protocol.Json;

/**
 * A client operation as a step of a sequential register: the values on which the step is legal,
 * given the reply that the client received, and the value that the step leaves behind.
 */
sealed interface RegisterOperation {
  /** The value of a register that has never been written. */
  Json ABSENT = Json.NULL;

  /** Returns the operation in the history, which has the times and the outcome. */
  Operation operation();

  /** Returns whether this operation can take effect while the register holds a value. */
  boolean isLegalOn(Json current);

  /** Returns the register's value after this operation has taken effect on a value. */
  Json valueAfter(Json current);

  /** Returns whether this operation would leave a register that holds this value unchanged. */
  default boolean preserves(Json current) {
    return valueAfter(current).equals(current);
  }

  /**
   * Returns whether the outcome is unknown, as after a timeout. Such an operation may take effect
   * at any time after its invocation, or never.
   */
  default boolean isIndeterminate() {
    return !operation().isOk() && !operation().isRefused();
  }

  /** An operation that found a value in the register, or found the register {@link #ABSENT}. */
  record Read(Operation operation, Json value) implements RegisterOperation {
    @Override
    public boolean isLegalOn(Json current) {
      return current.equals(value);
    }

    @Override
    public Json valueAfter(Json current) {
      return current;
    }
  }

  /** A write that succeeded or may have succeeded. */
  record Write(Operation operation, Json value) implements RegisterOperation {
    @Override
    public boolean isLegalOn(Json current) {
      return true;
    }

    @Override
    public Json valueAfter(Json current) {
      return value;
    }
  }

  /** A compare-and-set that succeeded or may have succeeded. */
  record Cas(Operation operation, Json from, Json to) implements RegisterOperation {
    @Override
    public boolean isLegalOn(Json current) {
      return current.equals(from);
    }

    @Override
    public Json valueAfter(Json current) {
      return to;
    }
  }

  /**
   * A compare-and-set that was refused because the register held a value other than {@code from}.
   */
  record FailedCas(Operation operation, Json from) implements RegisterOperation {
    @Override
    public boolean isLegalOn(Json current) {
      return !current.equals(from) && !current.equals(ABSENT);
    }

    @Override
    public Json valueAfter(Json current) {
      return current;
    }
  }
}

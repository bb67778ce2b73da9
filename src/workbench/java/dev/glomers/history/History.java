package dev.glomers.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The record of all operations that clients invoked in a run, with their times and outcomes. */
public final class History {
  private final List<Operation> operations = new ArrayList<>();

  /** The position of the next event in the single sequence of all invocations and completions. */
  private int nextPosition;

  private Optional<Evidence> slowestValue = Optional.empty();

  /** Returns the operations in the order of their invocations. */
  public List<Operation> operations() {
    return Collections.unmodifiableList(operations);
  }

  /** Returns the number of invocations and completions so far. */
  public int eventCount() {
    return nextPosition;
  }

  /**
   * Returns a copy that later events do not change, and that another thread may therefore read. An
   * operation that is pending now stays pending in the copy.
   */
  public History snapshot() {
    History snapshot = new History();
    for (Operation operation : operations) {
      snapshot.operations.add(operation.hasEnded() ? operation : operation.pendingCopy());
    }
    snapshot.nextPosition = nextPosition;
    return snapshot;
  }

  /** Returns the operations with one type of request, in the order of their invocations. */
  public Stream<Operation> of(Class<? extends Record> requestType) {
    return operations.stream().filter(operation -> requestType.isInstance(operation.request()));
  }

  /**
   * Returns the value that took longest to reach all nodes. It is empty before the checker has run,
   * and for a workload that does not measure this.
   */
  public Optional<Evidence> slowestValue() {
    return slowestValue;
  }

  /** Stores the checker's finding, so that a run that is too slow can be explained. */
  public void setSlowestValue(Evidence evidence) {
    slowestValue = Optional.of(evidence);
  }

  /** Records that a client has invoked an operation, and returns the pending operation. */
  public Operation invoke(
      int process, int thread, String node, Record request, Operation.Phase phase, long timeNanos) {
    Operation operation =
        new Operation(process, thread, node, request, phase, timeNanos, nextPosition++);
    operations.add(operation);
    return operation;
  }

  /**
   * Records how an operation ended.
   *
   * @param result null unless the outcome is {@link Outcome#OK}
   * @param failure null if the outcome is {@link Outcome#OK}
   */
  public void complete(
      Operation operation,
      Outcome outcome,
      @Nullable Object result,
      @Nullable Throwable failure,
      long timeNanos) {
    operation.complete(outcome, result, failure, timeNanos, nextPosition++);
  }
}

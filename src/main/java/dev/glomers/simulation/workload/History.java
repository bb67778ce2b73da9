package dev.glomers.simulation.workload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The record of all operations that clients invoked in a run, with their times and outcomes. */
public final class History {
  private final List<Operation> operations = new ArrayList<>();

  /** The position of the next event in the single sequence of all invocations and completions. */
  private int nextPosition;

  private List<Clue> clues = List.of();

  /**
   * A value and two operations that conflict over it. The diagnosis of an anomaly starts from a
   * clue, and follows the value through the messages that were sent between the two operations.
   *
   * @param kind the kind of the anomaly, or {@link #SLOWEST}
   * @param originOperation the operation that wrote the value, or that was the first to receive it
   * @param conflictingOperation the operation whose result lacks the value, or that received the
   *     value too although it had to be unique
   * @param key the key that the value belongs to, or {@link #NO_KEY} if the workload has no keys
   * @param value the value in question; for a counter, the sum that the read should have included
   */
  public record Clue(
      String kind, Operation originOperation, Operation conflictingOperation, int key, long value) {
    public static final int NO_KEY = -1;

    /** The kind of a clue that marks no anomaly, but the value that was slowest to propagate. */
    public static final String SLOWEST = "slowest";

    /** Creates a clue for a workload that has no keys. */
    public Clue(
        String kind, Operation originOperation, Operation conflictingOperation, long value) {
      this(kind, originOperation, conflictingOperation, NO_KEY, value);
    }

    /** Names the value for use in a sentence, such as {@code value 7 of key 2}. */
    public String describeValue() {
      return "value " + value + (key == NO_KEY ? "" : " of key " + key);
    }
  }

  /** Returns the operations in the order of their invocations. */
  public List<Operation> operations() {
    return Collections.unmodifiableList(operations);
  }

  /**
   * Returns the number of operations.
   *
   * @deprecated use {@code operations().size()}
   */
  @Deprecated
  public int size() {
    return operations.size();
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

  /** Returns the checker's starting points for diagnosing anomalies; empty before it has run. */
  public List<Clue> clues() {
    return clues;
  }

  /** Stores the checker's clues, so that the diagnosis and the visualizer can find them. */
  public void setClues(List<Clue> clues) {
    this.clues = clues;
  }

  /** Returns the value that took longest to reach all nodes, if the workload measures that. */
  public Optional<Evidence> slowestValue() {
    return clues.stream()
        .filter(clue -> clue.kind().equals(Clue.SLOWEST))
        .findFirst()
        .map(
            clue ->
                new SlowestValue(
                    clue.value(), clue.originOperation(), clue.conflictingOperation()));
  }

  private record SlowestValue(long value, Operation add, Operation lastRead) implements Evidence {
    @Override
    public String summary() {
      return "%d was the slowest value: %s still lacked it %d ms after it was sent"
          .formatted(
              value,
              lastRead.node(),
              (lastRead.invokedAtNanos() - add.invokedAtNanos()) / 1_000_000);
    }

    @Override
    public List<Operation> operations() {
      return List.of(add, lastRead);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(value);
    }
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

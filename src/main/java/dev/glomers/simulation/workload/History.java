package dev.glomers.simulation.workload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All operations of a run. */
public final class History {
  private final List<Operation> operations = new ArrayList<>();
  private int positions;
  private List<Clue> clues = List.of();

  /**
   * The two operations of an anomaly, from which the search for its cause starts.
   *
   * @param kind the anomaly's, or {@link #SLOWEST}
   * @param first wrote the value, or was the first to be given it
   * @param second lacks the value, or was given it too
   * @param key {@link #NO_KEY} in a workload without keys
   * @param value for a counter, the sum that is right
   */
  public record Clue(String kind, Operation first, Operation second, int key, long value) {
    public static final int NO_KEY = -1;

    /** No anomaly: the value that took longest to reach all nodes. */
    public static final String SLOWEST = "slowest";

    public Clue(String kind, Operation first, Operation second, long value) {
      this(kind, first, second, NO_KEY, value);
    }

    /** The value in words. */
    public String subject() {
      return "value " + value + (key == NO_KEY ? "" : " of key " + key);
    }
  }

  /** The operations in the order of their invocations. */
  public List<Operation> operations() {
    return Collections.unmodifiableList(operations);
  }

  /** Replaced by {@link #operations}. */
  @Deprecated
  public int size() {
    return operations.size();
  }

  /** The operations in which the checker found anomalies. */
  public List<Clue> clues() {
    return clues;
  }

  public void mark(List<Clue> found) {
    clues = found;
  }

  /** Those of one kind. */
  public Stream<Operation> of(Class<? extends Record> kind) {
    return operations.stream().filter(operation -> kind.isInstance(operation.request()));
  }

  /** Adds an operation that a client invokes. */
  public Operation invoke(
      int process, int thread, String node, Record request, Operation.Turn turn, long timeNanos) {
    Operation operation =
        new Operation(process, thread, node, request, turn, timeNanos, positions++);
    operations.add(operation);
    return operation;
  }

  /** Ends an operation; only one that is ok has a result, and no such one a failure. */
  public void complete(
      Operation operation,
      Outcome outcome,
      @Nullable Object result,
      @Nullable Throwable failure,
      long timeNanos) {
    operation.complete(outcome, result, failure, timeNanos, positions++);
  }
}

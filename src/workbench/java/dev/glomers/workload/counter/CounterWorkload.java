package dev.glomers.workload.counter;

import dev.glomers.history.History;
import dev.glomers.history.JepsenForm;
import dev.glomers.history.Operation;
import dev.glomers.history.Outcome;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.Checker;
import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The counter workloads {@code g-counter} (challenge 4) and {@code pn-counter}. Clients add to one
 * replicated counter and read it, and in the end every node must report the sum of the adds. {@link
 * CounterChecker} lists the guarantees.
 */
public final class CounterWorkload implements Workload {
  private static final Read READ = new Read();
  private static final int MIN_DELTA = -5;
  private static final int MAX_DELTA = 4;

  private final WorkloadContext context;
  private final boolean growOnly;

  /**
   * Creates the workload for one run.
   *
   * @param growOnly true for {@code g-counter}, whose adds are never negative, and false for {@code
   *     pn-counter}
   */
  public CounterWorkload(WorkloadContext context, boolean growOnly) {
    this.context = context;
    this.growOnly = growOnly;
  }

  public record Add(long delta) implements JepsenForm {
    @Override
    public Object invocationValue() {
      return delta;
    }
  }

  public record AddOk() {}

  public record Read() implements JepsenForm {
    @Override
    public Object completionValue(Object result) {
      return ((ReadOk) result).value();
    }

    @Override
    public Map<String, ?> attributes(boolean isFinal) {
      return isFinal ? Map.of("final?", true) : Map.of();
    }
  }

  public record ReadOk(long value) {}

  /**
   * Draws a read or an add with equal probability. For a grow-only counter, a negative add is
   * discarded and the draw is repeated.
   */
  @Override
  public Record nextOperation(int thread, long nowNanos) {
    while (true) {
      if (context.random().nextBoolean()) {
        return READ;
      }
      int delta = MIN_DELTA + context.random().nextInt(MAX_DELTA - MIN_DELTA + 1);
      if (delta >= 0 || !growOnly) {
        return new Add(delta);
      }
    }
  }

  @Override
  public boolean hasFinalOperations() {
    return true;
  }

  @Override
  public Optional<Record> nextFinalOperation(int thread, int startedCount, long nowNanos) {
    return startedCount == 0 ? Optional.of(READ) : Optional.empty();
  }

  /** The statement of challenge 4 demands that each node's final read returns the sum. */
  @Override
  public boolean isRetriedAfterAnyError(Record operation) {
    return operation instanceof Add;
  }

  /** Adds one, because a node may answer an add of zero without doing any work. */
  @Override
  public Optional<Record> nextProbe(int thread, int startedCount) {
    return startedCount == 0 ? Optional.of(new Add(1)) : Optional.empty();
  }

  @Override
  public Client openClient(Connection connection) {
    return operation ->
        operation instanceof Add
            ? connection.call(operation, AddOk.class)
            : connection.call(operation, ReadOk.class);
  }

  /** Records every failure as an unknown outcome, even a definite error, as Maelstrom does. */
  @Override
  public Outcome outcomeOfFailure(Record operation, RpcException failure) {
    return Outcome.INFO;
  }

  @Override
  public Checker checker() {
    return new CounterChecker(growOnly);
  }

  /** Adds the entries of Maelstrom's results for a finished run. */
  public static void addResults(
      Map<String, Object> results, History history, Map<String, Number> figures) {
    Stream<Operation> finalReads =
        history
            .of(Read.class)
            .filter(read -> read.isFinal() && read.isOfMaelstrom() && read.isOk());
    results.put("final-reads", finalReads.map(read -> read.result(ReadOk.class).value()).toList());
  }
}

package dev.glomers.workload.set;

import dev.glomers.history.JepsenForm;
import dev.glomers.workload.Checker;
import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The operations that Maelstrom's broadcast and {@code g-set} workloads have in common. Half of the
 * operations add the next unused integer, counting up from 0, and the other half read the whole
 * set. At the end, every client thread reads the set once more.
 */
abstract class GrowOnlySetWorkload implements Workload {
  private final RandomGenerator random;
  private final IntFunction<? extends Record> addRequestFactory;
  private final Class<? extends Record> addReplyType;
  private final Record readRequest;
  private final String elementsField;
  private int nextElement;

  /**
   * Creates a workload that uses the given message types.
   *
   * @param addRequestFactory creates the request that adds a given element
   * @param elementsField the name of the field of a {@code read_ok} that holds the elements
   */
  GrowOnlySetWorkload(
      WorkloadContext context,
      IntFunction<? extends Record> addRequestFactory,
      Class<? extends Record> addReplyType,
      Record readRequest,
      String elementsField) {
    this.random = context.random();
    this.addRequestFactory = addRequestFactory;
    this.addReplyType = addReplyType;
    this.readRequest = readRequest;
    this.elementsField = elementsField;
  }

  /** A request that adds one element to the set. */
  interface AddRequest extends JepsenForm {
    int element();

    @Override
    default Object invocationValue() {
      return element();
    }
  }

  /** A request that reads the whole set. Its result is a {@link ReadResult}. */
  interface ReadRequest extends JepsenForm {
    @Override
    default List<@Nullable Object> completionValue(Object result) {
      return ((ReadResult) result).toJepsenValue();
    }
  }

  @Override
  public final Record nextOperation(int thread, long nowNanos) {
    return random.nextBoolean() ? addRequestFactory.apply(nextElement++) : readRequest;
  }

  @Override
  public final boolean hasFinalOperations() {
    return true;
  }

  @Override
  public final Optional<Record> nextFinalOperation(int thread, int step, long nowNanos) {
    return step == 0 ? Optional.of(readRequest) : Optional.empty();
  }

  @Override
  public final Optional<Record> nextProbe(int thread, int step) {
    return step == 0 ? Optional.of(addRequestFactory.apply(nextElement++)) : Optional.empty();
  }

  @Override
  public final Client openClient(Connection connection) {
    return operation ->
        operation instanceof ReadRequest
            ? connection.call(operation, "read_ok", reply -> ReadResult.parse(reply, elementsField))
            : connection.call(operation, addReplyType);
  }

  @Override
  public final Checker checker() {
    return new SetChecker();
  }
}

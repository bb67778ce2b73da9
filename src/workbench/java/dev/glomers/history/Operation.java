package dev.glomers.history;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.MessageType;
import dev.glomers.protocol.RpcException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a {@link History}: a client's request, and its outcome once it has completed.
 *
 * <p>Times are nanoseconds since the start of the run. Several events can have the same time, so
 * every invocation and every completion also has a <i>position</i>: its index in the sequence of
 * all invocations and completions of the run. Compare positions to decide real-time order.
 */
public final class Operation {
  /** The phase of a run in which an operation is invoked. */
  public enum Phase {
    /** The main phase, which lasts until the test's time limit and in which faults are injected. */
    MAIN,
    /** The final operations, such as a last read from each node, after the faults have ended. */
    FINAL,
    /** Extra operations after the faults have ended, which Maelstrom's clients do not perform. */
    PROBE
  }

  private final int process;
  private final int thread;
  private final String node;
  private final Record request;
  private final Phase phase;
  private final long invokedAtNanos;
  private final int invocationPosition;

  /** How the operation ended, or null while it is pending. The fields below are set with it. */
  private @Nullable Outcome outcome;

  private @Nullable Object result;
  private @Nullable Throwable failure;
  private long completedAtNanos;
  private int completionPosition;
  private boolean nodeWasDown;
  private boolean retried;
  private boolean failedByReply;
  private @Nullable String failedRequestType;

  Operation(
      int process,
      int thread,
      String node,
      Record request,
      Phase phase,
      long invokedAtNanos,
      int invocationPosition) {
    this.process = process;
    this.thread = thread;
    this.node = node;
    this.request = request;
    this.phase = phase;
    this.invokedAtNanos = invokedAtNanos;
    this.invocationPosition = invocationPosition;
  }

  /** Returns a new operation with the same invocation, which has not completed. */
  public Operation pendingCopy() {
    return new Operation(process, thread, node, request, phase, invokedAtNanos, invocationPosition);
  }

  void complete(
      Outcome outcome,
      @Nullable Object result,
      @Nullable Throwable failure,
      long timeNanos,
      int position) {
    this.outcome = outcome;
    this.result = result;
    this.failure = failure;
    this.completedAtNanos = timeNanos;
    this.completionPosition = position;
  }

  /** Records that the operation's node was killed or paused at some time during the operation. */
  public void markNodeDown() {
    nodeWasDown = true;
  }

  /** Returns whether the operation's node was killed or paused at some time during it. */
  public boolean wasNodeDown() {
    return nodeWasDown;
  }

  /** Records the type of the request at which the operation failed, and whether it got a reply. */
  public void markFailedRequest(String type, boolean gotReply) {
    failedRequestType = type;
    failedByReply = gotReply;
  }

  /**
   * Returns the type of the request at which the operation failed. It differs from the operation's
   * {@link #name} if, for example, a poll of the Kafka workload failed to commit its offsets.
   */
  public String failedRequestType() {
    return failedRequestType == null ? name() : failedRequestType;
  }

  /** Records that the client has invoked another operation in place of this failed one. */
  public void markRetried() {
    retried = true;
  }

  /** Returns whether the client invoked another operation in place of this failed one. */
  public boolean wasRetried() {
    return retried;
  }

  /**
   * Returns the number of the client that invoked the operation, which Jepsen calls a process. The
   * operations with one process number form one session.
   */
  public int process() {
    return process;
  }

  /** Returns the worker thread that ran the client. {@code Workload} explains threads. */
  public int thread() {
    return thread;
  }

  /** Returns the id of the node that the client sent the operation to. */
  public String node() {
    return node;
  }

  /** Returns the type of the request as it appears in messages, such as {@code broadcast}. */
  public String name() {
    return MessageType.of(request.getClass());
  }

  public Record request() {
    return request;
  }

  /** Returns the request, cast to the given type. */
  public <Q extends Record> Q request(Class<Q> type) {
    return type.cast(request);
  }

  /**
   * Returns whether the operation is a deliberate crash of its client, as in the Kafka workload.
   */
  public boolean isCrash() {
    return name().equals("crash");
  }

  /** Returns whether the operation was invoked after the main phase, once the faults had ended. */
  public boolean isFinal() {
    return phase != Phase.MAIN;
  }

  /** Returns whether Maelstrom's clients would perform this operation too, unlike a probe. */
  public boolean isOfMaelstrom() {
    return phase != Phase.PROBE;
  }

  public long invokedAtNanos() {
    return invokedAtNanos;
  }

  /** Returns the index of the invocation among all invocations and completions of the run. */
  public int invocation() {
    return invocationPosition;
  }

  /** Returns whether the operation has completed, successfully or not. */
  public boolean hasEnded() {
    return outcome != null;
  }

  /**
   * Returns the time at which the operation completed.
   *
   * @throws IllegalStateException if the operation is still pending
   */
  public long completedAtNanos() {
    requireEnded();
    return completedAtNanos;
  }

  /**
   * Returns the index of the completion among all invocations and completions of the run.
   *
   * @throws IllegalStateException if the operation is still pending
   */
  public int completion() {
    requireEnded();
    return completionPosition;
  }

  private void requireEnded() {
    if (!hasEnded()) {
      throw new IllegalStateException("the operation has not completed: " + this);
    }
  }

  /** Returns whether this operation completed before the other operation was invoked. */
  public boolean endedBefore(Operation other) {
    return hasEnded() && completionPosition < other.invocationPosition;
  }

  /** Returns how the operation ended. A pending operation has the outcome {@link Outcome#INFO}. */
  public Outcome outcome() {
    return outcome == null ? Outcome.INFO : outcome;
  }

  public boolean isOk() {
    return outcome() == Outcome.OK;
  }

  /** Returns the result, or null if the operation did not succeed or has no result. */
  public @Nullable Object result() {
    return result;
  }

  /** Returns the result of a successful operation, cast to the given type. */
  public <R> R result(Class<R> type) {
    return type.cast(Objects.requireNonNull(result()));
  }

  /** Returns the reason why the operation failed, or null if it has not failed. */
  public @Nullable Throwable failure() {
    return failure;
  }

  /** Returns the message of the operation's failure, or null if the operation has not failed. */
  public @Nullable String error() {
    Throwable failure = failure();
    return failure == null ? null : String.valueOf(failure.getMessage());
  }

  /**
   * Returns whether the node replied with a definite error, which promises that the operation did
   * not take effect and never will.
   */
  public boolean isRefused() {
    return failure() instanceof RpcException error && error.definite();
  }

  public boolean failedWith(ErrorCode code) {
    return failure() instanceof RpcException error && error.is(code);
  }

  /** Returns whether the client gave up waiting. A reply with the code of a timeout is a reply. */
  public boolean timedOut() {
    return failedWith(ErrorCode.TIMEOUT) && !failedByReply;
  }

  /**
   * Returns the outcome, followed by the raw result or the error message, such as {@code ok,
   * ReadOk[value=2]} or {@code fail, no such key}. The visualizer's scripts parse this form.
   */
  public String end() {
    return OperationText.outcome(this);
  }

  /**
   * Describes the operation as a clause that can be part of a sentence, such as {@code n0
   * acknowledged broadcast 9 at 5.759 s}.
   */
  @Override
  public String toString() {
    return OperationText.clause(this);
  }
}

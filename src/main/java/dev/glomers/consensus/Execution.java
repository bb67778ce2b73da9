package dev.glomers.consensus;

import dev.glomers.consensus.Changes.Failure;
import dev.glomers.consensus.PersistentState.KeyValue;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.watchdog.NodeStack;
import dev.glomers.runtime.watchdog.SwallowedErrors;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of running one command with this node's handler. The leader runs a command to put its
 * changes into the log, and the node that received the command runs it to get the result.
 *
 * @param exception the exception of the command, or null if the command has returned its result
 */
record Execution<R>(Changes changes, @Nullable R result, @Nullable RuntimeException exception) {
  /** The log keeps this many characters of a failure's text, which may quote a large value. */
  private static final int MAX_FAILURE_LENGTH = 1000;

  /** The share of one key or value in the brackets and commas of an entry. */
  private static final int PUNCTUATION_BYTES = 2;

  /** Runs a command. If the command throws, its outcome has no changes. */
  static <R> Execution<R> of(Machine<R> machine, Json command, Draft draft) {
    try {
      R result = machine.decoder().apply(command).apply(draft);
      return new Execution<>(requireReplicable(draft.changes()), result, null);
    } catch (RuntimeException e) {
      return failed(e);
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (Throwable e) {
      // An error ends a node because its state may be half changed, but a draft can be discarded.
      return failed(bugAt(e, e.toString()));
    }
  }

  private static RuntimeException bugAt(Throwable origin, String text) {
    RuntimeException bug = new IllegalStateException(text, origin);
    bug.setStackTrace(origin.getStackTrace());
    return bug;
  }

  /** Refuses changes that a message cannot carry, without the cost of encoding them. */
  private static Changes requireReplicable(Changes changes) {
    long bytes = 0;
    for (Json key : changes.removed()) {
      bytes += key.length() + PUNCTUATION_BYTES;
      Json.requirePayloadSize(bytes);
    }
    for (KeyValue entry : changes.written()) {
      if (entry.key() == null || entry.value() == null) {
        throw new NullPointerException("the state cannot hold null, but got " + entry);
      }
      bytes += Json.ofPayload(entry.key()).length() + PUNCTUATION_BYTES;
      bytes += Json.ofPayload(entry.value()).length() + PUNCTUATION_BYTES;
      Json.requirePayloadSize(bytes);
    }
    return changes;
  }

  private static <R> Execution<R> failed(RuntimeException exception) {
    RpcException error = RpcException.from(exception);
    Throwable bug = error.getCause();
    String text = error.getMessage() + (bug == null ? "" : NodeStack.of(bug).atUserLines());
    Failure failure =
        new Failure(bug == null ? error.code() : ErrorCode.CRASH.code(), excerptOf(text));
    return new Execution<>(
        new Changes(List.of(), List.of(), Optional.of(failure)), null, exception);
  }

  /** Shortens a text, and removes any half of a surrogate pair, which no node could read back. */
  private static String excerptOf(String text) {
    int[] codePoints =
        text.codePoints()
            .limit(MAX_FAILURE_LENGTH)
            .filter(point -> point < Character.MIN_SURROGATE || point > Character.MAX_SURROGATE)
            .toArray();
    return new String(codePoints, 0, codePoints.length);
  }

  /**
   * Gives the submitter of the command this outcome, unless the committed changes contradict it.
   * That happens if the leader runs another version of the handler.
   */
  void complete(CompletableFuture<R> stage, Changes committed) {
    Failure leaderFailure = committed.failure().orElse(null);
    String effect =
        committed.isEmpty() ? "the command has not taken effect" : "the command has taken effect";
    if (exception != null && !RpcException.from(exception).definite()) {
      // A bug or an indefinite error promises nothing, so it is true whatever the leader did.
      String text = effect + "; its handler failed at this node: " + exception;
      boolean failsAlike =
          leaderFailure != null && leaderFailure.code() == RpcException.from(exception).code();
      stage.completeExceptionally(failsAlike ? exception : bugAt(exception, text));
    } else if (leaderFailure != null && leaderFailure.code() == ErrorCode.CRASH.code()) {
      // The leader leaves the report of a bug to this node, so that each bug is logged once.
      String text = effect + "; its handler failed at the leader: " + leaderFailure.text();
      SwallowedErrors.record(new IllegalStateException(text));
      stage.completeExceptionally(new RpcException(ErrorCode.ABORT, text));
    } else if (exception != null && committed.isEmpty()) {
      // This node's refusal promises that nothing has changed.
      stage.completeExceptionally(exception);
    } else if (leaderFailure != null) {
      // Only the leader has refused the command.
      stage.completeExceptionally(new RpcException(leaderFailure.code(), leaderFailure.text()));
    } else if (changes.hasSameEffect(committed)) {
      stage.complete(result);
    } else {
      ErrorCode code = committed.isEmpty() ? ErrorCode.ABORT : ErrorCode.CRASH;
      String cause = "its handler is nondeterministic, or differs between the leader and this node";
      stage.completeExceptionally(new RpcException(code, effect + "; " + cause));
    }
  }
}

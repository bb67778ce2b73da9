package dev.glomers.runtime.watchdog;

import dev.glomers.protocol.RpcException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects what callbacks throw, which a {@link CompletableFuture} would otherwise swallow.
 *
 * <ul>
 *   <li>An exception is recorded for the node's log, whether or not a later stage handles it.
 *   <li>An {@link Error} ends the node. After a full heap, a node would otherwise continue with
 *       half of a change, or wait for ever.
 * </ul>
 *
 * <p>Each event loop has one instance, which its {@link Watchdog} holds.
 */
public final class SwallowedErrors {
  private static final ThreadLocal<@Nullable SwallowedErrors> OF_THREAD = new ThreadLocal<>();

  /** The instance that this one has replaced on its thread, if one simulation runs in another. */
  private final @Nullable SwallowedErrors outer = OF_THREAD.get();

  /** The stages that the current event has derived from other stages. */
  private final List<CompletableFuture<?>> newStages = new ArrayList<>();

  /** The exceptions of the current event, each once for every stage that it has failed. */
  private final List<Throwable> exceptions = new ArrayList<>();

  /** The first error that a stage has caught during the current event. */
  private @Nullable Error error;

  SwallowedErrors() {}

  /** Collects the errors of the calling thread, which is an event loop, until {@link #detach}. */
  void attach() {
    OF_THREAD.set(this);
  }

  void detach() {
    OF_THREAD.set(outer);
  }

  /** Watches a stage that has just been created to receive the outcome of a callback. */
  static void watch(CompletableFuture<?> stage) {
    SwallowedErrors ofLoop = OF_THREAD.get();
    if (ofLoop == null) {
      recordWhenFailed(stage);
    } else {
      // If the callback runs at once, the new stage gets its outcome without notifying anyone. The
      // stage is therefore examined at the end of the event.
      ofLoop.newStages.add(stage);
    }
  }

  private static void recordWhenFailed(CompletableFuture<?> stage) {
    // The result of allOf is a plain future, so this callback is not watched in turn.
    var unused =
        CompletableFuture.allOf(stage)
            .exceptionally(
                failure -> {
                  record(failure);
                  return null;
                });
  }

  /** Records a stage's failure, unless it is a request's timeout or an error reply. */
  public static void record(Throwable failure) {
    RpcException unwrapped = RpcException.from(failure);
    Throwable thrown = unwrapped.isUnfitValue() ? unwrapped : unwrapped.getCause();
    SwallowedErrors ofLoop = OF_THREAD.get();
    if (thrown instanceof Error caught) {
      report(caught);
    } else if (thrown != null && ofLoop != null) {
      ofLoop.exceptions.add(thrown);
    }
  }

  /** Ends the node after the loop's current event. Another thread treats the error as uncaught. */
  public static void report(Error caught) {
    SwallowedErrors ofLoop = OF_THREAD.get();
    if (ofLoop == null) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, caught);
    } else if (ofLoop.error == null) {
      ofLoop.error = caught;
    }
  }

  /** Returns whether the current event has reported an error, and so is the node's last event. */
  public static boolean isNodeEnding() {
    SwallowedErrors ofLoop = OF_THREAD.get();
    return ofLoop != null && ofLoop.error != null;
  }

  /**
   * Passes on the event's exceptions, and throws the error that a stage has caught, if any. This
   * must be the last step of each event.
   */
  public static void endEvent(Consumer<Throwable> onException) {
    SwallowedErrors ofLoop = OF_THREAD.get();
    if (ofLoop == null) {
      return;
    }
    for (CompletableFuture<?> stage : ofLoop.newStages) {
      if (!stage.isDone() || stage.isCompletedExceptionally()) {
        recordWhenFailed(stage);
      }
    }
    ofLoop.newStages.clear();
    ofLoop.exceptions.forEach(onException);
    ofLoop.exceptions.clear();
    Error caught = ofLoop.error;
    ofLoop.error = null;
    if (caught != null) {
      throw caught;
    }
  }
}

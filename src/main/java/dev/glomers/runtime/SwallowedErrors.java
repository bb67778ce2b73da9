package dev.glomers.runtime;

import dev.glomers.protocol.RpcException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Finds an {@link Error} that a stage has caught, so that the error ends the node. A {@link
 * CompletableFuture} catches whatever its callbacks throw. After a full heap, a node would
 * otherwise continue with half of a change, or wait for ever.
 *
 * <p>Each event loop has one instance, which its {@link Watchdog} holds.
 */
public final class SwallowedErrors {
  /** The stages that the current event has derived from other stages. */
  private final List<CompletableFuture<?>> newStages = new ArrayList<>();

  /** The first error that a stage has caught during the current event. */
  private @Nullable Error error;

  SwallowedErrors() {}

  /** Watches a stage that has just been created to receive the outcome of a callback. */
  static void watch(CompletableFuture<?> stage) {
    SwallowedErrors ofEvent = Watchdog.swallowedErrorsOfCurrentEvent();
    if (ofEvent == null) {
      reportWhenFailed(stage);
    } else {
      // If the callback runs at once, the new stage gets its outcome without notifying anyone. The
      // stage is therefore examined at the end of the event.
      ofEvent.newStages.add(stage);
    }
  }

  private static void reportWhenFailed(CompletableFuture<?> stage) {
    // The result of allOf is a plain future, so this callback is not watched in turn.
    var unused =
        CompletableFuture.allOf(stage)
            .exceptionally(
                failure -> {
                  if (RpcException.from(failure).getCause() instanceof Error caught) {
                    report(caught);
                  }
                  return null;
                });
  }

  /** Ends the node after the current event. Outside of an event, treats the error as uncaught. */
  static void report(Error caught) {
    SwallowedErrors ofEvent = Watchdog.swallowedErrorsOfCurrentEvent();
    if (ofEvent == null) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, caught);
    } else if (ofEvent.error == null) {
      ofEvent.error = caught;
    }
  }

  /** Throws the error that a stage has caught, if any. This must be the last step of each event. */
  public static void rethrow() {
    SwallowedErrors ofEvent = Watchdog.swallowedErrorsOfCurrentEvent();
    if (ofEvent == null || (ofEvent.error == null && ofEvent.newStages.isEmpty())) {
      return;
    }
    for (CompletableFuture<?> stage : ofEvent.newStages) {
      if (!stage.isDone() || stage.isCompletedExceptionally()) {
        reportWhenFailed(stage);
      }
    }
    ofEvent.newStages.clear();
    Error caught = ofEvent.error;
    ofEvent.error = null;
    if (caught != null) {
      throw caught;
    }
  }
}

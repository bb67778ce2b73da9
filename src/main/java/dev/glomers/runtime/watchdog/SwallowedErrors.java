package dev.glomers.runtime.watchdog;

import dev.glomers.protocol.RpcException;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the errors and exceptions that stages have caught. A {@link CompletableFuture} catches
 * whatever its callbacks throw.
 *
 * <ul>
 *   <li>An {@link Error} ends the node. After a full heap, a node would otherwise continue with
 *       half of a change, or wait for ever.
 *   <li>An exception is unhandled if it has failed a stage that has no dependent at the end of that
 *       event, like an unhandled rejection in JavaScript. An {@link RpcException} is an ordinary
 *       outcome, and never counts.
 *   <li>If a plain future, {@code whenComplete} or a retry has received an exception, the challenge
 *       may have handled it out of sight. The exception then counts only if it is a {@linkplain
 *       #PROGRAMMING_ERRORS programming error}, which nobody throws on purpose.
 * </ul>
 *
 * <p>Each event loop has one instance, which its {@link Watchdog} holds.
 */
public final class SwallowedErrors {
  private static final List<Class<?>> PROGRAMMING_ERRORS =
      List.of(
          NullPointerException.class,
          ClassCastException.class,
          IndexOutOfBoundsException.class,
          ArithmeticException.class,
          NoSuchElementException.class,
          ConcurrentModificationException.class,
          UnsupportedOperationException.class);

  private static final ThreadLocal<@Nullable SwallowedErrors> OF_THREAD = new ThreadLocal<>();

  /** The instance that this one has replaced on its thread, if one simulation runs in another. */
  private final @Nullable SwallowedErrors outer = OF_THREAD.get();

  /** The stages that the current event has derived from other stages. */
  private final List<WatchedStage<?>> newStages = new ArrayList<>();

  /** The exceptions of the current event, each once for every stage that it has failed. */
  private final List<Failure> failures = new ArrayList<>();

  /** The exceptions of the current event that the challenge may have handled out of sight. */
  private final List<Throwable> excused = new ArrayList<>();

  /** The first error that a stage has caught during the current event. */
  private @Nullable Error error;

  /** A stage that keeps track of its dependents even after it has completed. */
  static class WatchedStage<T> extends CompletableFuture<T> {
    /** Whether another stage receives this stage's outcome, and so takes over its failure. */
    boolean hasDependent;
  }

  private record Failure(@Nullable WatchedStage<?> stage, Throwable exception) {}

  SwallowedErrors() {}

  /** Collects the errors of the calling thread, which is an event loop, until {@link #detach}. */
  void attach() {
    OF_THREAD.set(this);
  }

  void detach() {
    OF_THREAD.set(outer);
  }

  /** Watches a stage that has just been created to receive the outcome of a callback. */
  static void watch(WatchedStage<?> stage) {
    SwallowedErrors ofLoop = OF_THREAD.get();
    if (ofLoop == null) {
      reportWhenFailed(stage);
    } else {
      // If the callback runs at once, the new stage gets its outcome without notifying anyone. The
      // stage is therefore examined at the end of the event.
      ofLoop.newStages.add(stage);
    }
  }

  private static void reportWhenFailed(WatchedStage<?> stage) {
    boolean feedsPlainFuture = !stage.hasDependent && stage.getNumberOfDependents() > 0;
    // The result of allOf is a plain future, so this callback is not watched in turn.
    var unused =
        CompletableFuture.allOf(stage)
            .exceptionally(
                failure -> {
                  if (feedsPlainFuture) {
                    markObserved(failure);
                  }
                  recordFailure(stage, failure);
                  return null;
                });
  }

  /**
   * Records a failure for the end of the current event.
   *
   * @param stage the stage that has failed, or null if no stage receives the failure
   */
  public static void recordFailure(@Nullable WatchedStage<?> stage, Throwable failure) {
    Throwable bug = RpcException.from(failure).getCause();
    SwallowedErrors ofLoop = OF_THREAD.get();
    if (bug instanceof Error caught) {
      report(caught);
    } else if (bug != null && ofLoop != null) {
      ofLoop.failures.add(new Failure(stage, bug));
    }
  }

  /** Notes that the challenge may have handled or intended a failure of the current event. */
  public static void markObserved(Throwable failure) {
    Throwable exception = RpcException.from(failure).getCause();
    SwallowedErrors ofLoop = OF_THREAD.get();
    if (ofLoop != null
        && exception != null
        && PROGRAMMING_ERRORS.stream().noneMatch(type -> type.isInstance(exception))) {
      ofLoop.excused.add(exception);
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
   * Passes on the event's unhandled exceptions, and throws the error that a stage has caught, if
   * any. This must be the last step of each event.
   *
   * @param onUnhandled receives an exception once for each chain of stages that has not handled it
   */
  public static void endEvent(Consumer<Throwable> onUnhandled) {
    SwallowedErrors ofLoop = OF_THREAD.get();
    if (ofLoop == null) {
      return;
    }
    for (WatchedStage<?> stage : ofLoop.newStages) {
      if (!stage.isDone() || stage.isCompletedExceptionally()) {
        reportWhenFailed(stage);
      }
    }
    ofLoop.newStages.clear();
    for (Failure failure : ofLoop.failures) {
      boolean isPassedOn = failure.stage() != null && failure.stage().hasDependent;
      if (!isPassedOn && !ofLoop.excused.contains(failure.exception())) {
        onUnhandled.accept(failure.exception());
      }
    }
    ofLoop.failures.clear();
    ofLoop.excused.clear();
    Error caught = ofLoop.error;
    ofLoop.error = null;
    if (caught != null) {
      throw caught;
    }
  }
}

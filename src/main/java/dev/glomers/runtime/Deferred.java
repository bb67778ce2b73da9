package dev.glomers.runtime;

import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.runtime.watchdog.SwallowedErrors;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Helps the engines and solutions of this project to run work that has no caller, such as a timer
 * task or the callback of a stage, without losing its failure.
 */
public final class Deferred {
  private Deferred() {}

  /**
   * Starts an operation after the current event. The returned stage has the operation's outcome,
   * and also fails if the operation throws instead of returning a stage.
   */
  public static <T> CompletionStage<T> start(
      Scheduler scheduler, Supplier<CompletionStage<T>> operation) {
    CompletableFuture<T> result = new NonBlockingFuture<>();
    scheduler.after(
        Duration.ZERO,
        () -> forward(NonBlockingFuture.done().thenCompose(unused -> operation.get()), result));
    return result;
  }

  /** Completes a future with the result or the failure of a stage. */
  public static <T> void forward(CompletionStage<T> source, CompletableFuture<T> target) {
    source.whenComplete(
        (result, failure) -> {
          if (failure == null) {
            target.complete(result);
          } else {
            target.completeExceptionally(failure);
          }
        });
  }

  /**
   * Runs a step immediately, and passes any exception to the event loop, which reports it. The
   * caller's next steps therefore run even if this one fails.
   */
  public static void runReportingExceptions(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      SwallowedErrors.record(e);
    }
  }
}

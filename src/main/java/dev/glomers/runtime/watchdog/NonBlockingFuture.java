package dev.glomers.runtime.watchdog;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A future that the event loop completes, and for which the event loop therefore must not wait.
 * While the future is incomplete, {@code join} and {@code get} throw a {@link NodeBug} on the event
 * loop. They behave as usual on a completed future, and on any other thread.
 *
 * <p>The runtime hands out futures of this class, and all stages derived from them inherit it. An
 * {@link Error} in one of their callbacks {@linkplain SwallowedErrors ends the node}. Any other
 * exception is logged if it reaches a stage that passes it to no other stage.
 */
public final class NonBlockingFuture<T> extends SwallowedErrors.WatchedStage<T> {
  /** Returns a completed stage whose derived stages refuse to block the event loop. */
  public static CompletionStage<Void> done() {
    CompletableFuture<@Nullable Void> future = new NonBlockingFuture<>();
    future.complete(null);
    return future;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    hasDependent = true;
    NonBlockingFuture<U> derived = new NonBlockingFuture<>();
    SwallowedErrors.watch(derived);
    return derived;
  }

  @Override
  public <U> CompletableFuture<U> thenCompose(
      Function<? super T, ? extends CompletionStage<U>> fn) {
    return super.thenCompose(fn.andThen(NonBlockingFuture::markComposed));
  }

  @Override
  public CompletableFuture<T> exceptionallyCompose(
      Function<Throwable, ? extends CompletionStage<T>> fn) {
    return super.exceptionallyCompose(fn.andThen(NonBlockingFuture::markComposed));
  }

  /** The stage that a callback returns gains a dependent without {@link #newIncompleteFuture}. */
  private static <U> CompletionStage<U> markComposed(CompletionStage<U> stage) {
    if (stage instanceof NonBlockingFuture<U> future) {
      future.hasDependent = true;
    }
    return stage;
  }

  @Override
  public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
    return super.whenComplete(
        (result, failure) -> {
          if (failure == null) {
            action.accept(result, null);
          } else {
            SwallowedErrors.markObserved(failure);
            // The derived stage keeps the failure, so the action's exception needs its own stage.
            done().thenRun(() -> action.accept(result, failure));
          }
        });
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    if (isDone() || (!hasDependent && getNumberOfDependents() > 0)) {
      SwallowedErrors.markObserved(failure);
    }
    SwallowedErrors.recordFailure(isDone() ? null : this, failure);
    return super.completeExceptionally(failure);
  }

  @Override
  public T join() {
    rejectWaiting("join()");
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    rejectWaiting("get()");
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (timeout > 0) {
      rejectWaiting("get()");
    }
    return super.get(timeout, unit);
  }

  private void rejectWaiting(String call) {
    if (!isDone()) {
      Watchdog.rejectOnEventLoop(call);
    }
  }
}

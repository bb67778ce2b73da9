package dev.glomers.runtime.watchdog;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A future that the event loop completes, and for which the event loop therefore must not wait.
 * While the future is incomplete, {@code join} and {@code get} throw a {@link NodeBug} on the event
 * loop. They behave as usual on a completed future, and on any other thread.
 *
 * <p>The runtime hands out futures of this class, and all stages derived from them inherit it. An
 * {@link Error} or an exception in one of their callbacks goes to {@link SwallowedErrors}.
 */
public final class NonBlockingFuture<T> extends CompletableFuture<T> {
  /** Returns a completed stage whose derived stages refuse to block the event loop. */
  public static CompletionStage<Void> done() {
    CompletableFuture<@Nullable Void> future = new NonBlockingFuture<>();
    future.complete(null);
    return future;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    NonBlockingFuture<U> derived = new NonBlockingFuture<>();
    SwallowedErrors.watch(derived);
    return derived;
  }

  @Override
  public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> callback) {
    CallbackSite site = CallbackSite.of(callback);
    return super.thenApply(value -> site.call(() -> callback.apply(value)));
  }

  @Override
  public CompletableFuture<Void> thenAccept(Consumer<? super T> callback) {
    CallbackSite site = CallbackSite.of(callback);
    return super.thenAccept(
        value ->
            site.call(
                () -> {
                  callback.accept(value);
                  return null;
                }));
  }

  @Override
  public <U> CompletableFuture<U> thenCompose(
      Function<? super T, ? extends CompletionStage<U>> callback) {
    CallbackSite site = CallbackSite.of(callback);
    return super.thenCompose(
        value -> site.call(() -> requireNonNull(callback.apply(value), "the stage is null")));
  }

  @Override
  public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
    return super.whenComplete(
        (result, failure) -> {
          try {
            action.accept(result, failure);
          } catch (RuntimeException | Error e) {
            // If this stage has failed, the derived stage gets that failure instead of this one.
            SwallowedErrors.record(e);
            throw e;
          }
        });
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    if (!isDone()) {
      SwallowedErrors.record(failure);
    }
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

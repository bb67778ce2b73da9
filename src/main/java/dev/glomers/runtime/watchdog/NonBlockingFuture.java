package dev.glomers.runtime.watchdog;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A future that the event loop completes, and for which the event loop therefore must not wait.
 * While the future is incomplete, {@code join} and {@code get} throw a {@link NodeBug} on the event
 * loop. They behave as usual on a completed future, and on any other thread.
 *
 * <p>The runtime hands out futures of this class, and all stages derived from them inherit it. An
 * {@link Error} in one of their callbacks {@linkplain SwallowedErrors ends the node}.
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
    CompletableFuture<U> derived = new NonBlockingFuture<>();
    SwallowedErrors.watch(derived);
    return derived;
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

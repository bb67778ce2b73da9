package org.teavm.classlib.java.util.concurrent;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The browser's {@link java.util.concurrent.CompletableFuture}, for a single thread.
 *
 * <p>Callbacks must run in the same order as on the JVM, because that order determines the order in
 * which nodes send messages. The callbacks of a future that is completed directly run newest first.
 * The callbacks of a future that completes because another future did run oldest first.
 */
public class TCompletableFuture<T> implements TCompletionStage<T> {
  private final Deque<Dependent> dependents = new ArrayDeque<>(2);
  private boolean done;
  private T value;
  private Throwable failure;

  /** A callback that waits for this future. */
  private interface Dependent {
    /** Runs the callback, and returns the downstream future that it may have completed. */
    TCompletableFuture<?> run();
  }

  public static <U> TCompletableFuture<U> completedFuture(U value) {
    TCompletableFuture<U> future = new TCompletableFuture<>();
    future.setOutcome(value, null);
    return future;
  }

  public static <U> TCompletableFuture<U> failedFuture(Throwable cause) {
    TCompletableFuture<U> future = new TCompletableFuture<>();
    future.setOutcome(null, cause);
    return future;
  }

  public static <U> TCompletionStage<U> failedStage(Throwable cause) {
    return failedFuture(cause);
  }

  /**
   * Returns a plain future, and derives no stage from an argument, as on the JVM. After a failure,
   * however, it does not wait for the later arguments.
   */
  public static TCompletableFuture<Void> allOf(TCompletableFuture<?>... futures) {
    TCompletableFuture<Void> joined = completedFuture(null);
    for (TCompletableFuture<?> future : futures) {
      joined = joined.thenCompose(unused -> future).thenRun(() -> {});
    }
    return joined;
  }

  public boolean complete(T result) {
    return completeAndRunDependents(result, null);
  }

  public boolean completeExceptionally(Throwable cause) {
    return completeAndRunDependents(null, cause);
  }

  private boolean completeAndRunDependents(T result, Throwable cause) {
    boolean wasPending = !done;
    setOutcome(result, cause);
    while (!dependents.isEmpty()) {
      TCompletableFuture<?> downstream = dependents.pop().run();
      // Moving the callbacks from one stack to another reverses their order, as on the JVM.
      while (downstream.done && !downstream.dependents.isEmpty()) {
        dependents.push(downstream.dependents.pop());
      }
    }
    return wasPending;
  }

  /** Stores the result or failure, unless this future is done. Runs no callbacks. */
  private void setOutcome(T result, Throwable cause) {
    if (!done) {
      done = true;
      value = result;
      failure = cause;
    }
  }

  private static TCompletionException wrap(Throwable cause) {
    return cause == null || cause instanceof TCompletionException
        ? (TCompletionException) cause
        : new TCompletionException(cause);
  }

  private void addDependent(Dependent dependent) {
    if (done) {
      dependent.run();
    } else {
      dependents.push(dependent);
    }
  }

  /** Gives this future the outcome of another stage, once that stage completes. */
  private void completeLike(TCompletionStage<T> stage) {
    TCompletableFuture<T> other = stage.toCompletableFuture();
    other.addDependent(
        () -> {
          setOutcome(other.value, wrap(other.failure));
          return this;
        });
  }

  /** Returns a new future, which {@code step} must complete once this future is done. */
  private <U> TCompletableFuture<U> newDependentStage(Consumer<TCompletableFuture<U>> step) {
    TCompletableFuture<U> target = newIncompleteFuture();
    addDependent(
        () -> {
          try {
            step.accept(target);
          } catch (RuntimeException | Error e) {
            target.setOutcome(null, wrap(e));
          }
          return target;
        });
    return target;
  }

  private <U> TCompletableFuture<U> onSuccess(Consumer<TCompletableFuture<U>> step) {
    return newDependentStage(
        target -> {
          if (failure == null) {
            step.accept(target);
          } else {
            target.setOutcome(null, wrap(failure));
          }
        });
  }

  public <U> TCompletableFuture<U> newIncompleteFuture() {
    return new TCompletableFuture<>();
  }

  public int getNumberOfDependents() {
    return dependents.size();
  }

  public boolean isDone() {
    return done;
  }

  public boolean isCompletedExceptionally() {
    return failure != null;
  }

  public T join() {
    if (!done) {
      throw new IllegalStateException(
          "join() on an incomplete future would block the only thread forever");
    } else if (failure != null) {
      throw wrap(failure);
    }
    return value;
  }

  @Override
  public TCompletableFuture<T> toCompletableFuture() {
    return this;
  }

  @Override
  public <U> TCompletableFuture<U> thenApply(Function<T, U> callback) {
    return onSuccess(target -> target.setOutcome(callback.apply(value), null));
  }

  @Override
  public TCompletableFuture<Void> thenAccept(Consumer<T> callback) {
    return thenRun(() -> callback.accept(value));
  }

  @Override
  public TCompletableFuture<Void> thenRun(Runnable callback) {
    return thenApply(
        unused -> {
          callback.run();
          return null;
        });
  }

  @Override
  public <U> TCompletableFuture<U> thenCompose(Function<T, TCompletionStage<U>> callback) {
    return onSuccess(target -> target.completeLike(callback.apply(value)));
  }

  @Override
  public <U> TCompletableFuture<U> handle(BiFunction<T, Throwable, U> callback) {
    return newDependentStage(target -> target.setOutcome(callback.apply(value, failure), null));
  }

  @Override
  public TCompletableFuture<T> whenComplete(BiConsumer<T, Throwable> callback) {
    return newDependentStage(
        target -> {
          if (failure != null) {
            target.completeLike(this);
          }
          callback.accept(value, failure);
          target.completeLike(this);
        });
  }

  @Override
  public TCompletableFuture<T> exceptionally(Function<Throwable, T> callback) {
    return handle((result, cause) -> cause == null ? result : callback.apply(cause));
  }

  @Override
  public TCompletableFuture<T> exceptionallyCompose(
      Function<Throwable, TCompletionStage<T>> callback) {
    return newDependentStage(
        target -> target.completeLike(failure == null ? this : callback.apply(failure)));
  }
}

package org.teavm.classlib.java.util.concurrent;

import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The browser's {@link java.util.concurrent.CompletionStage}, with only the methods that this
 * project uses.
 */
public interface TCompletionStage<T> {
  <U> TCompletionStage<U> thenApply(Function<T, U> callback);

  TCompletionStage<Void> thenAccept(Consumer<T> callback);

  TCompletionStage<Void> thenRun(Runnable callback);

  <U> TCompletionStage<U> thenCompose(Function<T, TCompletionStage<U>> callback);

  <U> TCompletionStage<U> handle(BiFunction<T, Throwable, U> callback);

  TCompletionStage<T> whenComplete(BiConsumer<T, Throwable> callback);

  TCompletionStage<T> exceptionally(Function<Throwable, T> callback);

  TCompletionStage<T> exceptionallyCompose(Function<Throwable, TCompletionStage<T>> callback);

  TCompletableFuture<T> toCompletableFuture();
}

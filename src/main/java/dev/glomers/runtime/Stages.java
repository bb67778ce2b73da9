package dev.glomers.runtime;

import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.runtime.watchdog.SwallowedErrors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Gathers the results of many stages into one stage, without blocking the event loop.
 *
 * <pre>{@code
 * on.request(Read.class, read -> {
 *   List<CompletionStage<CountOk>> counts = cluster.peers().stream()
 *       .map(peer -> bus.request(peer, new Count(), CountOk.class))
 *       .toList();
 *   return Stages.all(counts)
 *       .thenApply(replies -> new ReadOk(own + replies.stream().mapToLong(CountOk::value).sum()));
 * });
 * }</pre>
 *
 * <p>The gathered stage fails as soon as any stage fails, with that stage's failure, which {@link
 * RpcException#from} unwraps. The other stages continue. To tolerate a failure, give each stage a
 * fallback with {@link CompletionStage#exceptionally} first.
 */
public final class Stages {
  private Stages() {}

  /** Returns a stage of all results, in the order of the collection and not of their arrival. */
  public static <T> CompletionStage<List<T>> all(
      Collection<? extends CompletionStage<? extends T>> stages) {
    // The copy lets a callback that runs immediately modify the caller's collection.
    List<CompletionStage<? extends T>> copy = List.copyOf(stages);
    Gathering<T> gathering = new Gathering<>(copy.size());
    int index = 0;
    for (CompletionStage<? extends T> stage : copy) {
      gathering.await(index++, stage);
    }
    return gathering.gathered;
  }

  /** Returns a stage of a map from each key to its stage's result, in the given map's order. */
  public static <K, V> CompletionStage<Map<K, V>> all(
      Map<K, ? extends CompletionStage<? extends V>> stages) {
    List<K> keys = new ArrayList<>(stages.keySet());
    return Stages.<V>all(stages.values())
        .thenApply(
            values -> {
              Map<K, V> results = new LinkedHashMap<>();
              for (int i = 0; i < keys.size(); i++) {
                results.put(keys.get(i), values.get(i));
              }
              return results;
            });
  }

  /** The results that have arrived so far, and the future that receives the complete list. */
  private static final class Gathering<T> {
    private final CompletableFuture<List<T>> gathered = new NonBlockingFuture<>();
    private final List<T> results;

    /**
     * Each result is stored before its decrement, so the thread that reaches zero sees them all.
     */
    private final AtomicInteger missingCount;

    Gathering(int count) {
      results = new ArrayList<>(Collections.nCopies(count, null));
      missingCount = new AtomicInteger(count);
      if (count == 0) {
        gathered.complete(results);
      }
    }

    void await(int index, CompletionStage<? extends T> stage) {
      stage.whenComplete(
          (result, failure) -> {
            if (failure != null) {
              SwallowedErrors.record(failure); // The gathered stage may have failed before.
              gathered.completeExceptionally(failure);
              return;
            }
            results.set(index, result);
            if (missingCount.decrementAndGet() == 0) {
              gathered.complete(results);
            }
          });
    }
  }
}

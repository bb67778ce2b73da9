package dev.glomers.session.check.selection;

import dev.glomers.part.Part;
import dev.glomers.support.concurrent.Tasks;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Simulates parts on all cores, before the check has reached them. A simulated run uses only one
 * core, so this nearly halves the first check of a repository on two cores.
 *
 * @param <T> the result of a simulation
 */
final class Lookahead<T> {
  /** Each run may need several hundred megabytes. */
  private static final int MAX_THREADS = 4;

  /** A Java node in an endless loop never notices that it has been canceled. */
  private static final Duration MAX_WAIT_AFTER_CANCEL = Duration.ofSeconds(2);

  private final Map<Part, Future<T>> results = new HashMap<>();
  private ExecutorService threads = newThreads();

  private static ExecutorService newThreads() {
    int count = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
    return Executors.newFixedThreadPool(count, task -> Tasks.newDaemon("simulation", task));
  }

  /** Queues the simulation of a part, unless the part has been queued already. */
  void start(Part part, Callable<T> simulation) {
    results.computeIfAbsent(part, unused -> threads.submit(simulation));
  }

  /** Does the same as {@link #start}, and waits for the result. */
  T await(Part part, Callable<T> simulation) throws IOException {
    return Tasks.await(results.computeIfAbsent(part, unused -> threads.submit(simulation)));
  }

  /**
   * Discards the unfinished simulations, and waits until they have ended. New simulations may
   * follow.
   */
  void cancel() {
    results.values().removeIf(result -> !result.isDone());
    threads.shutdownNow();
    boolean wasInterrupted = Thread.interrupted();
    try {
      threads.awaitTermination(MAX_WAIT_AFTER_CANCEL.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      wasInterrupted = true;
    }
    threads = newThreads();
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

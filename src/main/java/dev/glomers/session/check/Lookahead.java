package dev.glomers.session.check;

import dev.glomers.part.Part;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Simulates the next parts on all cores. A simulated run uses only one core, so this nearly halves
 * the first check of a repository on two cores.
 *
 * <p>A result counts only once the check reaches its part. Whatever goes wrong here is ignored,
 * because the check then tests that part in the usual way, and reports the problem in its turn.
 */
final class Lookahead implements AutoCloseable {
  /** Each run may need several hundred megabytes. */
  private static final int MAX_THREADS = 4;

  /** Builds and tests a part's program for the simulator. */
  interface Task {
    ResultCache.Entry run(BooleanSupplier isCanceled) throws Exception;
  }

  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()));

  private final Map<Part, Future<ResultCache.Entry>> results = new HashMap<>();
  private volatile boolean isClosed;

  /** Queues the task of a part, unless the part has one already. */
  void start(Part part, Task task) {
    results.computeIfAbsent(part, unused -> threads.submit(() -> task.run(() -> isClosed)));
  }

  /** Waits for a part's task. Returns empty if the part has no task, or if the task has thrown. */
  Optional<ResultCache.Entry> await(Part part) throws InterruptedException {
    Future<ResultCache.Entry> result = results.get(part);
    try {
      return result == null ? Optional.empty() : Optional.of(result.get());
    } catch (ExecutionException e) {
      return Optional.empty();
    }
  }

  /** Cancels all tasks, and waits until their engines have ended. */
  @Override
  public void close() {
    isClosed = true;
    results.values().forEach(result -> result.cancel(/* mayInterruptIfRunning= */ false));
    threads.shutdown();
    try {
      threads.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

package dev.glomers.check.selection;

import dev.glomers.part.Part;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.support.concurrent.Tasks;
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

  /** A check may give a part another program, which needs a simulation of its own. */
  private record Key(Part part, ProgramSettings program) {}

  private final Map<Key, Future<T>> results = new HashMap<>();
  private ExecutorService threads = newThreads();

  private static ExecutorService newThreads() {
    int count = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
    return Executors.newFixedThreadPool(count, task -> Tasks.newDaemon("simulation", task));
  }

  /** Queues the simulation of a part unless it has been queued already, and returns its result. */
  Future<T> start(Part part, ProgramSettings program, Callable<T> simulation) {
    return results.computeIfAbsent(new Key(part, program), unused -> threads.submit(simulation));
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

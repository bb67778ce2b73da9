package dev.glomers.session;

import dev.glomers.part.OfficialTest;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/**
 * A thread pool that runs short tests of real processes concurrently, and limits their total load.
 * Node processes are idle most of the time, so many of them fit on one core.
 */
public final class TestPool implements AutoCloseable {
  private static final int MAX_PROCESSES = 64;
  private static final int PROCESSES_PER_CORE = 16;

  /** The rate of client requests, per second, that counts as the load of one more process. */
  private static final int RATE_PER_PROCESS = 100;

  private final int capacity =
      Math.min(MAX_PROCESSES, PROCESSES_PER_CORE * Runtime.getRuntime().availableProcessors());
  private final Semaphore freeCapacity = new Semaphore(capacity, true);
  private final ExecutorService threads = Executors.newFixedThreadPool(capacity / 2);

  /** Queues a task that runs the test. The task starts once the pool has capacity for the test. */
  public <T> Future<T> submit(OfficialTest test, Callable<T> task) {
    int load = Math.min(capacity, test.nodeCount() + (int) (test.rate() / RATE_PER_PROCESS));
    return threads.submit(
        () -> {
          freeCapacity.acquire(load);
          try {
            return task.call();
          } finally {
            freeCapacity.release(load);
          }
        });
  }

  /** Interrupts the running tests, and waits until their processes have exited. */
  @Override
  public void close() {
    threads.shutdownNow();
    freeCapacity.acquireUninterruptibly(capacity);
  }
}

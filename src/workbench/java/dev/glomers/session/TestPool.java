package dev.glomers.session;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.concurrent.Tasks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Runs tests of real processes concurrently, and starts them in the order of their submission. It
 * limits their load on the processors, and the number of their processes. Node processes are idle
 * most of the time, so many of them fit on one core.
 *
 * <p>The exception is their start, which may take seconds of processor time. A test therefore
 * starts only when the nodes of the previous one have replied to {@code init}, so a program that
 * starts quickly soon runs many tests, and a heavy program runs few.
 */
public final class TestPool implements AutoCloseable {
  /** A test that lets the pool see its events, and so learn which phase it is in. */
  public interface ObservableTask<T> {
    T run(Trace listener) throws IOException;
  }

  /**
   * A task that may be repeated alone, because another cluster may have held a port or a file that
   * its nodes need. The repetition would hide a rare bug, so such a task must not give a verdict.
   *
   * @param confirmed gives the result of the first attempt, or else that of the repetition
   */
  public record Repeatable<T>(Future<T> firstAttempt, FutureTask<T> confirmed) {}

  /** This limit protects the memory. It admits three clusters of 25 nodes. */
  private static final int MAX_PROCESSES = 80;

  private static final int MAX_LOAD = 64;
  private static final int LOAD_PER_CORE = 16;

  /** The rate of client requests, per second, that counts as the load of one more process. */
  private static final int RATE_PER_PROCESS = 100;

  private final Semaphore freeLoad = new Semaphore(maxLoad());
  private final int maxProcesses;
  private final Semaphore freeProcesses;

  /** A test holds this permit while its nodes are starting. */
  private final Semaphore startPermit = new Semaphore(1);

  /** Waits for the capacity that the next test needs. */
  private final ExecutorService starter =
      Executors.newSingleThreadExecutor(task -> Tasks.newDaemon("test queue", task));

  private final ExecutorService threads =
      Executors.newCachedThreadPool(task -> Tasks.newDaemon("test", task));

  /** Creates a pool whose tests run side by side. */
  public TestPool() {
    this(/* isSerial= */ false);
  }

  /**
   * Creates a pool.
   *
   * @param isSerial whether a test starts only when the previous test has ended
   */
  public TestPool(boolean isSerial) {
    maxProcesses = isSerial ? 1 : MAX_PROCESSES;
    freeProcesses = new Semaphore(maxProcesses);
  }

  /**
   * Queues a task that runs the test. The task starts once the pool has capacity for the test, and
   * no other test's nodes are starting. The test's load is freed once its recovery begins.
   */
  public <T> Future<T> submit(OfficialTest test, ObservableTask<T> task) {
    Lease load = new Lease(freeLoad);
    Lease processes = new Lease(freeProcesses);
    Lease start = new Lease(startPermit);
    Trace listener =
        new Trace() {
          @Override
          public void phase(long timeNanos, String name) {
            start.release(); // The first phase begins when all nodes have started.
            if (name.equals(Trace.RECOVERY_PHASE)) {
              load.release();
            }
          }
        };
    FutureTask<T> result = new FutureTask<>(() -> task.run(listener));

    Runnable runAndRelease =
        () -> {
          try {
            result.run();
          } finally {
            List.of(load, processes, start).forEach(Lease::release);
          }
        };
    starter.execute(
        () -> {
          try {
            load.acquire(loadOf(test));
            processes.acquire(Math.min(maxProcesses, test.nodeCount()));
            start.acquire(1);
            threads.execute(runAndRelease);
          } catch (InterruptedException poolIsClosing) {
            // The task never starts.
          }
        });
    return result;
  }

  /** Queues a task that {@link #awaitKeys} repeats alone if its result is doubtful. */
  public <T> Repeatable<T> submitRepeatable(
      OfficialTest test, ObservableTask<T> task, Predicate<T> isDoubtful) {
    Future<T> first = submit(test, task);
    Callable<T> confirmation =
        () -> isDoubtful.test(Tasks.await(first)) ? task.run(Trace.NONE) : Tasks.await(first);
    return new Repeatable<>(first, new FutureTask<>(confirmation));
  }

  /**
   * Waits for all tasks of a pool, and returns the keys of those whose results meet a condition.
   */
  public static <K, T> List<K> awaitKeys(Map<K, Repeatable<T>> tasks, Predicate<T> condition)
      throws IOException {
    for (Repeatable<T> task : tasks.values()) {
      Tasks.await(task.firstAttempt());
    }
    List<K> keys = new ArrayList<>();
    for (Map.Entry<K, Repeatable<T>> task : tasks.entrySet()) {
      task.getValue().confirmed().run(); // This does nothing if keys share the task.
      if (condition.test(Tasks.await(task.getValue().confirmed()))) {
        keys.add(task.getKey());
      }
    }
    return keys;
  }

  private static int loadOf(OfficialTest test) {
    return Math.min(maxLoad(), test.nodeCount() + (int) (test.rate() / RATE_PER_PROCESS));
  }

  private static int maxLoad() {
    return Math.min(MAX_LOAD, LOAD_PER_CORE * Runtime.getRuntime().availableProcessors());
  }

  /** Interrupts the running tests, and waits until their processes have exited. */
  @Override
  public void close() {
    // The starter must have ended first, or it could start a test that nothing interrupts.
    Tasks.stopAndAwait(starter);
    Tasks.stopAndAwait(threads);
  }

  /** The permits that one test holds of a semaphore. Releasing them a second time does nothing. */
  private static final class Lease {
    private final Semaphore semaphore;
    private final AtomicInteger held = new AtomicInteger();

    Lease(Semaphore semaphore) {
      this.semaphore = semaphore;
    }

    void acquire(int permits) throws InterruptedException {
      semaphore.acquire(permits);
      held.set(permits);
    }

    void release() {
      semaphore.release(held.getAndSet(0));
    }
  }
}

package dev.glomers.session.simulate;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.sweep.SeedRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jline.utils.Signals;

/** Runs seeds in parallel: one on each core, or fewer if the heap cannot hold that many runs. */
final class Workers {
  // These constants estimate the heap that one run needs; the measurements are in
  // src/docs/results.md. A cluster of hundreds of nodes can need several times the estimate.
  // BASE_BYTES also covers the test sizes that --swarm draws.
  private static final long BASE_BYTES = 64 << 20;
  private static final long BYTES_PER_NODE = 1 << 20;
  private static final long BYTES_PER_CLIENT = 512 << 10;
  private static final long BYTES_PER_OPERATION = 4 << 10;

  private Workers() {}

  /** Returns how many runs of the test this JVM should execute at the same time. */
  static int count(OfficialTest test) {
    Runtime runtime = Runtime.getRuntime();
    return count(test, runtime.availableProcessors(), runtime.maxMemory());
  }

  static int count(OfficialTest test, int cores, long heapBytes) {
    double bytesPerRun =
        BASE_BYTES
            + BYTES_PER_NODE * test.nodeCount()
            + BYTES_PER_CLIENT * test.clients()
            + BYTES_PER_OPERATION * test.rate() * test.timeLimit();
    return (int) Math.max(1, Math.min(cores, heapBytes / bytesPerRun));
  }

  /**
   * Runs the seeds until none remains or {@code shouldStop} returns true. The first seed always
   * runs.
   *
   * <p>The first SIGINT or SIGTERM interrupts the calling thread, so that the caller can still
   * print the results so far. A second signal ends the process as usual.
   *
   * @param workers the maximum number of runs in progress at a time
   * @param runSeed runs one seed, on a worker thread
   * @param onResult receives each result on the calling thread, as soon as the run has finished
   * @throws InterruptedException without waiting for the runs that are in progress
   */
  static void run(
      SeedRange seeds,
      int workers,
      LongFunction<Run> runSeed,
      BooleanSupplier shouldStop,
      Consumer<Run> onResult)
      throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(workers, Workers::newDaemonThread);
    InterruptOnSignal signals = new InterruptOnSignal(Thread.currentThread());
    try {
      signals.install();
      CompletionService<Run> results = new ExecutorCompletionService<>(threads);
      long started = 0;
      int running = 0;
      while (true) {
        while (started < seeds.count()
            && running < workers
            && (started == 0 || !shouldStop.getAsBoolean())) {
          long seed = seeds.get(started++);
          // The future is read later, through results.take().
          var unused = results.submit(() -> runSeed.apply(seed));
          running++;
        }
        if (running == 0) {
          return;
        }
        onResult.accept(results.take().get());
        running--;
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e.getCause());
    } finally {
      signals.uninstall();
      threads.shutdownNow();
    }
  }

  /** Creates a daemon thread, so that an abandoned run cannot keep the process alive. */
  private static Thread newDaemonThread(Runnable task) {
    Thread thread = new Thread(task, "simulation");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Turns the first SIGINT or SIGTERM into an interrupt of one thread. It has no effect if the JVM
   * leaves signals to the operating system, as it does with {@code -Xrs}.
   */
  private static final class InterruptOnSignal {
    private final Thread thread;
    private final Map<String, Object> previousHandlers = new HashMap<>();

    InterruptOnSignal(Thread thread) {
      this.thread = thread;
    }

    void install() {
      for (String signal : List.of("INT", "TERM")) {
        previousHandlers.put(signal, Signals.register(signal, this::onSignal));
      }
    }

    void uninstall() {
      previousHandlers.forEach(Signals::unregister);
    }

    private void onSignal() {
      uninstall();
      thread.interrupt();
    }
  }
}

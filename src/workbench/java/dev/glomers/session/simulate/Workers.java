package dev.glomers.session.simulate;

import dev.glomers.simulation.Run;
import dev.glomers.simulation.limits.MemoryEstimate;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.sweep.SeedRange;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jline.utils.Signals;

/** Runs seeds in parallel: one on each core, or fewer if the heap cannot hold that many runs. */
final class Workers {
  /** The least heap for one run. It covers the test sizes that {@code --swarm} draws. */
  private static final double MIN_BYTES_PER_RUN = 100e6;

  /** In a nearly full heap, parallel runs would spend their time on garbage collection. */
  private static final double USABLE_SHARE_OF_HEAP = 0.5;

  private Workers() {}

  /** Returns how many runs of this size the JVM should execute at the same time. */
  static int count(MemoryEstimate memory) {
    Runtime runtime = Runtime.getRuntime();
    return count(memory.bytes(), runtime.availableProcessors(), runtime.maxMemory());
  }

  static int count(double bytesPerRun, int cores, long heapBytes) {
    double runsThatFit =
        USABLE_SHARE_OF_HEAP * heapBytes / Math.max(MIN_BYTES_PER_RUN, bytesPerRun);
    return (int) Math.max(1, Math.min(cores, runsThatFit));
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
    ExecutorService threads =
        Executors.newFixedThreadPool(workers, task -> Tasks.newDaemon("simulation", task));
    InterruptOnSignal signals = new InterruptOnSignal();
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
        onResult.accept(Tasks.await(results.take()));
        running--;
      }
    } catch (IOException e) {
      throw new IllegalStateException(e); // runSeed declares no checked exception.
    } finally {
      signals.uninstall();
      threads.shutdownNow();
    }
  }

  /**
   * Turns the first SIGINT or SIGTERM into an interrupt of the thread that created this object. It
   * has no effect if the JVM leaves signals to the operating system, as it does with {@code -Xrs}.
   */
  private static final class InterruptOnSignal {
    private final Thread thread = Thread.currentThread();
    private final Map<String, Object> previousHandlers = new HashMap<>();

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

package dev.glomers.cli.sweep;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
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
public final class Workers {
  // A generous estimate of the heap that one run needs, from the measurements in sweeps.md.
  // BASE_BYTES also covers the sizes that --swarm draws.
  private static final long BASE_BYTES = 64 << 20;
  private static final long BYTES_PER_NODE = 1 << 20;
  private static final long BYTES_PER_CLIENT = 512 << 10;
  private static final long BYTES_PER_OPERATION = 4 << 10;

  private Workers() {}

  /** Returns how many runs of the test this JVM should execute at the same time. */
  public static int count(OfficialTest test) {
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
   * Runs seeds, at least one, until there are no more or {@code over} is true. The first SIGINT or
   * SIGTERM interrupts this thread, so that the results so far are still printed; a second signal
   * ends the process as usual.
   *
   * @param workers the maximum number of runs in progress at a time
   * @param done gets each run on this thread, as soon as it has ended
   * @throws InterruptedException at once, even if runs are under way
   */
  public static void run(
      Seeds seeds, int workers, LongFunction<Run> test, BooleanSupplier over, Consumer<Run> done)
      throws InterruptedException {
    Thread waiting = Thread.currentThread();
    Map<String, Object> handlers = new HashMap<>();
    Runnable restore = () -> handlers.forEach(Signals::unregister);
    Runnable interrupt =
        () -> {
          restore.run();
          waiting.interrupt();
        };
    ExecutorService threads = Executors.newFixedThreadPool(workers, Workers::thread);
    try {
      // Has no effect if the JVM leaves signals to the system, as with -Xrs
      List.of("INT", "TERM").forEach(name -> handlers.put(name, Signals.register(name, interrupt)));
      CompletionService<Run> runs = new ExecutorCompletionService<>(threads);
      long begun = 0;
      for (long ended = 0; ; ended++) {
        while (begun < seeds.count()
            && begun - ended < workers
            && (begun == 0 || !over.getAsBoolean())) {
          long seed = seeds.get(begun++);
          runs.submit(() -> test.apply(seed));
        }
        if (ended == begun) {
          return;
        }
        done.accept(runs.take().get());
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e.getCause());
    } finally {
      restore.run();
      threads.shutdownNow();
    }
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "simulation");
    // Interrupted runs end with the command
    thread.setDaemon(true);
    return thread;
  }
}

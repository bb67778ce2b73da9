package dev.glomers.session.nodes;

import dev.glomers.guest.process.StderrFilter;
import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Finds out whether the clusters of a program disturb each other, as they do if its nodes use a
 * fixed file, port or lock. Such a program may be correct, because Maelstrom runs a single cluster.
 *
 * <p>A rare bug also tends to vanish when its test is repeated alone, so one repetition proves
 * nothing. Instead, half of six small clusters must fail side by side, three of their failures must
 * vanish alone, and all of that must happen twice. A bug whose frequency does not depend on the
 * load does so with a chance of at most 1 %. It must then still pass all tests, one at a time.
 *
 * @param test the test whose workload the small clusters run
 */
public record Interference(NodesUnderTest.Real nodes, OfficialTest test) {
  private static final int ROUNDS = 2;
  private static final int CLUSTERS = 6;
  private static final int MIN_FAILURES = 3;
  private static final int RATE = 100;
  private static final Duration RECOVERY = Duration.ofSeconds(1);

  /** Clusters start one after another, because a node's start often empties its file. */
  private static final int STARTUP_MILLIS_PER_SEED = 100;

  /** Runs the experiment, which ends within a few seconds unless the clusters do interfere. */
  public boolean exists() throws IOException {
    try {
      for (int round = 0; round < ROUNDS; round++) {
        List<Run> failures = findFailuresSideBySide();
        for (int i = 0; i < MIN_FAILURES; i++) {
          if (failures.size() < MIN_FAILURES || recursAlone(failures.get(i))) {
            return false;
          }
        }
      }
      return true;
    } catch (UserError noVerdict) {
      Tasks.throwIfCanceled();
      return false;
    }
  }

  /** Returns whether a small cluster that runs alone has every kind of failure of a run. */
  public boolean recursAlone(Run failure) throws IOException {
    return kindsOf(run(failure.seed())).containsAll(kindsOf(failure));
  }

  /** A {@code TestPool} would let a cluster end before the slow nodes of the next have started. */
  private List<Run> findFailuresSideBySide() throws IOException {
    ExecutorService threads = Executors.newFixedThreadPool(CLUSTERS);
    try {
      List<Future<Run>> runs =
          IntStream.rangeClosed(1, CLUSTERS)
              .mapToObj(seed -> threads.submit(() -> run(seed)))
              .toList();
      List<Run> failures = new ArrayList<>();
      for (Future<Run> run : runs) {
        failures.add(Tasks.await(run));
      }
      // Our own load can make any nodes late, and must not pass for interference.
      failures.removeIf(run -> kindsOf(run).isEmpty() || BusyMachine.couldCause(run));
      return failures;
    } finally {
      Tasks.stopAndAwait(threads);
    }
  }

  private Run run(long seed) throws IOException {
    OfficialTest.Builder small = test.but().nodeCount(Math.min(test.nodeCount(), 2)).timeLimit(1);
    // Every workload accepts two clients for each node.
    small.concurrency("2n").rate(RATE).latency(0).nemesis(List.of());
    small.with(TestOption.STARTUP, STARTUP_MILLIS_PER_SEED * Math.floorMod(seed - 1, CLUSTERS));
    return nodes
        .runner(
            simulation -> simulation.recovering(RECOVERY).limitingFinalOperations(RECOVERY),
            StderrFilter.NONE)
        .run(small.build(), seed, Trace.NONE);
  }

  private static List<String> kindsOf(Run run) {
    return run.without(Anomaly::isWeakness).anomalies().stream().map(Anomaly::kind).toList();
  }
}

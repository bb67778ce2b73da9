package dev.glomers.simulation.search;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.world.CannotSimulateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reduces a failing run to a smaller one that fails in the same way.
 *
 * <p>The shrinker reruns the seed with a shorter time limit, with fewer nodes, faults, operations
 * and clients, and with simpler latencies. It keeps each change after which the run still shows the
 * same bug, and stops when no change succeeds. A run shows the same bug if its gravest anomaly is
 * of the original kind, and all kinds of facts that explained the original still hold. Faults and
 * operations are removed by delta debugging.
 *
 * @see <a href="https://doi.org/10.1109/32.988498">Zeller and Hildebrandt, Simplifying and
 *     Isolating Failure-Inducing Input (2002), figure 3</a>
 */
public final class Shrinker {
  /**
   * The number of messages that a candidate may have beyond twice those of the smallest failure.
   */
  private static final int MESSAGE_ALLOWANCE = 1000;

  private final Simulation simulation;
  private final long seed;

  private final BooleanSupplier shouldContinue;
  private final Explanation original;
  private Failure smallest;

  /**
   * A failing run, together with the test that reproduces it.
   *
   * @param test lists explicitly the faults and operations that took place in the run
   * @param anomaly the run's gravest anomaly
   * @param explanation the explanation of the run, without source lines
   */
  public record Failure(OfficialTest test, Run run, Anomaly anomaly, Explanation explanation) {
    static Failure of(OfficialTest test, Run run, Transcript transcript) {
      return new Failure(
          run.plan().orElseThrow().applyTo(test),
          run,
          run.gravestAnomaly(),
          Explainer.explain(run, transcript, Figures.NONE).orElseThrow());
    }
  }

  private Shrinker(
      Simulation simulation, long seed, BooleanSupplier shouldContinue, Failure failure) {
    this.simulation = simulation;
    this.seed = seed;
    this.shouldContinue = shouldContinue;
    original = failure.explanation();
    smallest = failure;
  }

  /**
   * Finds a small run of a seed that shows the same bug as the seed's whole run. Returns empty if
   * the whole run is valid.
   *
   * @param shouldContinue is polled from several threads. Once it returns false, the smallest
   *     failure found so far is the result.
   */
  public static Optional<Failure> shrink(
      Simulation simulation, long seed, BooleanSupplier shouldContinue) {
    Transcript transcript = new Transcript();
    Run run = simulation.run(seed, transcript);
    if (run.valid()) {
      return Optional.empty();
    }
    Failure whole = Failure.of(simulation.test(), run, transcript);
    return Optional.of(new Shrinker(simulation, seed, shouldContinue, whole).shrink());
  }

  private Failure shrink() {
    boolean shrunk = true;
    while (shrunk && shouldContinue.getAsBoolean()) {
      shrunk = reduceTimeLimit();
      shrunk |= reduceNodes();
      shrunk |= removeElements(TestOption.FAULTS);
      shrunk |= removeElements(TestOption.OPERATIONS);
      shrunk |= reduceClients();
      shrunk |= simplifyLatency();
    }
    return smallest;
  }

  private boolean reduceTimeLimit() {
    OfficialTest test = smallest.test();
    int limit = test.timeLimit();
    return adoptFirstFailing(
        Stream.of(1, limit / 4, limit / 2, limit * 3 / 4, limit - 1)
            .filter(seconds -> seconds > 0 && seconds < limit)
            .map(seconds -> test.but().timeLimit(seconds).build())
            .toList());
  }

  private boolean reduceNodes() {
    OfficialTest test = smallest.test();
    return reduceCount(test.nodeCount(), count -> test.but().nodeCount(count).build());
  }

  private boolean reduceClients() {
    OfficialTest test = smallest.test();
    return reduceCount(
        test.clients(), count -> test.but().concurrency(String.valueOf(count)).build());
  }

  /** Tries all counts below the current one, and adopts the lowest with which the test fails. */
  private boolean reduceCount(int current, IntFunction<OfficialTest> testWithCount) {
    return adoptFirstFailing(IntStream.range(1, current).mapToObj(testWithCount).toList());
  }

  /** Tries the test without any latency, and then with a constant latency. */
  private boolean simplifyLatency() {
    OfficialTest test = smallest.test();
    return adoptFirstFailing(
        Stream.of(
                test.but().latency(0).latencyDist("constant").build(),
                test.but().latencyDist("constant").build())
            .filter(candidate -> !candidate.equals(test))
            .toList());
  }

  /**
   * Removes as many elements as possible from the test's list of faults or operations, and returns
   * whether it removed any. The list is split into chunks, and the test is tried without each chunk
   * in turn. If no chunk can be removed, the chunks are halved, down to single elements.
   */
  private <T> boolean removeElements(TestOption<List<T>> option) {
    boolean removedAny = false;
    int chunkCount = 1;
    while (shouldContinue.getAsBoolean() && !smallest.test().get(option).isEmpty()) {
      int size = smallest.test().get(option).size();
      // An empty chunk would make a candidate equal to the current test.
      chunkCount = Math.min(chunkCount, size);
      if (adoptFirstFailing(testsWithoutOneChunk(option, chunkCount))) {
        removedAny = true;
        chunkCount = Math.max(2, chunkCount - 1);
      } else if (chunkCount == size) {
        break;
      } else {
        chunkCount *= 2;
      }
    }
    return removedAny;
  }

  private <T> List<OfficialTest> testsWithoutOneChunk(TestOption<List<T>> option, int chunkCount) {
    OfficialTest test = smallest.test();
    List<T> elements = test.get(option);
    List<OfficialTest> candidates = new ArrayList<>();
    for (int chunk = 0; chunk < chunkCount; chunk++) {
      int from = elements.size() * chunk / chunkCount;
      int to = elements.size() * (chunk + 1) / chunkCount;
      List<T> remaining = new ArrayList<>(elements);
      remaining.subList(from, to).clear();
      candidates.add(test.but().with(option, remaining).build());
    }
    return candidates;
  }

  /**
   * Runs the candidates in parallel, and makes the first in the list that still fails the smallest
   * known failure. Returns whether there was such a candidate.
   */
  private boolean adoptFirstFailing(List<OfficialTest> candidates) {
    Optional<Failure> smaller =
        candidates.parallelStream()
            .filter(unused -> shouldContinue.getAsBoolean())
            .flatMap(candidate -> reproduce(candidate).stream())
            .findFirst();
    smaller.ifPresent(failure -> smallest = failure);
    return smaller.isPresent();
  }

  /**
   * Returns a trace that ends a candidate's run without a verdict once it has far more messages
   * than the smallest failure. Without latency, a loop of retries would never reach the time limit.
   */
  private Trace messageLimit() {
    long maxPacketId = 2 * smallest.run().messages() + MESSAGE_ALLOWANCE;
    return new Trace() {
      @Override
      public void delivered(long timeNanos, Packet packet) {
        if (packet.id() > maxPacketId) {
          throw new CannotSimulateException("the run is larger than the run that it should shrink");
        }
      }
    };
  }

  /** Runs a candidate test, and returns its failure if it shows the original bug. */
  private Optional<Failure> reproduce(OfficialTest candidate) {
    try {
      Transcript transcript = new Transcript();
      Run run = simulation.testing(candidate).run(seed, Trace.all(transcript, messageLimit()));
      if (run.valid() || !run.gravestAnomaly().kind().equals(original.headline().kind())) {
        return Optional.empty();
      }
      return Optional.of(Failure.of(candidate, run, transcript))
          .filter(failure -> failure.explanation().keepsFactsOf(original));
    } catch (IllegalArgumentException | CannotSimulateException e) {
      // The workload rejects the candidate's settings, such as its number of clients, or the
      // candidate's run has no verdict.
      return Optional.empty();
    }
  }
}

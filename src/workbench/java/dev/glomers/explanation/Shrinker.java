package dev.glomers.explanation;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.history.History;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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
 * <p>The last few operations cost the most runs to remove, and matter least to the reader. The
 * shrinker therefore also stops once much work has brought no real gain. It counts work in
 * simulated messages, and not in seconds, so that it finds the same run on every machine.
 *
 * @see <a href="https://doi.org/10.1109/32.988498">Zeller and Hildebrandt, Simplifying and
 *     Isolating Failure-Inducing Input (2002), figure 3</a>
 */
public final class Shrinker {
  /**
   * The number of messages that a candidate may have beyond twice those of the smallest failure.
   */
  private static final int MESSAGE_ALLOWANCE = 1000;

  /** Starting a node takes about as long as delivering this number of messages. */
  private static final int WORK_PER_NODE = 50;

  /** A run is a real gain if it needs at most this share of the work of the previous gain's run. */
  private static final double GAIN = 0.75;

  /** After this much work without a real gain, the smallest failure is worth showing. */
  private static final long WORK_BEFORE_PREVIEW = 1_200;

  /** After this much work without a real gain, the search ends. */
  private static final long MAX_WORK_WITHOUT_GAIN = 200_000;

  private final Simulation simulation;
  private final long seed;
  private final BooleanSupplier shouldContinue;
  private final Consumer<Failure> preview;
  private final Explanation original;
  private Failure smallest;
  private long workOfLastGain;
  private long workWithoutGain;
  private boolean hasPreviewed;

  /** The run of a candidate test: the work that it took, and its failure if it shows the bug. */
  private record Attempt(long work, Optional<Failure> failure) {}

  /**
   * A failing run, together with the test that reproduces it.
   *
   * @param test lists explicitly the faults and operations that took place in the run
   * @param anomaly the run's gravest anomaly
   * @param explanation the explanation of the run, without source lines
   */
  public record Failure(OfficialTest test, Run run, Anomaly anomaly, Explanation explanation) {
    /** Describes an invalid run that has kept its history. */
    public static Failure of(OfficialTest test, Run run, Transcript transcript) {
      return new Failure(
          run.plan().orElseThrow().applyTo(test),
          run,
          run.gravestAnomaly(),
          Explainer.explain(run, transcript, Figures.NONE).orElseThrow());
    }
  }

  private Shrinker(
      Simulation simulation,
      BooleanSupplier shouldContinue,
      Consumer<Failure> preview,
      Failure failure) {
    this.simulation = simulation;
    this.shouldContinue = shouldContinue;
    this.preview = preview;
    seed = failure.run().seed();
    original = failure.explanation();
    smallest = failure;
    workOfLastGain = workOf(failure.test(), failure.run().messages());
  }

  /**
   * Finds a small run of a seed that has the same kind of anomaly as the seed's whole run. Returns
   * empty if the whole run does not fail in that way.
   *
   * @param kind the kind of the whole run's gravest anomaly
   * @param shouldContinue is polled between runs. Once it returns false, the smallest failure found
   *     so far is the result.
   * @param preview receives the smallest failure so far, once, when the quick gains are over. A
   *     search that ends before then has no preview.
   */
  public static Optional<Failure> shrink(
      Simulation simulation,
      long seed,
      String kind,
      BooleanSupplier shouldContinue,
      Consumer<Failure> preview) {
    if (kind.equals(CommonAnomalies.REJECTED.name())) {
      return Optional.empty(); // Maelstrom rejects a short enough run of any node.
    }
    return findFailingPrefix(simulation, seed, kind, shouldContinue)
        .map(failure -> new Shrinker(simulation, shouldContinue, preview, failure).shrink());
  }

  /** Shrinks a known failure, and stops where {@link #shrink} would offer its preview. */
  public static Failure shrinkBriefly(
      Simulation simulation, Failure failure, BooleanSupplier shouldContinue) {
    AtomicBoolean isOver = new AtomicBoolean();
    BooleanSupplier isBrief = () -> !isOver.get() && shouldContinue.getAsBoolean();
    return new Shrinker(simulation, isBrief, preview -> isOver.set(true), failure).shrink();
  }

  /** Most bugs show early, so the whole run is repeated only if its beginning passes. */
  private static Optional<Failure> findFailingPrefix(
      Simulation simulation, long seed, String kind, BooleanSupplier shouldContinue) {
    OfficialTest whole = simulation.test();
    for (int seconds = 1; seconds < whole.timeLimit() / 2; seconds *= 4) {
      if (shouldContinue.getAsBoolean()) {
        OfficialTest prefix = whole.but().timeLimit(seconds).build();
        Optional<Failure> failure = attempt(simulation, prefix, seed, kind, Trace.NONE).failure();
        if (failure.isPresent()) {
          return failure;
        }
      }
    }
    return attempt(simulation, whole, seed, kind, Trace.NONE).failure();
  }

  private Failure shrink() {
    boolean shrunk = true;
    while (shrunk && mayContinue()) {
      shrunk = focusOnOperationsOfAnomaly();
      shrunk |= reduceTimeLimit();
      shrunk |= reduceNodes();
      shrunk |= removeElements(TestOption.FAULTS);
      shrunk |= removeElements(TestOption.OPERATIONS);
      shrunk |= reduceClients();
      shrunk |= simplifyLatency();
    }
    return smallest;
  }

  private boolean mayContinue() {
    return workWithoutGain < MAX_WORK_WITHOUT_GAIN && shouldContinue.getAsBoolean();
  }

  /**
   * Tries only the operations that prove the anomaly, which often cause it too, and then all
   * operations up to the last of those.
   */
  private boolean focusOnOperationsOfAnomaly() {
    Plan plan = smallest.run().plan().orElseThrow();
    NavigableSet<Integer> involved = new TreeSet<>(operationsInAnomaly(smallest.run()));
    return !involved.isEmpty()
        && adoptFirstFailing(
            Stream.of(involved, plan.operations().headSet(involved.last(), /* inclusive= */ true))
                .distinct()
                .filter(operations -> operations.size() < plan.operations().size())
                .map(operations -> new Plan(plan.faults(), operations).applyTo(smallest.test()))
                .toList());
  }

  /** Returns the numbers, as the plan counts them, of the operations that prove a run's anomaly. */
  public static List<Integer> operationsInAnomaly(Run run) {
    History history = run.history().orElseThrow();
    // A history begins with the planned operations in the plan's order, so the indices correspond.
    List<Integer> numbers = List.copyOf(run.plan().orElseThrow().operations());
    return run.gravestAnomaly().evidence().operations().stream()
        .filter(operation -> !operation.isFinal())
        .map(operation -> history.operations().indexOf(operation))
        .filter(index -> index >= 0 && index < numbers.size())
        .map(numbers::get)
        .toList();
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
    while (mayContinue() && !smallest.test().get(option).isEmpty()) {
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
   * Makes the first candidate that still fails the smallest known failure, and returns whether
   * there was such a candidate. Candidates may run in parallel, but the attempts count in the order
   * of the list, so the number of cores does not change the result.
   */
  private boolean adoptFirstFailing(List<OfficialTest> candidates) {
    // Each parallel run of a module starts an engine, which takes longer than a short search.
    int batchSize = !hasPreviewed ? 1 : Runtime.getRuntime().availableProcessors();
    for (int from = 0; from < candidates.size() && mayContinue(); from += batchSize) {
      List<OfficialTest> batch =
          candidates.subList(from, Math.min(candidates.size(), from + batchSize));
      for (Attempt attempt : batch.parallelStream().map(this::reproduce).toList()) {
        if (mayContinue() && record(attempt)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Adopts an attempt's failure and counts its work. Returns whether the attempt has failed. */
  private boolean record(Attempt attempt) {
    attempt.failure().ifPresent(failure -> smallest = failure);
    if (attempt.failure().isPresent() && attempt.work() <= GAIN * workOfLastGain) {
      workOfLastGain = attempt.work();
      workWithoutGain = 0;
    } else {
      workWithoutGain += attempt.work();
    }
    // Showing a failure repeats its run, so a large failure deserves more attempts first.
    long patience = Math.max(WORK_BEFORE_PREVIEW, workOfLastGain / 2);
    if (workWithoutGain >= patience && !hasPreviewed) {
      hasPreviewed = true;
      preview.accept(smallest);
    }
    return attempt.failure().isPresent();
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

  /** Runs a candidate test, which counts as a failure only if it shows the original bug. */
  private Attempt reproduce(OfficialTest candidate) {
    Attempt attempt =
        attempt(simulation, candidate, seed, original.headline().kind(), messageLimit());
    return new Attempt(
        attempt.work(),
        attempt.failure().filter(failure -> failure.explanation().keepsFactsOf(original)));
  }

  private static Attempt attempt(
      Simulation simulation, OfficialTest test, long seed, String kind, Trace limit) {
    Transcript transcript = new Transcript();
    try {
      Run run = simulation.testing(test).run(seed, Trace.all(transcript, limit));
      boolean fails = !run.valid() && run.gravestAnomaly().kind().equals(kind);
      return new Attempt(
          workOf(test, run.messages()),
          fails ? Optional.of(Failure.of(test, run, transcript)) : Optional.empty());
    } catch (IllegalArgumentException | CannotSimulateException e) {
      // The workload rejects the test's settings, such as its number of clients, or the run has no
      // verdict.
      return new Attempt(workOf(test, transcript.messages().size()), Optional.empty());
    }
  }

  private static long workOf(OfficialTest test, long messages) {
    return messages + (long) WORK_PER_NODE * test.nodeCount();
  }
}

package dev.glomers.session.process;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Shrinker;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.guest.ProgramNode;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.session.TestPool;
import dev.glomers.session.TestRunner;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Certainty;
import dev.glomers.workload.catalog.AnomalyKinds;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.Workloads;
import dev.glomers.workload.evidence.CommonAnomalies;
import dev.glomers.workload.set.SetChecker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/**
 * Shrinks a failure of real processes, which cannot be replayed deterministically.
 *
 * <p>Each attempt takes seconds of real time, so reducing the failed test step by step would be too
 * slow. The search has three phases instead:
 *
 * <ol>
 *   <li>Run many very small tests concurrently, and take the smallest that reproduces the failure.
 *       A test reproduces the failure if two of three runs have the same kind of anomaly as the
 *       original run, and keep its facts.
 *   <li>Repeatedly remove operations, faults and nodes from that test while it still reproduces the
 *       failure.
 *   <li>Run the result several times with the original recovery time, and report how often it
 *       fails. The first two phases shorten the recovery time, which can make a node that is merely
 *       slow look incorrect.
 * </ol>
 */
final class ProcessShrinker {
  /** How often the smallest test is run at the end, to measure how reliably it fails. */
  static final int CONFIRMATION_RUNS = 5;

  private static final double SHORT_RECOVERY_SECONDS = 1.5;

  /** The most operations that a shrunk test lists one by one; more would bloat its command line. */
  private static final int MAX_LISTED_OPERATIONS = 40;

  /** The largest set of operations or faults whose elements are tried one at a time. */
  private static final int MAX_SIZE_FOR_SINGLE_ELEMENTS = 6;

  private static final int SEEDS_WITHOUT_FAULTS = 2;

  /** A test with faults is tried with more seeds, because a random fault often has no effect. */
  private static final int SEEDS_WITH_FAULTS = 4;

  /** A run of a smaller test that failed in the same way as the original run. */
  record Reproduction(OfficialTest test, Run run, Explanation explanation) {}

  /**
   * The confirmation runs of the smallest test.
   *
   * @param failures the runs that failed; empty if no smaller test reproduced the failure
   * @param runCount how many runs ended in time, at most {@link #CONFIRMATION_RUNS}
   */
  record Confirmation(List<Reproduction> failures, int runCount) {}

  private record Candidate(OfficialTest test, long seed) {}

  private final TestRunner program;
  private final OfficialTest original;
  private final Explanation originalExplanation;
  private final TestPool pool;

  ProcessShrinker(
      TestRunner program, OfficialTest original, Explanation originalExplanation, TestPool pool) {
    this.program = program;
    this.original = original;
    this.originalExplanation = originalExplanation;
    this.pool = pool;
  }

  /** Searches for the smallest test that fails as the original explanation describes. */
  Confirmation search(long seed, Duration budget) throws IOException {
    // The last quarter of the budget is reserved for the confirmation runs.
    long endNanos = System.nanoTime() + budget.toNanos();
    long deadlineNanos = endNanos - budget.toNanos() / 4;
    Optional<Reproduction> smallest = Optional.empty();
    Optional<Reproduction> next = firstReproduction(initialCandidates(seed), deadlineNanos);
    while (next.isPresent()) {
      smallest = next;
      next = firstReproduction(reductionsOf(next.get()), deadlineNanos);
    }
    if (smallest.isEmpty()) {
      return new Confirmation(List.of(), 0);
    }
    OfficialTest test =
        smallest
            .get()
            .test
            .but()
            .with(TestOption.RECOVERY, original.get(TestOption.RECOVERY))
            .build();
    // A small budget must not waste the search, so there is always time for one run.
    long timeoutNanos = Math.max(endNanos - System.nanoTime(), timeForOneRun(test).toNanos());
    return confirm(test, smallest.get().run.seed(), Duration.ofNanos(timeoutNanos));
  }

  private static Duration timeForOneRun(OfficialTest test) {
    return ProgramNode.MAELSTROM_INIT_TIMEOUT
        .plusSeconds(test.timeLimit())
        .plusSeconds((long) Math.ceil(test.get(TestOption.RECOVERY)));
  }

  /** Runs a test several times at once. A run that has not ended by the timeout does not count. */
  Confirmation confirm(OfficialTest test, long seed, Duration timeout) throws IOException {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    Candidate candidate = new Candidate(test, seed);
    List<Future<Optional<Reproduction>>> runs = new ArrayList<>();
    for (int i = 0; i < CONFIRMATION_RUNS; i++) {
      runs.add(pool.submit(test, listener -> runOnce(candidate, listener)));
    }
    List<Reproduction> reproductions = new ArrayList<>();
    int runCount = 0;
    for (Future<Optional<Reproduction>> run : runs) {
      if (Tasks.awaitEnd(run, Duration.ofNanos(deadlineNanos - System.nanoTime()))) {
        runCount++;
        Tasks.await(run).ifPresent(reproductions::add);
      }
    }
    return new Confirmation(reproductions, runCount);
  }

  /** Returns the small tests with which the search begins, roughly from smallest to largest. */
  private Set<Candidate> initialCandidates(long seed) {
    OfficialTest.Builder test = original.but();
    test.with(
        TestOption.RECOVERY, Math.min(SHORT_RECOVERY_SECONDS, original.get(TestOption.RECOVERY)));
    if (!needsRecovery(AnomalyKinds.named(originalExplanation.headline().kind()))) {
      test.with(TestOption.HEAL, "none");
    }
    if (Workloads.of(original).has(Trait.KEY_POOL)) {
      test.keyCount(Math.min(2, original.keyCount()));
    }
    int halfTimeLimit = half(original.timeLimit());
    Set<Candidate> candidates = new LinkedHashSet<>();

    test.timeLimit(1).rate(Math.min(10, original.rate()));
    candidates.addAll(variants(test, List.of(1, 2, 3), seed));

    test.timeLimit(Math.min(2, halfTimeLimit)).rate(original.rate());
    candidates.addAll(variants(test, List.of(1, 2, 5), seed + SEEDS_WITH_FAULTS));

    test.timeLimit(halfTimeLimit);
    candidates.addAll(variants(test, List.of(2, original.nodeCount()), seed));
    return candidates;
  }

  /**
   * Returns variants of a test for each cluster size: without faults, with each of the original
   * faults alone, and with all of them.
   */
  private List<Candidate> variants(
      OfficialTest.Builder base, List<Integer> nodeCounts, long firstSeed) {
    Set<List<String>> faultSets = new LinkedHashSet<>();
    faultSets.add(List.of());
    original.nemesis().forEach(fault -> faultSets.add(List.of(fault)));
    faultSets.add(original.nemesis());

    List<Candidate> variants = new ArrayList<>();
    for (int nodeCount : nodeCounts) {
      OfficialTest.Builder test =
          base.build().but().nodeCount(Math.min(nodeCount, original.nodeCount()));
      for (List<String> faults : faultSets) {
        // The first fault starts immediately, but a kill can lose data only after a write. Kills
        // therefore have to repeat several times within the short test.
        double intervalSeconds =
            faults.contains(Fault.KILL.id())
                ? test.build().timeLimit() / 5.0
                : original.nemesisInterval();
        test.nemesis(faults).nemesisInterval(intervalSeconds);
        LongStream.range(firstSeed, firstSeed + seedCount(nodeCount, faults))
            .forEach(seed -> variants.add(new Candidate(test.build(), seed)));
      }
    }
    return variants;
  }

  private static int seedCount(int nodeCount, List<String> faults) {
    if (nodeCount == 1 && faults.contains(Fault.PARTITION.id())) {
      return 0; // A single node cannot be partitioned.
    }
    return faults.isEmpty() ? SEEDS_WITHOUT_FAULTS : SEEDS_WITH_FAULTS;
  }

  /** Returns tests that are one step smaller than a failing test, the most promising first. */
  private static List<Candidate> reductionsOf(Reproduction failure) {
    OfficialTest test = failure.test;
    Plan plan = failure.run.plan().orElseThrow();
    List<OfficialTest> reductions = new ArrayList<>();
    List<Integer> involved = Shrinker.operationsInAnomaly(failure.run);
    if (!involved.isEmpty()) {
      reductions.add(new Plan(plan.faults(), involved).applyTo(test));
    }
    reductions.add(test.but().nemesis(List.of()).build());
    if (plan.operations().size() > MAX_LISTED_OPERATIONS) {
      for (int divisor : List.of(64, 16, 4, 2)) {
        reductions.add(test.but().rate(Math.ceil(test.rate() / divisor)).build());
      }
      reductions.add(test.but().timeLimit(half(test.timeLimit())).build());
    } else {
      for (List<Integer> operations : subsets(plan.operations())) {
        reductions.add(new Plan(plan.faults(), operations).applyTo(test));
      }
      for (List<String> faults : subsets(plan.faults())) {
        reductions.add(new Plan(faults, plan.operations()).applyTo(test));
      }
    }
    reductions.add(test.but().nodeCount(Math.max(1, test.nodeCount() - 1)).build());
    reductions.add(test.but().latency(0).build());
    return reductions.stream()
        .distinct()
        .filter(reduction -> !reduction.equals(test))
        .map(reduction -> new Candidate(reduction, failure.run.seed()))
        .toList();
  }

  private static int half(int seconds) {
    return (seconds + 1) / 2;
  }

  /**
   * Splits a set into chunks, as delta debugging does, and returns each chunk and each chunk's
   * complement, sorted by size. The empty set and the whole set are omitted.
   */
  private static <T> List<List<T>> subsets(Set<T> set) {
    List<T> elements = List.copyOf(set);
    int size = elements.size();
    int finestChunkCount = size <= MAX_SIZE_FOR_SINGLE_ELEMENTS ? size : 4;
    List<List<T>> subsets = new ArrayList<>();
    for (int chunkCount : List.of(finestChunkCount, 2)) {
      for (int i = 0; i < chunkCount; i++) {
        List<T> chunk = elements.subList(size * i / chunkCount, size * (i + 1) / chunkCount);
        subsets.add(chunk);
        subsets.add(elements.stream().filter(element -> !chunk.contains(element)).toList());
      }
    }
    subsets.removeIf(subset -> subset.isEmpty() || subset.size() == size);
    subsets.sort(Comparator.comparingInt(List::size));
    return subsets;
  }

  /**
   * Runs the candidates concurrently, and returns the first one in their order that reproduces the
   * failure. Candidates that are still running at the deadline are skipped.
   */
  private Optional<Reproduction> firstReproduction(
      Collection<Candidate> candidates, long deadlineNanos) throws IOException {
    if (System.nanoTime() - deadlineNanos >= 0) {
      return Optional.empty();
    }
    List<Future<Optional<Reproduction>>> attempts =
        candidates.stream()
            .map(
                candidate ->
                    pool.submit(candidate.test, listener -> runBestOfThree(candidate, listener)))
            .toList();
    Optional<Reproduction> found = Optional.empty();
    for (int i = 0; i < attempts.size() && found.isEmpty(); i++) {
      // After the deadline, a later candidate may already have finished.
      if (Tasks.awaitEnd(attempts.get(i), Duration.ofNanos(deadlineNanos - System.nanoTime()))) {
        found = Tasks.await(attempts.get(i));
      }
    }
    // Cancel in reverse order. Otherwise each canceled attempt would let a queued attempt start.
    for (int i = attempts.size() - 1; i >= 0; i--) {
      attempts.get(i).cancel(true);
    }
    return found;
  }

  /**
   * Returns a failed run if the candidate fails in its first run and in one of the next two. The
   * pool limits only the processes of those two, because few candidates need them.
   */
  private Optional<Reproduction> runBestOfThree(Candidate candidate, Trace listener)
      throws IOException {
    Optional<Reproduction> first = runOnce(candidate, listener);
    if (first.isEmpty()) {
      return first;
    }
    boolean failsAgain = runOnce(candidate, listener).isPresent();
    return failsAgain ? first : runOnce(candidate, listener);
  }

  /** Runs the candidate, and returns the run if it shows the same bug as the original. */
  private Optional<Reproduction> runOnce(Candidate candidate, Trace listener) throws IOException {
    Transcript transcript = new Transcript();
    Run run;
    try {
      run = program.run(candidate.test, candidate.seed, Trace.all(transcript, listener));
    } catch (IllegalArgumentException e) {
      // The workload rejects the candidate's options, for example its number of clients.
      return Optional.empty();
    }
    return Explainer.explain(run, transcript, Figures.NONE)
        .filter(found -> normalizedKind(found).equals(normalizedKind(originalExplanation)))
        .filter(found -> found.keepsFactsOf(originalExplanation))
        .map(found -> new Reproduction(candidate.test, run, found));
  }

  /** A late answer needs the recovery too, because it is often sent once a fault has ended. */
  private static boolean needsRecovery(AnomalyKind kind) {
    return kind.certainty() == Certainty.AFTER_RECOVERY || kind.equals(CommonAnomalies.LATE_ANSWER);
  }

  /**
   * Treats the anomaly kinds {@code missing} and {@code lost} as equal. Which of the two a checker
   * reports for a value depends only on which node happens to be read last.
   */
  private static String normalizedKind(Explanation explanation) {
    String kind = explanation.headline().kind();
    return kind.equals(SetChecker.MISSING.name()) ? SetChecker.LOST.name() : kind;
  }
}

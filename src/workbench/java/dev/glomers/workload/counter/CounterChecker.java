package dev.glomers.workload.counter;

import static dev.glomers.workload.Certainty.AFTER_RECOVERY;
import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Gravity.MISSING_DATA;
import static dev.glomers.workload.Gravity.WRONG_DATA;

import dev.glomers.history.Basis;
import dev.glomers.history.Basis.Advice;
import dev.glomers.history.Basis.Requirement;
import dev.glomers.history.Evidence;
import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.history.SkippedCheck;
import dev.glomers.history.Source;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.counter.CounterWorkload.Add;
import dev.glomers.workload.counter.CounterWorkload.Read;
import dev.glomers.workload.counter.CounterWorkload.ReadOk;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the history of a replicated counter. A final read must return the sum of all acknowledged
 * adds and of any subset of the adds with an unknown outcome; see {@link PossibleSums}.
 *
 * <p>An add that a node refused with a definite error must not take effect. Maelstrom treats such
 * an add as an add with an unknown outcome.
 */
public final class CounterChecker implements Checker {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Counters");

  private static final Basis FINAL_READS_ARE_EXACT =
      new Requirement(
          Source.statement("4"),
          "The final read of every node must return the same, exact sum. By Maelstrom's"
              + " protocol.md, an add that got a definite error must not count.");

  private static final AnomalyKind LOST_ADD =
      ANOMALIES
          .kind("lost-add", MISSING_DATA, AFTER_RECOVERY)
          .meaning("A final read returned less than every possible sum.")
          .basis(FINAL_READS_ARE_EXACT)
          .checkedByMaelstrom()
          .declare();

  private static final AnomalyKind WRONG_SUM =
      ANOMALIES
          .kind("wrong-sum", WRONG_DATA, AFTER_RECOVERY)
          .meaning(
              "A final read returned any other impossible sum, for example because an add was"
                  + " applied twice.")
          .basis(FINAL_READS_ARE_EXACT)
          .checkedByMaelstrom()
          .declare();

  private static final AnomalyKind DIVERGED =
      ANOMALIES
          .kind("diverged", MISSING_DATA, AFTER_RECOVERY)
          .meaning("Two final reads returned different values, even if each value is possible.")
          .basis(FINAL_READS_ARE_EXACT)
          .declare();

  private static final AnomalyKind NEVER_ADDED =
      ANOMALIES
          .kind("never-added", WRONG_DATA, AT_ONCE)
          .meaning(
              "A read returned more than the sum of the positive adds sent so far, or less"
                  + " than the sum of the negative adds.")
          .basis(
              new Advice(
                  Source.statement("4"),
                  "Even before the end, count no add twice, and none that was never sent.",
                  "The counter only has to be eventually consistent."))
          .declare();

  private static final AnomalyKind WENT_BACK =
      ANOMALIES
          .kind("went-back", WRONG_DATA, AT_ONCE)
          .meaning("A client read a lower value from a `g-counter` than it had read before.")
          .basis(
              new Advice(
                  Source.statement("4"),
                  "A client's reads of a grow-only counter should never decrease.",
                  "The counter only has to be eventually consistent."))
          .excusedBySeqKv()
          .declare();

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final boolean growOnly;

  CounterChecker(boolean growOnly) {
    this.growOnly = growOnly;
  }

  @Override
  public Findings check(History history, EndState endState) {
    // The probes add after the last read, so no read can reflect them.
    List<Operation> allAdds = history.of(Add.class).filter(Operation::isOfMaelstrom).toList();
    List<Operation> adds = allAdds.stream().filter(add -> !add.isRefused()).toList();
    List<Operation> reads = successfulInCompletionOrder(history.of(Read.class));
    List<Operation> finalReads = reads.stream().filter(Operation::isFinal).toList();
    PossibleSums sums = PossibleSums.of(adds, endState);

    Findings findings = new Findings();
    checkFinalSum(allAdds, finalReads, sums, endState, findings);
    checkAgreement(finalReads, findings);
    checkBounds(adds, reads, findings);
    checkSomeAddHadAnEffect(allAdds, findings);
    if (growOnly) {
      checkMonotonicReads(reads, findings);
      if (!reads.isEmpty() && !adds.isEmpty()) {
        findings.addFigure("worst-lag-ms", worstLagNanos(adds, reads) / NANOS_PER_MILLI);
      }
    }
    findings.addFigure("sum", sums.certainSum());
    findings.addFigure("adds", adds.size());
    findings.addFigure("uncertain-adds", sums.uncertainAddCount());
    findings.addFigure("final-reads", finalReads.size());
    return findings;
  }

  /** Reports each final read whose value is not one of the possible sums of the adds. */
  private static void checkFinalSum(
      List<Operation> allAdds,
      List<Operation> finalReads,
      PossibleSums sums,
      EndState endState,
      Findings findings) {
    List<Operation> wrongReads =
        finalReads.stream().filter(read -> !sums.contains(value(read))).toList();
    if (wrongReads.isEmpty()) {
      return;
    }
    // Maelstrom also accepts sums that include refused adds.
    PossibleSums maelstromSums = PossibleSums.of(allAdds, endState);
    for (Operation read : wrongReads) {
      AnomalyKind kind = value(read) < sums.min() ? LOST_ADD : WRONG_SUM;
      boolean missedByMaelstrom = maelstromSums.contains(value(read));
      findings.add(kind, missedByMaelstrom, new WrongFinalSum(read, sums));
    }
  }

  /**
   * Makes the run inconclusive if every add of a value other than zero failed. A counter that stays
   * at zero satisfies all rules then.
   */
  private static void checkSomeAddHadAnEffect(List<Operation> adds, Findings findings) {
    List<Operation> nonzeroAdds = adds.stream().filter(add -> delta(add) != 0).toList();
    if (!nonzeroAdds.isEmpty() && nonzeroAdds.stream().noneMatch(Operation::isOk)) {
      findings.skip(new SkippedCheck.NoSuccess("nonzero add", SkippedCheck.Excuse.SHORT_TEST));
    }
  }

  /** Reports each final read that differs from the first final read. */
  private static void checkAgreement(List<Operation> finalReads, Findings findings) {
    for (Operation read : finalReads) {
      Operation firstRead = finalReads.get(0);
      if (value(read) != value(firstRead)) {
        findings.add(DIVERGED, new FinalReadsDiffer(read, firstRead));
      }
    }
  }

  /**
   * Reports each read whose value is too low or too high for the adds that were invoked before the
   * read completed.
   *
   * @param adds in the order of their invocations
   * @param reads in the order of their completions
   */
  private static void checkBounds(List<Operation> adds, List<Operation> reads, Findings findings) {
    long min = 0;
    long max = 0;
    int nextAdd = 0;
    for (Operation read : reads) {
      while (nextAdd < adds.size() && adds.get(nextAdd).invocation() < read.completion()) {
        long delta = delta(adds.get(nextAdd));
        min += Math.min(0, delta);
        max += Math.max(0, delta);
        nextAdd++;
      }
      if (value(read) < min || value(read) > max) {
        findings.add(NEVER_ADDED, new ReadOutOfBounds(read, min, max));
      }
    }
  }

  /** Reports each read that returned less than the previous read of the same client. */
  private static void checkMonotonicReads(List<Operation> reads, Findings findings) {
    Map<Integer, Operation> lastReadByProcess = new HashMap<>();
    for (Operation read : reads) {
      Operation previousRead = lastReadByProcess.put(read.process(), read);
      if (previousRead != null && value(read) < value(previousRead)) {
        findings.add(WENT_BACK, new ReadDecreased(read, previousRead));
      }
    }
  }

  /**
   * Returns the greatest staleness of any read of a grow-only counter. A read's staleness is the
   * time from the moment when the sum of the acknowledged adds first exceeded the read's value to
   * the invocation of the read. The result is a lower bound, because a read may include adds that
   * were not yet acknowledged.
   */
  private static long worstLagNanos(List<Operation> adds, List<Operation> reads) {
    NavigableMap<Long, Long> reachedAtNanosBySum = new TreeMap<>();
    long sum = 0;
    for (Operation add : successfulInCompletionOrder(adds.stream())) {
      sum += delta(add);
      reachedAtNanosBySum.putIfAbsent(sum, add.completedAtNanos());
    }
    long worstNanos = 0;
    for (Operation read : reads) {
      Map.Entry<Long, Long> firstHigherSum = reachedAtNanosBySum.higherEntry(value(read));
      if (firstHigherSum != null) {
        worstNanos = Math.max(worstNanos, read.invokedAtNanos() - firstHigherSum.getValue());
      }
    }
    return worstNanos;
  }

  private static List<Operation> successfulInCompletionOrder(Stream<Operation> operations) {
    return operations
        .filter(Operation::isOk)
        .sorted(Comparator.comparingInt(Operation::completion))
        .toList();
  }

  private static long delta(Operation add) {
    return add.request(Add.class).delta();
  }

  private static long value(Operation read) {
    return read.result(ReadOk.class).value();
  }

  /** Evidence that a final read returned a value that is not a possible sum of the adds. */
  record WrongFinalSum(Operation read, PossibleSums sums) implements Evidence {
    @Override
    public String summary() {
      String summary =
          "%s's final read returned %d, but the acknowledged adds sum to %d"
              .formatted(read.node(), value(read), sums.certainSum());
      if (sums.uncertainAddCount() == 0) {
        return summary;
      }
      return "%s, and the adds of unknown outcome allow only some sums from %d to %d"
          .formatted(summary, sums.min(), sums.max());
    }

    @Override
    public OptionalLong expectedSum() {
      return OptionalLong.of(sums.certainSum());
    }

    @Override
    public List<Operation> operations() {
      return List.of(read);
    }
  }

  /** Evidence that two final reads returned different values, so the replicas did not converge. */
  record FinalReadsDiffer(Operation read, Operation otherRead) implements Evidence {
    @Override
    public String summary() {
      return "the final reads disagree: %s returned %d, but %s returned %d"
          .formatted(read.node(), value(read), otherRead.node(), value(otherRead));
    }

    @Override
    public OptionalLong expectedSum() {
      return OptionalLong.of(value(otherRead));
    }

    @Override
    public List<Operation> operations() {
      return List.of(read, otherRead);
    }
  }

  /**
   * Evidence that a read returned a value outside the range, from {@code min} to {@code max}, that
   * the adds invoked before its completion can produce.
   */
  record ReadOutOfBounds(Operation read, long min, long max) implements Evidence {
    @Override
    public String summary() {
      return "%s's read returned %d, but the adds sent until then allow only sums from %d to %d"
          .formatted(read.node(), value(read), min, max);
    }

    @Override
    public List<Operation> operations() {
      return List.of(read);
    }
  }

  /** Evidence that a client read a lower value from a grow-only counter than it had read before. */
  record ReadDecreased(Operation read, Operation previousRead) implements Evidence {
    @Override
    public String summary() {
      return "%s's read returned %d, but the same client's previous read had returned %d"
          .formatted(read.node(), value(read), value(previousRead));
    }

    @Override
    public OptionalLong expectedSum() {
      return OptionalLong.of(value(previousRead));
    }

    @Override
    public List<Operation> operations() {
      return List.of(read, previousRead);
    }
  }
}

package dev.glomers.workload.set;

import static dev.glomers.workload.Certainty.AFTER_RECOVERY;
import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Certainty.AT_THE_END;
import static dev.glomers.workload.Gravity.MISSING_DATA;
import static dev.glomers.workload.Gravity.WRONG_DATA;
import static dev.glomers.workload.set.SetHistory.difference;
import static dev.glomers.workload.set.SetHistory.elementsOf;
import static dev.glomers.workload.set.SetHistory.intersection;

import dev.glomers.history.Basis;
import dev.glomers.history.Basis.Advice;
import dev.glomers.history.Basis.Requirement;
import dev.glomers.history.History;
import dev.glomers.history.Latency;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.Operation;
import dev.glomers.history.SkippedCheck;
import dev.glomers.history.Source;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks that the nodes behave like an eventually consistent grow-only set. This is Jepsen's
 * set-full analysis, with some additional checks.
 *
 * <p>An element is <i>known</i> once its add is acknowledged or a read returns it. Of the reads
 * that completed after the add began, consider the read that began last. If that read returned the
 * element, the element is <i>stable</i>. Its latency runs from when it became known to the start of
 * the last read that lacked it.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/checker.clj">Jepsen's
 *     checker</a>
 */
public final class SetChecker implements Checker {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Broadcast and sets");

  private static final Basis VALUES_SPREAD =
      new Requirement(
          Source.statement("3c"), "Every value must reach every node by the end of the test.");

  private static final Basis READS_ARE_EXACT =
      new Requirement(
          Source.statement("3a"),
          "A read must return all values that its node has seen, and no others.");

  public static final AnomalyKind LOST =
      ANOMALIES
          .kind("lost", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "The last read of the run lacks a value that a node had acknowledged or"
                  + " returned.")
          .basis(VALUES_SPREAD)
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind MISSING =
      ANOMALIES
          .kind("missing", MISSING_DATA, AFTER_RECOVERY)
          .meaning("Another final read lacks such a value, so the value did not reach every node.")
          .basis(VALUES_SPREAD)
          .checkedByMaelstrom("as `lost`, but only if that read happens to come last")
          .declare();

  private static final AnomalyKind PHANTOM =
      ANOMALIES
          .kind("phantom", WRONG_DATA, AT_ONCE)
          .meaning("A read returned a value that no client had sent yet.")
          .basis(READS_ARE_EXACT)
          .declare();

  private static final AnomalyKind DUPLICATE =
      ANOMALIES
          .kind("duplicate", WRONG_DATA, AT_ONCE)
          .meaning("A read returned the same value twice.")
          .basis(
              new Advice(
                  Source.statement("3a"),
                  "List each value only once.",
                  "The statement asks for a list of the values, and does not mention"
                      + " repetitions."))
          .declare();

  private static final AnomalyKind REFUSED =
      ANOMALIES
          .kind("refused", WRONG_DATA, AT_ONCE)
          .meaning("A read returned a value that a node had refused.")
          .basis(
              new Requirement(
                  Source.PROTOCOL, "A request that gets a definite error must have no effect."))
          .declare();

  private static final AnomalyKind WENT_BACK =
      ANOMALIES
          .kind("went-back", WRONG_DATA, AT_ONCE)
          .meaning(
              "A read lacks a value that the same client's previous read returned, although"
                  + " the node was not killed in between.")
          .basis(READS_ARE_EXACT)
          .excusedBySeqKv()
          .declare();

  public static final AnomalyKind SLOW_SPREAD =
      ANOMALIES
          .kind("slow-spread", MISSING_DATA, AT_THE_END)
          .meaning(
              "In part 3b, a value took more than 5 s to reach every node. Only `glomers check` reports this kind.")
          .basis(
              new Advice(
                  Source.statement("3b"),
                  "A value should reach every node within 5 s.",
                  "The statement says \"within a few seconds\", and its test sets no limit."))
          .declare();

  public static final AnomalyKind REMOTE_READ =
      ANOMALIES
          .kind("remote-read", MISSING_DATA, AT_THE_END)
          .meaning(
              "The nodes of a broadcast asked a store during every read. Only `glomers check` reports this kind.")
          .basis(
              new Advice(
                  Source.statement("3a"),
                  "Answer a read from the node's own values.",
                  "The statement asks for the values that the node has seen, but does not forbid a store."))
          .possibleOnlyIf(test -> test.workload().equals("broadcast"))
          .declare();

  private final Findings findings = new Findings();

  @Override
  public Findings check(History rawHistory, EndState endState) {
    SetHistory history = new SetHistory(rawHistory);
    // If the faults ended for only some nodes, those nodes need not know what the others know.
    List<ElementHistory> elements =
        history.elementHistories(
            operation -> endState.isAtCoreNode(operation) || !endState.expectsConvergence());
    if (endState.expectsConvergence()) {
      checkConvergence(elements, history.reads().stream().filter(Operation::isFinal).toList());
    }
    BitSet refusedElements = history.refusedElements();
    for (Operation read : history.reads()) {
      checkReturnedValues(read, history, refusedElements);
    }
    checkMonotonicReads(history, endState);
    if (elements.isEmpty() && endState.allNodesRecovered()) {
      findings.skip(new SkippedCheck.NoSuccess("write", SkippedCheck.Excuse.SHORT_TEST));
    }
    addFigures(elements);
    predictMaelstromVerdict(elements, history.reads());
    return findings;
  }

  /** Finds {@code lost} and {@code missing}. */
  private void checkConvergence(List<ElementHistory> elements, List<Operation> finalReads) {
    for (ElementHistory element : elements) {
      if (element.isLost()) {
        reportAbsence(LOST, element, Objects.requireNonNull(element.lastAbsent()));
      } else if (element.knownBy() != null) {
        firstReadWithout(element.element(), finalReads)
            .ifPresent(read -> reportAbsence(MISSING, element, read));
      }
    }
  }

  private static Optional<Operation> firstReadWithout(int element, List<Operation> reads) {
    for (Operation read : reads) {
      if (!elementsOf(read).get(element)) {
        return Optional.of(read);
      }
    }
    return Optional.empty();
  }

  private void reportAbsence(AnomalyKind kind, ElementHistory element, Operation read) {
    Operation knownBy = Objects.requireNonNull(element.knownBy());
    findings.add(kind, new SetEvidence.Absent(element.element(), element.add(), knownBy, read));
  }

  /** Finds {@code phantom}, {@code duplicate} and {@code refused} in one read. */
  private void checkReturnedValues(Operation read, SetHistory history, BitSet refusedElements) {
    ReadResult result = read.result(ReadResult.class);
    BitSet phantoms = difference(result.elements(), history.possibleElements(read));
    if (!phantoms.isEmpty()) {
      int element = phantoms.nextSetBit(0);
      Operation laterAdd = history.addOf(element).orElse(null);
      findings.add(PHANTOM, new SetEvidence.Phantom(element, read, laterAdd));
    }
    if (!result.invalidValues().isEmpty()) {
      findings.add(PHANTOM, new SetEvidence.InvalidValue(result.invalidValues().get(0), read));
    }
    Integer duplicate = result.firstDuplicate();
    if (duplicate != null) {
      Operation add = history.addOf(duplicate).orElse(null);
      findings.add(DUPLICATE, new SetEvidence.Duplicate(duplicate, read, add));
    }
    BitSet refused = intersection(result.elements(), refusedElements);
    if (!refused.isEmpty()) {
      int element = refused.nextSetBit(0);
      Operation add = history.addOf(element).orElseThrow();
      findings.add(REFUSED, new SetEvidence.Refused(element, read, add));
    }
  }

  /** Finds {@code went-back}, at most once for each client process and element. */
  private void checkMonotonicReads(SetHistory history, EndState endState) {
    Map<Integer, Operation> lastReadByProcess = new HashMap<>();
    Map<Integer, BitSet> reportedByProcess = new HashMap<>();
    for (Operation read : history.reads()) {
      Operation previousRead = lastReadByProcess.put(read.process(), read);
      if (previousRead == null
          || endState.killsAtInvocation(previousRead) != endState.killsAtCompletion(read)) {
        continue;
      }
      BitSet reported = reportedByProcess.computeIfAbsent(read.process(), unused -> new BitSet());
      BitSet vanished = difference(elementsOf(previousRead), elementsOf(read));
      vanished.andNot(reported);
      if (!vanished.isEmpty()) {
        reportVanished(vanished.stream().toArray(), previousRead, read, history);
        reported.or(vanished);
      }
    }
  }

  private void reportVanished(
      int[] elements, Operation previousRead, Operation read, SetHistory history) {
    for (int element : elements) {
      Operation add = history.addOf(element).orElse(null);
      findings.add(WENT_BACK, new SetEvidence.WentBack(element, add, previousRead, read));
    }
  }

  private void addFigures(List<ElementHistory> elements) {
    List<ElementHistory> stable = elements.stream().filter(ElementHistory::isStable).toList();
    long stableCount = stable.size();
    long lostCount = elements.stream().filter(ElementHistory::isLost).count();
    findings.addFigure("elements", elements.size());
    findings.addFigure("stable", stableCount);
    findings.addFigure("lost", lostCount);
    findings.addFigure("never-read", elements.size() - stableCount - lostCount);
    findings.setLatency(
        Latency.of(stable.stream().mapToLong(ElementHistory::latencyNanos).toArray()));
    stable.stream()
        .max(Comparator.comparingLong(ElementHistory::latencyNanos))
        .ifPresent(this::noteSlowest);
  }

  /** Records the element that took longest to reach all nodes. */
  private void noteSlowest(ElementHistory slowest) {
    Operation lastAbsent = slowest.lastAbsent();
    if (lastAbsent != null) {
      findings.setSlowestValue(
          new SetEvidence.Slowest(slowest.element(), slowest.add(), lastAbsent));
    }
  }

  private void predictMaelstromVerdict(List<ElementHistory> elements, List<Operation> reads) {
    if (elements.stream().noneMatch(element -> element.isStable() || element.isLost())) {
      // Jepsen's result for such a history is "unknown" too.
      findings.addPrediction(MaelstromVerdict.UNKNOWN);
    }
    if (reads.stream().noneMatch(read -> read.isFinal() && read.isOfMaelstrom())) {
      // Maelstrom does not retry a final read, so it would judge by a read from before the
      // recovery.
      findings.addPrediction(MaelstromVerdict.UNKNOWN);
    }
  }
}

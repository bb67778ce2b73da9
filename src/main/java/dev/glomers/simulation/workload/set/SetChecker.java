package dev.glomers.simulation.workload.set;

import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.Latency;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.set.GrowingSet.Addition;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's set-full analysis, and checks beyond it.
 *
 * <p>An element is <i>known</i> once its add is acknowledged or it is first read. Take the read
 * that began last of those that could have seen it: the element is <i>stable</i> if that read saw
 * it, and <i>lost</i> if that read began after the element was known and did not see it. A stable
 * element's latency runs from when it was known to the begin of the last read that did not see it.
 *
 * <p>The final reads begin in the order of the threads, and Jepsen judges by the last. Here every
 * final read must have each element that was known before or that another final read has: if not,
 * the element is {@code missing}. Maelstrom reports that as {@code lost} whenever the order of its
 * final reads, which is random, puts that read last.
 *
 * <p>No read may have an element that nobody added ({@code phantom}), that a node refused ({@code
 * refused}), or that it has already ({@code duplicate}). Nor may it lack what the same client has
 * read before ({@code went-back}), unless the node was killed since.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/checker.clj">Jepsen's
 *     checker</a>
 */
final class SetChecker implements Checker {
  private final Findings findings = new Findings(Set.of("lost", "missing"));

  @Override
  public Findings check(History history, EndState endState) {
    // The core need not know what only nodes outside it know.
    Predicate<Operation> counts = operation -> endState.atCore(operation) || !endState.converged();
    List<SetElement> elements = new ArrayList<>();
    List<Operation> reads = new ArrayList<>();
    for (Operation operation : history.operations()) {
      if (operation.request() instanceof Addition addition) {
        boolean isKnown = operation.isOk() && counts.test(operation);
        elements.add(new SetElement(addition.element(), operation, isKnown ? operation : null));
      } else if (operation.isOk()) {
        reads.add(operation);
      }
    }
    reads.sort(Comparator.comparingInt(Operation::completion));
    List<SetElement> official =
        elements.stream().filter(element -> element.add.isOfMaelstrom()).toList();
    see(reads.stream().filter(counts).toList(), official);
    if (endState.converged()) {
      checkElements(official, reads.stream().filter(Operation::isFinal).toList());
    }
    checkValues(elements, reads);
    checkOrder(elements, reads, endState);
    measure(official);
    predictMaelstrom(official, reads);
    return findings;
  }

  private void predictMaelstrom(List<SetElement> elements, List<Operation> reads) {
    if (elements.stream().noneMatch(element -> element.isStable() || element.isLost())) {
      // Jepsen's result is "unknown" then.
      findings.predict(MaelstromVerdict.objection("no added value is ever read"));
    }
    if (reads.stream().noneMatch(read -> read.isFinal() && read.isOfMaelstrom())) {
      // Maelstrom repeats no final read, so it judges by a read from before the recovery.
      findings.predict(MaelstromVerdict.UNKNOWN);
    }
  }

  private static BitSet values(Operation read) {
    return read.result(ReadValues.class).values();
  }

  private static BitSet difference(BitSet all, BitSet without) {
    BitSet rest = (BitSet) all.clone();
    rest.andNot(without);
    return rest;
  }

  private static void see(List<Operation> reads, List<SetElement> elements) {
    findFirst(reads, true, elements, SetElement::firstRead);
    List<Operation> backwards = new ArrayList<>(reads);
    backwards.sort((one, other) -> other.invocation() - one.invocation());
    findFirst(backwards, true, elements, (element, read) -> element.lastPresent = read);
    findFirst(backwards, false, elements, (element, read) -> element.lastAbsent = read);
  }

  /** Finds for each element the first of the reads that could have seen it, and did or did not. */
  private static void findFirst(
      List<Operation> reads,
      boolean present,
      List<SetElement> elements,
      BiConsumer<SetElement, Operation> found) {
    Map<Integer, SetElement> left = new HashMap<>();
    elements.forEach(element -> left.put(element.number, element));
    // Those that are left of the elements whose add had begun when the read ended
    BitSet sought = new BitSet();
    int begun = 0;
    for (Operation read : reads) {
      while (begun < elements.size() && elements.get(begun).add.invocation() < read.completion()) {
        int number = elements.get(begun++).number;
        sought.set(number, left.containsKey(number));
      }
      while (begun > 0 && elements.get(begun - 1).add.invocation() > read.completion()) {
        sought.clear(elements.get(--begun).number);
      }
      BitSet absent = difference(sought, values(read));
      BitSet hits = present ? difference(sought, absent) : absent;
      sought.andNot(hits);
      for (int number = hits.nextSetBit(0); number >= 0; number = hits.nextSetBit(number + 1)) {
        found.accept(Objects.requireNonNull(left.remove(number)), read);
      }
    }
  }

  private void checkElements(List<SetElement> elements, List<Operation> finals) {
    BitSet everywhere = new BitSet();
    elements.forEach(element -> everywhere.set(element.number));
    finals.forEach(read -> everywhere.and(values(read)));
    for (SetElement element : elements) {
      if (element.isLost()) {
        findings.add(
            element.clue("lost", element.lastAbsent), () -> element.describe(element.lastAbsent));
      } else if (element.knownBy != null && !everywhere.get(element.number)) {
        finals.stream()
            .filter(read -> !values(read).get(element.number))
            .findFirst()
            .ifPresent(
                read -> findings.add(element.clue("missing", read), () -> element.describe(read)));
      }
    }
  }

  private void checkValues(List<SetElement> elements, List<Operation> reads) {
    BitSet refused = new BitSet();
    elements.forEach(element -> refused.set(element.number, element.add.isRefused()));
    BitSet begun = new BitSet();
    int next = 0;
    for (Operation read : reads) {
      while (next < elements.size() && elements.get(next).add.invocation() < read.completion()) {
        begun.set(elements.get(next++).number);
      }
      ReadValues seen = read.result(ReadValues.class);
      int phantom = difference(seen.values(), begun).nextSetBit(0);
      if (phantom >= 0) {
        findings.add(
            "phantom", () -> add(phantom, elements) + " had not been added before " + read);
      }
      if (!seen.strange().isEmpty()) {
        findings.add("phantom", () -> seen.strange() + " was never added: " + read);
      }
      for (int repeated : seen.repeated()) {
        findings.add("duplicate", () -> repeated + " occurs twice in one read: " + read);
      }
      if (seen.values().intersects(refused)) {
        int first = refused.stream().filter(seen.values()::get).findFirst().orElseThrow();
        findings.add("refused", () -> "%s; refused add: %s".formatted(read, add(first, elements)));
      }
    }
  }

  private static String add(int number, List<SetElement> elements) {
    for (SetElement element : elements) {
      if (element.number == number) {
        return element.add.toString();
      }
    }
    return "number " + number;
  }

  private void checkOrder(List<SetElement> elements, List<Operation> reads, EndState endState) {
    Map<Integer, Operation> last = new HashMap<>();
    Map<Integer, BitSet> told = new HashMap<>();
    for (Operation read : reads) {
      Operation before = last.put(read.process(), read);
      if (before != null && endState.life(before) == endState.life(read)) {
        BitSet known = told.computeIfAbsent(read.process(), process -> new BitSet());
        BitSet gone = difference(difference(values(before), values(read)), known);
        if (gone.isEmpty()) {
          continue;
        }
        if (known.isEmpty()) {
          elements.stream()
              .filter(each -> gone.get(each.number))
              .findFirst()
              .ifPresent(first -> findings.note(first.clue("went-back", read)));
        }
        known.or(gone);
        for (int element : gone.stream().toArray()) {
          findings.add(
              "went-back",
              () -> "%s, but it had read %d before: %s".formatted(read, element, before));
        }
      }
    }
  }

  private void measure(List<SetElement> elements) {
    List<SetElement> seen = elements.stream().filter(SetElement::isStable).toList();
    seen.stream()
        .max(Comparator.comparingLong(SetElement::latencyNanos))
        .filter(slowest -> slowest.lastAbsent != null)
        .ifPresent(slowest -> findings.note(slowest.clue(Clue.SLOWEST, slowest.lastAbsent)));
    long stable = seen.size();
    long lost = elements.stream().filter(SetElement::isLost).count();
    findings.figure("elements", elements.size());
    findings.figure("stable", stable);
    findings.figure("lost", lost);
    findings.figure("never-read", elements.size() - stable - lost);
    findings.latency(Latency.of(seen.stream().mapToLong(SetElement::latencyNanos).toArray()));
  }

  private static final class SetElement {
    private final int number;
    private final Operation add;
    private @Nullable Operation knownBy;
    private @Nullable Operation lastPresent;
    private @Nullable Operation lastAbsent;

    SetElement(int number, Operation add, @Nullable Operation knownBy) {
      this.number = number;
      this.add = add;
      this.knownBy = knownBy;
    }

    /** The first read of an element makes it known, unless its add was acknowledged earlier. */
    void firstRead(Operation read) {
      if (knownBy == null || knownBy.completion() > read.completion()) {
        knownBy = read;
      }
    }

    private static Operation later(@Nullable Operation one, Operation other) {
      return one == null || one.invocation() < other.invocation() ? other : one;
    }

    boolean isStable() {
      return lastPresent != null && later(lastAbsent, lastPresent) == lastPresent;
    }

    boolean isLost() {
      return knownBy != null
          && lastAbsent != null
          && later(lastPresent, lastAbsent) == lastAbsent
          && knownBy.endedBefore(lastAbsent);
    }

    Clue clue(String kind, @Nullable Operation without) {
      return new Clue(kind, add, Objects.requireNonNull(without), number);
    }

    String describe(@Nullable Operation without) {
      String last = lastPresent == null ? "no read ever had it" : "last read by " + lastPresent;
      return "%d was known since %s; but it is not in %s; %s"
          .formatted(number, knownBy, without, last);
    }

    long latencyNanos() {
      if (knownBy == null || lastAbsent == null) {
        return 0;
      }
      long nanos = Math.max(0, lastAbsent.invokedAtNanos() + 1 - knownBy.completedAtNanos());
      // Jepsen counts whole milliseconds.
      return nanos / 1_000_000 * 1_000_000;
    }
  }
}

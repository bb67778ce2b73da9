package dev.glomers.workload.set;

import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.workload.set.GrowOnlySetWorkload.AddRequest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The adds and the successful reads of a run, indexed for {@link SetChecker}. This class relies on
 * the workload adding elements in ascending order.
 */
final class SetHistory {
  /** Every add, whatever its outcome, in the order of invocation. */
  private final Map<Integer, Operation> addByElement = new LinkedHashMap<>();

  /** The element of each add, by the position of the add's invocation in the history. */
  private final NavigableMap<Integer, Integer> elementByInvocation = new TreeMap<>();

  /** The elements that clients tried to add. */
  private final BitSet attemptedElements = new BitSet();

  private final List<Operation> reads = new ArrayList<>();

  SetHistory(History history) {
    for (Operation operation : history.operations()) {
      if (operation.request() instanceof AddRequest add) {
        addByElement.put(add.element(), operation);
        elementByInvocation.put(operation.invocation(), add.element());
        attemptedElements.set(add.element());
      } else if (operation.isOk()) {
        reads.add(operation);
      }
    }
    reads.sort(Comparator.comparingInt(Operation::completion));
  }

  /** Returns the successful reads in the order of completion. */
  List<Operation> reads() {
    return reads;
  }

  /** Returns the operation that tried to add an element, or empty if there is none. */
  Optional<Operation> addOf(int element) {
    return Optional.ofNullable(addByElement.get(element));
  }

  /** Returns the elements whose add failed with a definite error. */
  BitSet refusedElements() {
    BitSet refused = new BitSet();
    addByElement.forEach((element, add) -> refused.set(element, add.isRefused()));
    return refused;
  }

  /** Returns the elements that a read could return: their adds began before the read completed. */
  BitSet possibleElements(Operation read) {
    BitSet possible = new BitSet();
    Map.Entry<Integer, Integer> lastAdd = elementByInvocation.lowerEntry(read.completion());
    if (lastAdd != null) {
      possible.set(0, lastAdd.getValue() + 1);
      possible.and(attemptedElements);
    }
    return possible;
  }

  /**
   * Returns the history of each element, in ascending order of the elements. The adds that only
   * test availability after the final reads are left out.
   *
   * @param isRelevant selects the operations that may establish an element's presence or absence
   */
  List<ElementHistory> elementHistories(Predicate<Operation> isRelevant) {
    List<Operation> byCompletion = reads.stream().filter(isRelevant).toList();
    List<Operation> latestFirst = new ArrayList<>(byCompletion);
    latestFirst.sort(Comparator.comparingInt(Operation::invocation).reversed());
    Map<Integer, Operation> firstPresent = firstReadByElement(byCompletion, this::presentElements);
    Map<Integer, Operation> lastPresent = firstReadByElement(latestFirst, this::presentElements);
    Map<Integer, Operation> lastAbsent = firstReadByElement(latestFirst, this::absentElements);

    List<ElementHistory> histories = new ArrayList<>();
    addByElement.forEach(
        (element, add) -> {
          if (add.isOfMaelstrom()) {
            Operation acknowledgedAdd = add.isOk() && isRelevant.test(add) ? add : null;
            Operation knownBy = firstCompleted(acknowledgedAdd, firstPresent.get(element));
            histories.add(
                new ElementHistory(
                    element, add, knownBy, lastPresent.get(element), lastAbsent.get(element)));
          }
        });
    return histories;
  }

  private BitSet presentElements(Operation read) {
    return intersection(possibleElements(read), elementsOf(read));
  }

  private BitSet absentElements(Operation read) {
    return difference(possibleElements(read), elementsOf(read));
  }

  /** Maps each element to the first read in a list for which {@code selector} selects it. */
  private static Map<Integer, Operation> firstReadByElement(
      List<Operation> reads, Function<Operation, BitSet> selector) {
    Map<Integer, Operation> readByElement = new HashMap<>();
    BitSet mapped = new BitSet();
    for (Operation read : reads) {
      BitSet newElements = difference(selector.apply(read), mapped);
      newElements.stream().forEach(element -> readByElement.put(element, read));
      mapped.or(newElements);
    }
    return readByElement;
  }

  private static @Nullable Operation firstCompleted(
      @Nullable Operation add, @Nullable Operation read) {
    if (add == null || read == null) {
      return add == null ? read : add;
    }
    return add.completion() < read.completion() ? add : read;
  }

  /** Returns the elements that a successful read returned. The caller must not modify them. */
  static BitSet elementsOf(Operation read) {
    return read.result(ReadResult.class).elements();
  }

  static BitSet difference(BitSet left, BitSet right) {
    BitSet result = (BitSet) left.clone();
    result.andNot(right);
    return result;
  }

  static BitSet intersection(BitSet left, BitSet right) {
    BitSet result = (BitSet) left.clone();
    result.and(right);
    return result;
  }
}

package dev.glomers.simulation.workload.linkv;

import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.linkv.LinKvWorkload.KeyRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Asks whether the history of one key would be linearizable if some operations had been different.
 * The diagnosis tests its explanations with this class. A search that gives up counts as "no".
 */
public final class Counterfactual {
  private final List<Operation> operations;

  public Counterfactual(History history, int key) {
    this(
        history.operations().stream()
            .filter(
                operation ->
                    operation.request() instanceof KeyRequest request && request.key() == key)
            .toList());
  }

  private Counterfactual(List<Operation> operations) {
    this.operations = operations;
  }

  /** Returns the history of each key. */
  public static List<Counterfactual> ofEachKey(History history) {
    Map<Integer, List<Operation>> operationsByKey = new TreeMap<>();
    for (Operation operation : history.operations()) {
      if (operation.request() instanceof KeyRequest request) {
        operationsByKey.computeIfAbsent(request.key(), unused -> new ArrayList<>()).add(operation);
      }
    }
    return operationsByKey.values().stream().map(Counterfactual::new).toList();
  }

  /** Returns the history as it was when an operation completed. */
  public Counterfactual until(Operation last) {
    int end = last.completion();
    return new Counterfactual(
        operations.stream()
            .filter(operation -> operation.invocation() < end)
            .map(
                operation ->
                    operation.hasEnded() && operation.completion() > end
                        ? operation.pendingCopy()
                        : operation)
            .toList());
  }

  /** Tests the history without some operations that have changed nothing, such as reads. */
  public boolean isLinearizableWithout(Set<Operation> doubted) {
    return isLinearizable(operations.stream().filter(operation -> !doubted.contains(operation)));
  }

  /**
   * Tests the history in which some operations may take effect once more than their replies say.
   */
  public boolean isLinearizableWithExtraEffects(Set<Operation> suspects) {
    return isLinearizable(
        operations.stream()
            .flatMap(
                operation ->
                    suspects.contains(operation)
                        ? Stream.of(operation, operation.pendingCopy())
                        : Stream.of(operation)));
  }

  /** Tests whether a register with a mistake could have produced the history. */
  public boolean isLinearizableAs(RegisterVariant variant) {
    int firstWrite =
        operations.stream()
            .filter(
                operation ->
                    operation.isOk() && !(operation.request() instanceof LinKvWorkload.Read))
            .mapToInt(Operation::completion)
            .min()
            .orElse(Integer.MAX_VALUE);
    return Linearizer.check(
            toSteps(operations.stream()).stream()
                .flatMap(
                    step ->
                        variant
                            .translate(step, step.operation().invocation() < firstWrite)
                            .stream())
                .toList())
        instanceof Linearizer.Linearizable;
  }

  /** Counts, up to a limit, the results that must be doubted to make the history linearizable. */
  public int countWrongResults(int limit) {
    List<Operation> history = new ArrayList<>(operations);
    int count = 0;
    while (count < limit
        && Linearizer.check(toSteps(history.stream()))
            instanceof Linearizer.NotLinearizable wrong) {
      Operation operation = wrong.operation().operation();
      history.set(history.indexOf(operation), operation.pendingCopy());
      count++;
    }
    return count;
  }

  private static boolean isLinearizable(Stream<Operation> history) {
    return Linearizer.check(toSteps(history)) instanceof Linearizer.Linearizable;
  }

  private static List<RegisterOperation> toSteps(Stream<Operation> history) {
    return history
        .flatMap(operation -> LinKvChecker.toRegisterOperation(operation).stream())
        .toList();
  }
}

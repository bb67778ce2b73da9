package dev.glomers.simulation.workload.linkv;

import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.linkv.LinKvWorkload.KeyRequest;
import java.util.List;
import java.util.Set;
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

  /** Tests the history in which some operations may not have happened, whatever their replies. */
  public boolean isLinearizableWithout(Set<Operation> doubted) {
    return isLinearizable(
        operations.stream()
            .map(operation -> doubted.contains(operation) ? operation.pendingCopy() : operation));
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

  private static boolean isLinearizable(Stream<Operation> history) {
    return Linearizer.check(
            history
                .flatMap(operation -> LinKvChecker.toRegisterOperation(operation).stream())
                .toList())
        instanceof Linearizer.Linearizable;
  }
}

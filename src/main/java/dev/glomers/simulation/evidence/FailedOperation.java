package dev.glomers.simulation.evidence;

import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.Operation;
import java.util.List;

/** Evidence that the nodes were not available: an operation failed although it had to succeed. */
public sealed interface FailedOperation extends Evidence {
  /** Returns the failed operation, or the first example if many failed. */
  Operation operation();

  @Override
  default List<Operation> operations() {
    return List.of(operation());
  }

  /** The share of successful operations is lower than the test requires. */
  record LowAvailability(double share, double requiredShare, Operation operation)
      implements FailedOperation {
    @Override
    public String summary() {
      return "%.4f of the operations succeeded, but %.4f must; the first failure: %s"
          .formatted(share, requiredShare, operation);
    }
  }

  /**
   * An operation failed after all faults had ended and the nodes had been given time to recover.
   */
  record AfterRecovery(Operation operation) implements FailedOperation {
    @Override
    public String summary() {
      return operation + "; but all faults had ended, and the nodes had had time to recover";
    }
  }

  /** Every operation of one type failed in a run without faults. */
  record NeverSucceeded(Operation operation) implements FailedOperation {
    @Override
    public String summary() {
      return "no " + operation.name() + " ever succeeded; for example: " + operation;
    }
  }
}

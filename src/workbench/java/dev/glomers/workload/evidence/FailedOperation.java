package dev.glomers.workload.evidence;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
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
      return "only %s of the operations succeeded, but %s must; for example, %s"
          .formatted(percent(share), percent(requiredShare), operation);
    }

    /** Rounds down to two decimals, so that one failure among many does not read as 100%. */
    private static String percent(double share) {
      // The small addend makes up for the error in a product such as 0.29 * 10000.
      long hundredths = (long) (share * 10_000 + 1e-6);
      return hundredths % 100 == 0 ? hundredths / 100 + "%" : hundredths / 100.0 + "%";
    }
  }

  /**
   * An operation failed after all faults had ended and the nodes had been given time to recover.
   */
  record AfterRecovery(Operation operation) implements FailedOperation {
    @Override
    public String summary() {
      return operation + ", although no fault affected it at that time";
    }
  }

  /**
   * An operation timed out without any fault, and the nodes kept repeating a message long after.
   */
  record InEndlessLoop(Operation operation) implements FailedOperation {
    @Override
    public String summary() {
      return operation + ", and the nodes kept sending messages in a loop";
    }
  }

  /** Some operations timed out, in a test that does not require them all to succeed. */
  record TimedOut(int count, int operationCount, Operation operation) implements FailedOperation {
    @Override
    public String summary() {
      return "%d of %d operations timed out; for example, %s"
          .formatted(count, operationCount, operation);
    }
  }

  /** Every operation of one type failed in a run without faults. */
  record NeverSucceeded(Operation operation) implements FailedOperation {
    @Override
    public String summary() {
      return "no " + operation.name() + " ever succeeded; for example, " + operation;
    }
  }
}

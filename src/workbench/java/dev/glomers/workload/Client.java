package dev.glomers.workload;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client, which turns operations into requests to its node. A client carries out one
 * operation at a time and may keep state between operations. Jepsen calls a client a process.
 */
@FunctionalInterface
public interface Client {
  /**
   * Starts an operation. The returned stage completes with the result to record in the history, or
   * fails with an error that {@link Workload#outcomeOfFailure} classifies.
   */
  CompletionStage<? extends @Nullable Object> invoke(Record operation);
}

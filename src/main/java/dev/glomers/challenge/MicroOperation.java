package dev.glomers.challenge;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import java.util.List;

/**
 * One step of a transaction in Maelstrom's format: {@code ["r", key, value]} is a read, {@code
 * ["w", key, value]} is a write, and {@code ["append", key, value]} appends to a list. The value of
 * a read is null in the request, and holds the result in the reply.
 */
public record MicroOperation(String function, Json key, Json value) implements Tuple {
  public boolean isRead() {
    return function.equals("r");
  }

  /** Returns a copy of this operation with another value, such as the result of a read. */
  public MicroOperation withValue(Json newValue) {
    return new MicroOperation(function, key, newValue);
  }

  /**
   * Checks that every operation of a transaction is either a read or the workload's kind of write.
   *
   * @param writeFunction the name of that kind of write: {@code "w"} or {@code "append"}
   * @throws IllegalArgumentException if the transaction contains any other operation
   */
  public static void requireReadsOr(String writeFunction, List<MicroOperation> transaction) {
    for (MicroOperation operation : transaction) {
      if (!operation.isRead() && !operation.function.equals(writeFunction)) {
        throw new IllegalArgumentException(
            "txn: unknown operation " + operation.function + "; expected r or " + writeFunction);
      }
    }
  }
}

package dev.glomers.workload.transaction;

import dev.glomers.history.Operation;
import dev.glomers.history.OperationText;
import org.jspecify.annotations.Nullable;

/** A completed read of one key, together with the client operation that contained it. */
public record Read(Operation operation, KeyAccess access) {
  public int key() {
    return access.key();
  }

  /** Returns the result as the node sent it: a register's value, a list, or null. */
  public @Nullable Object result() {
    return operation.request(Txn.class).datatype().valueOf(access);
  }

  /** Returns a clause such as {@code n1 returned [3, 4] for key 7}. */
  @Override
  public String toString() {
    return "%s returned %s for key %d"
        .formatted(operation.node(), OperationText.quote(result()), key());
  }
}

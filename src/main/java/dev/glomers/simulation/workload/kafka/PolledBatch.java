package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.kafka.PollReply.Batch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages that one poll returned for one key, together with the poll that returned them.
 *
 * <p>A poll operation consists of two requests: the {@code poll} and a {@code commit_offsets} for
 * the returned messages. If the commit fails, the operation fails, and the history has no record of
 * the messages. The checker judges the reply nevertheless.
 *
 * @param operation the successful poll operation, or null if the commit failed
 */
record PolledBatch(PollReply reply, Batch batch, @Nullable Operation operation) {
  /** Splits a reply into one batch for each key that has messages. */
  static List<PolledBatch> split(PollReply reply, @Nullable Operation operation) {
    List<PolledBatch> polledBatches = new ArrayList<>();
    for (Batch batch : reply.batches()) {
      polledBatches.add(new PolledBatch(reply, batch, operation));
    }
    return polledBatches;
  }

  int key() {
    return batch.key();
  }

  /** Returns whether Maelstrom would record these messages in its history and so check them. */
  boolean isVisibleToMaelstrom() {
    return operation != null && operation.isOfMaelstrom();
  }

  /** Returns a list with the poll operation, or an empty list if the commit failed. */
  List<Operation> operations() {
    return operation == null ? List.of() : List.of(operation);
  }

  @Override
  public String toString() {
    String circumstance =
        operation == null
            ? "by a client whose commit then failed"
            : "at %.3f s".formatted(operation.invokedAtNanos() / 1e9);
    return "%s was polled for key %d from offset %d %s, and returned the [offset, message] pairs %s"
        .formatted(reply.node(), key(), batch.fromOffset(), circumstance, batch.entries());
  }
}

package dev.glomers.workload.kafka;

import dev.glomers.history.Operation;
import dev.glomers.workload.kafka.PollReply.Batch;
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
 * @param operation the poll operation, or null if it was still waiting for its commit when the run
 *     ended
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

  String node() {
    return reply.node();
  }

  /** Returns whether the commit after the poll succeeded, and with it the operation. */
  boolean isCommitted() {
    return operation != null && operation.isOk();
  }

  /** Returns whether Maelstrom would record these messages in its history and so check them. */
  boolean isVisibleToMaelstrom() {
    return operation != null && operation.isOk() && operation.isOfMaelstrom();
  }
}

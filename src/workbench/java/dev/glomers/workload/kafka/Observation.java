package dev.glomers.workload.kafka;

import dev.glomers.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A reply that reveals the offset of a message: a {@code send_ok} or a {@code poll_ok}.
 *
 * @param send the operation that sent the message
 * @param operation the operation that received the reply, if it is {@linkplain PolledBatch known}
 * @param node the node that replied
 */
record Observation(LogEntry entry, Operation send, @Nullable Operation operation, String node) {
  static Observation acknowledged(LogEntry entry, Operation send) {
    return new Observation(entry, send, send, send.node());
  }

  static Observation polled(LogEntry entry, Operation send, PolledBatch poll) {
    return new Observation(entry, send, poll.operation(), poll.node());
  }

  long offset() {
    return entry.offset();
  }

  int message() {
    return entry.message();
  }
}

package dev.glomers.workload.kafka;

import dev.glomers.simulation.workload.Operation;
import org.jspecify.annotations.Nullable;

/** A reply that reveals the offset of a message: a {@code send_ok} or a {@code poll_ok}. */
sealed interface Observation {
  LogEntry entry();

  /** Returns the operation that sent the message. */
  Operation send();

  /** Returns the operation that received the reply, if it is {@linkplain PolledBatch known}. */
  @Nullable Operation operation();

  /** Returns the node that replied. */
  String node();

  default long offset() {
    return entry().offset();
  }

  default int message() {
    return entry().message();
  }

  /** A node acknowledged the send of the entry's message with the entry's offset. */
  record Acknowledged(LogEntry entry, Operation send) implements Observation {
    @Override
    public Operation operation() {
      return send;
    }

    @Override
    public String node() {
      return send.node();
    }
  }

  /** A poll returned the entry. */
  record Polled(LogEntry entry, Operation send, PolledBatch poll) implements Observation {
    @Override
    public @Nullable Operation operation() {
      return poll.operation();
    }

    @Override
    public String node() {
      return poll.node();
    }
  }
}

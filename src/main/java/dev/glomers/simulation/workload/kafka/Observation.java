package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.Operation;
import java.util.List;

/** A reply that reveals the offset of a message: a {@code send_ok} or a {@code poll_ok}. */
sealed interface Observation {
  LogEntry entry();

  /** Returns the client operation that received the reply, unless that operation failed later. */
  List<Operation> operations();

  default long offset() {
    return entry().offset();
  }

  default int message() {
    return entry().message();
  }

  /** A node acknowledged the send of the entry's message with the entry's offset. */
  record Acknowledged(LogEntry entry, Operation send) implements Observation {
    @Override
    public List<Operation> operations() {
      return List.of(send);
    }

    @Override
    public String toString() {
      return send.toString();
    }
  }

  /** A poll returned the entry. */
  record Polled(LogEntry entry, PolledBatch poll) implements Observation {
    @Override
    public List<Operation> operations() {
      return poll.operations();
    }

    @Override
    public String toString() {
      return poll.toString();
    }
  }
}

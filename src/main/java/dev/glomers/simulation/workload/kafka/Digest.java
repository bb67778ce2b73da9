package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.IntMap;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.Outcome;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.ListCommitted;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Send;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.SendOk;
import dev.glomers.simulation.workload.kafka.Log.Place;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the checks need of a history, each list in its order. Operations lie scattered in memory,
 * and most polls show nothing: so they are visited only once.
 */
final class Digest {
  final List<Append> appends = new ArrayList<>();

  /** Successful assignments and polls; of a client's empty polls in a row only the last. */
  final List<Operation> consuming = new ArrayList<>();

  final List<Operation> lists = new ArrayList<>();
  final List<Reach> reaches = new ArrayList<>();

  /** The final operations of Maelstrom's clients. */
  final List<Operation> finals = new ArrayList<>();

  /** By process, where its last one is among the consuming, if that is an empty poll. */
  private final IntMap<Integer> emptyPolls = new IntMap<>();

  /** A send, and the place that it was told; null if it did not succeed. */
  record Append(
      Operation operation,
      int process,
      int invocation,
      Outcome outcome,
      int key,
      int message,
      @Nullable Place told) {}

  /** An operation shows that a key's log reaches an offset. */
  record Reach(
      Operation operation, String node, boolean isFinal, long knownAtNanos, int key, long offset) {}

  Digest(History history) {
    history.operations().forEach(this::add);
  }

  private void add(Operation operation) {
    if (operation.isFinal() && operation.isOfMaelstrom()) {
      finals.add(operation);
    }
    if (operation.request() instanceof Send send) {
      addSend(operation, send);
    } else if (operation.result() instanceof Polled polled) {
      addPoll(operation, polled);
    } else if (operation.isOk() && operation.request() instanceof Assign) {
      emptyPolls.put(operation.process(), null);
      consuming.add(operation);
    } else if (operation.isOk() && operation.request() instanceof ListCommitted) {
      lists.add(operation);
    }
  }

  private void addSend(Operation by, Send send) {
    Place told = by.result() instanceof SendOk ok ? new Place(send.msg(), ok.offset()) : null;
    appends.add(
        new Append(by, by.process(), by.invocation(), by.outcome(), send.key(), send.msg(), told));
    if (told != null) {
      addReach(by, send.key(), told.offset());
    }
  }

  private void addPoll(Operation by, Polled polled) {
    Integer empty = emptyPolls.get(by.process());
    if (!polled.logs().isEmpty()) {
      polled.logs().forEach(log -> addReach(by, log.key(), log.last()));
      emptyPolls.put(by.process(), null);
      consuming.add(by);
    } else if (empty != null) {
      consuming.set(empty, by);
    } else {
      emptyPolls.put(by.process(), consuming.size());
      consuming.add(by);
    }
  }

  private void addReach(Operation by, int key, long offset) {
    reaches.add(new Reach(by, by.node(), by.isFinal(), by.completedAtNanos(), key, offset));
  }
}

package dev.glomers.check.ladder;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Registers on two nodes, which queue their writes, and send one batch ten times a second. */
final class BatchingRegisters implements Challenge {
  record Txn(List<Step> txn) {}

  record TxnOk(List<Step> txn) {}

  record Step(String function, Json key, Json value) implements Tuple {}

  record Write(Json key, Json value, long timestamp) {}

  record Replicate(List<Write> writes) {}

  record ReplicateOk() {}

  private final MessageBus bus;
  private final Scheduler scheduler;
  private final int batchSize;
  private final int queueCapacity;
  private final Map<Json, Write> registers = new HashMap<>();
  private final List<Write> queue = new ArrayList<>();
  private long latestTimestamp;
  private boolean isSending;

  /** Creates a node that never replicates the writes which find its queue full. */
  BatchingRegisters(MessageBus bus, Scheduler scheduler, int batchSize, int queueCapacity) {
    this.bus = bus;
    this.scheduler = scheduler;
    this.batchSize = batchSize;
    this.queueCapacity = queueCapacity;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Txn.class, request -> execute(request, cluster.index()));
    on.request(
        Replicate.class,
        request -> {
          request.writes().forEach(this::apply);
          return new ReplicateOk();
        });
    scheduler.every(Duration.ofMillis(100), () -> cluster.peers().forEach(this::sendBatch));
  }

  private TxnOk execute(Txn request, int nodeIndex) {
    // One node has the even timestamps, and the other node has the odd ones.
    long timestamp = (latestTimestamp / 2 + 1) * 2 + nodeIndex;
    Map<Json, Write> writes = new LinkedHashMap<>();
    List<Step> results = new ArrayList<>();
    for (Step step : request.txn()) {
      if (step.function().equals("w")) {
        writes.put(step.key(), new Write(step.key(), step.value(), timestamp));
      }
      Write latest = writes.getOrDefault(step.key(), registers.get(step.key()));
      results.add(
          new Step(step.function(), step.key(), latest == null ? Json.NULL : latest.value()));
    }
    writes.values().forEach(this::apply);
    if (queue.size() < queueCapacity) {
      queue.addAll(writes.values());
    }
    return new TxnOk(results);
  }

  private void apply(Write write) {
    latestTimestamp = Math.max(latestTimestamp, write.timestamp());
    registers.merge(
        write.key(), write, (old, added) -> added.timestamp() > old.timestamp() ? added : old);
  }

  private void sendBatch(String peer) {
    if (isSending || queue.isEmpty()) {
      return;
    }
    isSending = true;
    List<Write> batch = queue.stream().limit(batchSize).toList();
    var unused =
        bus.request(peer, new Replicate(batch), ReplicateOk.class)
            .whenComplete(
                (reply, failure) -> {
                  isSending = false;
                  if (failure == null) {
                    queue.subList(0, batch.size()).clear();
                  }
                });
  }
}

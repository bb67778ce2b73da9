package dev.glomers.challenge;

import dev.glomers.gossip.Gossip;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The solution to challenge 3: a value that a client broadcasts at any node eventually appears in
 * the reads of every node. {@link dev.glomers.challenge.textbook.BatchingBroadcast} solves parts 3d
 * and 3e in one file, and is the better one to read first.
 *
 * <h2>Problem</h2>
 *
 * <p>Every acknowledged value must reach every node, even if the network is partitioned for a while
 * (part 3c). Parts 3d and 3e also limit the number of messages between nodes, and the time until a
 * value has reached all nodes.
 *
 * <h2>Algorithm</h2>
 *
 * <p>The values form a grow-only set, the G-Set CRDT ({@link ReplicatedSet}). {@link Gossip}
 * replicates the set by anti-entropy:
 *
 * <ol>
 *   <li>A node appends each value from a client to its own gossip log.
 *   <li>The node keeps a version vector for each peer, which says how much of each node's log that
 *       peer is known to hold.
 *   <li>The node sends a peer one batch with all values that the peer is not known to hold, and the
 *       peer acknowledges the whole batch. The next batch repeats the values of a lost batch.
 *   <li>A read returns the union of all logs that the node holds.
 * </ol>
 *
 * <p>This class therefore only translates requests, and the properties {@code glomers.gossip.*}
 * tune the engine. For example, {@code config/application.properties} sets each part's batching
 * interval, {@code glomers.gossip.interval}. In a star, a value takes this path:
 *
 * <ol>
 *   <li>{@link ReplicatedSet#add} passes the value to {@link dev.glomers.gossip.Replication#add}.
 *   <li>{@link dev.glomers.gossip.scheduling.Outbox#scheduleBatches()} sets a deadline, one
 *       interval later.
 *   <li>{@code Leaf.sendTime} picks the moment at which the outbox sends the batch to the hub.
 *   <li>The hub forwards the value with its next batches, at {@code Hub.sendTime}.
 *   <li>At each other node, {@link ReplicatedSet#apply} receives the value.
 * </ol>
 *
 * <p>In parts 3b and 3c, a node sends each value to all other nodes at once (a mesh). In parts 3d
 * and 3e, one node is the hub of a star, and normally exchanges at most one batch with each other
 * node in each interval. A value then needs at most two hops. The nodes ignore the topology that
 * Maelstrom suggests.
 *
 * <h2>Guarantees</h2>
 *
 * <p>Set union is commutative and idempotent, so lost, duplicated and reordered batches do no harm,
 * and all nodes converge once the network heals. The node that receives a value from a client
 * includes the value in its reads from the moment of the acknowledgement. Every other node includes
 * the value on receipt. By default, a node writes each value to its journal before it replies, so
 * an acknowledged value survives a kill.
 *
 * <h2>Cost</h2>
 *
 * <p>A star of n nodes normally sends at most 2(n - 1) messages in each interval, however many
 * values the clients broadcast. A longer interval therefore trades latency for messages; {@code
 * src/docs/results.md} has the measurements. Even an idle star sends sync requests after a node has
 * started, and may probe a node that it cannot reach.
 */
@Singleton
@Named("broadcast")
public final class Broadcast implements Challenge {
  private final Gossip gossip;

  public Broadcast(Gossip gossip) {
    this.gossip = gossip;
  }

  /** The node ignores this suggestion, because the engine chooses its own topology. */
  record Topology(Json topology) {}

  record TopologyOk() {}

  record BroadcastBody(Json message) {}

  record BroadcastOk() {}

  record Read() {}

  record ReadOk(List<Json> messages) {}

  @Override
  public void start(Cluster cluster, Handlers on) {
    // The engine registers the handlers for the messages between nodes. The stage completes once
    // the persisted values are recovered, which is at once with the default durability.
    CompletionStage<ReplicatedSet> ready = gossip.start(cluster, on, ReplicatedSet::new);
    on.request(Topology.class, unused -> new TopologyOk());
    on.request(
        BroadcastBody.class,
        request ->
            ready
                .thenCompose(set -> set.add(request.message()))
                .thenApply(unused -> new BroadcastOk()));
    on.request(Read.class, request -> ready.thenApply(set -> new ReadOk(set.values())));
  }
}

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
 * The solution to Maelstrom's {@code g-set} workload: a replicated grow-only set.
 *
 * <h2>Problem</h2>
 *
 * <p>Clients add elements at any node, and every element must eventually appear in the reads of
 * every node.
 *
 * <h2>Algorithm</h2>
 *
 * <p>This is the G-Set CRDT of Shapiro, Preguica, Baquero and Zawirski, <a
 * href="https://inria.hal.science/inria-00555588">A comprehensive study of Convergent and
 * Commutative Replicated Data Types</a> (2011). Instead of its whole set, a node sends a peer only
 * the elements that the peer is not known to hold. {@link Broadcast} uses the same algorithm, and
 * describes it step by step.
 *
 * <h2>Guarantees</h2>
 *
 * <p>A set does not depend on the order in which its elements arrive, or on how often they arrive.
 * Nodes that have received the same elements therefore have the same state (strong eventual
 * consistency).
 *
 * <h2>Cost</h2>
 *
 * <p>In the star topology, n nodes exchange about 2(n - 1) batches in each gossip interval while
 * the network is healthy, however many elements the clients add.
 */
@Singleton
@Named("g-set")
public final class GSet implements Challenge {
  private final Gossip gossip;

  public GSet(Gossip gossip) {
    this.gossip = gossip;
  }

  record Add(Json element) {}

  record AddOk() {}

  record Read() {}

  record ReadOk(List<Json> value) {}

  @Override
  public void start(Cluster cluster, Handlers on) {
    CompletionStage<ReplicatedSet> started = gossip.start(cluster, on, ReplicatedSet::new);
    on.request(
        Add.class,
        request ->
            started
                .thenCompose(set -> set.add(request.element()))
                .thenApply(unused -> new AddOk()));
    on.request(Read.class, request -> started.thenApply(set -> new ReadOk(set.values())));
  }
}

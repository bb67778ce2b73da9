package dev.glomers.challenge;

import dev.glomers.gossip.Items;
import dev.glomers.gossip.Replication;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Invariants;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * One node's replica of a grow-only set (the G-Set CRDT) of JSON values. A node appends each value
 * from a client to its gossip log, and its set is the union of the gossip logs of all nodes.
 */
public final class ReplicatedSet implements Items {
  private final Replication replication;
  private final Set<Json> values = new HashSet<>();

  /**
   * The values of the set, in the order in which they were added at this node. Every read copies
   * them, and copying from a LinkedHashSet instead makes a simulation of part 3d 10 % slower.
   */
  private final List<Json> valuesInOrder = new ArrayList<>();

  public ReplicatedSet(Replication replication) {
    this.replication = replication;
  }

  /**
   * Adds a client's value. Completes once the value is stored or replicated as the configured
   * acknowledgement level requires. Reads at this node include the value from then on.
   */
  public CompletionStage<Void> add(Json value) {
    // A repeated value becomes an item too, because the first copy may not meet the level yet.
    return replication.failOnFullDisk(replication.add(value), ErrorCode.CRASH);
  }

  /** Returns a copy of the set's values, in the order in which they were added at this node. */
  public List<Json> values() {
    replication.requireReadable();
    return new ArrayList<>(valuesInOrder);
  }

  /** Hides a client's new value until it is acknowledged, so that a read never has to wait. */
  @Override
  public void apply(String incarnation, int position, Json value) {
    if (incarnation.equals(replication.incarnation())) {
      replication.whenAllReplicated().thenRun(() -> merge(value));
    } else {
      merge(value);
    }
  }

  /** Set union is commutative, so the values may arrive in any order. */
  @Override
  public boolean wantCausalOrder() {
    return false;
  }

  private void merge(Json value) {
    if (values.add(value)) {
      valuesInOrder.add(value);
    }
  }

  @Override
  public void invariants(Invariants always) {
    always.grows("the size of the set", values.size());
  }

  @Override
  public Map<String, ?> shows() {
    return Map.of("values", values.size());
  }
}

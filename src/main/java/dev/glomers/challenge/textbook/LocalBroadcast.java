package dev.glomers.challenge.textbook;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Observed;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Challenge 3a: a single node collects the values that clients broadcast, and lists them on
 * request.
 *
 * <p>Invariant: the set holds every value that this node has acknowledged. The node sends nothing
 * to other nodes, so they never receive its values. {@link FloodingBroadcast} is the next step.
 */
@Singleton
@Named("textbook-local-broadcast")
public final class LocalBroadcast implements Challenge, Observed {
  record Topology() {}

  record TopologyOk() {}

  record Broadcast(long message) {}

  record BroadcastOk() {}

  record Read() {}

  record ReadOk(List<Long> messages) {}

  private final Set<Long> values = new LinkedHashSet<>();

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Topology.class, request -> new TopologyOk());
    on.request(Broadcast.class, this::broadcast);
    on.request(Read.class, request -> new ReadOk(List.copyOf(values)));
  }

  private BroadcastOk broadcast(Broadcast request) {
    values.add(request.message());
    return new BroadcastOk();
  }

  /** Returns the state that the visualizer displays. A real node never calls this method. */
  @Override
  public Map<String, ?> shows() {
    return Map.of("values", values.size());
  }
}

package dev.glomers.challenge.textbook;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Observed;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Challenge 3b: flooding. A node that receives a value for the first time forwards the value to its
 * neighbors in the topology that Maelstrom suggests.
 *
 * <p>Invariant: a node has sent each of its values to every neighbor, except to the neighbor from
 * which the value came. The topology is connected, so every value reaches every node if no message
 * is lost. A node forwards a value only once, so the flood ends.
 *
 * <p>A lost message is never repeated. {@link RetryingBroadcast} is the next step.
 */
@Singleton
@Named("textbook-flooding")
public final class FloodingBroadcast implements Challenge, Observed {
  record Topology(Map<String, List<String>> topology) {}

  record TopologyOk() {}

  record Broadcast(long message) {}

  record BroadcastOk() {}

  record Read() {}

  record ReadOk(List<Long> messages) {}

  /** A one-way message that carries a value from one node to another. */
  record Gossip(long message) {}

  private final MessageBus bus;
  private final Set<Long> values = new LinkedHashSet<>();
  private List<String> neighbors = List.of();

  FloodingBroadcast(MessageBus bus) {
    this.bus = bus;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Topology.class, request -> setNeighbors(cluster.self(), request));
    on.request(Broadcast.class, this::broadcast);
    on.request(Read.class, request -> new ReadOk(List.copyOf(values)));
    on.message(Gossip.class, (sender, gossip) -> spread(gossip.message(), sender));
  }

  private TopologyOk setNeighbors(String self, Topology request) {
    neighbors = request.topology().getOrDefault(self, List.of());
    return new TopologyOk();
  }

  private BroadcastOk broadcast(String client, Broadcast request) {
    spread(request.message(), client);
    return new BroadcastOk();
  }

  private void spread(long value, String sender) {
    boolean isNew = values.add(value);
    if (!isNew) {
      return; // Without this check, a value would circle through the network forever.
    }
    for (String neighbor : neighbors) {
      if (!neighbor.equals(sender)) {
        bus.send(neighbor, new Gossip(value));
      }
    }
  }

  /** Returns the state that the visualizer displays. A real node never calls this method. */
  @Override
  public Map<String, ?> shows() {
    return Map.of("values", values.size());
  }
}

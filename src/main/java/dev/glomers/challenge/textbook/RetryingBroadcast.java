package dev.glomers.challenge.textbook;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Observed;
import dev.glomers.runtime.Scheduler;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Challenge 3c: flooding with retries. A neighbor acknowledges each value, and the sender repeats
 * the value until the acknowledgement arrives.
 *
 * <p>Invariant: for each value that a node holds, every neighbor holds the value too, or the node
 * is still trying to send it there. Every value therefore reaches every node once the partitions
 * have healed. A retry may deliver a value twice, which is harmless: adding to a set is idempotent.
 *
 * <p>Each value costs at least two messages on every link. {@link BatchingBroadcast} is the next
 * step.
 */
@Singleton
@Named("textbook-retries")
public final class RetryingBroadcast implements Challenge, Observed {
  record Topology(Map<String, List<String>> topology) {}

  record TopologyOk() {}

  record Broadcast(long message) {}

  record BroadcastOk() {}

  record Read() {}

  record ReadOk(List<Long> messages) {}

  /** A request that carries a value from one node to another. */
  record Gossip(long message) {}

  record GossipOk() {}

  private final MessageBus bus;
  private final Scheduler scheduler;
  private final Duration retryDelay;
  private final Set<Long> values = new LinkedHashSet<>();
  private List<String> neighbors = List.of();

  RetryingBroadcast(
      MessageBus bus,
      Scheduler scheduler,
      @ConfigProperty(name = "glomers.textbook.retry-delay") Duration retryDelay) {
    this.bus = bus;
    this.scheduler = scheduler;
    this.retryDelay = retryDelay;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Topology.class, request -> setNeighbors(cluster.self(), request));
    on.request(Broadcast.class, this::broadcast);
    on.request(Read.class, request -> new ReadOk(List.copyOf(values)));
    on.request(Gossip.class, this::receive);
  }

  private TopologyOk setNeighbors(String self, Topology request) {
    neighbors = request.topology().getOrDefault(self, List.of());
    return new TopologyOk();
  }

  private BroadcastOk broadcast(String client, Broadcast request) {
    spread(request.message(), client);
    return new BroadcastOk();
  }

  /** Acknowledges even a known value, because the earlier acknowledgement may have been lost. */
  private GossipOk receive(String sender, Gossip gossip) {
    spread(gossip.message(), sender);
    return new GossipOk();
  }

  private void spread(long value, String sender) {
    boolean isNew = values.add(value);
    if (!isNew) {
      return;
    }
    for (String neighbor : neighbors) {
      if (!neighbor.equals(sender)) {
        sendUntilAcknowledged(neighbor, new Gossip(value));
      }
    }
  }

  private void sendUntilAcknowledged(String neighbor, Gossip gossip) {
    // The request fails with a timeout if either the request or its reply is lost.
    bus.request(neighbor, gossip, GossipOk.class)
        .whenComplete(
            (reply, failure) -> {
              if (failure != null) {
                scheduler.delay(retryDelay).thenRun(() -> sendUntilAcknowledged(neighbor, gossip));
              }
            });
  }

  /** Returns the state that the visualizer displays. A real node never calls this method. */
  @Override
  public Map<String, ?> shows() {
    return Map.of("values", values.size());
  }
}

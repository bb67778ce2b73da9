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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Challenges 3d and 3e: flooding with retries, in batches, on a star. The first node is the hub of
 * the star, and is the only neighbor of every other node. A value therefore reaches any node in two
 * hops, and crosses each link only once.
 *
 * <p>A value waits for at most the batch delay at each hop, so that later values can share its
 * message. Part 3d sets no delay, for a low latency. The tuning of part 3e sets {@code
 * glomers.textbook.batch-delay}, for fewer messages.
 *
 * <p>Invariant: for each value that a node holds, every neighbor holds the value too, or the value
 * is in the neighbor's outbox, or it is in a batch whose acknowledgement the node still awaits.
 *
 * <p>The weakness is the hub: while it is unreachable, no value spreads. The tuned solution then
 * chooses another hub.
 */
@Singleton
@Named("textbook-batching")
public final class BatchingBroadcast implements Challenge, Observed {
  record Topology() {}

  record TopologyOk() {}

  record Broadcast(long message) {}

  record BroadcastOk() {}

  record Read() {}

  record ReadOk(List<Long> messages) {}

  /** A request that carries a batch of values from one node to another. */
  record Gossip(List<Long> messages) {}

  record GossipOk() {}

  private final MessageBus bus;
  private final Scheduler scheduler;
  private final Duration batchDelay;
  private final Set<Long> values = new LinkedHashSet<>();
  private List<String> neighbors = List.of();

  /** The values that wait to be sent, by neighbor. Each outbox has a timer that will flush it. */
  private final Map<String, List<Long>> outboxes = new HashMap<>();

  BatchingBroadcast(
      MessageBus bus,
      Scheduler scheduler,
      @ConfigProperty(name = "glomers.textbook.batch-delay") Duration batchDelay) {
    this.bus = bus;
    this.scheduler = scheduler;
    this.batchDelay = batchDelay;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    String hub = cluster.nodes().get(0);
    neighbors = cluster.self().equals(hub) ? cluster.peers() : List.of(hub);

    // Maelstrom's topology is only a suggestion, and its paths are too long.
    on.request(Topology.class, request -> new TopologyOk());
    on.request(Broadcast.class, this::broadcast);
    on.request(Read.class, request -> new ReadOk(List.copyOf(values)));
    on.request(Gossip.class, this::receive);
  }

  private BroadcastOk broadcast(String client, Broadcast request) {
    spread(request.message(), client);
    return new BroadcastOk();
  }

  private GossipOk receive(String sender, Gossip gossip) {
    gossip.messages().forEach(value -> spread(value, sender));
    return new GossipOk();
  }

  private void spread(long value, String sender) {
    boolean isNew = values.add(value);
    if (!isNew) {
      return;
    }
    for (String neighbor : neighbors) {
      if (!neighbor.equals(sender)) {
        outboxOf(neighbor).add(value);
      }
    }
  }

  /** Returns the neighbor's outbox. Opening a new outbox starts the timer that flushes it. */
  private List<Long> outboxOf(String neighbor) {
    List<Long> outbox = outboxes.get(neighbor);
    if (outbox == null) {
      outbox = new ArrayList<>();
      outboxes.put(neighbor, outbox);
      scheduler.delay(batchDelay).thenRun(() -> flush(neighbor));
    }
    return outbox;
  }

  /** Sends the outbox as one batch. If the request fails, the values join the next batch. */
  private void flush(String neighbor) {
    List<Long> batch = Objects.requireNonNull(outboxes.remove(neighbor));
    bus.request(neighbor, new Gossip(batch), GossipOk.class)
        .whenComplete(
            (reply, failure) -> {
              if (failure != null) {
                outboxOf(neighbor).addAll(batch);
              }
            });
  }

  /** Returns the state that the visualizer displays. A real node never calls this method. */
  @Override
  public Map<String, ?> shows() {
    return Map.of("values", values.size());
  }
}

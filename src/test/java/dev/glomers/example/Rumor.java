package dev.glomers.example;

import dev.glomers.runtime.*;
import java.time.Duration;
import java.util.*;

/**
 * The README's example challenge: a broadcast that sends each new value to all peers, and repairs
 * losses by anti-entropy. This copy lacks the README's bean annotations, so that it does not clash
 * with a copy that a reader adds under the same name.
 */
public record Rumor(MessageBus bus, Scheduler scheduler) implements Challenge {
  record Topology() {}

  record TopologyOk() {}

  record Broadcast(long message) {}

  record BroadcastOk() {}

  record Read() {}

  record ReadOk(List<Long> messages) {}

  record Gossip(List<Long> messages) {}

  @Override
  public void start(Cluster cluster, Handlers on) {
    Set<Long> seen = new LinkedHashSet<>();
    on.request(Topology.class, topology -> new TopologyOk());
    on.request(Read.class, read -> new ReadOk(List.copyOf(seen)));
    on.request(
        Broadcast.class,
        broadcast -> {
          seen.add(broadcast.message());
          cluster.peers().forEach(peer -> bus.send(peer, new Gossip(List.of(broadcast.message()))));
          return new BroadcastOk();
        });
    on.message(Gossip.class, (src, gossip) -> seen.addAll(gossip.messages()));
    scheduler.every(
        Duration.ofMillis(500),
        () -> { // Anti-entropy: sends all values to a random node, to repair losses
          String target = cluster.nodes().get(scheduler.random().nextInt(cluster.size()));
          bus.send(target, new Gossip(List.copyOf(seen)));
        });
  }
}

package dev.glomers.check.ladder;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.Collaborators;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A broadcast node that sends each value to each peer only once, so that a partition loses it. */
final class BatchesWithoutRetries implements Challenge {
  record Topology() {}

  record TopologyOk() {}

  record Broadcast(int message) {}

  record BroadcastOk() {}

  record Read() {}

  record ReadOk(List<Integer> messages) {}

  record Gossip(List<Integer> messages) {}

  private final Collaborators node;
  private final Duration interval;

  /** How often a read lists each value. More than once is a weakness. */
  private final int copies;

  private final List<Integer> values = new ArrayList<>();
  private final List<Integer> unsent = new ArrayList<>();

  BatchesWithoutRetries(Collaborators node, Duration interval, int copies) {
    this.node = node;
    this.interval = interval;
    this.copies = copies;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Topology.class, unused -> new TopologyOk());
    on.request(
        Broadcast.class,
        request -> {
          store(request.message());
          unsent.add(request.message());
          return new BroadcastOk();
        });
    on.request(Read.class, unused -> new ReadOk(List.copyOf(values)));
    on.message(Gossip.class, (sender, gossip) -> gossip.messages().forEach(this::store));
    node.scheduler().every(interval, () -> flush(cluster));
  }

  private void store(int value) {
    values.addAll(Collections.nCopies(copies, value));
  }

  private void flush(Cluster cluster) {
    if (!unsent.isEmpty()) {
      cluster.peers().forEach(peer -> node.bus().send(peer, new Gossip(List.copyOf(unsent))));
      unsent.clear();
    }
  }
}

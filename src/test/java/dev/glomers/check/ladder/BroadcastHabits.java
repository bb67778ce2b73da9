package dev.glomers.check.ladder;

import dev.glomers.history.Anomaly;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.NodeFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Broadcast nodes with the faults that only {@code glomers check} reports. */
public final class BroadcastHabits implements Challenge {
  private enum Habit {
    FORWARDS_EVERYTHING,
    GOSSIPS_WITHOUT_A_PAUSE,
    GOSSIPS_EVERY_NINE_SECONDS,
    READS_FROM_THE_STORE,
    REFUSES_THE_TOPOLOGY
  }

  record Topology() {}

  record TopologyOk() {}

  record Broadcast(int message) {}

  record BroadcastOk() {}

  record Read() {}

  record ReadOk(List<Integer> messages) {}

  record Gossip(List<Integer> messages) {}

  private final Collaborators node;
  private final Habit habit;
  private final Set<Integer> values = new TreeSet<>();

  private BroadcastHabits(Collaborators node, Habit habit) {
    this.node = node;
    this.habit = habit;
  }

  static NodeFactory forwardingEverything() {
    return node -> new BroadcastHabits(node, Habit.FORWARDS_EVERYTHING);
  }

  /** Returns the anomaly that a check of part 3b explains for a habit, which is given in words. */
  public static Anomaly check(String words, Path directory) throws IOException {
    Habit habit = Habit.valueOf(words.toUpperCase(Locale.ROOT).replace(' ', '_'));
    return new FactoryNodes(node -> new BroadcastHabits(node, habit))
        .explainedAnomaly("3b", directory);
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    String next = cluster.nodes().get((cluster.index() + 1) % cluster.nodes().size());
    on.request(
        Topology.class,
        unused -> {
          if (habit == Habit.REFUSES_THE_TOPOLOGY) {
            throw new IllegalStateException("no topology");
          }
          if (habit == Habit.GOSSIPS_WITHOUT_A_PAUSE && cluster.index() == 0) {
            node.bus().send(next, new Gossip(List.of()));
          }
          return new TopologyOk();
        });
    on.request(Broadcast.class, request -> broadcast(request.message(), cluster));
    on.request(Read.class, unused -> read());
    on.message(Gossip.class, (sender, gossip) -> receive(gossip, next));
    if (habit == Habit.GOSSIPS_EVERY_NINE_SECONDS) {
      node.scheduler()
          .every(Duration.ofSeconds(9), () -> sendToPeers(List.copyOf(values), cluster));
    }
  }

  private BroadcastOk broadcast(int value, Cluster cluster) {
    values.add(value);
    if (habit != Habit.GOSSIPS_WITHOUT_A_PAUSE && habit != Habit.GOSSIPS_EVERY_NINE_SECONDS) {
      sendToPeers(List.of(value), cluster);
    }
    return new BroadcastOk();
  }

  private void sendToPeers(List<Integer> messages, Cluster cluster) {
    cluster.peers().forEach(peer -> node.bus().send(peer, new Gossip(messages)));
  }

  private void receive(Gossip gossip, String next) {
    values.addAll(gossip.messages());
    if (habit == Habit.FORWARDS_EVERYTHING) {
      node.bus().send(next, gossip);
    } else if (habit == Habit.GOSSIPS_WITHOUT_A_PAUSE) {
      node.bus().send(next, new Gossip(List.copyOf(values)));
    }
  }

  private CompletionStage<ReadOk> read() {
    CompletionStage<?> lookup =
        habit == Habit.READS_FROM_THE_STORE
            ? node.store("lin-kv").read("values", Json.class)
            : CompletableFuture.completedFuture(0);
    return lookup.thenApply(unused -> new ReadOk(List.copyOf(values)));
  }
}

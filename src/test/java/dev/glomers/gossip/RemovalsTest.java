package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.glomers.Suite;
import dev.glomers.challenge.Configs;
import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.ObservedRemoveSet.LateOwnItems;
import dev.glomers.gossip.ObservedRemoveSet.WithoutCausalOrder;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.TestCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a set with removals converges under partitions, kills and pauses. */
class RemovalsTest {
  private static final int SEEDS = Suite.seeds(300);
  private static final int STEPS = 150;

  private record Add(long element) {}

  private record RemoveLatest() {}

  private record Done() {}

  private static final class SetNode implements Challenge {
    private final Gossip gossip;
    private final Function<Replication, ObservedRemoveSet> createSet;
    private CompletionStage<ObservedRemoveSet> started;

    SetNode(Gossip gossip, Function<Replication, ObservedRemoveSet> createSet) {
      this.gossip = gossip;
      this.createSet = createSet;
    }

    @Override
    public boolean mayReplyLate() {
      return true;
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      started = gossip.start(cluster, on, createSet);
      on.request(Add.class, add -> whenStarted(set -> set.add(add.element())));
      on.request(
          RemoveLatest.class,
          unused -> whenStarted(set -> set.remove(set.elements().stream().reduce(-1L, Math::max))));
    }

    private CompletionStage<Done> whenStarted(
        Function<ObservedRemoveSet, CompletionStage<Void>> operation) {
      return started.thenCompose(operation).thenApply(unused -> new Done());
    }

    Set<Long> elements() {
      return started.toCompletableFuture().join().elements();
    }
  }

  static Stream<Arguments> settings() {
    return Stream.of(Durability.values())
        .flatMap(
            durability ->
                Stream.of(Acknowledge.values()).map(level -> arguments(durability, level)));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void replicasConverge(Durability durability, Acknowledge level) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(finalStates(ObservedRemoveSet::new, durability, level, seed))
          .as("seed %d", seed)
          .singleElement()
          .satisfies(elements -> assertThat(elements).isNotEmpty());
    }
  }

  @Test
  void replicasDivergeIfANodeAppliesItsOwnItemLate() {
    assertThat(IntStream.rangeClosed(1, 10))
        .anyMatch(
            seed ->
                finalStates(LateOwnItems::new, Durability.TEMPORARY, Acknowledge.ALL, seed).size()
                    > 1);
  }

  @Test
  void replicasDivergeWithoutTheCausalOrder() {
    assertThat(IntStream.rangeClosed(1, 10))
        .anyMatch(
            seed ->
                finalStates(WithoutCausalOrder::new, Durability.SEQ_KV, Acknowledge.STORED, seed)
                        .size()
                    > 1);
  }

  /** Returns the different sets that the nodes hold after a run with faults. */
  private static Set<Set<Long>> finalStates(
      Function<Replication, ObservedRemoveSet> createSet,
      Durability durability,
      Acknowledge level,
      int seed) {
    int nodeCount = 3 + seed % 3;
    Topology topology = seed % 2 == 0 ? Topology.STAR : Topology.MESH;
    Map<String, String> properties = GossipCluster.config(topology, 100, level);
    properties.put("durability", durability.name());
    TestCluster<SetNode> cluster =
        new TestCluster<>(
            nodeCount,
            seed,
            Configs.gossip(properties).andThen(gossip -> new SetNode(gossip, createSet)));
    cluster.disturb(Duration.ofMillis(20), 0, 0);
    SplittableRandom random = cluster.random();
    Set<Integer> killed = new HashSet<>();
    for (long step = 0; step < STEPS; step++) {
      // Each element is added once, so that no later operation can hide a divergence.
      cluster.request(
          random.nextInt(nodeCount), random.nextInt(3) == 0 ? new RemoveLatest() : new Add(step));
      int node = random.nextInt(nodeCount);
      switch (random.nextInt(20)) {
        case 0, 1 -> cluster.cut(node, (node + 1) % nodeCount);
        case 2 -> cluster.node(node).pause();
        case 3 -> {
          cluster.node(node).kill();
          killed.add(node);
        }
        case 4, 5 -> endFaults(cluster, nodeCount, killed);
        default -> {}
      }
      cluster.run(Duration.ofMillis(random.nextInt(200)));
    }
    endFaults(cluster, nodeCount, killed);
    cluster.run(Duration.ofSeconds(30));
    assertThat(cluster.logged()).isEmpty();
    Set<Set<Long>> states = new HashSet<>();
    for (int node = 0; node < nodeCount; node++) {
      states.add(cluster.node(node).challenge().elements());
    }
    return states;
  }

  private static void endFaults(TestCluster<?> cluster, int nodeCount, Set<Integer> killed) {
    cluster.heal();
    killed.forEach(node -> cluster.node(node).start());
    killed.clear();
    IntStream.range(0, nodeCount).forEach(node -> cluster.node(node).resume());
  }
}

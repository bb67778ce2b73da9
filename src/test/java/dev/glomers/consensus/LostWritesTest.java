package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.challenge.Configs;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that all replicas answer, and agree, after nodes have forgotten so much that the cluster
 * has lost acknowledged writes.
 */
class LostWritesTest {
  private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

  private final FakeDisks disks = new FakeDisks();

  /** A counter whose {@link SafetyInvariants} are not checked, because a lost write breaks them. */
  private record UncheckedCounter(RaftCounter counter) implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      counter.start(
          cluster,
          new Handlers() {
            @Override
            public <Q extends Record> void request(
                Class<Q> type, BiFunction<String, Q, ?> handler) {
              on.request(type, handler);
            }
          });
    }
  }

  @ParameterizedTest
  @CsvSource({
    "true, 16384, 1, 1",
    "false, 16384, 1, 1",
    "true, 16384, 1, 6",
    "true, 0, 6, 6",
    "false, 0, 6, 1",
    "true, 0, 1, 6"
  })
  void replicasAgreeAfterAVoterHasElectedTwoLeadersInOneRound(
      boolean isJournalMissing, int snapshotBytes, int lostAdds, int keptAdds) {
    TestCluster<UncheckedCounter> cluster = start(3, 1, snapshotBytes);
    List<List<Json>> backups = List.of(disks.backUp("n0"), disks.backUp("n1"), disks.backUp("n2"));
    isolate(cluster, 3, 0);
    cluster.run(SETTLE_TIME);
    int secondLeader = lastLeader(cluster);
    int voter = 3 - secondLeader;
    add(cluster, secondLeader, 1, lostAdds);

    isolate(cluster, 3, secondLeader);
    restartWith(cluster, voter, isJournalMissing ? List.of() : backups.get(voter));
    cluster.run(SETTLE_TIME);
    add(cluster, 0, 100, keptAdds);
    cluster.heal();
    cluster.run(SETTLE_TIME);

    long sum = agreedSum(cluster, 3);
    IntStream.range(0, 3).forEach(node -> cluster.node(node).restart());
    cluster.run(SETTLE_TIME);
    assertThat(agreedSum(cluster, 3)).isEqualTo(sum);
  }

  @Test
  void nodeWithAFullDiskVetoesACandidateThatLacksItsWrite() {
    TestCluster<UncheckedCounter> cluster = start(3, 1, 16_384);
    isolate(cluster, 3, 2);
    cluster.request(0, new RaftCounter.Add(7));
    cluster.run(Duration.ofSeconds(1));
    disks.fill("n0");
    cluster.request(0, new RaftCounter.Read());
    cluster.run(Duration.ofMillis(300));

    cluster.heal();
    restartWith(cluster, 1, List.of());
    cluster.run(SETTLE_TIME);
    disks.free("n0");
    cluster.run(SETTLE_TIME);

    assertThat(agreedSum(cluster, 3)).isEqualTo(7);
  }

  @Test
  void replicasAgreeAfterOneNodeHasLedTheSameRoundTwice() {
    TestCluster<UncheckedCounter> cluster = start(3, 1, 16_384);
    add(cluster, 0, 1, 1);
    isolate(cluster, 3, 2);
    restartWith(cluster, 1, List.of());
    restartWith(cluster, 0, List.of());
    cluster.run(SETTLE_TIME);
    add(cluster, 0, 100, 1);
    cluster.heal();
    cluster.run(SETTLE_TIME);
    assertThat(agreedSum(cluster, 3)).isIn(1L, 100L);
  }

  static IntStream seeds() {
    return IntStream.range(0, Suite.choose(10, 100, 2000));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void replicasAgreeWhateverTheNodesForget(int seed) {
    int nodes = seed % 4 == 0 ? 5 : 3;
    TestCluster<UncheckedCounter> cluster = start(nodes, seed, seed % 3 * 20);
    SplittableRandom random = cluster.random();
    cluster.disturb(Duration.ofMillis(1 + random.nextInt(30)), 0, 0.05);
    List<List<List<Json>>> backups = new ArrayList<>();
    for (int step = 0; step < 25; step++) {
      backups.add(IntStream.range(0, nodes).mapToObj(node -> disks.backUp("n" + node)).toList());
      int node = random.nextInt(nodes);
      switch (random.nextInt(5)) {
        case 0 -> isolate(cluster, nodes, node);
        case 1 -> restartWith(cluster, node, List.of());
        case 2 -> restartWith(cluster, node, backups.get(random.nextInt(step + 1)).get(node));
        default -> add(cluster, node, random.nextInt(1_000_000), 1 + random.nextInt(5));
      }
      cluster.run(Duration.ofMillis(random.nextInt(2000)));
    }
    cluster.heal();
    cluster.run(SETTLE_TIME);
    agreedSum(cluster, nodes);
    assertThat(cluster.logged()).noneMatch(line -> line.contains("Exception"));
  }

  private TestCluster<UncheckedCounter> start(int nodes, int seed, int snapshotBytes) {
    Function<Collaborators, Consensus> consensus =
        Configs.consensus(
            Map.of("durability", "disk", "snapshot-bytes", String.valueOf(snapshotBytes)));
    Function<Collaborators, Collaborators> withDisk =
        node ->
            new Collaborators(
                node.bus(), node.scheduler(), () -> disks.newStorage(node.scheduler()));
    TestCluster<UncheckedCounter> cluster =
        new TestCluster<>(
            nodes,
            seed,
            withDisk.andThen(consensus).andThen(RaftCounter::new).andThen(UncheckedCounter::new));
    cluster.run(SETTLE_TIME);
    return cluster;
  }

  private void restartWith(TestCluster<?> cluster, int node, List<Json> journal) {
    cluster.node(node).kill();
    disks.restore("n" + node, journal);
    cluster.node(node).start();
  }

  /** Partitions one node from all others, and heals every other partition. */
  private static void isolate(TestCluster<?> cluster, int nodes, int isolated) {
    cluster.heal();
    for (int offset = 1; offset < nodes; offset++) {
      cluster.cut(isolated, (isolated + offset) % nodes);
    }
  }

  private static void add(TestCluster<?> cluster, int node, long delta, int times) {
    for (int i = 0; i < times; i++) {
      cluster.request(node, new RaftCounter.Add(delta));
      cluster.run(Duration.ofMillis(500));
    }
  }

  private static int lastLeader(TestCluster<?> cluster) {
    return cluster.sent().stream()
        .filter(message -> "append_entries".equals(message.type()))
        .map(message -> Integer.parseInt(Objects.requireNonNull(message.src()).substring(1)))
        .reduce((first, last) -> last)
        .orElseThrow();
  }

  /** Asserts that every node answers a read with the same sum, and returns that sum. */
  private static long agreedSum(TestCluster<?> cluster, int nodes) {
    List<TestReply> reads =
        IntStream.range(0, nodes)
            .mapToObj(node -> cluster.request(node, new RaftCounter.Read()))
            .toList();
    cluster.run(Duration.ofSeconds(2));
    List<Long> sums =
        reads.stream().map(read -> read.body(RaftCounter.ReadOk.class).value()).distinct().toList();
    assertThat(sums).hasSize(1);
    return sums.get(0);
  }
}

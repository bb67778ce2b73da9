package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.challenge.Configs;
import dev.glomers.challenge.LinKv;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the guarantees that the manual gives for Raft. A seed draws the settings and the faults,
 * and the cluster checks {@link SafetyInvariants} after every event.
 */
class ConsensusGuaranteesTest {
  private static final Duration RECOVERY_TIME = Duration.ofSeconds(10);
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(1);

  private final FakeDisks disks = new FakeDisks();
  private final List<TestReply> adds = new ArrayList<>();

  private record Settings(
      int nodes, String durability, int intervalMillis, int shortMillis, int snapshotBytes) {
    static Settings draw(int seed, int... intervals) {
      SplittableRandom random = new SplittableRandom(seed);
      return new Settings(
          pick(random, 2, 3, 3, 4, 5),
          List.of("memory", "temporary", "disk", "disk").get(random.nextInt(4)),
          pick(random, intervals),
          pick(random, intervals),
          pick(random, 0, 20, 16_384));
    }

    private static int pick(SplittableRandom random, int... values) {
      return values[random.nextInt(values.length)];
    }

    Function<Collaborators, Consensus> consensus() {
      return Configs.consensus(
          Map.of(
              "durability",
              durability,
              "interval",
              intervalMillis + "ms",
              "short-interval",
              shortMillis + "ms",
              "snapshot-bytes",
              String.valueOf(snapshotBytes)));
    }

    Optional<String> warning() {
      return new TimingPolicy(
              Duration.ofMillis(intervalMillis), Duration.ofMillis(shortMillis), nodes)
          .timeoutWarning(CLIENT_TIMEOUT);
    }
  }

  static IntStream seeds() {
    return IntStream.range(0, Suite.choose(10, 40, 400));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nodeThatForgetsIsRepairedAndNoAcknowledgedAddIsLost(int seed) {
    Settings settings = Settings.draw(seed, 0, 25, 200, 375);
    TestCluster<RaftCounter> cluster = start(settings, seed);
    SplittableRandom random = cluster.random();
    cluster.disturb(Duration.ofMillis(1 + random.nextInt(20)), 0, 0.05);
    cluster.run(Duration.ofSeconds(1));
    for (int round = 0; round < 4; round++) {
      int victim = random.nextInt(settings.nodes());
      String victimId = "n" + victim;
      List<Json> backup = disks.backUp(victimId);
      injectOrdinaryFaults(cluster, settings);
      cluster.node(victim).kill();
      List<Json> journal = disks.backUp(victimId);
      List<Json> truncated =
          journal.subList(0, Math.max(0, journal.size() - 1 - random.nextInt(3)));
      disks.restore(victimId, List.of(List.<Json>of(), backup, truncated).get(random.nextInt(3)));
      cluster.heal();
      cluster.node(victim).start();
      cluster.sent().clear();
      cluster.run(RECOVERY_TIME);
      // Heartbeats and their replies alone take 80 messages for each follower.
      assertThat(cluster.sent().size())
          .as("messages with %s", settings)
          .isLessThan(200 * settings.nodes());
      assertAllNodesReadTheAcknowledgedAdds(cluster, settings);
    }
  }

  /** Sends adds while links are partitioned, and while nodes restart with intact journals. */
  private void injectOrdinaryFaults(TestCluster<RaftCounter> cluster, Settings settings) {
    SplittableRandom random = cluster.random();
    for (int step = random.nextInt(60); step >= 0; step--) {
      int node = random.nextInt(settings.nodes());
      int action = random.nextInt(25);
      if (action < 2) {
        cluster.cut(node, (node + 1 + random.nextInt(settings.nodes() - 1)) % settings.nodes());
      } else if (action == 2 && !settings.durability().equals("memory")) {
        cluster.node(node).restart();
      } else {
        adds.add(cluster.request(node, new RaftCounter.Add(1)));
      }
      cluster.run(Duration.ofMillis(random.nextInt(100)));
    }
  }

  private void assertAllNodesReadTheAcknowledgedAdds(
      TestCluster<RaftCounter> cluster, Settings settings) {
    long acknowledged = adds.stream().filter(add -> add.arrived() && add.isOk()).count();
    List<TestReply> reads =
        IntStream.range(0, settings.nodes())
            .mapToObj(node -> cluster.request(node, new RaftCounter.Read()))
            .toList();
    cluster.run(Duration.ofSeconds(2));
    List<Long> sums =
        reads.stream().map(read -> read.body(RaftCounter.ReadOk.class).value()).distinct().toList();
    assertThat(sums).as("sums with %s", settings).hasSize(1);
    assertThat(sums.get(0)).isBetween(acknowledged, (long) adds.size());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void withoutFaultsEveryRequestSucceedsInTimeUnlessTheNodeWarns(int seed) {
    Settings settings = Settings.draw(seed, 0, 25, 220, 395, 700, 10_000);
    if (settings.warning().isPresent()) {
      assertThat(settings.intervalMillis()).isGreaterThan(220);
      assertThat(settings.warning().orElseThrow())
          .contains("glomers.consensus.interval=" + settings.intervalMillis() + "ms");
      return;
    }
    TestCluster<RaftCounter> cluster = start(settings, seed);
    int stepsUntilTimeout = 50;
    int stepsPerRequest = 1 + cluster.random().nextInt(20);
    TestReply[] replies = new TestReply[400];
    for (int step = 0; step < replies.length; step++) {
      if (cluster.random().nextInt(stepsPerRequest) == 0) {
        replies[step] =
            cluster.request(
                cluster.random().nextInt(settings.nodes()), new RaftCounter.Add(1_000_000));
      }
      TestReply due = step < stepsUntilTimeout ? null : replies[step - stepsUntilTimeout];
      if (due != null) {
        assertThat(due.arrived() && due.isOk())
            .as("success by step %d with %s", step, settings)
            .isTrue();
      }
      cluster.run(CLIENT_TIMEOUT.dividedBy(stepsUntilTimeout));
    }
  }

  @Test
  void backlogsTravelInBoundedMessagesInBothDirections() {
    Settings settings = new Settings(3, "memory", 200, 200, Integer.MAX_VALUE);
    TestCluster<LinKv> cluster = new TestCluster<>(3, settings.consensus().andThen(LinKv::new));
    cluster.run(Duration.ofSeconds(1));
    String value = "x".repeat(MessageLimits.MAX_BATCH_BYTES / 3);
    for (int key = 0; key < 5; key++) {
      cluster.request(1, "{'type':'write','key':%d,'value':'%s'}".formatted(key, value));
    }
    cluster.run(Duration.ofSeconds(2));
    cluster.node(2).restart();
    TestReply read = cluster.request(2, "{'type':'read','key':4}");
    cluster.run(Duration.ofSeconds(1));
    assertThat(read.isOk()).isTrue();
    assertThat(
            cluster.sent().stream()
                .mapToInt(message -> message.toString().length())
                .max()
                .orElseThrow())
        .isBetween(value.length(), MessageLimits.MAX_BATCH_BYTES);
  }

  private TestCluster<RaftCounter> start(Settings settings, int seed) {
    Function<Collaborators, Consensus> consensus = settings.consensus();
    return new TestCluster<>(
        settings.nodes(),
        seed,
        node ->
            new RaftCounter(
                consensus.apply(
                    new Collaborators(
                        node.bus(), node.scheduler(), () -> disks.newStorage(node.scheduler())))));
  }
}

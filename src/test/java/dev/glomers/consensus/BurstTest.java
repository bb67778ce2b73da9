package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what Raft stores and sends while the clients submit many commands at once. */
class BurstTest {
  /** The first node wins the first election. */
  private static final int LEADER = 0;

  private static final int FOLLOWER = 1;
  private static final int LARGE_VALUE_BYTES = 40_000;

  /** Room for a snapshot, the entries of two snapshot intervals, and the window. */
  private static final long MAX_JOURNAL_BYTES = 5L * Leader.WINDOW_BYTES;

  private static final Duration STEP = Duration.ofMillis(10);

  private final FakeDisks disks = new FakeDisks();
  private final List<CompletableFuture<Integer>> results = new ArrayList<>();

  /** How often the handler has run, at all nodes together. */
  private int executionCount;

  /** A command that writes a value of the given size. The padding only enlarges the command. */
  private record Write(int valueBytes, String padding) {}

  /** Counts its commands, and returns the count as each command's result. */
  private final class Store implements Challenge {
    private final Consensus consensus;
    private final CompletableFuture<Agreement<Integer>> started = new CompletableFuture<>();

    Store(Consensus consensus) {
      this.consensus = consensus;
    }

    @Override
    public void start(Cluster members, Handlers on) {
      started.complete(consensus.start(members, on, this::apply));
    }

    private Integer apply(Map<Json, Json> state, Json command) {
      executionCount++;
      int count = state.getOrDefault(Json.of("count"), Json.of(0)).as(Integer.class) + 1;
      state.put(Json.of("count"), Json.of(count));
      state.put(Json.of("value"), Json.of("x".repeat(command.as(Write.class).valueBytes())));
      return count;
    }
  }

  private TestCluster<Store> startCluster(int nodes) {
    TestCluster<Store> cluster = newCluster(nodes, "disk");
    cluster.run(Duration.ofSeconds(2));
    cluster.sent().clear();
    return cluster;
  }

  private TestCluster<Store> newCluster(int nodes, String durability) {
    return newCluster(nodes, durability, "0ms");
  }

  private TestCluster<Store> newCluster(int nodes, String durability, String interval) {
    Function<Collaborators, Consensus> consensus =
        Configs.consensus(Map.of("durability", durability, "interval", interval));
    return new TestCluster<>(
        nodes,
        node ->
            new Store(
                consensus.apply(
                    new Collaborators(
                        node.bus(), node.scheduler(), () -> disks.newStorage(node.scheduler())))));
  }

  private void submit(TestCluster<Store> cluster, int node, int count, Write command) {
    Agreement<Integer> agreement = cluster.node(node).challenge().started.join();
    for (int i = 0; i < count; i++) {
      results.add(agreement.submit(command).toCompletableFuture());
    }
  }

  private void submitLargeValues(TestCluster<Store> cluster, int node, int count) {
    submit(cluster, node, count, new Write(LARGE_VALUE_BYTES, ""));
  }

  /** Runs until all commands have their results, and checks that each was applied once. */
  private void finish(TestCluster<Store> cluster) {
    for (int step = 0;
        step < 3000 && !results.stream().allMatch(CompletableFuture::isDone);
        step++) {
      cluster.run(STEP);
    }
    assertThat(results).allMatch(result -> result.isDone() && !result.isCompletedExceptionally());
    assertThat(results.stream().map(CompletableFuture::join).sorted().toList())
        .doesNotHaveDuplicates()
        .endsWith(results.size());
  }

  private static long bytesSent(TestCluster<Store> cluster) {
    return cluster.sent().stream().mapToLong(message -> message.toString().length()).sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void journalsFollowTheStateDuringBurstsAtAllNodes(int nodes) {
    TestCluster<Store> cluster = startCluster(nodes);
    for (int node = 0; node < nodes; node++) {
      submitLargeValues(cluster, node, 100 / nodes);
    }
    finish(cluster);
    assertThat(disks.peakBytes()).isLessThan(MAX_JOURNAL_BYTES);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 0", "1, 2"})
  void commandDoesNotWaitForTheBurstOfAnotherNode(int busyNode, int otherNode) {
    TestCluster<Store> cluster = startCluster(3);
    cluster.delay(STEP);
    submitLargeValues(cluster, busyNode, 80);
    cluster.run(STEP.multipliedBy(3));
    submitLargeValues(cluster, otherNode, 1);
    finish(cluster);
    assertThat(results.get(80).join()).as("the command's position in the log").isLessThan(30);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void fullWindowDoesNotWaitForTheBatchInterval(int nodes) {
    TestCluster<Store> cluster = newCluster(nodes, "disk", "200ms");
    cluster.run(Duration.ofSeconds(5));
    submitLargeValues(cluster, LEADER, 100);
    cluster.run(Duration.ofSeconds(1));
    assertThat(results).allMatch(result -> result.isDone() && !result.isCompletedExceptionally());
  }

  @Test
  void stoppedFollowerNeitherDelaysABurstNorKeepsItsEntriesInTheLog() {
    TestCluster<Store> cluster = startCluster(3);
    cluster.node(2).pause();
    submitLargeValues(cluster, LEADER, 100);
    cluster.run(Duration.ofMillis(400));
    assertThat(results).allMatch(CompletableFuture::isDone);
    assertThat(disks.peakBytes()).isLessThan(MAX_JOURNAL_BYTES);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void slowFollowerGetsItsResultDuringABurstAtTheLeader(int nodes) {
    TestCluster<Store> cluster = startCluster(nodes);
    submitLargeValues(cluster, nodes - 1, 1);
    cluster.run(Duration.ZERO);
    for (int other = 0; other < nodes - 1; other++) {
      cluster.cut(other, nodes - 1);
    }
    submitLargeValues(cluster, LEADER, 100);
    cluster.run(Duration.ofMillis(200));
    cluster.heal();
    finish(cluster);
    assertThat(disks.peakBytes()).isLessThan(MAX_JOURNAL_BYTES);
  }

  @Test
  void burstsAtTheFollowersSurviveARestartOfTheLeader() {
    TestCluster<Store> cluster = startCluster(3);
    submitLargeValues(cluster, 1, 50);
    submitLargeValues(cluster, 2, 50);
    cluster.run(STEP.multipliedBy(5));
    assertThat(results).anyMatch(CompletableFuture::isDone).anyMatch(result -> !result.isDone());
    cluster.node(LEADER).restart();
    finish(cluster);
    // A restarted node discards its recovered entries only with its second snapshot.
    assertThat(disks.peakBytes()).isLessThan(MAX_JOURNAL_BYTES + 2L * Leader.WINDOW_BYTES);
  }

  @ParameterizedTest
  @CsvSource({"1000, 0, 0, 400", "1000, 0, 1, 1000", "50, 20000, 0, 22000", "50, 20000, 10, 25000"})
  void followerForwardsItsBacklogOnce(
      int count, int commandBytes, int pauseMillis, int maxBytesPerCommand) {
    TestCluster<Store> cluster = startCluster(3);
    cluster.delay(Duration.ofMillis(100));
    for (int i = 0; i < count; i++) {
      submit(cluster, FOLLOWER, 1, new Write(0, "x".repeat(commandBytes)));
      cluster.run(Duration.ofMillis(pauseMillis));
    }
    finish(cluster);
    assertThat(bytesSent(cluster) / count).isLessThan(maxBytesPerCommand);
  }

  @Test
  void followerForwardsALostBacklogAgain() {
    TestCluster<Store> cluster = startCluster(3);
    cluster.cut(LEADER, FOLLOWER);
    submit(cluster, FOLLOWER, 20, new Write(0, "x".repeat(1000)));
    cluster.run(STEP);
    cluster.heal();
    finish(cluster);
  }

  @Test
  void leaderDoesNotRepeatLargeEntries() {
    TestCluster<Store> cluster = startCluster(2);
    cluster.delay(Duration.ofMillis(100));
    for (int i = 0; i < 6; i++) {
      submitLargeValues(cluster, LEADER, 1);
      cluster.run(STEP);
    }
    finish(cluster);
    assertThat(bytesSent(cluster)).isLessThan(7L * LARGE_VALUE_BYTES);
  }

  @Test
  void leaderKeepsTheOutcomesOfOnlyAFewWaitingCommands() {
    TestCluster<Store> cluster = startCluster(1);
    submit(cluster, LEADER, 4, new Write(0, ""));
    finish(cluster);
    assertThat(executionCount).isEqualTo(4);
    submit(cluster, LEADER, 100, new Write(0, ""));
    finish(cluster);
    assertThat(executionCount).as("most commands of a burst run twice").isGreaterThan(190);
  }

  @Test
  void nodeRecoversIfItsDiskHasRoomForTheStateAndTheWindow() {
    TestCluster<Store> cluster = startCluster(1);
    disks.limit(Leader.WINDOW_BYTES + 3L * LARGE_VALUE_BYTES);
    submitLargeValues(cluster, LEADER, 30);
    finish(cluster);
  }

  @Test
  void backlogOfManyWindowsDoesNotOverflowTheStackIfWritesCompleteAtOnce() {
    TestCluster<Store> cluster = newCluster(1, "memory");
    submit(cluster, LEADER, 40, new Write(Leader.WINDOW_BYTES, ""));
    List<Integer> depths = new ArrayList<>();
    for (CompletionStage<?> result : results) {
      result.thenRun(() -> depths.add(new Throwable().getStackTrace().length));
    }
    finish(cluster);
    assertThat(depths.get(39)).isEqualTo(depths.get(20));
  }
}

package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.challenge.Configs;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests whole Raft clusters that replicate a counter, while the tests partition the network and
 * pause or restart nodes.
 */
class ConsensusTest {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  /** Enough time, after the last fault has ended, for an election and two batching intervals. */
  private static final Duration RECOVERY_TIME = Duration.ofSeconds(5);

  /** Enough time for the disk writes of one command, but not for a heartbeat to help. */
  private static final Duration COMMIT_TIME = Duration.ofMillis(50);

  private static final int UNAVAILABLE = ErrorCode.TEMPORARILY_UNAVAILABLE.code();

  /** The disks of the cluster that the test started last. */
  private FakeDisks disks = new FakeDisks();

  private record ReadOk(long value) {}

  private TestCluster<RaftCounter> startCluster(int nodes, long seed) {
    return startCluster(nodes, seed, INTERVAL, 20);
  }

  private TestCluster<RaftCounter> startClusterWithoutBatching(int nodes) {
    return startCluster(nodes, 1, Duration.ZERO, 10_000);
  }

  private TestCluster<RaftCounter> startCluster(
      int nodes, long seed, Duration interval, int snapshotBytes) {
    Function<Collaborators, Consensus> consensus =
        Configs.consensus(
            Map.of(
                "durability",
                "disk",
                "interval",
                interval.toMillis() + "ms",
                "snapshot-bytes",
                String.valueOf(snapshotBytes)));
    FakeDisks clusterDisks = new FakeDisks();
    disks = clusterDisks;
    TestCluster<RaftCounter> cluster =
        new TestCluster<>(
            nodes,
            seed,
            collaborators ->
                new RaftCounter(
                    consensus.apply(
                        new Collaborators(
                            collaborators.bus(),
                            collaborators.scheduler(),
                            () -> clusterDisks.newStorage(collaborators.scheduler())))));
    cluster.run(RECOVERY_TIME);
    return cluster;
  }

  private static TestReply add(TestCluster<RaftCounter> cluster, int node, long delta) {
    return cluster.request(node, "{'type':'add','delta':%d}".formatted(delta));
  }

  private static TestReply read(TestCluster<RaftCounter> cluster, int node) {
    return cluster.request(node, "{'type':'read'}");
  }

  private static long value(TestReply reply) {
    return reply.body(ReadOk.class).value();
  }

  private static void assertAllRead(TestCluster<RaftCounter> cluster, int nodes, long sum) {
    List<TestReply> reads =
        IntStream.range(0, nodes).mapToObj(node -> read(cluster, node)).toList();
    cluster.run(RECOVERY_TIME);
    assertThat(reads).allSatisfy(read -> assertThat(value(read)).isEqualTo(sum));
  }

  /**
   * Runs the cluster for a moment, and returns the index of the last node to send AppendEntries.
   */
  private static int findLeader(TestCluster<RaftCounter> cluster) {
    int sentBefore = cluster.sent().size();
    cluster.run(Duration.ofMillis(600));
    return cluster.sent().stream()
        .skip(sentBefore)
        .filter(message -> "append_entries".equals(message.type()))
        .map(message -> Integer.parseInt(Objects.requireNonNull(message.src()).substring(1)))
        .reduce((first, last) -> last)
        .orElseThrow();
  }

  /** Runs an idle cluster without batching until just after its next round of heartbeats. */
  private static void runUntilHeartbeatsAreAnswered(TestCluster<RaftCounter> cluster) {
    int sentBefore = cluster.sent().size();
    while (cluster.sent().size() == sentBefore) {
      cluster.run(Duration.ofMillis(10));
    }
    cluster.run(Duration.ofMillis(20));
  }

  @Test
  void operationCompletesWithinTwoBatchingIntervals() {
    TestCluster<RaftCounter> cluster = startCluster(3, 1);
    for (int i = 0; i < 50; i++) {
      TestReply reply = add(cluster, i % 3, 1);
      cluster.run(INTERVAL.multipliedBy(2));
      assertThat(reply.arrived()).isTrue();
      cluster.run(Duration.ofMillis(cluster.random().nextInt(300)));
    }
    assertAllRead(cluster, 3, 50);
  }

  @ParameterizedTest
  @CsvSource({"3, leader, 2", "3, follower, 2", "5, leader, 4", "5, follower, 7"})
  void singleCommandCostsOnlyTheMessagesOfItsQuorum(int nodes, String role, int expectedMessages) {
    TestCluster<RaftCounter> cluster = startClusterWithoutBatching(nodes);
    int leader = findLeader(cluster);
    runUntilHeartbeatsAreAnswered(cluster);
    int sentBefore = cluster.sent().size();
    TestReply reply =
        add(cluster, role.equals("leader") ? leader : (leader + nodes - 1) % nodes, 1);
    cluster.run(COMMIT_TIME.multipliedBy(2));
    assertThat(reply.isOk()).isTrue();
    assertThat(cluster.sent().size() - sentBefore).isEqualTo(expectedMessages);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void leaderTurnsToTheOtherFollowerWithinAHeartbeatIfOneFollowerFails(int offsetFromLeader) {
    TestCluster<RaftCounter> cluster = startClusterWithoutBatching(3);
    int leader = findLeader(cluster);
    cluster.node((leader + offsetFromLeader) % 3).pause();
    TestReply first = add(cluster, leader, 1);
    cluster.run(Duration.ofMillis(250).plus(COMMIT_TIME));
    assertThat(first.isOk()).isTrue();
    for (int i = 0; i < 10; i++) {
      TestReply next = add(cluster, leader, 1);
      cluster.run(COMMIT_TIME);
      assertThat(next.isOk()).isTrue();
    }
  }

  @Test
  void batchingIntervalCostsAtMostTwoMessagesPerFollower() {
    TestCluster<RaftCounter> cluster = startCluster(5, 1);
    int sentBefore = cluster.sent().size();
    for (int i = 0; i < 200; i++) {
      add(cluster, i % 5, 1);
      cluster.run(Duration.ofMillis(10));
    }
    // The two seconds overlap at most 11 intervals, and the cluster has four followers.
    assertThat(cluster.sent().size() - sentBefore).isLessThanOrEqualTo(11 * 2 * 4);
  }

  @Test
  void followerThatIsOnlyOneBatchBehindGetsEntriesRatherThanASnapshot() {
    TestCluster<RaftCounter> cluster = startCluster(5, 3, INTERVAL, 100);
    List<TestReply> adds = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      adds.add(add(cluster, i % 5, 1));
      cluster.run(Duration.ofMillis(10));
    }
    cluster.run(RECOVERY_TIME);
    // An add would have failed if its node had received a snapshot instead of the entry.
    assertThat(adds).allMatch(TestReply::isOk);
  }

  @Test
  void constantSnapshotsNeverOvertakeAnActiveFollower() {
    TestCluster<RaftCounter> cluster = startCluster(3, 1, Duration.ZERO, 0);
    int leader = findLeader(cluster);
    for (int i = 0; i < 50; i++) {
      add(cluster, leader, 1_000_000_000);
      cluster.run(Duration.ofMillis(10));
    }
    assertThat(cluster.sent()).noneMatch(message -> message.toString().contains("\"snapshot\":[["));
  }

  @Test
  void commandIsAppliedOnceDespiteLostAndDuplicatedMessages() {
    TestCluster<RaftCounter> cluster = startCluster(3, 2);
    cluster.disturb(Duration.ofMillis(500), 0.2, 0.5);
    List<TestReply> adds = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      adds.add(add(cluster, i % 3, 1));
      cluster.run(Duration.ofMillis(20));
    }
    cluster.calm();
    cluster.run(RECOVERY_TIME);
    assertThat(adds).allMatch(TestReply::arrived);
    // Adds that were rejected while there was no leader do not count. All other adds count, even if
    // they failed with a timeout because their node received a snapshot instead of the result.
    long rejected = adds.stream().filter(add -> !add.isOk() && add.error() == UNAVAILABLE).count();
    assertThat(rejected).isLessThan(100);
    assertAllRead(cluster, 3, 300 - rejected);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void clusterServesRequestsAgainWithinTwoSecondsOfLosingItsLeader(int nodes) {
    int failovers = Suite.choose(3, 100);
    int slowFailovers = 0;
    TestCluster<RaftCounter> cluster = startCluster(nodes, 3);
    for (int i = 0; i < failovers; i++) {
      int leader = findLeader(cluster);
      cluster.run(Duration.ofMillis(cluster.random().nextInt(500)));
      cluster.node(leader).pause();
      cluster.run(Duration.ofMillis(1200));
      TestReply reply = read(cluster, (leader + 1) % nodes);
      cluster.run(Duration.ofMillis(800));
      slowFailovers += reply.arrived() ? 0 : 1;
      cluster.node(leader).resume();
      cluster.run(RECOVERY_TIME);
    }
    // An occasional split vote makes an election take longer.
    assertThat(slowFailovers).isLessThanOrEqualTo(failovers / 50);
  }

  @Test
  void acknowledgedAddsSurviveARestartOfTheLeader() {
    IntStream.range(0, Suite.seeds(30))
        .forEach(this::assertAcknowledgedAddsSurviveARestartOfTheLeader);
  }

  private void assertAcknowledgedAddsSurviveARestartOfTheLeader(int seed) {
    TestCluster<RaftCounter> cluster = startCluster(3, seed);
    List<TestReply> adds = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      adds.add(add(cluster, cluster.random().nextInt(3), 1));
      cluster.run(Duration.ofMillis(cluster.random().nextInt(60)));
    }
    long acknowledged = adds.stream().filter(TestReply::arrived).count();
    cluster.node(findLeader(cluster)).restart();
    cluster.run(RECOVERY_TIME);
    TestReply read = read(cluster, 0);
    cluster.run(RECOVERY_TIME);
    assertThat(value(read)).isBetween(acknowledged, 30L);
  }

  @Test
  void partitionedMinorityRejectsRequestsWhileTheMajorityServesThem() {
    TestCluster<RaftCounter> cluster = startCluster(5, 4);
    int leader = findLeader(cluster);
    int follower = (leader + 1) % 5;
    for (int node = 0; node < 5; node++) {
      if (node != leader && node != follower) {
        cluster.cut(leader, node);
        cluster.cut(follower, node);
      }
    }
    TestReply inDoubt = add(cluster, leader, 1);
    cluster.run(RECOVERY_TIME);
    assertThat(inDoubt.arrived()).as("reply to the add in the old leader's log").isFalse();
    List<TestReply> rejected = List.of(add(cluster, leader, 10), add(cluster, follower, 10));
    assertThat(rejected)
        .as("replies while a leader may still appear")
        .noneMatch(TestReply::arrived);
    cluster.run(Duration.ofMillis(250));
    assertThat(rejected).allSatisfy(reply -> assertThat(reply.error()).isEqualTo(UNAVAILABLE));
    TestReply majorityAdd = add(cluster, (leader + 2) % 5, 100);
    cluster.run(INTERVAL.multipliedBy(3));
    assertThat(majorityAdd.arrived()).isTrue();
    cluster.heal();
    cluster.run(RECOVERY_TIME);
    assertAllRead(cluster, 5, 101);
    assertThat(inDoubt.arrived()).as("late reply to a client that has timed out").isFalse();
  }

  @Test
  void followerCatchesUpFromASnapshotAfterALongPartition() {
    TestCluster<RaftCounter> cluster = startCluster(3, 5);
    int isolated = (findLeader(cluster) + 1) % 3;
    cluster.cut(isolated, (isolated + 1) % 3);
    cluster.cut(isolated, (isolated + 2) % 3);
    for (int i = 0; i < 200; i++) {
      add(cluster, (isolated + 1) % 3, 1);
      cluster.run(Duration.ofMillis(20));
    }
    cluster.heal();
    cluster.run(RECOVERY_TIME);
    assertThat(cluster.sent())
        .filteredOn(message -> ("n" + isolated).equals(message.dest()))
        .anyMatch(message -> message.toString().contains("\"snapshot\":[["));
    assertAllRead(cluster, 3, 200);
  }

  @Test
  void followerReturningFromAPartitionDoesNotDeposeTheLeader() {
    TestCluster<RaftCounter> cluster = startCluster(3, 6);
    int leader = findLeader(cluster);
    int isolated = (leader + 1) % 3;
    for (int i = 0; i < 3; i++) {
      cluster.cut(isolated, (isolated + 1) % 3);
      cluster.cut(isolated, (isolated + 2) % 3);
      cluster.run(RECOVERY_TIME);
      cluster.heal();
      cluster.run(RECOVERY_TIME);
      assertThat(findLeader(cluster)).isEqualTo(leader);
    }
  }

  @Test
  void committedAddsSurviveARestartOfAllNodesAtOnce() {
    TestCluster<RaftCounter> cluster = startCluster(3, 7);
    for (int round = 1; round <= 3; round++) {
      for (int i = 0; i < 20; i++) {
        add(cluster, i % 3, 1);
        cluster.run(Duration.ofMillis(20));
      }
      cluster.run(RECOVERY_TIME);
      IntStream.range(0, 3).forEach(node -> cluster.node(node).restart());
      cluster.run(RECOVERY_TIME);
      assertAllRead(cluster, 3, round * 20L);
    }
  }

  @Test
  void snapshotsKeepTheJournalBoundedAsOperationsAccumulate() {
    TestCluster<RaftCounter> cluster = startCluster(3, 8);
    int maxRecords = 0;
    for (int i = 0; i < 400; i++) {
      add(cluster, i % 3, 1);
      cluster.run(Duration.ofMillis(20));
      maxRecords = Math.max(maxRecords, disks.recordCount("n0"));
    }
    assertThat(maxRecords).isLessThan(100);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void healthyMajorityServesRequestsWhileOneDiskIsFull(int offsetFromLeader) {
    TestCluster<RaftCounter> cluster = startCluster(3, 1);
    int full = (findLeader(cluster) + offsetFromLeader) % 3;
    int healthy = (full + 1) % 3;
    disks.fill("n" + full);
    add(cluster, full, 0);
    cluster.run(RECOVERY_TIME);
    // A leader that kept its role could now commit nothing, but would keep one follower loyal.
    cluster.cut(full, (full + 2) % 3);
    TestReply served = add(cluster, healthy, 1);
    TestReply refused = add(cluster, full, 10);
    cluster.run(INTERVAL.multipliedBy(2));
    assertThat(served.isOk()).isTrue();
    assertThat(refused.error()).isEqualTo(UNAVAILABLE);
    disks.free("n" + full);
    cluster.heal();
    cluster.run(RECOVERY_TIME);
    assertAllRead(cluster, 3, 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void nodeWithAFullDiskAccumulatesNoReplies(int offsetFromLeader) {
    TestCluster<RaftCounter> cluster = startCluster(3, 1);
    int full = (findLeader(cluster) + offsetFromLeader) % 3;
    disks.fill("n" + full);
    add(cluster, (full + 1) % 3, 1);
    cluster.run(Duration.ofMinutes(1));
    disks.free("n" + full);
    cluster.sent().clear();
    cluster.run(Duration.ofSeconds(2));
    assertThat(cluster.sent().size()).isLessThan(50);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void commandSucceedsIfTheDiskAcceptsTheRetryOfItsWrite(int nodes) {
    TestCluster<RaftCounter> cluster = startCluster(nodes, 1);
    disks.fill("n0");
    TestReply reply = add(cluster, 0, 1);
    cluster.run(Duration.ofMillis(900));
    disks.free("n0");
    cluster.run(RECOVERY_TIME);
    assertThat(reply.isOk()).isTrue();
  }

  @Test
  void commandGetsAnIndefiniteErrorIfTheDiskRefusesTheRetryToo() {
    TestCluster<RaftCounter> cluster = startCluster(1, 1);
    disks.fill("n0");
    TestReply reply = add(cluster, 0, 1);
    cluster.run(Duration.ofMillis(1500));
    assertThat(reply.error()).isEqualTo(ErrorCode.CRASH.code());
  }

  @Test
  void nodeThatCannotRecoverRejectsLaterCommandsToo() {
    TestCluster<RaftCounter> cluster = startCluster(3, 1);
    cluster.node(0).kill();
    disks.restore("n0", List.of(Json.of("not a record of Raft")));
    cluster.node(0).start();
    cluster.run(RECOVERY_TIME);
    TestReply reply = add(cluster, 0, 1);
    cluster.run(Duration.ofSeconds(1));
    assertThat(reply.error()).isEqualTo(UNAVAILABLE);
  }
}

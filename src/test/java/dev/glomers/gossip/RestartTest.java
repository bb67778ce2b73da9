package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.runtime.Durability;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What nodes that keep their items have after a kill. */
class RestartTest {
  private static final Duration SETTLED = Duration.ofSeconds(3);

  /** What a disk needs to be read, or written. */
  private static final Duration SYNC = Duration.ofMillis(10);

  @ParameterizedTest
  @CsvSource({
    "STAR, DISK, RECEIVED",
    "MESH, DISK, RECEIVED",
    "MESH, DISK, ALL",
    "STAR, SEQ_KV, STORED",
    "MESH, LIN_KV, STORED"
  })
  void allIsThereThoughAllWereKilledAtOnce(
      Topology topology, Durability durability, Acknowledge acknowledge) {
    GossipCluster cluster = GossipCluster.persistent(topology, durability, acknowledge);
    List<Long> added = List.of(cluster.add(0), cluster.add(1), cluster.add(2), cluster.add(2));
    cluster.run(SETTLED);
    assertThat(cluster.gossip(2).pendingAcks()).isZero();
    for (int node = 0; node < 3; node++) {
      cluster.node(node).kill();
    }
    cluster.run(SETTLED);
    for (int node = 0; node < 3; node++) {
      cluster.node(node).start();
    }
    cluster.run(SETTLED);
    added.forEach(cluster::assertAllNodesHold);
    cluster.assertConverged();
    cluster.assertQuiescent();
  }

  @ParameterizedTest
  @EnumSource
  void aNodeHasAtOnceWhatItHadAndIsToldOnlyWhatIsNew(Topology topology) {
    GossipCluster cluster =
        GossipCluster.persistent(topology, Durability.DISK, Acknowledge.RECEIVED);
    long old = cluster.add(0);
    cluster.run(SETTLED);
    cluster.node(2).kill();
    long recent = cluster.add(1);
    cluster.run(SYNC);
    cluster.cut(0, 2);
    cluster.cut(1, 2);
    cluster.node(2).start();
    cluster.run(SYNC);
    assertThat(cluster.gossip(2).items()).containsExactly(old);
    int before = cluster.sent().size();
    cluster.heal();
    cluster.run(SETTLED);
    assertThat(cluster.gossip(2).items()).containsExactly(old, recent);
    assertThat(cluster.sent().stream().skip(before))
        .noneMatch(message -> message.toString().contains("[" + old + "]"));
  }

  @Test
  void whatALifeWasToldAndDidNotWriteIsNotTakenForTheNextLifesItems() {
    GossipCluster cluster =
        GossipCluster.persistent(Topology.STAR, Durability.DISK, Acknowledge.ALL);
    cluster.add(0);
    cluster.run(SETTLED);
    cluster.node(0).restart();
    cluster.run(SETTLED);
    cluster.node(0).kill();
    cluster.cut(0, 2);
    cluster.node(0).start();
    cluster.run(SYNC);
    long item = cluster.add(0);
    cluster.run(SETTLED);
    cluster.heal();
    cluster.run(SETTLED);
    cluster.assertAllNodesHold(item);
    cluster.assertNoViolations();
  }

  @ParameterizedTest
  @EnumSource
  void nothingIsPromisedThatIsNotOnDisk(Topology topology) {
    GossipCluster cluster =
        GossipCluster.persistent(topology, Durability.DISK, Acknowledge.RECEIVED);
    cluster.cut(0, 1);
    cluster.cut(0, 2);
    cluster.add(0);
    assertThat(cluster.gossip(0).pendingAcks()).isEqualTo(1);
    cluster.run(SYNC);
    assertThat(cluster.gossip(0).pendingAcks()).isZero();
  }
}

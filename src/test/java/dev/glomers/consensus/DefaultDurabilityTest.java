package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import dev.glomers.simulation.Wiring;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests Raft beans that set no durability, and therefore keep a temporary journal. */
class DefaultDurabilityTest {
  private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void acknowledgedAddsSurviveAKillOfAllNodes(int nodes) {
    // Part 1 sets no durability.
    TestCluster<RaftCounter> cluster =
        new TestCluster<>(nodes, Wiring.of(Parts.find().get("1-echo"), RaftCounter.class));
    List<TestReply> adds =
        IntStream.range(0, nodes)
            .mapToObj(node -> cluster.request(node, new RaftCounter.Add(7)))
            .toList();
    cluster.run(SETTLE_TIME);
    assertThat(adds).allMatch(TestReply::isOk);

    IntStream.range(0, nodes).forEach(node -> cluster.node(node).kill());
    IntStream.range(0, nodes).forEach(node -> cluster.node(node).start());
    TestReply read = cluster.request(0, new RaftCounter.Read());
    cluster.run(SETTLE_TIME);
    assertThat(read.body(RaftCounter.ReadOk.class).value()).isEqualTo(7L * nodes);
  }

  @Test
  void refusedCommandIsNeitherAcknowledgedNorSentUntilARetrySucceeds() {
    FakeDisks disks = new FakeDisks();
    TestCluster<RaftCounter> cluster =
        new TestCluster<>(
            3,
            Configs.consensus(Map.of())
                .<Collaborators>compose(
                    node ->
                        new Collaborators(
                            node.bus(), node.scheduler(), () -> disks.newStorage(node.scheduler())))
                .andThen(RaftCounter::new));
    cluster.run(SETTLE_TIME);
    // The first node wins the first election.
    disks.fill("n0");
    TestReply add = cluster.request(0, new RaftCounter.Add(987_654_321));
    cluster.run(Duration.ofMillis(900));
    assertThat(add.arrived()).isFalse();
    assertThat(cluster.sent()).noneMatch(message -> message.toString().contains("987654321"));

    disks.free("n0");
    cluster.run(SETTLE_TIME);
    assertThat(add.isOk()).isTrue();
    assertThat(cluster.sent()).anyMatch(message -> message.toString().contains("987654321"));
  }
}

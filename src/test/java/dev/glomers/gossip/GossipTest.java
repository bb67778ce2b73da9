package dev.glomers.gossip;

import static dev.glomers.gossip.BatchBuilder.batchFrom;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.challenge.Configs;
import dev.glomers.challenge.ReplicatedSet;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Deferred;
import dev.glomers.runtime.TestInvariants;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.TestNode;
import dev.glomers.simulation.Collaborators;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the gossip engine is configured and started. */
class GossipTest {
  private static final Items IGNORE_ITEMS = (origin, end, item) -> {};

  private final TestScheduler scheduler = new TestScheduler();
  private final TestNode node = new TestNode(scheduler);

  private Gossip gossip(String durability, String acknowledge) {
    return Configs.gossip(Map.of("durability", durability, "acknowledge", acknowledge))
        .apply(new Collaborators(node.bus(), scheduler, Configs.NO_STORAGE));
  }

  /** Starts gossip on the test node. The future completes once recovery has finished. */
  private CompletableFuture<Replication> start(Gossip gossip) {
    CompletableFuture<Replication> started = new CompletableFuture<>();
    node.start(
        (cluster, on) ->
            gossip.start(
                cluster,
                on,
                replication -> {
                  started.complete(replication);
                  return IGNORE_ITEMS;
                }));
    return started;
  }

  @ParameterizedTest
  @CsvSource({
    "memory, all, false",
    "temporary, received, true",
    "disk, received, true",
    "seq-kv, received, false",
    "seq-kv, stored, true",
    "lin-kv, all, true"
  })
  void gossipIsDurableOnlyIfItemsArePersistedBeforeTheyAreSent(
      String durability, String acknowledge, boolean durable) {
    assertThat(gossip(durability, acknowledge).isDurable()).isEqualTo(durable);
  }

  @Test
  void incarnationNumberComesFromWallClockWithoutPersistence() {
    scheduler.setWallClock(Instant.ofEpochMilli(5000));
    String origin = start(gossip("memory", "received")).join().incarnation();
    assertThat(Incarnations.numberOf(origin)).isBetween(5000L * 1024, 5001L * 1024 - 1);
  }

  @Test
  void newLogStartsEmptyWhenStabilityIsNotTracked() {
    Replication replication = start(gossip("memory", "received")).join();
    assertThat(replication.length(replication.incarnation())).isZero();
  }

  @Test
  void gapInBatchFailsWhenApplicationNeverDropsItems() {
    Replication replication = start(gossip("memory", "received")).join();
    List<Extent> log = List.of(new Extent("n2.1", 1, List.of(Json.of(2))));
    Batch gap =
        batchFrom("n2.1").hub("n1").to(replication.incarnation()).end(2).at(1).log(log).build();
    assertThatThrownBy(() -> replication.onBatch("n2", gap))
        .isInstanceOf(IllegalStateException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"seq-kv", "lin-kv"})
  void recoveryContactsTheConfiguredKeyValueStore(String store) {
    assertThat(start(gossip(store, "stored"))).isNotDone();
    scheduler.advance(Duration.ZERO);
    assertThat(node.drainSent()).singleElement().asString().contains("'dest':'" + store + "'");
  }

  @Test
  void startedNodeShowsItsLogLengthsToVisualizer() {
    start(gossip("memory", "received")).join().add(Json.of(1));
    assertThat(node.node().displayedState()).containsKey("has");
  }

  @Test
  void nodeShowsNoStateUntilRecoveryCompletes() {
    assertThat(start(gossip("lin-kv", "stored"))).isNotDone();
    assertThat(node.node().displayedState()).isEmpty();
  }

  @Test
  void retryIntervalOfZeroIsRejectedWithItsName() {
    assertThatThrownBy(() -> GossipCluster.of(2, 1, Map.of("retry-interval", "0ms")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("glomers.gossip.retry-interval");
  }

  @Test
  void invariantChecksCoverOnePeerPerCallInTurn() {
    GossipCluster cluster = GossipCluster.of(4, 1, GossipCluster.config(Topology.MESH, 0));
    cluster.add(0);
    cluster.run(Duration.ofSeconds(3));
    TestInvariants invariants = new TestInvariants();
    for (int turn = 0; turn < 3; turn++) {
      cluster.node(1).claim(invariants);
    }
    assertThat(invariants.reportedPeers()).containsExactly("n0", "n2", "n3");
    assertThat(invariants.monotonicValues())
        .isEqualTo(Map.of("the number of items and stability notices held", 1L));
  }

  @Test
  void catchUpCompletesAtOnceInSingleNodeCluster() {
    GossipCluster cluster = GossipCluster.of(1, 1, GossipCluster.config(Topology.STAR, 100));
    assertThat(cluster.gossip(0).replication().catchUp().toCompletableFuture()).isCompleted();
  }

  @Test
  void catchUpTakesOneRoundTrip() {
    GossipCluster cluster = GossipCluster.of(3, 1, GossipCluster.config(Topology.MESH, 100));
    cluster.delay(Duration.ofMillis(10));
    cluster.run(Duration.ofSeconds(10));
    cluster.node(0).restart();
    var caughtUp = cluster.gossip(0).replication().catchUp().toCompletableFuture();
    cluster.run(Duration.ofMillis(19));
    assertThat(caughtUp).isNotCompleted();
    cluster.run(Duration.ofMillis(1));
    assertThat(caughtUp).isCompleted();
  }

  @Test
  void engineWithItsOwnIncarnationNumberDoesNotWaitForADiskThatItNeverUses() {
    TestScheduler clock = new TestScheduler();
    TestNode host = new TestNode(clock);
    Gossip gossip =
        Configs.gossip(Map.of("durability", "disk"))
            .apply(new Collaborators(host.bus(), clock, Configs.NO_STORAGE));
    CompletableFuture<ReplicatedSet> set = new CompletableFuture<>();
    host.start(
        (cluster, on) ->
            gossip
                .start(cluster, on, CompletableFuture.completedStage(0L), ReplicatedSet::new)
                .thenAccept(set::complete));
    assertThat(set.join().add(Json.of(1))).isCompleted();
  }

  @Test
  void engineWithItsOwnIncarnationNumberRecoversFromPeersEvenIfADiskIsConfigured() {
    Gossip gossip = gossip("disk", "replicated");
    CompletableFuture<Replication> started = new CompletableFuture<>();
    node.start(
        (cluster, on) ->
            gossip.start(
                cluster,
                on,
                CompletableFuture.completedStage(1L),
                replication -> {
                  started.complete(replication);
                  return IGNORE_ITEMS;
                }));
    assertThat(started.join().recoverAcknowledgedItems()).isNotDone();
    assertThat(node.drainSent()).anyMatch(message -> message.contains("'type':'sync'"));
  }

  @Test
  void applicationCanAddItsFirstItemWhenAnotherItemBecomesStable() {
    List<String> stableLogs = new ArrayList<>();
    CompletableFuture<Replication> started = new CompletableFuture<>();
    Items addsWhenStable =
        new Items() {
          @Override
          public void apply(String incarnation, int position, Json item) {}

          @Override
          public boolean wantStability() {
            return true;
          }

          @Override
          public void stable(String incarnation, int length) {
            stableLogs.add(incarnation);
            started.join().add(Json.of(length));
          }
        };
    Gossip gossip = gossip("memory", "received");
    node.start(
        (cluster, on) ->
            gossip.start(
                cluster,
                on,
                CompletableFuture.completedStage(0L),
                replication -> {
                  started.complete(replication);
                  return addsWhenStable;
                }));
    List<Json> items = List.of(Json.of(1));
    List<Extent> log = List.of(new Extent("n3.0", 0, items), new Extent("n2.0", 0, items));
    for (String peer : List.of("n2", "n3")) {
      started
          .join()
          .onBatch(peer, batchFrom(peer + ".0").hub("n1").to("n1.0").end(2).at(1).log(log).build());
    }
    assertThat(stableLogs).containsExactly("n3.0", "n2.0");
  }

  @Test
  void addDuringTheStartFailsTheStartAndNamesTheRule() {
    Gossip gossip = gossip("memory", "received");
    CompletableFuture<Items> started = new CompletableFuture<>();
    Function<Replication, Items> addsTooEarly =
        replication -> {
          replication.add(Json.of(1));
          return IGNORE_ITEMS;
        };
    node.start((cluster, on) -> Deferred.forward(gossip.start(cluster, on, addsTooEarly), started));
    assertThat(started).isCompletedExceptionally();
    assertThatThrownBy(started::join).hasMessageContaining("the stage of Gossip.start");
  }
}

package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.glomers.challenge.Configs;
import dev.glomers.challenge.Counter;
import dev.glomers.challenge.GSet;
import dev.glomers.challenge.ReplicatedSet;
import dev.glomers.challenge.kafka.Kafka;
import dev.glomers.challenge.txn.Txn;
import dev.glomers.consensus.Agreement;
import dev.glomers.consensus.Consensus;
import dev.glomers.part.Parts;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.ForwardingStorage;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import dev.glomers.simulation.Wiring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests gossip beans that set no durability, and therefore keep a temporary journal. */
class DefaultDurabilityTest {
  private static final int NODES = 3;
  private static final Duration SETTLE_TIME = Duration.ofSeconds(10);

  record Add(int element) {}

  record AddOk() {}

  record Read() {}

  record ReadOk(List<Json> elements) {}

  /** A set whose engine chooses the incarnation number. */
  static class SetBean implements Challenge {
    final Gossip gossip;

    SetBean(Gossip gossip) {
      this.gossip = gossip;
    }

    CompletionStage<ReplicatedSet> startGossip(Cluster cluster, Handlers on) {
      return gossip.start(cluster, on, ReplicatedSet::new);
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      CompletionStage<ReplicatedSet> ready = startGossip(cluster, on);
      on.request(
          Add.class,
          add ->
              ready
                  .thenCompose(set -> set.add(Json.of(add.element())))
                  .thenApply(unused -> new AddOk()));
      on.request(Read.class, unused -> ready.thenApply(set -> new ReadOk(set.values())));
    }
  }

  /** A set that supplies its own incarnation number. */
  static final class NumberedSetBean extends SetBean {
    private final Scheduler scheduler;

    NumberedSetBean(Gossip gossip, Scheduler scheduler) {
      super(gossip);
      this.scheduler = scheduler;
    }

    @Override
    CompletionStage<ReplicatedSet> startGossip(Cluster cluster, Handlers on) {
      long number = scheduler.wallClock().toEpochMilli();
      return gossip.start(
          cluster, on, CompletableFuture.completedStage(number), ReplicatedSet::new);
    }
  }

  /** Answers each positive number with its negation, as a receipt. */
  private record Receipts(Replication replication) implements Items {
    @Override
    public void apply(String incarnation, int position, Json item) {
      if (item.as(Integer.class) > 0) {
        replication.add(Json.of(-item.as(Integer.class)));
      }
    }
  }

  @Test
  void beanThatAddsAnItemForEachItemThatItAppliesStartsAgainAfterAKill() {
    List<CompletionStage<Receipts>> starts = new ArrayList<>();
    TestCluster<Challenge> cluster =
        new TestCluster<>(
            2,
            Configs.gossip(Map.of())
                .andThen(
                    gossip -> (nodes, on) -> starts.add(gossip.start(nodes, on, Receipts::new))));
    starts.get(0).toCompletableFuture().join().replication().add(Json.of(7));
    cluster.run(Duration.ofSeconds(1));

    cluster.node(1).restart();

    Replication restarted = starts.get(2).toCompletableFuture().join().replication();
    assertThat(restarted.length(restarted.incarnation())).isEqualTo(1);
  }

  /** A set that also keeps a sum in Raft, and a list of notes in the node's main journal. */
  static final class ThreeJournalsBean extends SetBean {
    private final Consensus consensus;
    private final Storage storage;
    private final List<String> recoveredNotes = new ArrayList<>();

    record Increase(int delta) {}

    record IncreaseOk(int sum) {}

    record Note(String text) {}

    record NoteOk() {}

    ThreeJournalsBean(Gossip gossip, Consensus consensus, Storage storage) {
      super(gossip);
      this.consensus = consensus;
      this.storage = storage;
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      super.start(cluster, on);
      Agreement<Integer> sum = consensus.start(cluster, on, ThreeJournalsBean::increase);
      on.request(Increase.class, request -> sum.submit(request.delta()).thenApply(IncreaseOk::new));
      storage.open(cluster.self(), record -> recoveredNotes.add(record.as(String.class)));
      on.request(
          Note.class,
          note -> storage.append(List.of(note.text())).thenApply(unused -> new NoteOk()));
    }

    private static int increase(Map<Json, Json> state, Json delta) {
      Json key = Json.of("sum");
      int sum = state.getOrDefault(key, Json.of(0)).as(Integer.class) + delta.as(Integer.class);
      state.put(key, Json.of(sum));
      return sum;
    }
  }

  /** Whether every {@link RefusingStorage} of this test refuses to append. */
  private boolean isDiskFull;

  private final class RefusingStorage extends ForwardingStorage {
    RefusingStorage(Storage delegate) {
      super(delegate);
    }

    @Override
    public CompletionStage<Void> append(List<?> records) {
      return isDiskFull
          ? CompletableFuture.failedStage(new StorageException.Full("the disk is full"))
          : super.append(records);
    }

    @Override
    public Optional<Storage> temporaryJournal(String engine) {
      return super.temporaryJournal(engine).map(RefusingStorage::new);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {SetBean.class, NumberedSetBean.class})
  void beanRepliesAtOnceAndKeepsItsItemsWhenAllNodesAreKilled(Class<? extends SetBean> bean) {
    TestCluster<?> cluster = start(bean);
    for (int node = 0; node < NODES; node++) {
      assertThat(cluster.request(node, new Add(node)).isOk()).isTrue();
    }
    // No time has passed, so no item has reached a peer.
    killAndRestartAllNodes(cluster);

    for (int node = 0; node < NODES; node++) {
      assertThat(read(cluster, node)).containsExactly(node);
    }
    cluster.run(SETTLE_TIME);
    for (int node = 0; node < NODES; node++) {
      assertThat(read(cluster, node)).containsExactlyInAnyOrder(0, 1, 2);
    }
  }

  @Test
  void beanCanUseGossipConsensusAndItsOwnJournalSideBySide() {
    TestCluster<ThreeJournalsBean> cluster = start(ThreeJournalsBean.class);
    List<TestReply> writes =
        List.of(
            cluster.request(0, new Add(1)),
            cluster.request(0, new ThreeJournalsBean.Increase(20)),
            cluster.request(0, new ThreeJournalsBean.Note("kept")));
    cluster.run(SETTLE_TIME);
    assertThat(writes).allMatch(TestReply::isOk);
    killAndRestartAllNodes(cluster);

    TestReply increase = cluster.request(0, new ThreeJournalsBean.Increase(3));
    cluster.run(SETTLE_TIME);
    assertThat(read(cluster, 0)).containsExactly(1);
    assertThat(increase.body(ThreeJournalsBean.IncreaseOk.class).sum()).isEqualTo(23);
    assertThat(cluster.node(0).challenge().recoveredNotes).containsExactly("kept");
    assertThat(cluster.logged()).isEmpty();
  }

  @Test
  void refusedItemIsNeitherAcknowledgedNorSentUntilARetrySucceeds() {
    TestCluster<SetBean> cluster =
        new TestCluster<>(
            NODES,
            Configs.gossip(Map.of()).compose(this::withRefusingStorage).andThen(SetBean::new));
    int refused = 987_654_321;
    isDiskFull = true;
    assertThat(cluster.request(0, new Add(refused)).error()).isEqualTo(ErrorCode.CRASH.code());
    assertThat(cluster.request(0, new Add(2)).error())
        .isEqualTo(ErrorCode.TEMPORARILY_UNAVAILABLE.code());
    // Several retries fail in this time, and the peers ask n0 for its items.
    cluster.run(SETTLE_TIME);
    assertThat(read(cluster, 1)).isEmpty();
    assertThat(cluster.sent())
        .anyMatch(message -> "n0".equals(message.src()))
        .noneMatch(message -> message.toString().contains(String.valueOf(refused)));

    isDiskFull = false;
    cluster.run(SETTLE_TIME);
    for (int node = 0; node < NODES; node++) {
      assertThat(read(cluster, node)).containsExactly(refused);
    }
    killAndRestartAllNodes(cluster);
    assertThat(read(cluster, 0)).containsExactly(refused);
  }

  static Stream<Arguments> writesAndReads() {
    String txnWrite = "'txn','txn':[['w',1,7]]";
    String txnRead = "'txn','txn':[['r',1,null]]";
    String commit = "'commit_offsets','offsets':{'k':1}";
    return Stream.of(
        arguments("6c-txn", Txn.class, 0, txnWrite, txnRead),
        arguments("6c-txn", Txn.class, 1, txnWrite, txnRead),
        arguments("g-set", GSet.class, 1, "'add','element':7", "'read'"),
        arguments("pn-counter", Counter.class, 1, "'add','delta':7", "'read'"),
        arguments("5c-kafka", Kafka.class, 1, commit, "'list_committed_offsets','keys':['k']"));
  }

  /** The journal of the reader, n0, refuses a write of its own or a write from its peer. */
  @ParameterizedTest
  @MethodSource("writesAndReads")
  void readShowsNoWriteThatTheJournalLacks(
      String part, Class<? extends Challenge> bean, int writer, String write, String read) {
    Wiring<? extends Challenge> beans = Wiring.of(Parts.find().get(part), bean);
    Iterator<Boolean> isReader = List.of(true, false).iterator();
    TestCluster<Challenge> cluster =
        new TestCluster<>(
            2, node -> beans.apply(isReader.next() ? withRefusingStorage(node) : node));
    // Kafka commits only the offset of a visible entry. The other parts refuse this request.
    cluster.request(1, "{'type':'send','key':'k','msg':7}");
    cluster.run(Duration.ofSeconds(30));
    isDiskFull = true;
    assertThat(cluster.request(0, "{'type':" + read + "}").isOk()).isTrue();

    cluster.request(writer, "{'type':" + write + "}");
    cluster.run(SETTLE_TIME);
    assertThat(cluster.request(0, "{'type':" + read + "}").error())
        .isEqualTo(ErrorCode.TEMPORARILY_UNAVAILABLE.code());

    isDiskFull = false;
    cluster.run(SETTLE_TIME);
    assertThat(cluster.request(0, "{'type':" + read + "}").isOk()).isTrue();
  }

  private Collaborators withRefusingStorage(Collaborators node) {
    return new Collaborators(
        node.bus(), node.scheduler(), () -> new RefusingStorage(node.storage().get()));
  }

  /** Injects the beans with the properties of part 1, which sets no durability. */
  private static <C extends Challenge> TestCluster<C> start(Class<C> bean) {
    return new TestCluster<>(NODES, Wiring.of(Parts.find().get("1-echo"), bean));
  }

  private static void killAndRestartAllNodes(TestCluster<?> cluster) {
    IntStream.range(0, NODES).forEach(node -> cluster.node(node).kill());
    cluster.run(Duration.ofSeconds(1));
    IntStream.range(0, NODES).forEach(node -> cluster.node(node).start());
  }

  private static List<Integer> read(TestCluster<?> cluster, int node) {
    List<Json> values = cluster.request(node, new Read()).body(ReadOk.class).elements();
    return values.stream().map(value -> value.as(Integer.class)).toList();
  }
}

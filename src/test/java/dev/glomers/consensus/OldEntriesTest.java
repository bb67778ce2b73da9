package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.challenge.Configs;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts nodes on journals of version 1, whose entries hold commands. */
class OldEntriesTest {
  private static final Json SUM = Json.of("sum");

  /** A snapshot with the sum 100, two adds, and an add that changed the sum and was refused. */
  private static final String JOURNAL =
      """
      [7,"n0",[[2,7,{"":1,"n0.1":1},{"pairs":[["sum",100]]}]],3,[[7,"n0.1",2,["add",{"delta":20}]]]]
      [8,"n0",[],4,[[8,"",2,null],[8,"n1.1",1,["add",{"delta":3}]]]]
      [8,"n0",[],6,[[8,"n1.1",2,["add",{"delta":-1}]]]]
      """;

  private static final int STORED_SUM = 122;

  record Add(int delta) {}

  record AddOk(int sum) {}

  /** The records with which version 1 reads a journal and the entries of a message. */
  record OldRecord(long term, String vote, Json snapshot, long firstIndex, Json entries)
      implements Tuple {}

  record OldEntry(long term, String session, long serialNumber, Json command) implements Tuple {}

  private final FakeDisks disks = new FakeDisks();

  /** The machine that a node gets when it starts. */
  private StateMachine machine = adder(1);

  private static StateMachine adder(int factor) {
    return new StateMachine()
        .on(
            Add.class,
            (state, add) -> {
              int sum = state.get(SUM).as(Integer.class) + factor * add.delta();
              state.put(SUM, Json.of(sum));
              if (add.delta() < 0) {
                throw new RpcException(ErrorCode.ABORT, "the delta is negative");
              }
              return new AddOk(sum);
            });
  }

  private Challenge createNode(Collaborators node) {
    Collaborators withDisk =
        new Collaborators(node.bus(), node.scheduler(), () -> disks.newStorage(node.scheduler()));
    Consensus consensus = Configs.consensus(Map.of("durability", "disk")).apply(withDisk);
    return (nodes, on) -> on.request(Add.class, consensus.start(nodes, on, machine)::submitFor);
  }

  private void store(String node, String journal, int records) {
    disks.restore(node, journal.lines().limit(records).map(Json::ofTrustedText).toList());
  }

  private static void assertAllRead(TestCluster<Challenge> cluster, int nodes, int sum) {
    for (int node = 0; node < nodes; node++) {
      TestReply reply = cluster.request(node, new Add(0));
      cluster.run(Duration.ofSeconds(2));
      assertThat(reply.body(AddOk.class).sum()).isEqualTo(sum);
    }
  }

  /** The third node's journal lags behind by a number of records. */
  @ParameterizedTest
  @ValueSource(ints = {0, 2, 3})
  void oldCommandsRunOnceSoThatALaterVersionCannotChangeThem(int missingRecords) {
    store("n0", JOURNAL, 3);
    store("n1", JOURNAL, 3);
    store("n2", JOURNAL, 3 - missingRecords);
    TestCluster<Challenge> cluster = new TestCluster<>(3, this::createNode);
    cluster.run(Duration.ofSeconds(5));

    machine = adder(1000);
    IntStream.range(0, 3).forEach(node -> cluster.node(node).restart());
    cluster.run(Duration.ofSeconds(5));

    assertAllRead(cluster, 3, STORED_SUM);
  }

  @Test
  void commandThatWaitsForTheStartSeesTheOldCommands() {
    store("n0", JOURNAL, 3);
    assertAllRead(new TestCluster<>(1, this::createNode), 1, STORED_SUM);
  }

  @Test
  void nodeThatCannotDecodeAnOldCommandStopsAndKeepsItsJournal() {
    store("n0", JOURNAL, 3);
    List<Json> stored = disks.backUp("n0");
    machine = new StateMachine();
    TestCluster<Challenge> cluster = new TestCluster<>(1, this::createNode);
    assertThatThrownBy(() -> cluster.run(Duration.ofSeconds(1)))
        .hasMessageContainingAll("the node stops", "no handler for add");
    assertThat(disks.backUp("n0")).isEqualTo(stored);

    machine = adder(1);
    cluster.node(0).start();
    assertAllRead(cluster, 1, STORED_SUM);
  }

  @Test
  void readerOfVersion1RefusesEveryNewRecordAndEntry() {
    store("n0", JOURNAL, 3);
    assertAllRead(new TestCluster<>(1, this::createNode), 1, STORED_SUM);
    assertThat(disks.backUp("n0"))
        .isNotEmpty()
        .allSatisfy(
            record ->
                assertThatThrownBy(() -> record.as(OldRecord.class))
                    .hasMessageContaining("more than 5 elements"));
    Json entry = Json.of(PersistentState.LogEntry.of(1, "n0.1", 1, Changes.NONE));
    assertThatThrownBy(() -> entry.as(OldEntry.class)).hasMessageContaining("more than 4 elements");
  }

  @Test
  void journalOfALaterVersionIsRefused() {
    store("n0", "[7,\"n0\",[],1,[],3]", 1);
    TestCluster<Challenge> cluster = new TestCluster<>(1, this::createNode);
    TestReply reply = cluster.request(0, new Add(0));
    cluster.run(Duration.ofSeconds(2));
    assertThat(reply.body("error", Json.class).toString()).contains("a later release");
  }
}

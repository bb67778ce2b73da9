package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.txn.Txn;
import dev.glomers.challenge.txn.TxnConfig;
import dev.glomers.consensus.Agreement;
import dev.glomers.consensus.Consensus;
import dev.glomers.gossip.Gossip;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.ForwardingStorage;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Tests that a client gets a reply when the journal or the state machine of a single node fails.
 */
class FailureRepliesTest {
  private static final Map<String, String> ON_DISK = Map.of("durability", "disk");
  private static final Duration RETRY_TIME = Duration.ofMillis(1200);
  private static final String REASON = "Read-only file system";

  private boolean refusesWrites;

  record ErrorBody(int code, String text) {}

  record Divide(long by) {}

  record ReadOk(Json value) {}

  private final class RefusingStorage extends ForwardingStorage {
    RefusingStorage(Storage delegate) {
      super(delegate);
    }

    @Override
    public CompletionStage<Void> append(List<?> records) {
      return refusesWrites ? refuse() : super.append(records);
    }

    @Override
    public CompletionStage<Void> replace(List<?> records) {
      return refusesWrites ? refuse() : super.replace(records);
    }

    private CompletionStage<Void> refuse() {
      CompletableFuture<Void> refused = new CompletableFuture<>();
      super.append(List.of())
          .thenRun(() -> refused.completeExceptionally(new StorageException.Full(REASON)));
      return refused;
    }
  }

  private TestCluster<Challenge> start(Function<Collaborators, Challenge> factory) {
    TestCluster<Challenge> cluster =
        new TestCluster<>(
            1,
            node ->
                factory.apply(
                    new Collaborators(
                        node.bus(),
                        node.scheduler(),
                        () -> new RefusingStorage(node.storage().get()))));
    cluster.run(RETRY_TIME);
    return cluster;
  }

  private static Gossip gossip(Collaborators node) {
    return Configs.gossip(ON_DISK).apply(node);
  }

  private static Consensus consensus(Collaborators node) {
    return Configs.consensus(ON_DISK).apply(node);
  }

  private static TestReply call(TestCluster<Challenge> cluster, String body) {
    TestReply reply = cluster.request(0, body);
    cluster.run(RETRY_TIME);
    return reply;
  }

  private static void assertError(TestReply reply, int code, String text) {
    assertThat(reply.body(ErrorBody.class).code()).isEqualTo(code);
    assertThat(reply.body(ErrorBody.class).text()).contains(text);
  }

  /** Checks that a write fails indefinitely, and takes effect once the disk accepts it. */
  private void assertWriteSurvivesRefusal(
      TestCluster<Challenge> cluster, String write, String read, String value) {
    refusesWrites = true;
    assertError(call(cluster, write), 13, REASON);
    assertError(call(cluster, write), 11, REASON);
    refusesWrites = false;
    cluster.run(RETRY_TIME);
    assertThat(call(cluster, read).body(ReadOk.class).value()).hasToString(value);
  }

  @Test
  void counterReportsARefusedWrite() {
    assertWriteSurvivesRefusal(
        start(node -> new Counter(gossip(node))),
        "{'type':'add','delta':5}",
        "{'type':'read'}",
        "5");
  }

  @Test
  void setReportsARefusedWrite() {
    assertWriteSurvivesRefusal(
        start(node -> new GSet(gossip(node))),
        "{'type':'add','element':5}",
        "{'type':'read'}",
        "[5]");
  }

  @Test
  void raftReportsARefusedWrite() {
    assertWriteSurvivesRefusal(
        start(node -> new LinKv(consensus(node))),
        "{'type':'write','key':1,'value':5}",
        "{'type':'read','key':1}",
        "5");
  }

  @Test
  void readOnlyTransactionDoesNotWaitForARefusedWrite() {
    TxnConfig config = Configs.withOverrides(TxnConfig.class, Map.of());
    TestCluster<Challenge> cluster = start(node -> new Txn(gossip(node), node.scheduler(), config));
    String read = "{'type':'txn','txn':[['r',1,null]]}";
    refusesWrites = true;
    assertError(call(cluster, "{'type':'txn','txn':[['w',1,5]]}"), 13, REASON);
    assertError(call(cluster, read), 11, REASON);
    refusesWrites = false;
    cluster.run(RETRY_TIME);
    assertThat(call(cluster, read).isOk()).isTrue();
  }

  @Test
  void exceptionOfAStateMachineFailsOnlyItsCommand() {
    TestCluster<Challenge> cluster =
        start(
            node ->
                (members, on) -> {
                  Agreement<Json> quotient =
                      consensus(node)
                          .start(members, on, (state, by) -> Json.of(6 / by.as(Long.class)));
                  on.request(
                      Divide.class, divide -> quotient.submit(divide.by()).thenApply(ReadOk::new));
                });
    TestReply failed = cluster.request(0, new Divide(0));
    assertThat(call(cluster, "{'type':'divide','by':2}").body(ReadOk.class).value())
        .hasToString("3");
    assertError(failed, 13, "ArithmeticException");
  }

  @Test
  void failedRecoveryFailsTheRequestsThatWaitForIt() {
    assertErrorAfterFailedRecovery(node -> new Counter(gossip(node)), 13);
  }

  @Test
  void failedRecoveryOfRaftGivesADefiniteErrorWithTheCause() {
    assertErrorAfterFailedRecovery(node -> new LinKv(consensus(node)), 11);
  }

  private void assertErrorAfterFailedRecovery(
      Function<Collaborators, Challenge> factory, int code) {
    TestCluster<Challenge> cluster =
        start(
            node -> {
              node.storage().get().open("n0", record -> {});
              return factory.apply(node);
            });
    assertError(call(cluster, "{'type':'read','key':1}"), code, "may be called only once");
  }

  @Test
  void appendBeforeOpenFailsTheRequest() {
    TestCluster<Challenge> cluster =
        start(
            node ->
                (members, on) ->
                    on.request(
                        Divide.class, divide -> node.storage().get().append(List.of(divide))));
    assertError(call(cluster, "{'type':'divide','by':2}"), 13, "call Storage.open()");
  }
}

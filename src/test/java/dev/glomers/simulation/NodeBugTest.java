package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Stages;
import dev.glomers.simulation.world.Violation;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how the simulator reports a blocking call, and a handler's result that is no reply. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("FutureReturnValueIgnored") // These handlers misuse futures on purpose.
class NodeBugTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final String THIS_FILE = "(NodeBugTest.java:";

  record Generate() {}

  record GenerateOk(long id) {}

  record Ts() {}

  record TsOk(long ts) {}

  private static CompletableFuture<GenerateOk> fetchId(Collaborators node) {
    return node.bus()
        .request("lin-tso", new Ts(), TsOk.class)
        .thenApply(reply -> new GenerateOk(reply.ts()))
        .toCompletableFuture();
  }

  private static Challenge handling(Collaborators node, Function<Collaborators, ?> handler) {
    return (cluster, on) -> on.request(Generate.class, request -> handler.apply(node));
  }

  private static TestReply request(Function<Collaborators, ?> handler) {
    TestCluster<Challenge> cluster = new TestCluster<>(1, node -> handling(node, handler));
    TestReply reply = cluster.request(0, new Generate());
    cluster.run(SECOND);
    return reply;
  }

  private static void assertFails(Function<Collaborators, ?> handler, String... messageParts) {
    assertThatThrownBy(() -> request(handler))
        .isInstanceOf(Violation.class)
        .hasMessageContaining(THIS_FILE)
        .hasMessageContainingAll(messageParts);
  }

  /** Calls an action as a careless challenge would, which hides every exception. */
  private static GenerateOk orZero(Callable<GenerateOk> action) {
    try {
      return action.call();
    } catch (Exception e) {
      return new GenerateOk(0);
    }
  }

  @Test
  void joinInAHandlerFailsWithItsLineAndTheRemedy() {
    assertFails(node -> fetchId(node).join(), "join() at ", "blocks the event loop", "thenCompose");
  }

  @Test
  void getFailsEvenIfTheChallengeCatchesTheException() {
    assertFails(node -> orZero(() -> fetchId(node).get()), "get() at ");
    assertFails(node -> orZero(() -> fetchId(node).get(1, TimeUnit.HOURS)), "get() at ");
  }

  @Test
  void joinInACallbackOrTimerFails() {
    assertFails(node -> fetchId(node).thenApply(unused -> fetchId(node).join()), "join() at ");
    assertFails(
        node -> {
          node.scheduler().after(Duration.ZERO, () -> fetchId(node).join());
          return new GenerateOk(1);
        },
        "join() at ");
  }

  @Test
  void stagesOfTheStoreAndOfStagesAllRefuseToBlock() {
    assertFails(node -> node.store("lin-kv").write("k", 1).toCompletableFuture().join(), "join()");
    assertFails(node -> Stages.all(List.of(fetchId(node))).toCompletableFuture().join(), "join()");
  }

  @Test
  void joinInStartFails() {
    Function<Collaborators, Challenge> waitingForItsJournal =
        node ->
            (cluster, on) ->
                node.storage().get().open("n0", record -> {}).toCompletableFuture().join();
    assertThatThrownBy(() -> new TestCluster<>(1, waitingForItsJournal))
        .hasMessageContainingAll("join() at ", THIS_FILE);
  }

  @Test
  void joinOnACompletedStageReturnsItsValue() {
    TestReply reply =
        request(
            node -> {
              CompletableFuture<GenerateOk> id = fetchId(node);
              return id.thenApply(unused -> id.join());
            });
    assertThat(reply.isOk()).isTrue();
  }

  @Test
  void blockingEndsASimulationWithTheSameAnomalyEachTime() {
    OfficialTest test = OfficialTest.of("unique-ids").nodeCount(2).rate(10).timeLimit(2).build();
    Simulation simulation =
        Simulation.of(test, node -> handling(node, unused -> fetchId(node).join()));
    Transcript transcript = new Transcript();
    Run run = simulation.run(1, transcript);
    assertThat(run.anomalies()).extracting(Anomaly::kind).containsExactly("blocked");
    assertThat(simulation.runWithoutHistory(1).anomalies()).isEqualTo(run.anomalies());
    assertThat(
            Explainer.explain(run, transcript, run.measured()).orElseThrow().headline().sentence())
        .contains(THIS_FILE);
  }

  @Test
  void resultThatIsNoReplyFailsWithTheRegistrationAndTheRemedy() {
    assertFails(node -> "7", "handler of generate", "java.lang.String", "such as GenerateOk");
    assertFails(node -> Optional.of(new GenerateOk(1)), "Unwrap the Optional");
    assertFails(node -> Uni.createFrom().item(new GenerateOk(1)), "subscribeAsCompletionStage");
    assertFails(node -> fetchId(node).thenAccept(id -> {}), "stage of null", "not with thenAccept");
    assertFails(node -> fetchId(node).thenApply(id -> fetchId(node)), "Use thenCompose");
  }

  @Test
  void resultIsIgnoredIfTheSenderExpectsNoReply() {
    TestCluster<Challenge> cluster =
        new TestCluster<>(
            1,
            node ->
                (members, on) -> {
                  on.request(Generate.class, request -> true);
                  node.bus().send("n0", new Generate());
                });
    cluster.run(SECOND);
    assertThat(cluster.sent()).hasSize(1);
    assertThat(cluster.logged()).isEmpty();
  }

  @Test
  void testMayDeliverAOneWayMessageAsARequest() {
    TestCluster<Challenge> cluster =
        new TestCluster<>(1, node -> (members, on) -> on.message(Ts.class, (src, message) -> {}));
    assertThat(cluster.request(0, new Ts()).error()).isEqualTo(13);
    assertThat(cluster.logged()).singleElement().asString().contains("with on.request");
  }

  @Test
  void failureOfAHandlerNamesTheUsersLineInsteadOfTheJdks() {
    TestCluster<Challenge> cluster =
        new TestCluster<>(1, node -> handling(node, unused -> Integer.parseInt("many")));
    cluster.request(0, new Generate());
    assertThat(cluster.logged()).singleElement().asString().contains("handler failed", THIS_FILE);
  }

  @Test
  void readingAReplyTooEarlySaysToCallRun() {
    Function<Collaborators, CompletionStage<GenerateOk>> handler = NodeBugTest::fetchId;
    TestReply reply =
        new TestCluster<>(1, node -> handling(node, handler)).request(0, new Generate());
    assertThatThrownBy(() -> reply.body(GenerateOk.class))
        .hasMessageStartingWith("no reply yet: call run()");
    assertThatThrownBy(reply::error).hasMessageStartingWith("no reply yet: call run()");
  }
}

package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.TestSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PipeDelaysTest {
  record Echo(Json echo) {}

  record EchoOk(Json echo) {}

  /** A correct node that makes so many calls in a row that their delays exceed a timeout. */
  private record TalkativeEcho(KvClient store) implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(
          Echo.class,
          request -> write(store, 7000).thenApply(unused -> new EchoOk(request.echo())));
    }
  }

  /** A node that never replies again once a request has arrived during its periodic flush. */
  private static final class DeadlockingEcho implements Challenge {
    private final KvClient store;
    private final Scheduler scheduler;
    private final int flushMillis;
    private boolean isFlushing;
    private boolean isDeadlocked;

    DeadlockingEcho(KvClient store, Scheduler scheduler, int flushMillis) {
      this.flushMillis = flushMillis;
      this.store = store;
      this.scheduler = scheduler;
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      scheduler.every(Duration.ofMillis(flushMillis), this::flush);
      on.request(Echo.class, this::echo);
    }

    private void flush() {
      isFlushing = true;
      store.write("key", 1).thenRun(() -> isFlushing = false);
    }

    private CompletionStage<EchoOk> echo(Echo request) {
      isDeadlocked |= isFlushing;
      return isDeadlocked
          ? new NonBlockingFuture<>()
          : NonBlockingFuture.done().thenApply(unused -> new EchoOk(request.echo()));
    }
  }

  /** A correct node at which each request waits until the previous request has made its calls. */
  private static Challenge queueingEcho(KvClient store) {
    AtomicReference<CompletionStage<?>> last = new AtomicReference<>(NonBlockingFuture.done());
    return (cluster, on) ->
        on.request(
            Echo.class,
            request ->
                last.updateAndGet(previous -> previous.thenCompose(unused -> write(store, 20_000)))
                    .thenApply(unused -> new EchoOk(request.echo())));
  }

  private static CompletionStage<?> write(KvClient store, int times) {
    CompletionStage<?> calls = NonBlockingFuture.done();
    for (int i = 0; i < times; i++) {
      calls = calls.thenCompose(unused -> store.write("key", 1));
    }
    return calls;
  }

  /** A node that forgets the first request whose calls take any time, and serves all others. */
  private static Challenge forgetfulEcho(KvClient store, Scheduler scheduler, int calls) {
    AtomicBoolean hasForgotten = new AtomicBoolean();
    return (cluster, on) ->
        on.request(
            Echo.class,
            request -> {
              AtomicBoolean isLate = new AtomicBoolean();
              scheduler.after(Duration.ofMillis(1), () -> isLate.set(true));
              return write(store, calls)
                  .thenCompose(
                      unused ->
                          isLate.get() && !hasForgotten.getAndSet(true)
                              ? new NonBlockingFuture<>()
                              : NonBlockingFuture.done())
                  .thenApply(unused -> new EchoOk(request.echo()));
            });
  }

  private static TrialRunner runnerOf(NodeFactory nodes, int seconds, int rate) {
    Map<String, String> test =
        Map.of(
            "glomers.part.time-limit",
            String.valueOf(seconds),
            "glomers.part.rate",
            String.valueOf(rate),
            "glomers.part.concurrency",
            "2",
            "glomers.part.availability",
            "total");
    Part part = Parts.find().get("1").with(test);
    return new TrialRunner(TestSpec.of("1").build(), part, new FactoryNodes(nodes));
  }

  private static void assertFailsOnlyWithDelays(TrialRunner runner) throws IOException {
    Ladder ladder = runner.ladder();
    assertThat(runner.run(ladder.official().get(0), Trace.NONE).isIncorrect()).isFalse();
    assertThat(runner.run(ladder.furtherOfficial().get(0), Trace.NONE).isIncorrect()).isTrue();
  }

  @ParameterizedTest(name = "with a flush every {0} ms")
  @ValueSource(ints = {11, 3})
  void deadlockThatOnlyTheDelaysRevealCounts(int flushMillis) throws IOException {
    NodeFactory nodes =
        node -> new DeadlockingEcho(node.store("lin-kv"), node.scheduler(), flushMillis);

    try (TrialRunner runner = runnerOf(nodes, /* seconds= */ 1, /* rate= */ 100)) {
      assertFailsOnlyWithDelays(runner);
    }
  }

  @ParameterizedTest(name = "{1} requests a second with {0} calls each")
  @CsvSource({"10, 100", "1500, 1"})
  void workOfOtherClientsExcusesNoRequestThatIsNeverAnswered(int calls, int rate)
      throws IOException {
    NodeFactory nodes = node -> forgetfulEcho(node.store("lin-kv"), node.scheduler(), calls);

    try (TrialRunner runner = runnerOf(nodes, /* seconds= */ 6, rate)) {
      assertFailsOnlyWithDelays(runner);
    }
  }

  @Tag("long")
  @ParameterizedTest(name = "a reply after {0} s is {1}")
  @CsvSource({"6, PASSED", "60, PASSED", "100000, WEAK"})
  void timeoutInAFurtherSeedIsAWeaknessOnlyIfNoReplyFollows(
      int seconds, String label, @TempDir Path directory) throws IOException {
    Map<String, String> settings =
        Map.of(
            "glomers.part.time-limit", "4",
            "glomers.part.rate", "10",
            "glomers.part.availability", "0");
    NodesUnderTest.Simulated nodes =
        (part, test) -> {
          boolean isFurtherSeed = test.timeLimit() == 4 && test.find(TestOption.JITTER).isPresent();
          NodeFactory ids = node -> hesitantIds(node.scheduler(), isFurtherSeed ? seconds : 0);
          return new FactoryNodes(ids, /* capsRate= */ true).simulation(part, test);
        };

    PartResult result =
        FactoryNodes.check(TestSpec.of("2").properties(settings).build(), nodes, directory);

    assertThat(FactoryNodes.labelOf(result)).as("%s", result.finding()).isEqualTo(label);
  }

  record Generate() {}

  record GenerateOk(String id) {}

  /** A node that delays its reply to its second request. */
  @SuppressWarnings("FutureReturnValueIgnored") // The node awaits the reply of its handler.
  private static Challenge hesitantIds(Scheduler scheduler, int seconds) {
    AtomicInteger count = new AtomicInteger();
    return (cluster, on) ->
        on.request(
            Generate.class,
            request -> {
              int number = count.incrementAndGet();
              NonBlockingFuture<GenerateOk> reply = new NonBlockingFuture<>();
              scheduler.after(
                  Duration.ofSeconds(number == 2 ? seconds : 0),
                  () -> reply.complete(new GenerateOk(cluster.index() + "-" + number)));
              return reply;
            });
  }

  @Test
  void deadlockCountsInTheTestWithMoreClients() throws IOException {
    NodeFactory nodes = node -> new DeadlockingEcho(node.store("lin-kv"), node.scheduler(), 11);

    try (TrialRunner runner = runnerOf(nodes, /* seconds= */ 1, /* rate= */ 100)) {
      Trial crowded = new HarderTests(runner.ladder()).trials(new Transcript()).get(0);

      assertThat(crowded.kind()).isEqualTo(TrialKind.MORE_CLIENTS);
      assertThat(runner.run(crowded, Trace.NONE).isIncorrect()).isTrue();
    }
  }

  @Test
  @Tag("long")
  void waitingForALongRequestDoesNotCount() throws IOException {
    NodeFactory nodes = node -> queueingEcho(node.store("lin-kv"));

    try (TrialRunner runner = runnerOf(nodes, /* seconds= */ 1, /* rate= */ 1)) {
      Trial delayed = runner.ladder().furtherOfficial().get(0);

      assertThat(runner.simulationOf(delayed.test()).run(delayed.seed()).valid()).isFalse();
      assertThat(runner.run(delayed, Trace.NONE).run().anomalies()).isEmpty();
    }
  }

  @Test
  void requestWhoseReplyABeanHasWithheldIsNotStuck() {
    UnansweredRequests requests = new UnansweredRequests();
    String line = "{'src':'c1','dest':'n0','body':{'type':'echo','msg_id':1}}".replace('\'', '"');
    Packet request = new Packet(0, "c1", "n0", line.getBytes(StandardCharsets.UTF_8), 0);
    requests.phase(0, Trace.MAIN_PHASE);
    requests.sent(0, request);

    requests.withheldReply(request.message());

    assertThat(requests.hasAnyOf(List.of("echo"))).isFalse();
  }

  @Test
  void requestToANodeThatALateReplyHasSilencedIsNotStuck() {
    UnansweredRequests requests = new UnansweredRequests();
    String line = "{'src':'c1','dest':'n0','body':{'type':'echo','msg_id':1}}".replace('\'', '"');
    requests.phase(0, Trace.MAIN_PHASE);
    requests.sent(0, new Packet(0, "c1", "n0", line.getBytes(StandardCharsets.UTF_8), 0));
    assertThat(requests.hasAnyOf(List.of("echo"))).isTrue();

    requests.rejected(0, "n0", new Packet(-1, "n0", "c0", new byte[0], 0));

    assertThat(requests.hasAnyOf(List.of("echo"))).isFalse();
  }

  @Test
  void timeoutsThatOnlyTheDelaysCauseDoNotCount() throws IOException {
    Part part =
        Parts.find()
            .get("1")
            .with(Map.of("glomers.part.time-limit", "1", "glomers.part.rate", "1"));
    FactoryNodes nodes = new FactoryNodes(node -> new TalkativeEcho(node.store("lin-kv")));

    try (TrialRunner runner = new TrialRunner(TestSpec.of("1").build(), part, nodes)) {
      Trial delayed = runner.ladder().furtherOfficial().get(0);

      assertThat(nodes.simulation(part, delayed.test()).run(delayed.seed()).valid()).isFalse();
      assertThat(runner.run(delayed, Trace.NONE).run().anomalies()).isEmpty();
    }
  }
}

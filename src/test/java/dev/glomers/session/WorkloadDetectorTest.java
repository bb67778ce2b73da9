package dev.glomers.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.CounterBug;
import dev.glomers.explanation.corpus.TransactionBug;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.guest.process.StderrFilter;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.session.nodes.RealProcesses;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.UserProgram;
import java.io.EOFException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkloadDetectorTest {

  @Test
  void workloadsWithTheSameRequestTypesAreDistinguishedByTheirReplyValues() throws Exception {
    assertThat(partsImplementedBy(CounterBug.COUNTER_TRUSTS_STALE_READS))
        .contains("4-g-counter")
        .doesNotContain("g-set", "lin-kv");
    assertThat(partsImplementedBy(TransactionBug.TXN_LAST_ARRIVAL_WINS))
        .contains("6a-txn", "6c-txn")
        .doesNotContain("txn-list-append");
  }

  record Topology() {}

  @Test
  void crashIsToldFromARefusal() throws Exception {
    Challenge crashing =
        (cluster, on) ->
            on.request(
                Topology.class,
                request -> {
                  throw new IllegalStateException("a typo");
                });

    assertThat(brokenPartsOf(crashing)).containsExactly("3a-broadcast");
  }

  record Generate() {}

  record Read() {}

  record ReadOk(List<Integer> messages) {}

  @Test
  void replyOfTheWrongShapeIsAnAttempt() throws Exception {
    assertThat(
            brokenPartsOf(
                (cluster, on) -> on.request(Generate.class, request -> new ReadOk(List.of()))))
        .containsExactly("2-unique-ids");
  }

  @Test
  void slowRefusalIsNoAttempt() throws Exception {
    NodeFactory factory = unused -> (cluster, on) -> {};
    AtomicBoolean isBusy = new AtomicBoolean(true);
    TestRunner.Factory nodes =
        adjustment ->
            (test, seed, trace) -> {
              // The first run ends before the node has seen its request.
              Simulation idle = Simulation.of(test, factory);
              return (isBusy.getAndSet(false) ? idle : adjustment.apply(idle)).run(seed, trace);
            };

    assertThat(new RefusalProbe(nodes, OfficialTest.of("echo").build(), Trace.NONE).isRefused())
        .isTrue();
  }

  @Test
  void readOfABroadcastNodeIsNoAttemptAtTheCounter() throws Exception {
    assertThat(
            brokenPartsOf(
                (cluster, on) -> on.request(Read.class, request -> new ReadOk(List.of()))))
        .isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # The receivers in each run: request, control, request again, longer control.
          call to a store,            seq-kv,    '',     seq-kv,    '',     false
          call to a peer,             n1,        '',     n2,        '',     false
          call beside gossip,         n1 seq-kv, n1,     n1 seq-kv, n1,     false
          call to another store,      lin-kv,    seq-kv, lin-kv,    seq-kv, false
          gossip to a random peer,    n1,        n2,     n1,        n2,     true
          timer at the end of a run,  seq-kv,    '',     seq-kv,    seq-kv, true
          timer that rarely sends,    seq-kv,    '',     '',        '',     true
          """)
  void messageIsAnAttemptOnlyIfTheRequestCausesIt(
      String name, String first, String second, String third, String fourth, boolean isRefused)
      throws Exception {
    Iterator<String> runs = List.of(first, second, third, fourth).iterator();
    byte[] line = "{\"body\":{\"type\":\"read\"}}".getBytes(StandardCharsets.UTF_8);
    TestRunner silentNodes =
        (test, seed, trace) -> {
          Run run = Simulation.of(test, unused -> (cluster, on) -> {}).run(seed, trace);
          Stream.of(runs.next().split(" "))
              .filter(receiver -> !receiver.isEmpty())
              .forEach(receiver -> trace.sent(0, new Packet(0, "n0", receiver, line, 0)));
          return run;
        };
    OfficialTest counter = OfficialTest.of("g-counter").build();

    assertThat(new RefusalProbe(unused -> silentNodes, counter, Trace.NONE).isRefused())
        .isEqualTo(isRefused);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The log of each run: request, control, request again, longer control.
          handler that throws | no name uuid | zzzz           | no name uuid | zzzz           | false
          unknown type        | on_send?     | on_zzzz?       | on_send?     | on_zzzz?       | true
          log of a timer      | tick         | idle           | tick         | tick           | true
          random text         | id qwx       | id kpl         | id mnr       | id vvs         | true
          """)
  void logIsAnAttemptOnlyIfTheRequestCausesIt(
      String name, String first, String second, String third, String fourth, boolean isRefused)
      throws Exception {
    Iterator<String> logs = List.of(first, second, third, fourth).iterator();
    TestRunner silentNodes =
        (test, seed, trace) -> {
          trace.keptStderr(0, "n0", logs.next());
          return Simulation.of(test, unused -> (cluster, on) -> {}).run(seed, trace);
        };
    OfficialTest kafka = OfficialTest.of("kafka").build();

    assertThat(new RefusalProbe(unused -> silentNodes, kafka, Trace.NONE).isRefused())
        .isEqualTo(isRefused);
  }

  @Test
  void broadcastIsDetectedWithoutAValueThatCouldStartAStorm() throws Exception {
    Part part = Parts.find().get("3b");
    Transcript transcript = new Transcript();
    TestRunner nodes =
        (test, seed, trace) -> Simulation.of(part, test).run(seed, Trace.all(trace, transcript));

    assertThat(WorkloadDetector.partsAnsweredBy(nodes, List.of(part))).containsExactly(part);
    assertThat(transcript.messages()).noneMatch(message -> message.type().equals("broadcast"));
  }

  @Test
  void answeredChallengeIsProbedOnce() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    byte[] reply = "{\"body\":{\"type\":\"echo_ok\"}}".getBytes(StandardCharsets.UTF_8);
    TestRunner nodes =
        (test, seed, trace) -> {
          runs.incrementAndGet();
          trace.sent(0, new Packet(0, "n0", "c1", reply, 0));
          return Simulation.of(test, unused -> (cluster, on) -> {}).run(seed, trace);
        };

    assertThat(brokenPartsOf(unused -> nodes, "1")).isEmpty();
    assertThat(runs).hasValue(1);
  }

  @Test
  @Requires(Tool.PYTHON)
  void quietExitBeforeInitShowsALibrary() {
    assertThatThrownBy(() -> brokenPartsOfScript("pass")).isInstanceOf(EOFException.class);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"exit(1)", "import logging; logging.error('cannot start')"})
  @Requires(Tool.PYTHON)
  void otherExitBeforeInitIsACrash(String script) throws Exception {
    assertThat(brokenPartsOfScript(script)).containsExactly("1-echo");
  }

  private static List<String> brokenPartsOfScript(String script) throws Exception {
    UserProgram program =
        new UserProgram(Path.of("python3"), UserProgram.Kind.FILE, null, List.of("-c", script));
    try (RealProcesses nodes = RealProcesses.build(program)) {
      return brokenPartsOf(adjustment -> nodes.runner(adjustment, StderrFilter.NONE), "1");
    }
  }

  private static List<String> brokenPartsOf(Challenge challenge) throws Exception {
    NodeFactory factory = unused -> challenge;
    TestRunner.Factory nodes =
        adjustment ->
            (test, seed, trace) -> adjustment.apply(Simulation.of(test, factory)).run(seed, trace);
    return brokenPartsOf(nodes, "2", "3a", "4");
  }

  private static List<String> brokenPartsOf(TestRunner.Factory nodes, String... numbers)
      throws Exception {
    List<Part> parts = Stream.of(numbers).map(Parts.find()::get).toList();
    return WorkloadDetector.reactionsOf(nodes, parts).broken().stream().map(Part::name).toList();
  }

  @Test
  @Requires(Tool.PYTHON)
  void exitOnEveryUnknownRequestIsARefusalButAnotherExitIsACrash(@TempDir Path directory)
      throws Exception {
    String script =
        """
        import json, sys
        handlers = {"init": lambda body: {}, "topology": lambda body: {}["topology"]}
        for line in sys.stdin:
            message = json.loads(line)
            body = message["body"]
            reply = handlers[body["type"]](body)
            reply.update(type="init_ok", in_reply_to=body["msg_id"])
            print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
        """;
    Path file = Files.writeString(directory.resolve("node.py"), script);
    UserProgram program =
        new UserProgram(Path.of("python3"), UserProgram.Kind.FILE, null, List.of(file.toString()));

    try (RealProcesses nodes = RealProcesses.build(program)) {
      assertThat(
              brokenPartsOf(adjustment -> nodes.runner(adjustment, StderrFilter.NONE), "1", "3a"))
          .containsExactly("3a-broadcast");
    }
  }

  private static List<String> partsImplementedBy(Bug bug) throws Exception {
    TestRunner nodes = (test, seed, trace) -> bug.simulation(test).run(seed, trace);
    return WorkloadDetector.partsAnsweredBy(nodes, Parts.find().withWorkload()).stream()
        .map(Part::name)
        .toList();
  }
}

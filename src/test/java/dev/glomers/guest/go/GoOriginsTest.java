package dev.glomers.guest.go;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Explanation.CitedLine;
import dev.glomers.explanation.Explanation.Wait;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.EnginePool;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.guest.wasm.WasmPlatform;
import dev.glomers.guest.wasm.engine.NodeJs;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.evidence.SourceLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the source lines and the causes that a simulated Go node reports. */
@Requires({Tool.GO, Tool.NODE})
class GoOriginsTest {
  private static final OfficialTest ECHO = Tests.of("echo", 1, 2, 1, 0);

  private static EnginePool engines;

  /** Keeps a run's messages, and what its only node reports about its code. */
  private static final class Recorder implements Trace {
    final List<Packet> packets = new ArrayList<>();
    final List<Origin> origins = new ArrayList<>();
    final Map<Long, Origin> originsByPacket = new HashMap<>();
    final List<ThreadDump.Stack> dumped = new ArrayList<>();

    @Override
    public void writes(long timeNanos, String node, Origin origin) {
      origins.add(origin);
      originsByPacket.put((long) packets.size(), origin);
    }

    @Override
    public void sent(long timeNanos, Packet packet) {
      packets.add(packet);
    }

    @Override
    public void dumpedThreads(long timeNanos, String node, ThreadDump dump) {
      dumped.addAll(dump.stacks());
    }

    /** Returns the origins of the node's messages that contain a text. */
    List<Origin> originsOf(String text) {
      return packets.stream()
          .filter(packet -> packet.src().equals("n0") && packet.body().contains(text))
          .map(packet -> originsByPacket.get(packet.id()))
          .toList();
    }

    /** Returns the ID of the first request of a client that contains a text. */
    long requestWith(String text) {
      return packets.stream()
          .filter(packet -> Packet.isClient(packet.src()) && packet.body().contains(text))
          .findFirst()
          .orElseThrow()
          .id();
    }
  }

  private final Recorder recorder = new Recorder();

  @BeforeAll
  static void createEngines() throws IOException {
    engines = GoNodes.engines("origins");
  }

  @AfterAll
  static void closeEngines() {
    if (engines != null) {
      engines.close();
    }
  }

  private static Intervention ask(double seconds, String type, String value) {
    return Intervention.parse(
        "%s ask n0 {\"type\":\"%s\",\"value\":\"%s\"}".formatted(seconds, type, value));
  }

  private Run runWith(Intervention... requests) {
    Simulation simulation = Simulation.of(ECHO, new WasmPlatform(engines));
    return simulation.with(List.of(requests)).withOrigins().run(1, recorder);
  }

  /** Returns the comments at the ends of some cited lines. */
  private static List<String> comments(List<SourceLine> lines) {
    return lines.stream()
        .map(line -> SourceFiles.read(line).orElseThrow())
        .filter(text -> text.contains("// "))
        .map(text -> text.substring(text.indexOf("// ") + 3))
        .toList();
  }

  @Test
  void requestsThatArriveTogetherKeepTheirOwnMessages() {
    runWith(ask(0.5, "call", "A"), ask(0.5, "spawn", "B"), ask(0.5, "call", "C"));

    long a = recorder.requestWith("\"A\"");
    long b = recorder.requestWith("\"B\"");
    long c = recorder.requestWith("\"C\"");
    assertThat(Stream.of("\"A\"", "\"B\"", "\"C\"").flatMap(v -> recorder.originsOf(v).stream()))
        .extracting(Origin::causeId, origin -> comments(origin.stack()))
        .containsExactly(
            tuple(a, List.of("first call")),
            tuple(a, List.of("second call")),
            tuple(b, List.of("go statement")),
            tuple(c, List.of("first call")),
            tuple(c, List.of("second call")));
  }

  @Test
  void handlerThatWritesItsOwnMessageIsCitedBeforeItsDispatcher() {
    runWith(ask(0.5, "dispatch", "A"));

    assertThat(comments(recorder.originsOf("note").get(0).stack()))
        .containsExactly("own write", "dispatcher");
  }

  @Test
  void writerGoroutineIsTiedToNoRequest() {
    runWith(ask(0.5, "enqueue", "A"), ask(0.6, "enqueue", "B"));

    assertThat(recorder.originsOf("note"))
        .extracting(Origin::causeId)
        .containsExactly(Origin.NO_CAUSE, Origin.NO_CAUSE);
  }

  @Test
  void failedRunReportsStrayTextAndEveryWaitingHandler() {
    runWith(
        ask(0.1, "keep-lock", "holder"),
        ask(0.2, "keep-lock", "waiter"),
        ask(0.3, "sleep", "sleeper"),
        ask(0.4, "nil-channel", "receiver"),
        ask(0.5, "print", "printer"));

    assertThat(recorder.origins).anyMatch(each -> comments(each.stack()).equals(List.of("print")));
    assertThat(recorder.dumped)
        .filteredOn(ThreadDump.Stack::isHandler)
        .extracting(
            ThreadDump.Stack::activity,
            stack -> stack.origin().causeId(),
            stack -> comments(stack.origin().stack()))
        .containsExactly(
            tuple(Activity.WAITS_FOR_LOCK, recorder.requestWith("waiter"), List.of("lock")),
            tuple(Activity.SLEEPS, recorder.requestWith("sleeper"), List.of("sleep")),
            tuple(
                Activity.WAITS_ON_NIL_CHANNEL,
                recorder.requestWith("receiver"),
                List.of("nil channel")));
  }

  @Test
  void forgottenUnlockCitesTheWaitAndTheRequestThatRanBefore() {
    Simulation simulation =
        Simulation.of(Tests.of("unique-ids", 1, 5, 1, 0), new WasmPlatform(engines));
    Explanation explanation = Explainer.explain(simulation, 1, Figures.NONE).orElseThrow();

    List<SourceLine> cited = explanation.source().stream().map(CitedLine::line).toList();
    assertThat(comments(cited)).containsExactly("lock", "call under the lock");
  }

  @ParameterizedTest
  @ValueSource(strings = {"panic", "fatal"})
  void exitCitesItsLine(String type) {
    Run run = runWith(ask(0.5, type, ""));

    ProtocolViolation exit = (ProtocolViolation) run.anomalies().get(0).evidence();
    assertThat(comments(exit.sourceLines())).containsExactly(type);
  }

  @Test
  void observationChangesNoRun() throws IOException {
    OfficialTest test =
        Tests.of("broadcast", 2, 20, 1, 10, "preemption,kill").but().nemesisInterval(0.2).build();
    List<String> plain = new ArrayList<>();
    List<String> observed = new ArrayList<>();
    try (EnginePool broadcast = GoNodes.engines("broadcast")) {
      Simulation simulation = Simulation.of(test, new WasmPlatform(broadcast));
      long seed =
          LongStream.range(1, 20)
              .filter(each -> simulation.run(each).effects().containsKey("preemption: preempted"))
              .findFirst()
              .orElseThrow();
      simulation.withOrigins().run(seed, new JsonLinesTrace(observed::add));
      simulation.run(seed, new JsonLinesTrace(plain::add));
    }
    assertThat(observed).anyMatch(line -> line.contains("killed")).isEqualTo(plain);
  }

  @Test
  void runWithoutOriginsReportsNone() {
    Simulation.of(ECHO, new WasmPlatform(engines))
        .with(List.of(ask(0.5, "print", "")))
        .run(1, recorder);

    assertThat(recorder.origins).isEmpty();
    assertThat(recorder.dumped).isEmpty();
  }

  @Test
  @Tag("long")
  void libraryIsSkippedAndItsErrorReplyCitesTheHandler() throws IOException {
    Path source = GoNodes.SOURCE.resolve("library");
    byte[] code = GoCompiler.build(source);
    runModule(GoNodes.prepare(code, source));

    assertThat(comments(recorder.originsOf("init_ok").get(0).stack())).containsExactly("reply");
    assertThat(comments(recorder.originsOf("error").get(0).stack())).containsExactly("handler");
  }

  @Test
  @Tag("long")
  void goroutineThatRunsOnlyTheLibraryCitesItsGoStatement() throws IOException {
    Path source = GoNodes.SOURCE.resolve("library");
    runModule(GoNodes.prepare(GoCompiler.build(source), source), "spawn");

    assertThat(comments(recorder.originsOf("echo_ok").get(0).stack()))
        .containsExactly("go statement");
  }

  @Test
  @Tag("long")
  void handlerThatReturnsWithoutSendingIsCited() throws IOException {
    Path source = GoNodes.SOURCE.resolve("library");
    byte[] code = GoCompiler.build(source);
    WasmModule module = GoNodes.prepare(code, source);
    try (EnginePool pool = new EnginePool(NodeJs.find(), module, List.of("ignore"))) {
      Simulation simulation = Simulation.of(ECHO, new WasmPlatform(pool));

      assertThat(Explainer.explain(simulation, 1, Figures.NONE).orElseThrow().waits())
          .extracting(Wait::sentence, wait -> comments(wait.stack()))
          .containsExactly(
              tuple(
                  "The echo handler of n0 returned without sending anything.",
                  List.of("silent handler")));
    }
  }

  @Test
  @Tag("long")
  void unknownVersionOfGoWithTheKnownRuntimeGivesLines() throws IOException {
    String code = Files.readString(GoNodes.moduleFile(), StandardCharsets.ISO_8859_1);
    byte[] future = code.replace("go1.2", "go1.9").getBytes(StandardCharsets.ISO_8859_1);
    runModule(GoNodes.prepare(future, GoNodes.SOURCE), "origins");

    assertThat(recorder.packets).anyMatch(packet -> packet.body().contains("echo_ok"));
    assertThat(recorder.origins).anyMatch(origin -> !origin.stack().isEmpty());
  }

  @Test
  @Tag("long")
  void runtimeThatFailsTheValidationStillRunsButGivesNoLines() throws IOException {
    String code = Files.readString(GoNodes.moduleFile(), StandardCharsets.ISO_8859_1);
    byte[] changed =
        code.replace("runtime/proc.go", "runtime/prod.go").getBytes(StandardCharsets.ISO_8859_1);
    runModule(GoNodes.prepare(changed, GoNodes.SOURCE), "origins");

    assertThat(recorder.packets).anyMatch(packet -> packet.body().contains("echo_ok"));
    assertThat(recorder.origins).isEmpty();
  }

  private void runModule(WasmModule module, String... arguments) {
    try (EnginePool pool = new EnginePool(NodeJs.find(), module, List.of(arguments))) {
      Simulation.of(ECHO, new WasmPlatform(pool)).withOrigins().run(1, recorder);
    }
  }
}

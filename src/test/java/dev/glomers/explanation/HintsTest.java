package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.corpus.ScriptedBug.ClientRequest;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Exposures;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.world.Violation;
import dev.glomers.workload.evidence.LineDefect;
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.evidence.ProtocolViolation.InitTimedOut;
import dev.glomers.workload.evidence.ProtocolViolation.InvalidLine;
import dev.glomers.workload.evidence.ProtocolViolation.TextAfterMessage;
import dev.glomers.workload.evidence.SourceLine;
import dev.glomers.workload.evidence.StderrExcerpt;
import dev.glomers.workload.transaction.TransactionAnomalies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a hint appears only if it bears on the anomaly and suits the node's language. */
class HintsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          THROWS_IN_READ                  | If nothing catches this error
          WRONG_IN_REPLY_TO               | in_reply_to
          KEEPS_VALUES_IN_MEMORY          | A kill erases
          NEVER_GOSSIPS                   | share no memory
          LOG_COUNTS_PER_NODE             | cannot overlap
          COUNTER_RETRIES_WITHOUT_READING | a fresh read
          COUNTER_WITHOUT_CAS             | Use cas
          COUNTER_TRUSTS_STALE_READS      | from the past
          COUNTER_FORWARDS_MISSING_KEY    | until it is written
          GOSSIPS_ONCE                    | retry until
          WAITS_FOR_PEER_WITHOUT_TIMEOUT  | reply first
          SENDS_ONE_VALUE_AT_A_TIME       | catch up
          ALL_GOSSIP_TO_ONE_NODE          | what to send
          DISCARDS_GOSSIP                 | after it arrives
          GO_HANDLER_KEEPS_ITS_LOCK       | without Unlock
          """)
  void bugGetsTheHintAboutItsMistake(String bug, String words) throws IOException {
    assertThat(explain(bug).hint()).contains(words);
  }

  /** The notice of a flood advises pauses that grow to 5 s, and a learner may read both. */
  @Test
  void hintOfABacklogSaysHowShortThePausesMustBe() throws IOException {
    assertThat(explain("SENDS_ONE_VALUE_AT_A_TIME").hint()).contains("short", "about 5 s");
  }

  /** A node that gossips every 5 s keeps that bound, and can still be too slow. */
  @Test
  void hintOfABacklogAsksForShorterPausesOverSeveralHops() throws IOException {
    assertThat(explain("SENDS_ONE_VALUE_AT_A_TIME").hint())
        .contains("less if a value needs several hops");
  }

  /** The value was dropped, but no retry gets through a partition in time for this read. */
  @Test
  void factThatIsNotTheReasonGivesNoHint() throws IOException {
    Explanation explanation = explain("RAFT_LEADER_READS_LOCALLY");

    assertThat(explanation.factKinds()).contains(Fact.Kind.VALUE_DROPPED);
    assertThat(explanation.hint()).isEmpty();
  }

  /** A send and a poll have the same offset in their replies, as they should. */
  @Test
  void valueThatWasIssuedOnlyOnceNeedsNoAuthority() throws IOException {
    assertThat(explain("COUNTED_LOG_SHARES_ENTRY_KEYS").hint()).doesNotContain("authority");
  }

  /** The peer never answers, and the node replies once it has retried for 6 s. */
  @Test
  void nodeThatRetriesUntilItIsTooLateShouldReplyFirst() {
    Consumer<ClientRequest> handler =
        request -> {
          String peer = request.nodeId().equals("n0") ? "n1" : "n0";
          for (int millis = 0; millis < 6000; millis += 500) {
            request.after(
                millis,
                () ->
                    request.rpc(
                        peer, "'type':'copy','echo':" + request.field("echo"), reply -> {}));
          }
          request.after(6000, () -> request.acknowledge(",'echo':" + request.field("echo")));
        };
    Bug bug = new ScriptedBug("echo", 2, handler);
    OfficialTest test = bug.test().but().timeLimit(8).nemesis(List.of("partition")).build();

    Explanation explanation =
        Explainer.explain(bug.simulation(test), 1, bug.limits()).orElseThrow();

    assertThat(explanation.rows()).anyMatch(row -> row.text().contains("DROPPED"));
    assertThat(explanation.facts()).isEmpty();
    assertThat(explanation.hint()).contains("reply first, and retry in the background");
  }

  @Test
  void raceInAStoreDoesNotExplainAnInventedValue() {
    AtomicInteger writeCount = new AtomicInteger();
    List<Integer> values = new ArrayList<>();
    Consumer<ClientRequest> handler =
        request -> {
          int count = writeCount.incrementAndGet();
          if (request.type().equals("broadcast")) {
            values.add(request.field("message").asInt());
          }
          if (count == 6) {
            values.add(999);
          }
          String fields = request.type().equals("read") ? ",'messages':" + values : "";
          request.rpc(
              "lin-kv",
              "'type':'write','key':'k','value':" + count,
              written ->
                  request.rpc(
                      "lin-kv", "'type':'read','key':'k'", read -> request.acknowledge(fields)));
        };

    Explanation explanation = new ScriptedBug("broadcast", 3, handler).explain(1);

    assertThat(explanation.headline().kind()).isEqualTo("phantom");
    assertThat(explanation.facts()).isEmpty();
    assertThat(explanation.hint()).isEmpty();
  }

  /** Each add writes a new key. A read asks for the last one, which its node may not see yet. */
  @Test
  void missingKeyOfAnOutdatedStoreIsNotCalledUnwritten() {
    AtomicInteger lastKey = new AtomicInteger();
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("add")) {
            request.rpc(
                "seq-kv",
                "'type':'write','value':1,'key':" + lastKey.incrementAndGet(),
                written -> request.acknowledge(""));
          } else {
            request.rpc(
                "seq-kv",
                "'type':'read','key':" + lastKey.get(),
                read ->
                    request.reply(
                        read.has("code")
                            ? "'type':'error','code':20,'text':" + read.get("text")
                            : "'type':'read_ok','value':0"));
          }
        };

    Explanation explanation = new ScriptedBug("g-counter", 5, handler).explain(1);

    // The shrinker keeps both facts, and so cannot remove every write.
    assertThat(explanation.factKinds()).contains(Fact.Kind.ERROR_PASSED_ON, Fact.Kind.STALE_REPLY);
    assertThat(explanation.hint()).startsWith("The key exists");
  }

  @ParameterizedTest
  @ValueSource(strings = {"main.go", "main.rs", "Echo.java", "echo.py"})
  void onlyGoGetsAdviceAboutStructTags(String file) {
    Bug bug = new ScriptedBug("echo", 1, request -> request.reply("'echo':'x'"));
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test()).run(1, transcript);
    addThread(transcript, ThreadDump.Activity.RUNS, file);

    String hint = hintOf(run, transcript);

    assertThat(hint).startsWith("The field type");
    assertThat(hint.contains("json tags")).isEqualTo(file.endsWith(".go"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void hintAboutRoundingHelpsWhicheverNodesHaveRepeatedAnId(int nodeCount) {
    Map<String, Long> counts = new HashMap<>();
    Bug bug =
        new ScriptedBug(
            "unique-ids",
            nodeCount,
            request -> {
              long count = nodeCount == 1 ? 0 : counts.merge(request.nodeId(), 1L, Long::sum);
              request.acknowledge(",'id':" + ((1L << 60) + count));
            });
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test()).run(1, transcript);
    addThread(transcript, ThreadDump.Activity.RUNS, "main.go");

    assertThat(hintOf(run, transcript)).contains("rounds", "names the node");
  }

  @Test
  void waitForALockDoesNotExplainAValueThatHasArrived() {
    Bug bug = named("DISCARDS_GOSSIP");
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test().but().timeLimit(1).build()).run(1, transcript);
    addThread(transcript, ThreadDump.Activity.WAITS_FOR_LOCK, "main.go");

    assertThat(hintOf(run, transcript)).contains("after it arrives");
  }

  @Test
  void crashGetsNoHintFromAnEarlierLineOfTheLog() {
    assertThat(hintOfStart(1, "starting", "assignment to entry in nil map")).contains("make");
    assertThat(hintOfStart(1, "assignment to entry in nil map", "giving up")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/usr/bin/env: ‘ruby’: No such file or directory",
        "/usr/bin/env: 'ruby': No such file or directory",
        "env: ruby: No such file or directory",
        "env: can't execute 'ruby': No such file or directory",
        "/home/me/run.sh: 2: exec: ruby: not found",
        "/home/me/run.sh: line 2: ruby: command not found",
        "/home/me/run.sh:2: command not found: ruby"
      })
  void missingInterpreterIsNamed(String error) {
    assertThat(hintOfStart(127, error)).startsWith("The command ruby is missing");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          127 | /home/me/run.sh: 2: exec: /home/me/target/echo: not found
          127 | bash: echo.sh: No such file or directory
          127 | echo: error while loading shared libraries: libz.so: cannot open shared object file: No such file or directory
          126 | /home/me/run.sh: 2: exec: /home/me/echo.js: Permission denied
          1   | FileNotFoundError: [Errno 2] No such file or directory: '/home/you/echo.log'
          1   | Error: Unable to access jarfile /home/me/target/echo.jar
          1   | Please visit http://www.java.com for information on installing Java.
          1   | /usr/bin/python3: No module named echo
          1   | config: key: not found
          1   | IndexError: list index out of range
          1   | TypeError: Node() missing 1 required positional argument: 'id'
          1   | SyntaxError: positional argument follows keyword argument
          139 | ``
          2   | panic: interface conversion: interface {} is int, not float64
          1   | key does not exist
          1   | context deadline exceeded
          1   | No handler for {"body":{"type":"gossip_ok","in_reply_to":7}}
          """)
  void exitThatProvesNoPremiseGetsNoHint(int status, String error) {
    assertThat(hintOfStart(status, error)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0   | usage: node echo
          2   | '  -mode string'
          64  | choose a mode
          1   | missing argument: the workload
          1   | run.sh: line 2: $1: unbound variable
          1   | mode = sys.argv[1];IndexError: list index out of range
          2   | panic: runtime error: index out of range [1] with length 1
          """)
  void programThatAsksForArgumentsIsToldHowToGetThem(int status, String lines) {
    assertThat(hintOfStart(status, lines.split(";", -1))).startsWith("If the node needs arguments");
  }

  @Test
  void nodeThatMissedAFileOfItsProjectIsToldAboutAbsolutePaths() {
    StderrExcerpt stderr = new StderrExcerpt("exec: ./echo: not found", false, List.of());

    assertThat(hintOfIdle(new ProtocolViolation.Exited("n0", 127, stderr, List.of(), true)))
        .contains("absolute paths");
  }

  /** The usual first attempt at part 6b replicates its writes without versions, and diverges. */
  @Test
  void divergedHasAHintAboutTheOrderOfWrites() {
    Bug bug = new ScriptedBug("echo", 1, request -> {});
    Anomaly diverged = TransactionAnomalies.DIVERGED.toAnomaly(new Evidence.Text(""));
    Run run = bug.simulation(bug.test()).run(1).without(anomaly -> true).with(diverged);

    assertThat(hintOf(run, new Transcript())).contains("order", "writes");
  }

  @Test
  void onlyAnExitAtTheStartGetsTheHintAboutArguments() {
    Bug bug = new ScriptedBug("echo", 1, request -> request.acknowledge(",'echo':'x'"));

    assertThat(hintOfViolation(bug, exit(1, "Usage: 3 MB"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"read, until it is written", "cas, create_if_not_exists"})
  void exitWithAnErrorOfAStoreGetsTheHintOfThatError(String type, String words) {
    String fields = "'type':'" + type + "','key':1,'from':0,'to':1";
    Bug bug = new ScriptedBug("echo", 1, request -> request.rpc("lin-kv", fields, error -> {}));

    assertThat(hintOfViolation(bug, exit(1, "RPCError: key does not exist"))).contains(words);
  }

  @Test
  void nodeThatHasServedATypeIsNotToldToWriteItsHandler() {
    AtomicInteger count = new AtomicInteger();
    Consumer<ClientRequest> refuses = request -> request.reply("'type':'error','code':10");
    Consumer<ClientRequest> servesOnce =
        request -> {
          if (count.incrementAndGet() == 1) {
            request.acknowledge(",'echo':" + request.field("echo"));
          } else {
            refuses.accept(request);
          }
        };

    assertThat(new ScriptedBug("echo", 1, refuses).explain(1).hint()).startsWith("Write the");
    assertThat(new ScriptedBug("echo", 1, servesOnce).explain(1).hint()).isEmpty();
  }

  @Test
  void hintAboutStdoutTellsALogFromAMessage() {
    LineDefect envelope = new LineDefect(LineDefect.Kind.BAD_ENVELOPE, "");
    LineDefect noObject = new LineDefect(LineDefect.Kind.NOT_AN_OBJECT, "");

    assertThat(hintOfIdle(new InvalidLine("n0", envelope, "{\"level\":1}"))).contains("logs");
    assertThat(hintOfIdle(new InvalidLine("n0", envelope, "{\"Src\":1}"))).contains("lower case");
    assertThat(hintOfIdle(new InvalidLine("n0", noObject, "[INFO] ready"))).contains("logs");
    assertThat(hintOfIdle(new InvalidLine("n0", noObject, "[{\"src\":1}]"))).isEmpty();
    assertThat(hintOfIdle(new InitTimedOut("n0", 10, "ready", false, List.of()))).contains("logs");
    assertThat(hintOfIdle(new TextAfterMessage("n0", "{}"))).contains("lock");
    assertThat(hintOfIdle(new TextAfterMessage("n0", "}"))).isEmpty();
  }

  @Test
  void nodeThatThrewBeforeItsFirstReplyGetsNoAdviceAboutFlushing() {
    Transcript transcript = new Transcript();
    transcript.raised(0, "n0", "KeyError: 'nodeid'", List.of());

    assertThat(hintOf(idleRunWith(new InitTimedOut("n0", 10, "", false, List.of())), transcript))
        .isEmpty();
  }

  private static ProtocolViolation exit(int status, String... stderr) {
    List<String> earlierLines = List.of(stderr).subList(0, stderr.length - 1);
    StderrExcerpt excerpt = new StderrExcerpt(stderr[stderr.length - 1], false, earlierLines);
    return new ProtocolViolation.Exited("n0", status, excerpt, List.of(), false);
  }

  private static String hintOfStart(int status, String... stderr) {
    return hintOfIdle(exit(status, stderr));
  }

  private static String hintOfIdle(ProtocolViolation violation) {
    return hintOf(idleRunWith(violation), new Transcript());
  }

  private static Run idleRunWith(ProtocolViolation violation) {
    Bug bug = new ScriptedBug("echo", 1, request -> {});
    OfficialTest idle =
        bug.test()
            .but()
            .with(TestOption.FAULTS, List.of())
            .with(TestOption.OPERATIONS, List.of())
            .build();
    return bug.simulation(idle).run(1).with(new Violation(violation).anomaly());
  }

  private static String hintOfViolation(Bug bug, ProtocolViolation violation) {
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test()).run(1, transcript);
    return hintOf(run.with(new Violation(violation).anomaly()), transcript);
  }

  private static void addThread(Transcript transcript, ThreadDump.Activity activity, String file) {
    Origin origin = new Origin(Origin.NO_CAUSE, List.of(new SourceLine(file, 1)));
    transcript.dumpedThreads(
        0, "n0", new ThreadDump(List.of(new ThreadDump.Stack(false, activity, origin))));
  }

  private static String hintOf(Run run, Transcript transcript) {
    return Explainer.explain(run, transcript, Figures.NONE).orElseThrow().hint();
  }

  private static Bug named(String name) {
    return Bug.all().filter(bug -> bug.toString().equals(name)).findFirst().orElseThrow();
  }

  private static Explanation explain(String name) throws IOException {
    Bug bug = named(name);
    return new Exposures("explanations")
        .run(
            name,
            bug.test(),
            (test, seed) -> Explainer.explain(bug.simulation(test), seed, bug.limits()))
        .orElseThrow();
  }

  /** Explains a node that replies after 6.1 s, and that is paused from 0.5 s until a given time. */
  private static Explanation explainLateReply(String resumeSeconds) {
    Bug bug =
        new ScriptedBug(
            "echo",
            1,
            request ->
                request.after(6100, () -> request.acknowledge(",'echo':" + request.field("echo"))));
    List<Intervention> pause =
        List.of(
            Intervention.parse("0.5 pause n0"), Intervention.parse(resumeSeconds + " resume n0"));
    Simulation simulation = bug.simulation(bug.test().but().timeLimit(8).build()).with(pause);
    return Explainer.explain(simulation, 1, bug.limits()).orElseThrow();
  }

  @Test
  void replyThatAPauseDelayedBlamesNoHandler() {
    Explanation explanation = explainLateReply("6");

    assertThat(explanation.hint()).startsWith("The test paused this node");
    assertThat(explanation.facts()).isEmpty();
  }

  @Test
  void killIsNotBlamedForAValueThatItsNodeHadIgnored() {
    Bug ignoresPeers =
        new ScriptedBug(
            "broadcast",
            2,
            request -> {
              if (request.type().equals("broadcast")) {
                request.sendToPeers("'type':'gossip','message':" + request.field("message"));
              }
              request.acknowledge(request.type().equals("read") ? ",'messages':[]" : "");
            });
    List<Intervention> kills =
        List.of(Intervention.parse("5.9 kill n0"), Intervention.parse("5.9 kill n1"));
    OfficialTest test = ignoresPeers.test().but().timeLimit(6).build();

    Explanation explanation =
        Explainer.explain(ignoresPeers.simulation(test).with(kills), 1, Figures.NONE).orElseThrow();

    assertThat(explanation.facts().toString()).doesNotContain("received this");
  }

  @Test
  void shortPauseDoesNotExcuseASlowHandler() {
    assertThat(explainLateReply("1").hint()).contains("reply first");
  }
}

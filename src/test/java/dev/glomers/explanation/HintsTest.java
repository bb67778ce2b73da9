package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.corpus.ScriptedBug.ClientRequest;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.recording.Transcript;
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
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.evidence.SourceLine;
import dev.glomers.workload.evidence.StderrExcerpt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
          THROWS_IN_READ                  | An uncaught error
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
    assertThat(hintOfExit("key does not exist", "starting")).contains("outdated seq-kv");
    assertThat(hintOfExit("giving up", "key does not exist")).isEmpty();
  }

  @Test
  void onlyAnExitAtTheStartGetsTheHintAboutArguments() {
    Bug bug = new ScriptedBug("echo", 1, request -> {});
    OfficialTest idle =
        bug.test()
            .but()
            .with(TestOption.FAULTS, List.of())
            .with(TestOption.OPERATIONS, List.of())
            .build();
    StderrExcerpt stderr = new StderrExcerpt("  -mode string", false, List.of());
    Violation exit = new Violation(new ProtocolViolation.Exited("n0", 2, stderr, List.of()));
    Run run = bug.simulation(idle).run(1).with(exit.anomaly());

    assertThat(hintOf(run, new Transcript())).contains("1.args=");
    assertThat(hintOfExit("Usage: 3 MB", "starting")).isEmpty();
  }

  private static String hintOfExit(String lastLine, String earlierLine) {
    Bug bug = named("NEVER_GOSSIPS");
    Run run = bug.simulation(bug.test().but().timeLimit(1).build()).run(1);
    StderrExcerpt stderr = new StderrExcerpt(lastLine, false, List.of(earlierLine));
    Violation exit = new Violation(new ProtocolViolation.Exited("n0", 1, stderr, List.of()));
    return hintOf(run.with(exit.anomaly()), new Transcript());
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

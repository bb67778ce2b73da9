package dev.glomers.explanation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.corpus.BroadcastBug;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.CounterBug;
import dev.glomers.explanation.corpus.LogBug;
import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.corpus.ScriptedBug.ClientRequest;
import dev.glomers.explanation.corpus.TransactionBug;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Exposures;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.workload.evidence.SourceLine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the rows and the waits concern the damaged key or operation, and no other. */
class SliceTest {
  @Test
  void finalReadShowsTheOverwrittenKeyAmongSeveral() {
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("add")) {
            addWithoutCas(request);
          } else {
            readParts(request, 9, 0);
          }
        };

    assertThat(rowsOf(new ScriptedBug("g-counter", 2, handler).explain(1)))
        .containsPattern("c\\d+ → (n\\d) read\n\\1 → lin-kv read key=\"part-5\"(\n[^c].*)*$");
  }

  private static void addWithoutCas(ClientRequest add) {
    add.rpc(
        "lin-kv",
        "'type':'read','key':'part-5'",
        read -> {
          int sum = read.path("value").asInt() + add.field("delta").asInt();
          String write = "'type':'write','key':'part-5','value':" + sum;
          add.after(300, () -> add.rpc("lin-kv", write, written -> add.acknowledge("")));
        });
  }

  private static void readParts(ClientRequest request, int count, int sum) {
    if (count == 0) {
      request.acknowledge(",'value':" + sum);
    } else {
      request.rpc(
          "lin-kv",
          "'type':'read','key':'part-" + count + "'",
          read -> readParts(request, count - 1, sum + read.path("value").asInt()));
    }
  }

  @Test
  void lostAddShowsTheDroppedTotalThatNothingReplaced() {
    Bug bug = CounterBug.COUNTER_GOSSIPS_ONLY_ON_ADD;
    OfficialTest test = bug.test().but().nodeCount(5).rate(10).build();

    assertThat(
            LongStream.rangeClosed(1, 8)
                .mapToObj(seed -> ExplainedRun.of(bug.simulation(test), seed, Figures.NONE))
                .flatMap(run -> run.explanation().stream()))
        .isNotEmpty()
        .allSatisfy(
            explanation ->
                assertThat(rowsOf(explanation))
                    .containsPattern("→ (n\\d) .* DROPPED(?s).*\\1 → c\\d+ read_ok"));
  }

  @Test
  void lostAddShowsTheAddThatGaveUp() {
    Bug bug = CounterBug.COUNTER_GIVES_UP_AFTER_TWO_ATTEMPTS;

    assertThat(rowsOf(bug, bug.test().but().concurrency("1n").build(), 1))
        .containsPattern("seq-kv → (n\\d) error 22 .*\n\\1 → c\\d+ add_ok");
  }

  /** The store refuses the first add, which then releases a lock as every other add does. */
  @Test
  void lostAddShowsTheAddThatChangedOnlyOtherKeys() {
    AtomicInteger addCount = new AtomicInteger();
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("read")) {
            request.acknowledge(",'value':0");
            return;
          }
          boolean isFirst = request.field("delta").asInt() > 0 && addCount.incrementAndGet() == 1;
          String update = isFirst ? "'type':'cas','from':70,'to':71" : "'type':'write','value':1";
          String unlock = "'type':'write','key':'lock','value':0";
          request.rpc(
              "lin-kv",
              update + ",'key':'sum'",
              updated -> request.rpc("lin-kv", unlock, unlocked -> request.acknowledge("")));
        };
    Bug bug = new ScriptedBug("g-counter", 1, handler);

    assertThat(rowsOf(bug, bug.test().but().rate(30).build(), 1))
        .containsSubsequence("to=71", "error 2", "add_ok");
  }

  @ParameterizedTest
  @CsvSource({"msg_id, 1", "version, 0"})
  void silentHandlerIsNamedOnlyIfItOwesAReply(String field, int waitCount) {
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("broadcast")) {
            request.sendToPeers(
                "'type':'copy','%s':99,'message':%s".formatted(field, request.field("message")));
          }
          request.acknowledge(request.type().equals("read") ? ",'messages':[]" : "");
        };
    Bug bug = new ScriptedBug("broadcast", 2, handler);
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test()).run(1, transcript);
    List<ThreadDump.Stack> handlers =
        transcript.messages().stream()
            .filter(message -> message.type().equals("copy"))
            .map(copy -> new Origin(copy.id(), List.of(new SourceLine("main.go", 1))))
            .map(origin -> new ThreadDump.Stack(true, ThreadDump.Activity.HAS_RETURNED, origin))
            .toList();
    transcript.dumpedThreads(0, "n1", new ThreadDump(handlers));

    assertThat(Explainer.explain(run, transcript, Figures.NONE).orElseThrow().waits())
        .hasSize(waitCount);
  }

  @Test
  void wrongSumShowsTheAddThatChangedTheStoreTwice() {
    AtomicInteger addCount = new AtomicInteger();
    Consumer<ClientRequest> handler =
        request -> {
          String write = "'type':'write','key':'sum','value':";
          if (request.type().equals("read")) {
            request.acknowledge(",'value':999");
          } else if (request.field("delta").asInt() > 0 && addCount.incrementAndGet() == 2) {
            request.rpc(
                "lin-kv",
                write + 71,
                first -> request.rpc("lin-kv", write + 72, second -> request.acknowledge("")));
          } else {
            request.rpc("lin-kv", write + 1, written -> request.acknowledge(""));
          }
        };
    Bug bug = new ScriptedBug("g-counter", 1, handler);

    assertThat(rowsOf(bug, bug.test().but().rate(30).build(), 1))
        .containsSubsequence("value=71", "value=72");
  }

  @Test
  void skippedMessageShowsTheReadOfItsEntry() throws IOException {
    String rows = rowsOfExposure(LogBug.COUNTED_LOG_POLL_SKIPS_GAP);

    assertThat(rows).containsPattern("(?s)read key=(\\S+)\n[^\n]*error 20.*write key=\\1");
  }

  @Test
  void valueThatWasNeverSentShowsThePartitionOfItsTime() throws IOException {
    String rows = rowsOfExposure(BroadcastBug.FAILED_BATCH_REPLACES_PENDING);

    assertThat(rows).containsSubsequence("partition: ", "DROPPED", "read_ok");
  }

  /** A poll reads the same other key whichever keys it is asked for, and returns nothing. */
  @Test
  void pollShowsNoRequestForAnotherKey() {
    Consumer<ClientRequest> handler =
        request -> {
          switch (request.type()) {
            case "send" ->
                request.rpc(
                    "lin-kv",
                    "'type':'write','value':0,'key':'log-%s'"
                        .formatted(request.field("key").asText()),
                    written -> request.acknowledge(",'offset':" + request.field("msg")));
            case "poll" ->
                request.rpc(
                    "lin-kv",
                    "'type':'read','key':'log-999'",
                    read -> request.acknowledge(",'msgs':{}"));
            case "commit_offsets" -> request.acknowledge("");
            default -> request.acknowledge(",'offsets':{}");
          }
        };

    assertThat(rowsOf(new ScriptedBug("kafka", 1, handler).explain(1)))
        .contains("poll_ok")
        .doesNotContain("log-999");
  }

  @Test
  void duplicateShowsBothCopiesOfTheForwardedRequest() throws IOException {
    String rows = rowsOfExposure(LogBug.OWNED_LOG_FORWARDS_TWICE);

    assertThat(rows).containsPattern("(n\\d → n\\d send .*\n)\\1");
  }

  @Test
  void overwriteStandsBelowItsVictimEvenIfItWasSentFirst() {
    Bug bug = CounterBug.COUNTER_WITHOUT_CAS;
    OfficialTest test =
        bug.test().but().timeLimit(2).latency(50).latencyDist("exponential").build();
    List<String> explanations =
        LongStream.rangeClosed(1, 12).mapToObj(seed -> rowsOf(bug, test, seed)).toList();

    assertThat(explanations)
        .filteredOn(rows -> rows.contains("OVERTAKEN (1)"))
        .isNotEmpty()
        .allSatisfy(rows -> assertThat(rows).containsSubsequence("write key", "write key", "(1)"));
  }

  @Test
  void waitIsThatOfTheNodeWhichHandlesTheLostValue() {
    Bug bug = BroadcastBug.NEVER_GOSSIPS;
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test().but().timeLimit(1).build()).run(1, transcript);
    RecordedMessage lost =
        transcript.messages().stream()
            .filter(message -> message.type().equals("broadcast"))
            .filter(
                message ->
                    run.gravestAnomaly()
                        .evidence()
                        .operations()
                        .contains(message.operation().orElseThrow()))
            .findFirst()
            .orElseThrow();
    for (String node : List.of("n0", "n1", "n2")) {
      Origin origin =
          new Origin(
              node.equals(lost.dest()) ? lost.id() : Origin.NO_CAUSE,
              List.of(new SourceLine("main.go", 1)));
      ThreadDump.Stack stack =
          new ThreadDump.Stack(false, ThreadDump.Activity.WAITS_FOR_REPLY, origin);
      transcript.dumpedThreads(0, node, new ThreadDump(List.of(stack)));
    }

    assertThat(Explainer.explain(run, transcript, Figures.NONE).orElseThrow().waits())
        .singleElement()
        .asString()
        .contains(lost.dest() + " has 1 goroutine");
  }

  /** The last request of the run follows the read that lacks a value. */
  @ParameterizedTest
  @CsvSource({
    "WAITS_FOR_REPLY, last, 0",
    "WAITS_FOR_LOCK, last, 0",
    "WAITS_FOR_REPLY, none, 0",
    "WAITS_FOR_LOCK, none, 2"
  })
  void waitForLaterWorkIsShownOnlyIfItMayHoldALock(
      ThreadDump.Activity activity, String cause, int waitCount) {
    Consumer<ClientRequest> handler =
        request -> {
          request.sendToPeers("'type':'ping','msg_id':1");
          request.acknowledge(request.type().equals("read") ? ",'messages':[]" : "");
        };
    Bug bug = new ScriptedBug("broadcast", 2, handler);
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test()).run(1, transcript);
    RecordedMessage last =
        transcript.messages().stream()
            .filter(RecordedMessage::isFromClient)
            .reduce((earlier, later) -> later)
            .orElseThrow();
    List<SourceLine> lines = List.of(new SourceLine("main.go", 1));
    Origin origin = new Origin(cause.equals("last") ? last.id() : Origin.NO_CAUSE, lines);
    ThreadDump.Stack waiter = new ThreadDump.Stack(false, activity, origin);
    ThreadDump.Stack holder =
        new ThreadDump.Stack(
            false, ThreadDump.Activity.WAITS_FOR_REPLY, new Origin(last.id(), lines));
    transcript.dumpedThreads(0, last.dest(), new ThreadDump(List.of(waiter, holder)));

    assertThat(Explainer.explain(run, transcript, Figures.NONE).orElseThrow().waits())
        .hasSize(waitCount);
  }

  @ParameterizedTest
  @CsvSource({"lib.rs, lib.rs:114 ← main.rs:21", "main.rs, main.rs:114"})
  void possibleHolderOfALockIsCitedWithACallerInAnotherFile(String innermostFile, String cited) {
    Bug bug = BroadcastBug.NEVER_GOSSIPS;
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test().but().timeLimit(1).build()).run(1, transcript);
    Origin ofWaiter = new Origin(Origin.NO_CAUSE, List.of(new SourceLine("main.rs", 19)));
    Origin ofHolder =
        new Origin(
            Origin.NO_CAUSE,
            List.of(new SourceLine(innermostFile, 114), new SourceLine("main.rs", 21)));
    List<ThreadDump.Stack> threads =
        List.of(
            new ThreadDump.Stack(true, ThreadDump.Activity.WAITS_FOR_LOCK, ofWaiter),
            new ThreadDump.Stack(true, ThreadDump.Activity.WAITS_TO_RECEIVE, ofHolder));
    transcript.dumpedThreads(0, "n0", new ThreadDump(threads));

    assertThat(Explainer.explain(run, transcript, Figures.NONE).orElseThrow().waits())
        .extracting(wait -> SourceLine.describe(wait.stack()))
        .containsExactly("main.rs:19", cited);
  }

  /**
   * A goroutine of a ticker waits, and the ticker makes another call after the anomaly. If the run
   * goes on after that call's reply, an unread reply cannot explain the wait.
   */
  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void replyOfTheLastInstantMayBeUnread(boolean runGoesOn, int waitCount) {
    Bug bug = BroadcastBug.NEVER_GOSSIPS;
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test().but().timeLimit(1).build()).run(1, transcript);
    appendMessage(transcript, "n0", "n1", "'type':'ping','msg_id':1");
    appendMessage(transcript, "n1", "n0", "'type':'ping_ok','in_reply_to':1");
    if (runGoesOn) {
      appendMessage(transcript, "n0", "n1", "'type':'heartbeat'");
    }
    dumpWaiterWithoutCause(transcript, "n0");

    assertThat(Explainer.explain(run, transcript, Figures.NONE).orElseThrow().waits())
        .hasSize(waitCount);
  }

  /**
   * A node's first call is never answered. All calls have {@link Origin#NO_CAUSE}, as those of a
   * queue or a ticker do.
   */
  @Test
  void replyOfTheLastInstantDoesNotHideAWaitForAnUnansweredCall() {
    Set<String> nodesThatCalled = new HashSet<>();
    Consumer<ClientRequest> handler =
        request -> {
          if (nodesThatCalled.add(request.nodeId())) {
            request.sendToPeers("'type':'copy','msg_id':2");
          }
          request.acknowledge(request.type().equals("read") ? ",'messages':[]" : "");
        };
    Bug bug = new ScriptedBug("broadcast", 2, handler);
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test()).run(1, transcript);
    appendMessage(transcript, "n0", "n1", "'type':'ping','msg_id':1");
    appendMessage(transcript, "n1", "n0", "'type':'ping_ok','in_reply_to':1");
    dumpWaiterWithoutCause(transcript, "n0");

    assertThat(Explainer.explain(run, transcript, Figures.NONE).orElseThrow().waits()).hasSize(1);
  }

  private static void dumpWaiterWithoutCause(Transcript transcript, String node) {
    Origin origin = new Origin(Origin.NO_CAUSE, List.of(new SourceLine("main.go", 1)));
    ThreadDump.Stack waiter =
        new ThreadDump.Stack(false, ThreadDump.Activity.WAITS_FOR_REPLY, origin);
    transcript.dumpedThreads(0, node, new ThreadDump(List.of(waiter)));
  }

  /** Adds a message that is sent and delivered a second after the transcript's last message. */
  private static void appendMessage(Transcript transcript, String src, String dest, String fields) {
    int id = transcript.messages().size();
    long timeNanos = transcript.messages().get(id - 1).sentNanos() + 1_000_000_000;
    String line = "{'src':'%s','dest':'%s','body':{%s}}".formatted(src, dest, fields);
    Packet packet = new Packet(id, src, dest, line.replace('\'', '"').getBytes(UTF_8), timeNanos);
    transcript.sent(timeNanos, packet);
    transcript.delivered(timeNanos, packet);
  }

  @ParameterizedTest
  @ValueSource(strings = {"state", "sync"})
  void lostValueShowsTheFirstListThatArrivedWithoutIt(String type) {
    List<Integer> values = new ArrayList<>();
    AtomicReference<String> sender = new AtomicReference<>();
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("broadcast")) {
            boolean isFirst = values.isEmpty();
            values.add(request.field("message").asInt());
            if (isFirst) {
              sender.set(request.nodeId());
              request.sendToPeers("'type':'state','all':" + values);
              request.sendToPeers("'type':'heartbeat'");
              request.after(3000, () -> request.sendToPeers("'type':'" + type + "','all':[1]"));
              request.after(4000, () -> request.sendToPeers("'type':'" + type + "','all':[1,2]"));
            }
          }
          int lostCount = request.nodeId().equals(sender.get()) ? 0 : 1;
          String messages = ",'messages':" + values.stream().skip(lostCount).toList();
          request.acknowledge(request.type().equals("read") ? messages : "");
        };

    assertThat(rowsOf(new ScriptedBug("broadcast", 2, handler).explain(1))).contains("all=[1]");
  }

  @Test
  void cycleShowsTheReadThatOrdersItsWrites() throws IOException {
    String rows = rowsOfExposure(TransactionBug.TXN_ORDERS_BY_MSG_ID);

    assertThat(rows).containsPattern("txn_ok txn=.…,.\"r\",8,\\d+.,….$");
  }

  private static String rowsOfExposure(Bug bug) throws IOException {
    return new Exposures("explanations")
        .run(bug.toString(), bug.test(), (test, seed) -> rowsOf(bug, test, seed));
  }

  private static String rowsOf(Bug bug, OfficialTest test, long seed) {
    return rowsOf(
        ExplainedRun.checked(bug.simulation(test), seed, Figures.NONE).explanation().orElseThrow());
  }

  private static String rowsOf(Explanation explanation) {
    return String.join("\n", explanation.rows().stream().map(Row::text).toList());
  }
}

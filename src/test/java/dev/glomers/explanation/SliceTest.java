package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.corpus.BroadcastBug;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.CounterBug;
import dev.glomers.explanation.corpus.LogBug;
import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.corpus.ScriptedBug.ClientRequest;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Exposures;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.evidence.SourceLine;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.ThreadDump;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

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
    Bug bug = LogBug.COUNTED_LOG_POLL_SKIPS_GAP;

    String rows =
        new Exposures("explanations")
            .run(bug.toString(), bug.test(), (test, seed) -> rowsOf(bug, test, seed));

    assertThat(rows).containsPattern("(?s)read key=(\\S+)\n[^\n]*error 20.*write key=\\1");
  }

  @Test
  void valueThatWasNeverSentShowsThePartitionOfItsTime() throws IOException {
    Bug bug = BroadcastBug.FAILED_BATCH_REPLACES_PENDING;

    String rows =
        new Exposures("explanations")
            .run(bug.toString(), bug.test(), (test, seed) -> rowsOf(bug, test, seed));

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
    Bug bug = LogBug.OWNED_LOG_FORWARDS_TWICE;

    String rows =
        new Exposures("explanations")
            .run(bug.toString(), bug.test(), (test, seed) -> rowsOf(bug, test, seed));

    assertThat(rows).containsPattern("(n\\d → n\\d send .*\n)\\1");
  }

  @Test
  void overwriteStandsBelowItsVictimEvenIfItWasSentFirst() {
    Bug bug = CounterBug.COUNTER_WITHOUT_CAS;
    OfficialTest test =
        bug.test()
            .but()
            .timeLimit(1)
            .concurrency("2n")
            .latency(200)
            .latencyDist("exponential")
            .build();
    List<String> explanations =
        LongStream.rangeClosed(1, 20).mapToObj(seed -> rowsOf(bug, test, seed)).toList();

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

  private static String rowsOf(Bug bug, OfficialTest test, long seed) {
    return rowsOf(
        ExplainedRun.checked(bug.simulation(test), seed, Figures.NONE).explanation().orElseThrow());
  }

  private static String rowsOf(Explanation explanation) {
    return String.join("\n", explanation.rows().stream().map(Row::text).toList());
  }
}

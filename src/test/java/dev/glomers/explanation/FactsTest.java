package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.CounterBug;
import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.corpus.ScriptedBug.ClientRequest;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Exposures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that each kind of fact is found where it explains a bug, and that it is left out where it
 * would be true but misleading. {@link CorpusTest} checks that the facts are true.
 */
class FactsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          THROWS_IN_READ                  | LOGGED_ERROR UNANSWERED
          WRONG_IN_REPLY_TO               | MISADDRESSED_REPLY UNANSWERED
          IDS_PASS_THROUGH_DOUBLE         | HUGE_NUMBER
          KEEPS_VALUES_IN_MEMORY          | KILLED
          NEVER_GOSSIPS                   | NO_COMMUNICATION
          COUNTER_NEVER_CREATES_KEY       | REFUSED_REPEATEDLY UNANSWERED
          COUNTER_WITHOUT_CAS             | OVERWRITE
          STORED_LOG_WITHOUT_CAS          | OVERWRITE
          COUNTED_LOG_WITHOUT_CAS         | OVERWRITE
          COUNTER_TRUSTS_STALE_READS      | STALE_REPLY
          COUNTER_FORWARDS_MISSING_KEY    | ERROR_PASSED_ON
          WAITS_FOR_PEER_WITHOUT_TIMEOUT  | DROPPED_FOR_GOOD
          WAITS_FOR_PEER                  | UNANSWERED
          ALL_GOSSIP_TO_ONE_NODE          | VALUE_NOT_SENT
          KV_FOLLOWER_READS_LOCALLY       | VALUE_LATE
          DISCARDS_GOSSIP                 | VALUE_RECEIVED
          SENDS_ONE_VALUE_AT_A_TIME       | BACKLOG VALUE_LATE
          GOSSIPS_BACK_AND_FORTH          | TRAFFIC
          # The node that a listing is forwarded to has received the commit.
          OWNED_LOG_RENAMES_COMMIT_FIELD  | VALUE_RECEIVED
          # Other fields of the gossip have the same number as the lost value.
          GOSSIPS_ONCE                    | VALUE_DROPPED
          # A cas that succeeds on an outdated copy does not replace the newest value.
          COUNTER_CONFIRMS_READS_WITH_CAS | STALE_REPLY
          # Each node overwrites its own key, which loses nothing.
          COUNTER_RETURNS_LAST_KEY        | ''
          # The message is in the store, so no node had to send it.
          COUNTED_LOG_POLL_TRUSTS_OWN_END | ''
          # The counter that the poll reads has the same number as the missing message.
          COUNTED_LOG_POLL_STOPS_EARLY    | ''
          # A message in the log that the node reads has the same number as the committed offset.
          STORED_LOG_LISTS_THE_LOG        | ''
          # A leader rightly refuses a forwarded cas whose precondition does not hold.
          RAFT_FOLLOWER_DROPS_REPLIES     | UNANSWERED
          # The store never gets the delta, but a sum need not contain it.
          COUNTER_ADDS_ONE                | ''
          # The errors are about missing keys, and nothing is retried.
          TXN_WAITS_FOR_MANY_READS        | UNANSWERED
          # The offsets are in the wrong order, but none is missing.
          LOG_POLL_IS_UNSORTED            | ''
          """)
  void bugIsExplainedByTheseFacts(String name, String kinds) throws IOException {
    Bug bug = Bug.all().filter(each -> each.toString().equals(name)).findFirst().orElseThrow();

    Explanation explanation =
        new Exposures("explanations")
            .run(
                name,
                bug.test(),
                (test, seed) -> Explainer.explain(bug.simulation(test), seed, bug.limits()))
            .orElseThrow();

    List<String> found = explanation.factKinds().stream().map(Fact.Kind::name).toList();
    assertThat(String.join(" ", found)).isEqualTo(kinds);
  }

  /** All values are one list in a store. Either the writers race, or only the readers lag. */
  @ParameterizedTest
  @CsvSource({
    "lin-kv, %s, OVERWRITE",
    "lin-kv, {\"list\":%s}, OVERWRITE",
    "seq-kv, %s, STALE_REPLY"
  })
  void missingValueIsFollowedThroughItsStore(String store, String format, Fact.Kind kind) {
    List<Integer> allValues = new ArrayList<>();
    Consumer<ClientRequest> handler =
        request ->
            request.rpc(
                store,
                "'type':'read','key':'values'",
                read -> {
                  List<Integer> values = new ArrayList<>();
                  read.at(format.contains("list") ? "/value/list" : "/value")
                      .forEach(value -> values.add(value.asInt()));
                  if (request.type().equals("read")) {
                    request.acknowledge(",'messages':" + values);
                    return;
                  }
                  List<Integer> longer = kind == Fact.Kind.OVERWRITE ? values : allValues;
                  longer.add(request.field("message").asInt());
                  request.rpc(
                      store,
                      "'type':'write','key':'values','value':" + format.formatted(longer),
                      written -> request.acknowledge(""));
                });
    Bug bug = new ScriptedBug("broadcast", 5, handler);
    OfficialTest test = bug.test().but().latency(50).build();

    ExplainedRun explained = ExplainedRun.checked(bug.simulation(test), 1, bug.limits());

    assertThat(explained.explanation().orElseThrow().factKinds()).containsExactly(kind);
  }

  /** The nodes keep all values in one text, such as "0,1,2", which their readers get too late. */
  @Test
  void missingValueIsFollowedThroughAStoredText() {
    StringJoiner allValues = new StringJoiner(",");
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("read")) {
            request.rpc(
                "seq-kv",
                "'type':'read','key':'values'",
                read -> request.acknowledge(",'messages':[" + read.path("value").asText() + "]"));
          } else {
            allValues.add(request.field("message").asText());
            String write = "'type':'write','key':'values','value':'" + allValues + "'";
            request.rpc("seq-kv", write, written -> request.acknowledge(""));
          }
        };

    assertThat(new ScriptedBug("broadcast", 5, handler).explain(1).factKinds())
        .contains(Fact.Kind.STALE_REPLY);
  }

  /** Each value replaces a list. A counter, which reads fetch first, happens to equal the value. */
  @Test
  void counterThatEqualsALostValueDoesNotHideTheOverwrite() {
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("read")) {
            request.rpc("lin-kv", "'type':'read','key':'count'", count -> {});
            request.rpc(
                "lin-kv",
                "'type':'read','key':'values'",
                read -> request.acknowledge(",'messages':[" + read.at("/value/0").asText() + "]"));
          } else {
            String value = request.field("message").asText();
            request.rpc("lin-kv", "'type':'write','key':'count','value':" + value, counted -> {});
            String write = "'type':'write','key':'values','value':[" + value + "]";
            request.rpc("lin-kv", write, written -> request.acknowledge(""));
          }
        };

    assertThat(new ScriptedBug("broadcast", 5, handler).explain(1).factKinds())
        .contains(Fact.Kind.OVERWRITE);
  }

  /** In a busy run, seq-kv also accepts some writes on an outdated copy, without any effect. */
  @ParameterizedTest
  @ValueSource(strings = {"constant", "exponential"})
  void manyLostUpdatesAddUpToTheMissingAmount(String latencyDistribution) {
    Bug bug = CounterBug.COUNTER_WITHOUT_CAS;
    OfficialTest test =
        bug.test().but().rate(100).latency(20).latencyDist(latencyDistribution).build();

    ExplainedRun explained = ExplainedRun.of(bug.simulation(test), 1, bug.limits());

    assertThat(explained.explanation().orElseThrow().factKinds()).contains(Fact.Kind.OVERWRITE);
  }

  /** Message 1 has offset 0, so the entry that erases it has the number 1 as its offset. */
  @Test
  void offsetThatEqualsALostMessageDoesNotHideTheOverwrite() {
    Map<String, Integer> sizes = new HashMap<>();
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("send")) {
            String key = request.field("key").asText();
            int offset = sizes.merge(key, 1, Integer::sum) - 1;
            request.rpc(
                "lin-kv",
                "'type':'write','key':'log-%s','value':[[%d,%s]]"
                    .formatted(key, offset, request.field("msg")),
                written -> request.acknowledge(",'offset':" + offset));
          } else if (request.type().equals("poll")) {
            pollKeyZero(request);
          } else {
            request.acknowledge(request.type().startsWith("list") ? ",'offsets':{}" : "");
          }
        };
    Bug bug = new ScriptedBug("kafka", 2, handler);
    OfficialTest test = bug.test().but().with(TestOption.KEY_COUNT, 1).rate(20).build();

    ExplainedRun explained = ExplainedRun.checked(bug.simulation(test), 3, bug.limits());

    assertThat(explained.explanation().orElseThrow().factKinds()).contains(Fact.Kind.OVERWRITE);
  }

  /** The two logs differ only in their last entry, which their usual short texts both omit. */
  @Test
  void overwriteShowsTheEntryInWhichTheValuesDiffer() {
    Consumer<ClientRequest> handler =
        request -> {
          switch (request.type()) {
            case "send" -> appendToStoredObject(request);
            case "poll" -> request.acknowledge(",'msgs':{}");
            default ->
                request.acknowledge(request.type().startsWith("list") ? ",'offsets':{}" : "");
          }
        };
    Bug bug = new ScriptedBug("kafka", 2, handler);
    OfficialTest test = bug.test().but().with(TestOption.KEY_COUNT, 1).rate(20).build();

    ExplainedRun explained = ExplainedRun.checked(bug.simulation(test), 1, bug.limits());

    assertThat(explained.explanation().orElseThrow().facts())
        .singleElement()
        .extracting(Fact::sentence)
        .asString()
        .contains("wrote {…,5:7} to", "over the {…,5:6} that");
  }

  /** Appends without cas to a log that is an object. Sends race once that log has five entries. */
  private static void appendToStoredObject(ClientRequest send) {
    String key = "'key':'log-" + send.field("key").asText() + "'";
    send.rpc(
        "lin-kv",
        "'type':'read'," + key,
        read -> {
          ObjectNode log = read.<ObjectNode>deepCopy().withObjectProperty("value");
          int offset = log.size();
          log.set(String.valueOf(offset), send.field("msg"));
          String write = "'type':'write'," + key + ",'value':" + log;
          send.after(
              offset < 5 ? 0 : 500,
              () -> send.rpc("lin-kv", write, written -> send.acknowledge(",'offset':" + offset)));
        });
  }

  private static void pollKeyZero(ClientRequest poll) {
    poll.rpc(
        "lin-kv",
        "'type':'read','key':'log-0'",
        read -> {
          int firstOffset = poll.field("offsets").path("0").asInt(Integer.MAX_VALUE);
          boolean isWanted = read.at("/value/0/0").asInt(-1) >= firstOffset;
          poll.acknowledge(",'msgs':{%s}".formatted(isWanted ? "'0':" + read.get("value") : ""));
        });
  }
}

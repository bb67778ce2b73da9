package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.corpus.ScriptedBug.ClientRequest;
import dev.glomers.explanation.fact.Fact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that messages which only resemble a bug lead to no fact about that bug. */
class LookalikeFactsTest {
  /** Each node sends these fields for a broadcast, with the value in place of the letter V. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'messages':[V]             | true
          'messages':'[V]'           | true
          'messages':{'V':true}      | true
          'message':V,'seen':['n0']  | true
          'id':'n0-7','messages':[]  | false
          'id':'n0-V'                | false
          'id':'9fVe-V'              | false
          'version':'1.V'            | false
          'sequence':V,'messages':[] | false
          'value':V                  | true
          'size':V                   | false
          'clock':[V,V,V]            | false
          'counts':{'n0':V}          | false
          'ranges':[[V,V]]           | false
          """)
  void onlyDataCountsAsAReceivedValue(String fields, boolean isReceived) {
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("broadcast")) {
            request.sendToPeers(
                "'type':'gossip'," + fields.replace("V", request.field("message").asText()));
            request.acknowledge("");
          } else {
            request.acknowledge(",'messages':[]");
          }
        };

    List<Fact> facts = new ScriptedBug("broadcast", 5, handler).explain(1).facts();

    assertThat(
            facts.stream()
                .anyMatch(fact -> fact.sentence().matches("n\\d had received 0 from n\\d .*")))
        .as("%s", facts)
        .isEqualTo(isReceived);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'key':$k,'value':$v,'version':99              | true
          'key':99,'value':$v,'version':$k              | false
          'writes':[{'Key':99,'Value':$v,'Version':$k}] | false
          """)
  void fieldThatIsCalledKeyDecidesWhichKeyAValueHas(String fields, boolean isReceived) {
    Map<String, JsonNode> registers = new HashMap<>();
    Consumer<ClientRequest> handler =
        request -> {
          for (JsonNode step : request.field("txn")) {
            String register = request.nodeId() + "/" + step.get(1);
            if (step.get(0).asText().equals("r")) {
              ((ArrayNode) step).set(2, registers.get(register));
            } else {
              registers.put(register, step.get(2));
              request.sendToPeers(
                  "'type':'gossip',"
                      + fields
                          .replace("$k", step.get(1).asText())
                          .replace("$v", step.get(2).asText()));
            }
          }
          request.acknowledge(",'txn':" + request.field("txn"));
        };

    Explanation explanation = new ScriptedBug("txn-rw-register", 2, handler).explain(1);

    assertThat(explanation.factKinds().contains(Fact.Kind.VALUE_RECEIVED))
        .as("%s", explanation)
        .isEqualTo(isReceived);
  }

  /** Each add starts a loop that asks the store for a missing key. The reads fail on their own. */
  @Test
  void errorOfBackgroundWorkIsNotPassedOn() {
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("add")) {
            request.acknowledge("");
            readForever(request);
          } else {
            request.after(600, () -> request.reply("'type':'error','code':20"));
          }
        };

    assertThat(new ScriptedBug("g-counter", 1, handler).explain(1).factKinds())
        .doesNotContain(Fact.Kind.ERROR_PASSED_ON);
  }

  private static void readForever(ClientRequest add) {
    add.rpc("lin-kv", "'type':'read','key':'k'", error -> add.after(500, () -> readForever(add)));
  }

  /** Each broadcast replaces a notice that only n0 reads. The replies of n1 omit a value. */
  @Test
  void overwriteOfAKeyThatOnlyAnotherNodeReadsIsNotBlamed() {
    List<Integer> values = new ArrayList<>();
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("broadcast")) {
            values.add(request.field("message").asInt());
            String notice =
                "'type':'write','key':'news','value':[" + request.field("message") + "]";
            request.rpc("lin-kv", notice, written -> request.acknowledge(""));
            return;
          }
          if (request.nodeId().equals("n0")) {
            request.rpc("lin-kv", "'type':'read','key':'news'", notice -> {});
          }
          List<Integer> known =
              values.stream().skip(request.nodeId().equals("n1") ? 1 : 0).toList();
          request.after(50, () -> request.acknowledge(",'messages':" + known));
        };

    assertThat(new ScriptedBug("broadcast", 5, handler).explain(1).factKinds())
        .doesNotContain(Fact.Kind.OVERWRITE);
  }

  /** The nodes share their values by other means than plain numbers, and lose the first value. */
  @Test
  void nothingIsSaidAboutMessagesIfValuesAreEncoded() {
    List<Integer> values = new ArrayList<>();
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("broadcast")) {
            values.add(request.field("message").asInt());
            request.sendToPeers(
                "'type':'gossip','bitmap':'%s'".formatted("x".repeat(values.size())));
            request.acknowledge("");
          } else {
            List<Integer> known = values.stream().filter(value -> value != 0).toList();
            request.acknowledge(",'messages':" + (request.nodeId().equals("n0") ? values : known));
          }
        };

    assertThat(new ScriptedBug("broadcast", 5, handler).explain(1).facts()).isEmpty();
  }

  /** The peers ignore the gossip, which has the value 0 as an absent field or as a bit. */
  @ParameterizedTest
  @ValueSource(strings = {"", ",'bits':1"})
  void valueWithoutItsDigitsIsNotCalledUnsent(String fieldsOfZero) {
    Map<String, List<Integer>> valuesByNode = new HashMap<>();
    Consumer<ClientRequest> handler =
        request -> {
          List<Integer> values =
              valuesByNode.computeIfAbsent(request.nodeId(), node -> new ArrayList<>());
          if (request.type().equals("broadcast")) {
            int value = request.field("message").asInt();
            values.add(value);
            request.sendToPeers(
                "'type':'gossip'" + (value == 0 ? fieldsOfZero : ",'message':" + value));
            request.acknowledge("");
          } else {
            request.acknowledge(",'messages':" + values);
          }
        };

    Explanation explanation = new ScriptedBug("broadcast", 3, handler).explain(1);

    assertThat(explanation.headline().sentence()).contains("lacks 0");
    assertThat(explanation.facts()).isEmpty();
  }

  @Test
  void blindWriteOfTheSameValueIsNoOverwrite() {
    Consumer<ClientRequest> handler =
        request ->
            request.rpc(
                "lin-kv",
                "'type':'write','key':'k','value':0",
                written ->
                    request.rpc(
                        "lin-kv", "'type':'read','key':'k'", read -> replyWithZero(request)));

    assertThat(new ScriptedBug("g-counter", 3, handler).explain(1).factKinds())
        .doesNotContain(Fact.Kind.OVERWRITE);
  }

  @Test
  void replyOfAStoreForAnEarlierRequestIsNoReceivedValue() {
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("broadcast")) {
            request.rpc(
                "lin-kv",
                "'type':'write','key':'k','value':[0]",
                written ->
                    request.rpc(
                        "lin-kv", "'type':'read','key':'k'", read -> request.acknowledge("")));
          } else {
            request.acknowledge(",'messages':[]");
          }
        };

    assertThat(new ScriptedBug("broadcast", 1, handler).explain(1).factKinds()).isEmpty();
  }

  @Test
  void wrongEchoIsNoLackOfCommunication() {
    assertThat(
            new ScriptedBug("echo", 2, request -> request.acknowledge(",'echo':'x'"))
                .explain(1)
                .facts())
        .isEmpty();
  }

  private static void replyWithZero(ClientRequest request) {
    request.acknowledge(request.type().equals("read") ? ",'value':0" : "");
  }
}

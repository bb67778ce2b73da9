package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.corpus.ScriptedBug.ClientRequest;
import dev.glomers.explanation.fact.Fact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
          [1,0,0]           | [2,0,0]           | false
          [1]               | [2,5]             | false
          {'sums':[1,0]}    | {'sums':[2,0]}    | false
          [['a',1],['b',5]] | [['b',5],['a',2]] | false
          [2,0,0]           | [0,3,0]           | true
          [1,2,3]           | [2,3]             | true
          """)
  void elementThatGrowsIsNotLost(String before, String after, boolean isLossy) {
    AtomicBoolean hasWritten = new AtomicBoolean();
    Consumer<ClientRequest> handler =
        request -> {
          String value = hasWritten.getAndSet(true) ? after : before;
          request.rpc(
              "lin-kv",
              "'type':'write','key':'k','value':" + value,
              written ->
                  request.rpc("lin-kv", "'type':'read','key':'k'", read -> replyWithZero(request)));
        };

    Explanation explanation = new ScriptedBug("g-counter", 1, handler).explain(1);

    assertThat(explanation.factKinds().contains(Fact.Kind.LOSSY_WRITE)).isEqualTo(isLossy);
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

package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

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

/**
 * Checks who is blamed for a value that reaches a node during its final read. Each node lists only
 * the values that its own clients have sent.
 */
class LateValueTest {
  /** This is after the main phase of a {@link ScriptedBug}, and before its final reads. */
  private static final int QUIET_MILLIS = 5000;

  private static final int READ_MILLIS = 30;

  private final Map<String, List<Integer>> valuesByNode = new HashMap<>();
  private boolean hasMainPhaseEnded;

  @Test
  void valueThatIsFirstSentDuringTheFinalReadIsLate() {
    Explanation explanation = explain(broadcast -> {}, this::pushValues);

    assertThat(explanation.factKinds()).containsExactly(Fact.Kind.BACKLOG);
  }

  @Test
  void readerIsBlamedIfTheValueHadAlsoArrivedEarlier() {
    Explanation explanation =
        explain(
            this::pushValues,
            read -> {
              read.rpc("lin-kv", "'type':'read','key':'unrelated'", reply -> {});
              pushValues(read);
            });

    assertThat(explanation.factKinds()).containsExactly(Fact.Kind.VALUE_RECEIVED);
  }

  @Test
  void readerIsBlamedIfItHasFetchedTheValue() {
    Explanation explanation =
        explain(
            broadcast ->
                broadcast.rpc(
                    "lin-kv",
                    "'type':'write','key':'%s','value':%s"
                        .formatted(broadcast.nodeId(), valuesOf(broadcast)),
                    reply -> {}),
            read ->
                valuesByNode
                    .keySet()
                    .forEach(
                        node ->
                            read.rpc("lin-kv", "'type':'read','key':'" + node + "'", reply -> {})));

    assertThat(explanation.factKinds()).containsExactly(Fact.Kind.VALUE_RECEIVED);
  }

  /** Each node sends its values after its peer's message has arrived, as if in answer to it. */
  @ParameterizedTest
  @CsvSource({"pull, VALUE_RECEIVED", "gossip, BACKLOG"})
  void messageOfAnotherTypeMayHavePulledTheValue(String type, Fact.Kind kind) {
    Explanation explanation =
        explain(
            broadcast -> {},
            read -> {
              read.sendToPeers("'type':'" + type + "'");
              read.after(READ_MILLIS / 2, () -> pushValues(read));
            });

    assertThat(explanation.factKinds()).containsExactly(kind);
  }

  private Explanation explain(
      Consumer<ClientRequest> onBroadcast, Consumer<ClientRequest> onFinalRead) {
    Consumer<ClientRequest> handler =
        request -> {
          if (request.type().equals("broadcast")) {
            valuesOf(request).add(request.field("message").asInt());
            onBroadcast.accept(request);
            request.acknowledge("");
            request.after(QUIET_MILLIS, () -> hasMainPhaseEnded = true);
            return;
          }
          if (hasMainPhaseEnded) {
            onFinalRead.accept(request);
          }
          request.after(READ_MILLIS, () -> request.acknowledge(",'messages':" + valuesOf(request)));
        };
    return new ScriptedBug("broadcast", 2, handler).explain(1);
  }

  private void pushValues(ClientRequest request) {
    request.sendToPeers("'type':'gossip','values':" + valuesOf(request));
  }

  private List<Integer> valuesOf(ClientRequest request) {
    return valuesByNode.computeIfAbsent(request.nodeId(), unused -> new ArrayList<>());
  }
}

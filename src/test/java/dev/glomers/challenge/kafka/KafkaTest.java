package dev.glomers.challenge.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.challenge.Configs;
import dev.glomers.challenge.kafka.MergedLogs.Entry;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.TestInvariants;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.TestNode;
import dev.glomers.simulation.Collaborators;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the replies of a single Kafka node to valid and to malformed client requests. */
class KafkaTest {
  private final TestNode node = startNode("max-poll-entries", "3");

  private static TestNode startNode(String property, String value) {
    TestScheduler scheduler = new TestScheduler();
    TestNode node = new TestNode(scheduler);
    node.host(
        KafkaCluster.nodeFactory(Map.of("durability", "memory"), Map.of(property, value))
            .apply(new Collaborators(node.bus(), scheduler, Configs.NO_STORAGE)));
    node.receive("c0", "'type':'init','msg_id':1,'node_id':'n1','node_ids':['n1']");
    scheduler.advance(Duration.ZERO);
    return node;
  }

  /**
   * Delivers a client request, and returns the fields of the reply that follow its type and {@code
   * in_reply_to}.
   */
  private String request(String body) {
    node.drainSent();
    node.receive("c1", "'msg_id':2," + body);
    List<String> sent = node.drainSent();
    assertThat(sent).hasSize(1);
    return sent.get(0).replaceAll(".*'in_reply_to':2,?(.*)}}$", "$1");
  }

  private String send(String key, String msg) {
    return request("'type':'send','key':'%s','msg':%s".formatted(key, msg));
  }

  @Test
  void warnsOfABlockWithTooFewOffsetsForEachNode() {
    KafkaConfig config = Configs.withOverrides(KafkaConfig.class, Map.of("offset-block", "8"));

    assertThat(Kafka.offsetBlockWarnings(config, 2)).isEmpty();
    assertThat(Kafka.offsetBlockWarnings(config, 3))
        .singleElement()
        .asString()
        .contains("glomers.kafka.offset-block=8", "at least 12");
  }

  @Test
  void offsetsOfEachKeyStartAtZero() {
    assertThat(send("a", "1")).isEqualTo("'offset':0");
    assertThat(send("a", "2")).isEqualTo("'offset':1");
    assertThat(send("b", "3")).isEqualTo("'offset':0");
  }

  @Test
  void pollStartsAtTheRequestedOffset() {
    send("a", "7");
    send("a", "8");
    send("a", "9");
    assertThat(request("'type':'poll','offsets':{'a':1}")).isEqualTo("'msgs':{'a':[[1,8],[2,9]]}");
  }

  @Test
  void pollReturnsAtMostMaxPollEntries() {
    for (int i = 0; i < 5; i++) {
      send("a", "0");
    }
    assertThat(request("'type':'poll','offsets':{'a':0}"))
        .isEqualTo("'msgs':{'a':[[0,0],[1,0],[2,0]]}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'unused-key':0", "'a':1", "'a':9223372036854775807", ""})
  void pollOmitsKeysWithoutEntriesAtOrAboveTheOffset(String offsets) {
    send("a", "7");
    assertThat(request("'type':'poll','offsets':{%s}".formatted(offsets))).isEqualTo("'msgs':{}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "1.50",
        "123456789012345678901234567890",
        "{'b':[1,{}],'a':'\\u00e9'}",
        "[[],{}]",
        "'\uD83D\uDE00'"
      })
  void pollReturnsAnyJsonMessageUnchanged(String payload) {
    send("a", payload);
    assertThat(request("'type':'poll','offsets':{'a':0}"))
        .isEqualTo("'msgs':{'a':[[0,%s]]}".formatted(payload));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a key", "\\u0000", "\uD83D\uDE00"})
  void anyStringIsAValidKey(String key) {
    assertThat(send(key, "1")).isEqualTo("'offset':0");
    assertThat(request("'type':'poll','offsets':{'%s':0}".formatted(key))).endsWith(":[[0,1]]}");
  }

  @Test
  void committedOffsetsNeverDecrease() {
    send("a", "7");
    send("a", "8");
    send("b", "9");
    assertThat(request("'type':'commit_offsets','offsets':{'a':1,'b':0}")).isEmpty();
    assertThat(request("'type':'commit_offsets','offsets':{'a':0}")).isEmpty();
    assertThat(request("'type':'list_committed_offsets','keys':['a','b','c']"))
        .isEqualTo("'offsets':{'a':1,'b':0}");
  }

  @Test
  void committedOffsetIsCappedAtTheLastEntryOfTheLog() {
    assertThat(request("'type':'commit_offsets','offsets':{'a':999}")).isEmpty();
    assertThat(request("'type':'list_committed_offsets','keys':['a']")).isEqualTo("'offsets':{}");
    assertThat(send("a", "7")).isEqualTo("'offset':0");
    assertThat(request("'type':'commit_offsets','offsets':{'a':9223372036854775807}")).isEmpty();
    assertThat(request("'type':'list_committed_offsets','keys':['a']"))
        .isEqualTo("'offsets':{'a':0}");
    assertThat(send("a", "8")).isEqualTo("'offset':1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'type':'send','key':'a'",
        "'type':'send','key':5,'msg':1",
        "'type':'send','key':null,'msg':1",
        "'type':'poll'",
        "'type':'poll','offsets':[]",
        "'type':'poll','offsets':{'a':-1}",
        "'type':'poll','offsets':{'a':0.5}",
        "'type':'poll','offsets':{'a':'0'}",
        "'type':'poll','offsets':{'a':null}",
        "'type':'poll','offsets':{'a':9223372036854775808}",
        "'type':'commit_offsets','offsets':{'a':-1}",
        "'type':'commit_offsets','offsets':{'a':1.0}",
        "'type':'list_committed_offsets','keys':'a'",
        "'type':'list_committed_offsets','keys':[1]",
        "'type':'list_committed_offsets','keys':[null]",
      })
  void malformedRequestIsRejected(String body) {
    assertThat(request(body)).startsWith("'code':" + ErrorCode.MALFORMED_REQUEST.code());
  }

  @Test
  void nodeReportsItsEntriesToTheVisualizerAndTheInvariantChecker() {
    send("a", "7");
    assertThat(node.node().displayedState()).containsEntry("entries", 1);
    TestInvariants invariants = new TestInvariants();
    node.node().checkInvariants(invariants);
    assertThat(invariants.sequenceItems()).contains("a: " + new Entry(0, Json.of(7)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"max-poll-entries", "offset-block"})
  void settingOfZeroIsRejectedWithThePropertyName(String property) {
    assertThatThrownBy(() -> startNode(property, "0"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("glomers.kafka." + property);
  }

  @Test
  void blockThatWouldOverflowTheOffsetsIsRejected() {
    assertThatThrownBy(() -> startNode("offset-block", String.valueOf(Long.MAX_VALUE)))
        .hasMessageContaining("glomers.kafka.offset-block: too large");
  }
}

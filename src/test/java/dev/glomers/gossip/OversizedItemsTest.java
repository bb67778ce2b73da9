package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.challenge.Broadcast;
import dev.glomers.challenge.Configs;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a node accepts only the items that all nodes can read again. */
class OversizedItemsTest {
  record ReadOk(List<Json> messages) {}

  private static String nested(int depth) {
    return "[".repeat(depth) + "]".repeat(depth);
  }

  private static TestReply broadcast(TestCluster<?> cluster, String value) {
    TestReply reply = cluster.request(0, "{'type':'broadcast','message':" + value + "}");
    cluster.run(Duration.ofSeconds(10));
    return reply;
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "temporary", "disk", "lin-kv"})
  void deepestItemSurvivesARestartAndADeeperItemIsRefused(String durability) {
    TestCluster<Broadcast> cluster =
        new TestCluster<>(
            2, Configs.gossip(Map.of("durability", durability)).andThen(Broadcast::new));

    assertThat(broadcast(cluster, nested(9_991)).error())
        .isEqualTo(ErrorCode.MALFORMED_REQUEST.code());
    assertThat(broadcast(cluster, nested(9_990)).isOk()).isTrue();
    cluster.node(0).restart();
    broadcast(cluster, "7");

    for (int node = 0; node < 2; node++) {
      assertThat(cluster.request(node, "{'type':'read'}").body(ReadOk.class).messages()).hasSize(2);
    }
    assertThat(cluster.logged()).singleElement().asString().contains("too deep to replicate");
  }

  @Test
  void refusalNamesTheDepth() {
    assertThatThrownBy(() -> Json.ofPayload(Json.ofTrustedText(nested(9_991))))
        .hasMessageContaining("more than 9990 levels");
  }

  @Test
  void bracketsInStringsAndSiblingsAddNoDepth() {
    String text = "[\"\\\"" + "[".repeat(20_000) + "\"" + ",{}".repeat(20_000) + "]";
    assertThatCode(() -> Json.ofPayload(Json.ofTrustedText(text))).doesNotThrowAnyException();
  }

  @Test
  @Tag("long")
  void refusalNamesTheSize() {
    Json item = Json.ofTrustedText("1".repeat((62 << 20) + 1));
    assertThatThrownBy(() -> Json.ofPayload(item)).hasMessageContaining("more than 62 MiB");
  }
}

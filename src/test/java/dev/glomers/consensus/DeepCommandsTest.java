package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.challenge.LinKv;
import dev.glomers.challenge.ListAppend;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests that a node accepts only commands that its messages, snapshots and journal can carry. */
class DeepCommandsTest {
  private static final Duration SETTLE_TIME = Duration.ofSeconds(3);

  @Test
  void linKvReplicatesTheDeepestValueThatItAccepts() {
    assertDeepestValueIs(9_989, LinKv::new, "{'type':'write','key':1,'value':%s}");
  }

  @Test
  void listAppendReplicatesTheDeepestValueThatItAccepts() {
    assertDeepestValueIs(9_987, ListAppend::new, "{'type':'txn','txn':[['append',1,%s]]}");
  }

  private static void assertDeepestValueIs(
      int depth, Function<Consensus, Challenge> solution, String request) {
    Map<String, String> settings = Map.of("durability", "disk", "snapshot-bytes", "0");
    TestCluster<Challenge> cluster =
        new TestCluster<>(3, Configs.consensus(settings).andThen(solution));
    cluster.cut(2, 0);
    cluster.cut(2, 1);
    cluster.run(SETTLE_TIME);
    TestReply tooDeep = cluster.request(1, request.formatted(nested(depth + 1)));
    cluster.run(Duration.ofMillis(1));
    assertThat(tooDeep.error()).isEqualTo(ErrorCode.MALFORMED_REQUEST.code());

    for (int i = 0; i < 8; i++) {
      cluster.request(1, request.formatted(nested(depth)));
      cluster.run(Duration.ofMillis(500));
    }
    cluster.node(0).restart();
    cluster.node(1).restart();
    cluster.heal();
    cluster.run(SETTLE_TIME);
    TestReply later = cluster.request(2, request.formatted("7"));
    cluster.run(SETTLE_TIME);
    assertThat(later.isOk()).isTrue();
    assertThat(cluster.sent().stream().map(Object::toString))
        .anyMatch(message -> message.contains("\"snapshot\":[[") && message.length() > depth);
  }

  private static String nested(int depth) {
    return "[".repeat(depth) + "]".repeat(depth);
  }
}

package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Message;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.Messenger;
import dev.glomers.runtime.host.Node;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that generated IDs are unique and ordered by time, across nodes, restarts and jumps of the
 * clock.
 */
class UniqueIdsTest {
  private static final Instant NOW = Instant.parse("2025-01-01T00:00:00Z");

  /** One incarnation of a unique-ID node, whose wall clock stands still until a test sets it. */
  private static final class IdNode {
    private final TestScheduler scheduler;
    private final Node node;
    private final List<String> sent = new ArrayList<>();

    /**
     * Starts a node whose random numbers come from the given seed. In production, every start of a
     * node has a different seed.
     */
    IdNode(String nodeId, long seed) {
      scheduler = new TestScheduler(seed);
      scheduler.setWallClock(NOW);
      Messenger messenger =
          new Messenger(
              scheduler,
              (dest, line, length) ->
                  sent.add(new String(line, 0, length, StandardCharsets.US_ASCII)));
      node = new Node(new UniqueIds(scheduler), messenger, unused -> {});
      node.receive(
          message(
              "'type':'init','msg_id':1,'node_id':'%s','node_ids':['n1','n2']".formatted(nodeId)),
          Duration.ZERO);
    }

    private static Message message(String body) {
      String line = "{'src':'c1','dest':'n1','body':{%s}}".formatted(body).replace('\'', '"');
      byte[] bytes = line.getBytes(StandardCharsets.US_ASCII);
      return Codec.decode(bytes, 0, bytes.length);
    }

    IdNode withClockAt(Instant time) {
      scheduler.setWallClock(time);
      return this;
    }

    String generate() {
      return generate(1).get(0);
    }

    List<String> generate(int count) {
      sent.clear();
      Message request = message("'type':'generate','msg_id':1");
      for (int i = 0; i < count; i++) {
        node.receive(request, Duration.ZERO);
      }
      return sent.stream()
          .map(line -> line.substring(line.indexOf("\"id\":\"") + 6, line.lastIndexOf('"')))
          .toList();
    }
  }

  @Test
  @Tag("long")
  void idsStayUniqueAndSortedWhenOverAMillionAreGeneratedInOneMillisecond() {
    List<String> ids = new IdNode("n1", 1).generate(1_100_000);
    assertThat(ids).isSorted();
    assertThat(new HashSet<>(ids)).hasSize(ids.size());
  }

  @Test
  void idsStayUniqueAndSortedWhenTheClockJumpsBack() {
    IdNode node = new IdNode("n1", 1);
    List<String> ids = new ArrayList<>(node.generate(10));
    ids.addAll(node.withClockAt(NOW.minus(Duration.ofDays(1))).generate(10));
    ids.addAll(node.withClockAt(NOW).generate(10));
    assertThat(ids).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void restartedNodeGeneratesNewIdsEvenAtTheSameClockTime() {
    Set<String> ids = new HashSet<>();
    for (int incarnation = 0; incarnation < 100; incarnation++) {
      ids.addAll(new IdNode("n1", incarnation).generate(10));
    }
    assertThat(ids).hasSize(1000);
  }

  @Test
  void nodesGenerateDifferentIdsEvenWithTheSameRandomSeed() {
    assertThat(new IdNode("n1", 1).generate(10))
        .doesNotContainAnyElementsOf(new IdNode("n2", 1).generate(10));
  }

  @Test
  void idsOfDifferentNodesSortByTime() {
    IdNode first = new IdNode("n1", 1);
    IdNode second = new IdNode("n2", 2);
    List<String> ids = new ArrayList<>();
    for (int ms = 0; ms < 100; ms++) {
      ids.add((ms % 3 == 0 ? first : second).withClockAt(NOW.plusMillis(ms)).generate());
    }
    assertThat(ids).isSorted();
  }

  @Test
  void idsStillHaveTheSameLengthAfterMoreThanACentury() {
    IdNode node = new IdNode("n1", 1);
    int length = node.generate().length();
    assertThat(node.withClockAt(Instant.EPOCH.plus(Duration.ofDays(200 * 365))).generate())
        .hasSize(length);
  }
}

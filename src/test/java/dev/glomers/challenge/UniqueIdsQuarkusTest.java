package dev.glomers.challenge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.host.Messenger;
import dev.glomers.runtime.host.Node;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a solution as the bean that Quarkus creates for a real node. */
@QuarkusTest
class UniqueIdsQuarkusTest {
  @Inject
  @Named("unique-ids")
  Challenge challenge;

  @Inject Scheduler scheduler;

  @Test
  void injectedBeanAnswersEachRequestWithANewId() {
    List<String> replies = new ArrayList<>();
    Messenger messenger =
        new Messenger(
            scheduler, (dest, line, length) -> replies.add(new String(line, 0, length, UTF_8)));
    Node node = new Node(challenge, messenger, System.err::println);

    deliver(node, "{'type':'init','msg_id':1,'node_id':'n1','node_ids':['n0','n1']}");
    deliver(node, "{'type':'generate','msg_id':2}");
    deliver(node, "{'type':'generate','msg_id':3}");

    assertThat(replies)
        .filteredOn(reply -> reply.contains("generate_ok"))
        .map(reply -> reply.replaceFirst("(?s).*\"id\":\"(\\w+)\".*", "$1"))
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allMatch(id -> id.endsWith("0001"), "ends with the node's index");
  }

  private void deliver(Node node, String body) {
    byte[] line =
        "{'src':'c1','dest':'n1','body':%s}".formatted(body).replace('\'', '"').getBytes(UTF_8);
    node.receive(Codec.decode(line, 0, line.length), scheduler.now());
  }
}

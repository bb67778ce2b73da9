package dev.glomers.challenge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.kafka.MergedLogs.Item;
import dev.glomers.protocol.Json;
import org.junit.jupiter.api.Test;

/**
 * Tests that the JSON form of a gossip log item distinguishes an append of a null message from a
 * commit, which has no message.
 */
class ItemEncodingTest {
  @Test
  void appendOfANullMessageSurvivesAJsonRoundTrip() {
    Item append = Item.append("a", 3, Json.NULL);
    assertThat(Json.of(append).as(Item.class)).isEqualTo(append);
  }

  @Test
  void commitSurvivesAJsonRoundTrip() {
    Item commit = Item.commit("a", 3);
    assertThat(Json.of(commit).as(Item.class)).isEqualTo(commit);
  }
}

package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.challenge.Configs;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Tests a list of words whose {@link Items#apply} throws for some words. */
class FailingApplyTest {
  /** Runs before a node adds a word to its list. */
  private BiConsumer<Replication, String> beforeApply = (replication, word) -> {};

  private final TestCluster<Challenge> cluster =
      new TestCluster<>(2, Configs.gossip(Map.of()).andThen(this::createBean));

  record Add(String word) {}

  record AddOk() {}

  record Read() {}

  record ReadOk(List<String> words) {}

  private final class Words implements Items {
    private final Replication replication;
    private final List<String> words = new ArrayList<>();

    Words(Replication replication) {
      this.replication = replication;
    }

    @Override
    public void apply(String incarnation, int position, Json item) {
      beforeApply.accept(replication, item.as(String.class));
      words.add(position + " " + item.as(String.class));
    }
  }

  private Challenge createBean(Gossip gossip) {
    return (nodes, on) -> {
      CompletionStage<Words> started = gossip.start(nodes, on, Words::new);
      on.request(
          Add.class,
          add ->
              started
                  .thenCompose(list -> list.replication.add(Json.of(add.word())))
                  .thenApply(unused -> new AddOk()));
      on.request(Read.class, read -> started.thenApply(list -> new ReadOk(list.words)));
    };
  }

  private void throwFor(String badWord, RuntimeException exception) {
    beforeApply =
        (replication, word) -> {
          if (word.equals(badWord)) {
            throw exception;
          }
        };
  }

  private void repairAndRestart() {
    beforeApply = (replication, word) -> {};
    cluster.node(0).restart();
    cluster.node(1).restart();
  }

  private void assertBothNodesRead(String... words) {
    cluster.run(Duration.ofSeconds(10));
    for (int node = 0; node < 2; node++) {
      assertThat(cluster.request(node, new Read()).body(ReadOk.class).words())
          .containsExactly(words);
    }
  }

  private static RpcException refusal() {
    return new RpcException(ErrorCode.PRECONDITION_FAILED, "a bad word");
  }

  @Test
  void ownItemThatApplyRefusesIsNeitherStoredNorReplicated() {
    throwFor("bad", refusal());

    cluster.request(0, new Add("a"));
    TestReply refused = cluster.request(0, new Add("bad"));
    cluster.request(0, new Add("b"));

    assertThat(refused.error()).isEqualTo(ErrorCode.PRECONDITION_FAILED.code());
    assertBothNodesRead("1 a", "2 b");
    repairAndRestart();
    assertBothNodesRead("1 a", "2 b");
  }

  @Test
  void otherExceptionForAnOwnItemStopsOnlyThatNodeUntilItsRestart() {
    throwFor("bad", new IllegalStateException("half changed"));
    cluster.request(0, new Add("a"));

    assertThatThrownBy(() -> cluster.request(0, new Add("bad")))
        .hasMessageContainingAll("the node stops", "item 2 of n0", "\"bad\"", "half changed");

    assertThat(cluster.request(0, new Read()).arrived()).isFalse();
    cluster.node(0).start();
    assertBothNodesRead("1 a");
  }

  @Test
  void refusalOfAPeersItemStopsTheNodeAndLosesNothing() {
    assertThat(cluster.request(0, new Add("a")).isOk()).isTrue();
    throwFor("a", refusal());

    assertThatThrownBy(() -> cluster.run(Duration.ofSeconds(10)))
        .hasMessageContainingAll("n1", "the node stops", "a bad word", "Items.apply");

    repairAndRestart();
    assertBothNodesRead("1 a");
  }

  /** The inner item may depend on the outer one, so neither can be taken back alone. */
  @Test
  void refusalAfterApplyHasAddedAnItemStopsTheNodeAndKeepsNeitherItem() {
    beforeApply =
        (replication, word) -> {
          if (word.equals("outer")) {
            replication.add(Json.of("inner"));
            throw refusal();
          }
        };

    assertThatThrownBy(() -> cluster.request(0, new Add("outer")))
        .hasMessageContainingAll("the node stops", "\"outer\"");

    repairAndRestart();
    assertBothNodesRead();
  }
}

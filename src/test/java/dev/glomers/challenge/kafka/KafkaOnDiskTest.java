package dev.glomers.challenge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.TestNode;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.ForgetfulDisks;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests Kafka nodes that keep their logs in journals on disk, across restarts and while the disk is
 * full.
 */
class KafkaOnDiskTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final List<Json> records = new ArrayList<>();
  private CompletionStage<Void> opened = CompletableFuture.completedStage(null);
  private boolean isDiskFull;

  private final Storage disk =
      new Storage() {
        @Override
        public CompletionStage<Void> open(String node, Consumer<Json> record) {
          return opened.thenRun(() -> records.forEach(record));
        }

        @Override
        public CompletionStage<Void> append(List<?> added) {
          if (isDiskFull) {
            return CompletableFuture.failedFuture(new StorageException.Full("the disk is full"));
          }
          added.forEach(record -> records.add(Json.of(record)));
          return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Void> replace(List<?> replacement) {
          throw new AssertionError("these tests write too little to compact the journal");
        }
      };

  private TestNode startNode() {
    return startNode("'n1'");
  }

  private TestNode startNode(String nodeIds) {
    return startNode(nodeIds, "received");
  }

  private TestNode startNode(String nodeIds, String acknowledge) {
    TestNode node = new TestNode(scheduler);
    node.host(
        KafkaCluster.nodeFactory(Map.of("durability", "disk", "acknowledge", acknowledge), Map.of())
            .apply(new Collaborators(node.bus(), scheduler, () -> disk)));
    node.receive("c0", "'type':'init','msg_id':1,'node_id':'n1','node_ids':[" + nodeIds + "]");
    scheduler.advance(Duration.ZERO);
    return node;
  }

  /** Delivers a client request, and returns the messages that the node sends immediately. */
  private static List<String> request(TestNode node, String body) {
    node.drainSent();
    node.receive("c1", "'msg_id':2," + body);
    return node.drainSent();
  }

  private static List<String> send(TestNode node) {
    return request(node, "'type':'send','key':'k','msg':7");
  }

  private static List<String> poll(TestNode node) {
    return request(node, "'type':'poll','offsets':{'k':0}");
  }

  private static List<String> commit(TestNode node, long offset) {
    return request(node, "'type':'commit_offsets','offsets':{'k':" + offset + "}");
  }

  @Test
  void restartedSingleNodeServesItsJournaledEntriesWithoutWritingToDisk() {
    send(startNode());
    // Remove the journal records that say which entries are stable.
    records.removeIf(record -> record.toString().startsWith("[\"="));
    isDiskFull = true;
    assertThat(poll(startNode())).singleElement().asString().contains("[[0,7]]");
  }

  @Test
  void requestsThatArriveDuringRecoveryAreServedOnceTheJournalIsOpen() {
    send(startNode());
    CompletableFuture<Void> opening = new CompletableFuture<>();
    opened = opening;
    TestNode node = startNode();
    assertThat(node.drainSent()).singleElement().asString().contains("init_ok");
    assertThat(send(node)).isEmpty();
    assertThat(poll(node)).isEmpty();
    opening.complete(null);
    assertThat(node.drainSent())
        .satisfiesExactly(
            reply -> assertThat(reply).contains("'offset':1"),
            reply -> assertThat(reply).contains("[[0,7]"));
  }

  @Test
  void fullDiskGivesADefiniteErrorOnlyToSendsThatAreNotInTheLog() {
    TestNode node = startNode();
    send(node);
    send(node);
    send(node);
    commit(node, 1);
    isDiskFull = true;
    assertThat(send(node))
        .as("reply to the send whose write finds the disk full")
        .singleElement()
        .asString()
        .contains("'code':" + ErrorCode.CRASH.code());
    assertThat(send(node))
        .singleElement()
        .asString()
        .contains("'code':" + ErrorCode.TEMPORARILY_UNAVAILABLE.code());
    assertThat(commit(node, 2))
        .singleElement()
        .asString()
        .contains("'code':" + ErrorCode.CRASH.code());
    assertThat(commit(node, 1))
        .as("reply to a commit that needs no write")
        .singleElement()
        .asString()
        .contains("_ok");
    isDiskFull = false;
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(poll(node)).singleElement().asString().contains("[3,7]");
  }

  @Test
  void repeatedCommitOfAPeerIsAcknowledgedOnlyOnceItIsInTheJournal() {
    Function<Collaborators, Kafka> nodes =
        KafkaCluster.nodeFactory(Map.of("durability", "disk"), Map.of());
    TestCluster<Kafka> cluster = new TestCluster<>(2, nodes);
    cluster.request(0, "{'type':'send','key':'k','msg':7}");
    cluster.run(KafkaCluster.SETTLE_TIME);
    String commit = "{'type':'commit_offsets','offsets':{'k':0}}";
    cluster.node(1).pause();
    cluster.request(0, commit);
    cluster.run(Duration.ofMillis(50));
    // The node receives the commit now, but no time passes in which its disk could sync.
    cluster.node(1).resume();

    TestReply repeated = cluster.request(1, commit);

    assertThat(repeated.arrived()).isFalse();
    cluster.run(KafkaCluster.SETTLE_TIME);
    assertThat(repeated.isOk()).isTrue();
  }

  @Test
  void commitOfAnEntryThatTheJournalHasLostTakesEffect() {
    ForgetfulDisks disks = new ForgetfulDisks(1).atNextRestart("n1", ForgetfulDisks.Loss.MISSING);
    Function<Collaborators, Kafka> nodes =
        KafkaCluster.nodeFactory(Map.of("durability", "disk", "acknowledge", "all"), Map.of());
    TestCluster<Kafka> cluster =
        new TestCluster<>(
            2,
            node ->
                nodes.apply(
                    new Collaborators(
                        node.bus(), node.scheduler(), () -> disks.apply(node.storage().get()))));
    cluster.request(0, "{'type':'send','key':'k','msg':7}");
    cluster.run(KafkaCluster.SETTLE_TIME);
    cluster.node(1).restart();

    TestReply commit = cluster.request(1, "{'type':'commit_offsets','offsets':{'k':0}}");
    cluster.run(KafkaCluster.SETTLE_TIME);

    assertThat(disks.incidents()).hasSize(1);
    assertThat(commit.isOk()).isTrue();
    TestReply listed = cluster.request(0, "{'type':'list_committed_offsets','keys':['k']}");
    assertThat(KafkaCluster.offsetsIn(listed)).containsEntry("k", 0L);
  }

  /** Starts two nodes, of which the second keeps its journal in {@link #records}. */
  private TestCluster<Kafka> startCluster(String acknowledge) {
    Function<Collaborators, Kafka> nodes =
        KafkaCluster.nodeFactory(
            Map.of("durability", "disk", "acknowledge", acknowledge), Map.of());
    TestCluster<Kafka> cluster =
        new TestCluster<>(
            2,
            node ->
                nodes.apply(
                    new Collaborators(
                        node.bus(), node.scheduler(), () -> ofSecondNode(node.storage().get()))));
    cluster.run(KafkaCluster.SETTLE_TIME);
    return cluster;
  }

  private Storage ofSecondNode(Storage ofFirstNode) {
    return new Storage() {
      private Storage chosen = ofFirstNode;

      @Override
      public CompletionStage<Void> open(String node, Consumer<Json> record) {
        chosen = node.equals("n1") ? disk : ofFirstNode;
        return chosen.open(node, record);
      }

      @Override
      public CompletionStage<Void> append(List<?> added) {
        return chosen.append(added);
      }

      @Override
      public CompletionStage<Void> replace(List<?> replacement) {
        return chosen.replace(replacement);
      }
    };
  }

  private static TestReply settle(TestCluster<Kafka> cluster, int node, String body) {
    TestReply reply = cluster.request(node, body);
    cluster.run(KafkaCluster.SETTLE_TIME);
    return reply;
  }

  private void restartWith(TestCluster<Kafka> cluster, List<Json> journal) {
    cluster.node(1).kill();
    records.clear();
    records.addAll(journal);
    cluster.node(1).start();
  }

  @ParameterizedTest
  @ValueSource(strings = {"stored", "all"})
  void journalListsItsCommitsWithoutAPeerEvenIfTheStoreIsNew(String level) {
    TestCluster<Kafka> firstRun = startCluster(level);
    settle(firstRun, 1, "{'type':'send','key':'k','msg':7}");
    settle(firstRun, 1, "{'type':'commit_offsets','offsets':{'k':1}}");

    TestNode alone = startNode("'n0','n1'", level);
    alone.receive("lin-kv", "'type':'cas_ok','in_reply_to':1");

    assertThat(request(alone, "'type':'list_committed_offsets','keys':['k']"))
        .singleElement()
        .asString()
        .contains("{'k':1}");
  }

  @Test
  void nodeWithoutItsJournalListsItsCommitsOnlyAfterCatchingUp() {
    TestCluster<Kafka> cluster = startCluster("stored");
    settle(cluster, 1, "{'type':'send','key':'k','msg':7}");
    settle(cluster, 1, "{'type':'commit_offsets','offsets':{'k':1}}");
    restartWith(cluster, List.of());

    TestReply listed = settle(cluster, 1, "{'type':'list_committed_offsets','keys':['k']}");

    assertThat(KafkaCluster.offsetsIn(listed)).containsEntry("k", 1L);
  }

  @Test
  void nodeThatHasCaughtUpListsItsCommitsOnAFullDisk() {
    TestCluster<Kafka> cluster = startCluster("stored");
    cluster.node(1).restart();
    cluster.run(KafkaCluster.SETTLE_TIME);
    isDiskFull = true;

    assertThat(settle(cluster, 1, "{'type':'list_committed_offsets','keys':['k']}").isOk())
        .isTrue();
  }

  @Test
  void waitingCommitSetsNoTimers() {
    TestNode node = startNode("'n1','n2'");
    node.receive("lin-kv", "'type':'cas_ok','in_reply_to':1");
    send(node);
    scheduler.advance(Duration.ofSeconds(20));
    int timersBefore = scheduler.pendingTaskCount();

    for (int i = 0; i < 100; i++) {
      assertThat(commit(node, 0)).isEmpty();
    }

    assertThat(scheduler.pendingTaskCount()).isEqualTo(timersBefore);
  }

  @Test
  void sendRejectedByAFullDiskNeverAppearsInAPoll() {
    TestNode node = startNode();
    isDiskFull = true;
    send(node);
    assertThat(send(node)).singleElement().asString().contains("'error'");
    isDiskFull = false;
    scheduler.advance(Duration.ofSeconds(1));
    send(node);
    assertThat(poll(node)).singleElement().asString().contains("'k':[[0,7],[1,7]]");
  }

  @Test
  void commitOfAnUnwrittenEntryFailsPromptlyOnAFullDisk() {
    TestNode node = startNode();
    isDiskFull = true;
    send(node);
    assertThat(request(node, "'type':'commit_offsets','offsets':{'k':0}"))
        .singleElement()
        .asString()
        .contains("'code':13");
  }

  @Test
  void nodeWithPeersRaisesTheCeilingAboveTheOffsetsInItsJournal() {
    records.add(Json.ofTrustedText("[\"n1.0\",0,[[\"k\",5000,7]]]"));
    TestNode node = startNode("'n1','n2'");
    node.receive("lin-kv", "'type':'cas_ok','in_reply_to':1");
    node.receive("lin-kv", "'type':'error','code':20,'in_reply_to':2");
    assertThat(node.drainSent()).last().asString().contains("kafka/ceiling", "'to':5512");
  }
}

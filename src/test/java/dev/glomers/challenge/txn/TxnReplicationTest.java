package dev.glomers.challenge.txn;

import static dev.glomers.challenge.txn.TxnCluster.CATCH_UP_TIMEOUT;
import static dev.glomers.challenge.txn.TxnCluster.CONVERGENCE_TIME;
import static dev.glomers.challenge.txn.TxnCluster.INTERVAL;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Inspectable.Version;
import dev.glomers.simulation.ForgetfulDisks;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how transactions that commit at one node become visible at the other nodes, across
 * partitions and restarts.
 */
class TxnReplicationTest {
  private static TxnCluster startCluster(int nodes) {
    return awaitStartup(new TxnCluster(nodes, 1));
  }

  /** Lets a new cluster finish its startup, and discards the messages that it sent meanwhile. */
  private static TxnCluster awaitStartup(TxnCluster cluster) {
    cluster.run(CONVERGENCE_TIME);
    cluster.sent().clear();
    return cluster;
  }

  /** Reads one key in a transaction of its own, and returns the value as JSON text. */
  private static String read(TxnCluster cluster, int node, int key) {
    String txn = cluster.execute(node, "[['r',%d,null]]".formatted(key));
    return txn.substring(txn.lastIndexOf(',') + 1, txn.length() - 2);
  }

  private static void write(TxnCluster cluster, int node, int key, int value) {
    cluster.execute(node, "[['w',%d,%d]]".formatted(key, value));
  }

  private static Version version(TxnCluster cluster, int node, int key) {
    return requireNonNull(cluster.node(node).challenge().version(Json.of(key)));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5, 9})
  void commitIsVisibleAtAllNodesWithinOneGossipInterval(int nodes) {
    TxnCluster cluster = startCluster(nodes);
    for (int node = 0; node < nodes; node++) {
      write(cluster, node, 1, node);
      cluster.run(INTERVAL);
      for (int other = 0; other < nodes; other++) {
        assertThat(read(cluster, other, 1)).isEqualTo("" + node);
      }
    }
  }

  @Test
  void allNodesPickTheSameWinnerAmongConcurrentWrites() {
    TxnCluster cluster = startCluster(3);
    for (int node = 0; node < 3; node++) {
      write(cluster, node, 1, node);
    }
    cluster.run(CONVERGENCE_TIME);
    assertThat(List.of(version(cluster, 1, 1), version(cluster, 2, 1)))
        .containsOnly(version(cluster, 0, 1));
  }

  @Test
  void causallyLaterWriteWinsEvenIfItsNodeHasCommittedFewerTransactions() {
    TxnCluster cluster = startCluster(3);
    for (int i = 0; i < 10; i++) {
      write(cluster, 0, 1, i);
    }
    cluster.run(INTERVAL);
    write(cluster, 2, 1, 77);
    cluster.run(INTERVAL);
    for (int node = 0; node < 3; node++) {
      assertThat(read(cluster, node, 1)).isEqualTo("77");
    }
  }

  @Test
  void writeIsNotVisibleWithoutTheWriteThatItsTransactionRead() {
    TxnCluster cluster = startCluster(3);
    write(cluster, 2, 3, 7);
    cluster.run(INTERVAL);
    cluster.cut(0, 2);
    write(cluster, 2, 3, 8);
    write(cluster, 0, 1, 5);
    cluster.run(INTERVAL);
    assertThat(cluster.execute(1, "[['r',1,null],['w',2,6]]")).isEqualTo("[['r',1,5],['w',2,6]]");
    assertThat(cluster.execute(2, "[['r',1,null],['r',2,null]]"))
        .isEqualTo("[['r',1,null],['r',2,null]]");
    cluster.run(CONVERGENCE_TIME);
    assertThat(cluster.execute(2, "[['r',1,null],['r',2,null]]"))
        .isEqualTo("[['r',1,5],['r',2,6]]");
  }

  @Test
  void partlyOverwrittenTransactionStillReplicatesItsRemainingWrites() {
    TxnCluster cluster = startCluster(2);
    cluster.cut(0, 1);
    cluster.execute(0, "[['w',1,1],['w',2,1],['w',3,1]]");
    cluster.execute(0, "[['w',1,2],['w',2,2]]");
    cluster.execute(0, "[['w',2,3]]");
    cluster.run(CONVERGENCE_TIME);
    cluster.heal();
    cluster.run(CONVERGENCE_TIME);
    assertThat(cluster.execute(1, "[['r',1,null],['r',2,null],['r',3,null]]"))
        .isEqualTo("[['r',1,2],['r',2,3],['r',3,1]]");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void fullyOverwrittenTransactionsAreNotSentToPeers(int writer) {
    TxnCluster cluster = startCluster(2);
    cluster.cut(0, 1);
    for (int i = 0; i < 1000; i++) {
      cluster.execute(writer, "[['w',%d,'value %d'],['w',7,'value %d']]".formatted(i % 3, i, i));
    }
    cluster.run(CONVERGENCE_TIME);
    cluster.heal();
    cluster.sent().clear();
    cluster.run(CONVERGENCE_TIME);
    assertThat(cluster.execute(1 - writer, "[['r',0,null],['r',1,null],['r',2,null],['r',7,null]]"))
        .isEqualTo(
            "[['r',0,'value 999'],['r',1,'value 997'],['r',2,'value 998'],['r',7,'value 999']]");
    assertThat(cluster.sent())
        .extracting(Object::toString)
        .anyMatch(message -> message.contains("value 999"))
        .noneMatch(message -> message.contains("value 996"));
  }

  @Test
  void restartedNodeCatchesUpWithItsPeersBeforeItReplies() {
    TxnCluster cluster = startCluster(3);
    write(cluster, 0, 1, 5);
    cluster.run(CONVERGENCE_TIME);
    cluster.node(0).restart();
    TestReply reply = cluster.submit(0, "[['r',1,null]]");
    assertThat(reply.arrived()).isFalse();
    cluster.run(INTERVAL);
    assertThat(TxnCluster.operations(reply)).isEqualTo("[['r',1,5]]");
  }

  @Test
  void restartedNodeInAPartitionRepliesAfterTheCatchUpTimeout() {
    TxnCluster cluster = startCluster(2);
    write(cluster, 0, 1, 5);
    cluster.run(CONVERGENCE_TIME);
    cluster.cut(0, 1);
    cluster.node(0).restart();
    TestReply reply = cluster.submit(0, "[['r',1,null],['w',2,6]]");
    cluster.run(CATCH_UP_TIMEOUT);
    assertThat(TxnCluster.operations(reply)).isEqualTo("[['r',1,null],['w',2,6]]");
    cluster.heal();
    cluster.run(CONVERGENCE_TIME);
    assertThat(read(cluster, 0, 1)).isEqualTo("5");
    assertThat(read(cluster, 1, 2)).isEqualTo("6");
  }

  @Test
  void restartedNodeDoesNotReuseATimestamp() {
    TxnCluster cluster = startCluster(2);
    cluster.cut(0, 1);
    write(cluster, 0, 1, 5);
    Version before = version(cluster, 0, 1);
    cluster.node(0).restart();
    cluster.run(CATCH_UP_TIMEOUT);
    write(cluster, 0, 1, 6);
    assertThat(version(cluster, 0, 1).timestamp()).isNotEqualTo(before.timestamp());
  }

  @Test
  void writeAtARestartedNodeOverwritesItsWritesFromBeforeTheRestart() {
    TxnCluster cluster = startCluster(2);
    for (int i = 0; i < 10; i++) {
      write(cluster, 0, 1, i);
    }
    cluster.run(INTERVAL);
    cluster.node(0).restart();
    cluster.run(INTERVAL);
    write(cluster, 0, 1, 77);
    cluster.run(CONVERGENCE_TIME);
    assertThat(read(cluster, 1, 1)).isEqualTo("77");
  }

  @Test
  void writeAfterALostJournalOverwritesTheOlderWritesOfAPeer() {
    ForgetfulDisks disks = new ForgetfulDisks(1).atNextRestart("n1", ForgetfulDisks.Loss.MISSING);
    TxnCluster cluster = awaitStartup(new TxnCluster(2, disks));
    for (int value = 1; value <= 3; value++) {
      cluster.submit(0, "[['w',1,%d]]".formatted(value));
    }
    cluster.run(CONVERGENCE_TIME);
    cluster.node(1).restart();

    cluster.submit(1, "[['w',1,99]]");
    cluster.run(CONVERGENCE_TIME);

    assertThat(read(cluster, 0, 1)).isEqualTo("99");
  }

  @Test
  void nodeWithAnIntactJournalDoesNotWaitForItsPeers() {
    TxnCluster cluster = awaitStartup(new TxnCluster(2, new ForgetfulDisks(1)));
    cluster.submit(1, "[['w',1,7]]");
    cluster.run(CONVERGENCE_TIME);
    cluster.node(0).kill();
    cluster.node(1).restart();
    cluster.run(Duration.ofMillis(100));

    assertThat(read(cluster, 1, 1)).isEqualTo("7");
  }

  @Test
  void newClusterServesTransactionsWithoutWaitingForTheCatchUpTimeout() {
    TxnCluster cluster = new TxnCluster(9, 1);
    cluster.run(INTERVAL);
    assertThat(cluster.execute(3, "[['r',1,null]]")).isEqualTo("[['r',1,null]]");
  }

  @Test
  void withAcknowledgeReplicatedAWriteAndItsReadersWaitForASecondNode() {
    TxnCluster cluster = awaitStartup(new TxnCluster(2, 1, GossipConfig.Acknowledge.REPLICATED));
    assertThat(cluster.submit(0, "[['r',1,null]]").arrived()).isTrue();
    cluster.cut(0, 1);
    TestReply written = cluster.submit(0, "[['w',1,5]]");
    TestReply read = cluster.submit(0, "[['r',1,null]]");
    cluster.run(CATCH_UP_TIMEOUT);
    assertThat(written.arrived()).isFalse();
    assertThat(read.arrived()).isFalse();
    cluster.heal();
    cluster.run(CONVERGENCE_TIME);
    assertThat(TxnCluster.operations(written)).isEqualTo("[['w',1,5]]");
    assertThat(TxnCluster.operations(read)).isEqualTo("[['r',1,5]]");
    assertThat(cluster.submit(0, "[['r',1,null]]").arrived()).isTrue();
  }
}

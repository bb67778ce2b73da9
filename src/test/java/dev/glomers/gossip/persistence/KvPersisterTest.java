package dev.glomers.gossip.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Arrival;
import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the requests that a node sends to the key-value store. The test scripts the replies of the
 * store.
 */
class KvPersisterTest {
  private static final Duration WRITE_DELAY = Duration.ofMillis(5);

  private final TestScheduler scheduler = new TestScheduler();
  private final TestNode node = new TestNode(scheduler).start((cluster, on) -> {});
  private CompletableFuture<Persister.Recovery> recovery = new CompletableFuture<>();
  private final KvPersister store =
      new KvPersister(
          new KvClient("lin-kv", node.bus(), scheduler),
          scheduler,
          WRITE_DELAY,
          new Cluster("n1", List.of("n1", "n2", "n3")));
  private final Replica replica = new Replica(new Incarnations("n1.0"), () -> false);
  private Persister persister = () -> {};
  private int lastRepliedId;

  private void reply(String body) {
    node.receive("lin-kv", body + ",'in_reply_to':" + ++lastRepliedId);
  }

  private void replyReadOk(String chunk) {
    reply("'type':'read_ok','value':" + chunk);
  }

  private void replyKeyMissing() {
    reply("'type':'error','code':20");
  }

  private void replyPreconditionFailed() {
    reply("'type':'error','code':22");
  }

  private void replyCasOk() {
    reply("'type':'cas_ok'");
  }

  /** Removes the only request sent since the last call, and returns its key and values. */
  private String takeRequest() {
    List<String> lines = node.drainSent();
    assertThat(lines).hasSize(1);
    return lines.get(0).replaceAll(".*'key':|,'create_if_not_exists':true|}}$", "");
  }

  private static String chunk(int incarnation, String log, boolean full) {
    return "{'life':%d,'log':[%s],'full':%s}".formatted(incarnation, log, full);
  }

  private static String cas(String key, String from, String to) {
    return "'%s','from':%s,'to':%s".formatted(key, from, to);
  }

  private static Extent extent(String log, int from, String... items) {
    return new Extent(log, from, List.of(items).stream().map(Json::of).toList());
  }

  private void startRecovery() {
    recovery = store.recover().toCompletableFuture();
  }

  /** Starts recovery, and rejects the creation of the first chunk as if the node had run before. */
  private void startRecoveryAfterRestart() {
    startRecovery();
    replyPreconditionFailed();
  }

  private void assertRecoveredAs(long incarnationNumber) {
    assertThat(recovery.thenApply(Persister.Recovery::incarnationNumber))
        .isCompletedWithValue(incarnationNumber);
  }

  /** Completes the node's first start, and discards the requests that it sent. */
  private void completeFirstStart() {
    startRecovery();
    replyCasOk();
    replica.trackDurability();
    persister =
        recovery
            .join()
            .persisterFactory()
            .create(replica, /* storesCauses= */ false, replica::markDurable);
    node.drainSent();
  }

  private void add(int item) {
    replica.appendOwn(Json.of(item));
    persister.persist();
  }

  @Test
  void firstStartNeedsOnlyOneRoundTrip() {
    startRecovery();
    assertThat(takeRequest()).isEqualTo(cas("log/n1/0", "null", chunk(0, "", false)));
    assertThat(recovery).isNotDone();
    replyCasOk();
    assertRecoveredAs(0);
    assertThat(node.drainSent()).isEmpty();
  }

  @Test
  void slowClaimIsRetriedAndItsFirstReplyDecides() {
    startRecovery();
    String claim = takeRequest();
    scheduler.advance(Duration.ofMillis(1600));
    assertThat(takeRequest()).isEqualTo(claim);
    replyCasOk();
    assertRecoveredAs(0);
    replyPreconditionFailed();
    scheduler.advance(Duration.ofMinutes(1));
    assertThat(node.drainSent()).isEmpty();
  }

  @Test
  void retriedFirstClaimThatFailsItsPreconditionIsTreatedAsRestart() {
    startRecovery();
    scheduler.advance(Duration.ofMillis(1600));
    // The reply to the first attempt is lost.
    lastRepliedId++;
    replyPreconditionFailed();
    replyReadOk(chunk(0, "", false));
    replyCasOk();
    replyKeyMissing();
    replyKeyMissing();
    assertRecoveredAs(1);
  }

  @Test
  void restartRecoversChunksOfAllNodes() {
    startRecoveryAfterRestart();
    assertThat(node.drainSent()).last().asString().contains("'type':'read'", "'log/n1/0'");
    String ownChunk = chunk(3, "['n1.3',0,['a']]", false);
    replyReadOk(ownChunk);
    node.drainSent();
    replyCasOk();
    List<String> reads = node.drainSent();
    assertThat(reads).hasSize(2);
    assertThat(reads.get(0)).contains("'log/n2/0'");
    assertThat(reads.get(1)).contains("'log/n3/0'");
    replyReadOk(chunk(0, "['n2.0',0,['b']]", true));
    assertThat(takeRequest()).isEqualTo("'log/n2/1'");
    replyKeyMissing();
    assertThat(recovery).isNotDone();
    replyReadOk(chunk(0, "['n2.0',1,['c']]", false));
    assertRecoveredAs(4);
    assertThat(recovery.join().extents())
        .containsExactly(extent("n1.3", 0, "a"), extent("n2.0", 0, "b"), extent("n2.0", 1, "c"));
  }

  @Test
  void restartClaimsLastChunkAndPreservesItsItems() {
    startRecoveryAfterRestart();
    replyReadOk(chunk(0, "['n1.0',0,['a']]", true));
    node.drainSent();
    String last = chunk(0, "['n1.0',1,['b']]", false);
    replyReadOk(last);
    assertThat(takeRequest()).isEqualTo(cas("log/n1/1", last, chunk(1, "['n1.0',1,['b']]", false)));
    replyCasOk();
    replyKeyMissing();
    replyKeyMissing();
    assertThat(recovery.join().extents())
        .containsExactly(extent("n1.0", 0, "a"), extent("n1.0", 1, "b"));
  }

  @Test
  void restartClaimsNewChunkIfAllChunksAreFull() {
    startRecoveryAfterRestart();
    replyReadOk(chunk(2, "['n1.2',0,['a']]", true));
    node.drainSent();
    replyKeyMissing();
    assertThat(takeRequest()).isEqualTo(cas("log/n1/1", "null", chunk(3, "", false)));
  }

  @Test
  void failedCasOnTheIncarnationNumberIsRetriedStartingWithARead() {
    startRecoveryAfterRestart();
    replyReadOk(chunk(0, "", false));
    node.drainSent();
    replyPreconditionFailed();
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(takeRequest()).isEqualTo("'log/n1/0'");
    assertThat(recovery).isNotDone();
  }

  @Test
  void itemsAddedWithinWriteDelayShareOneWrite() {
    completeFirstStart();
    add(1);
    add(2);
    assertThat(node.drainSent()).isEmpty();
    scheduler.advance(WRITE_DELAY);
    assertThat(takeRequest())
        .isEqualTo(cas("log/n1/0", chunk(0, "", false), chunk(0, "['n1.0',0,[1,2]]", false)));
    assertThat(replica.durableCount()).isZero();
    replyCasOk();
    assertThat(replica.durableCount()).isEqualTo(2);
    scheduler.advance(WRITE_DELAY);
    assertThat(node.drainSent()).isEmpty();
  }

  @Test
  void itemsAddedDuringAWriteShareTheNextWrite() {
    completeFirstStart();
    add(1);
    scheduler.advance(WRITE_DELAY);
    node.drainSent();
    add(2);
    add(3);
    scheduler.advance(WRITE_DELAY);
    assertThat(node.drainSent()).isEmpty();
    replyCasOk();
    assertThat(replica.durableCount()).isEqualTo(1);
    scheduler.advance(WRITE_DELAY);
    assertThat(takeRequest())
        .isEqualTo(
            cas(
                "log/n1/0",
                chunk(0, "['n1.0',0,[1]]", false),
                chunk(0, "['n1.0',0,[1,2,3]]", false)));
    replyCasOk();
    assertThat(replica.durableCount()).isEqualTo(3);
  }

  @Test
  void itemsOfARenamedIncarnationAreStoredToo() {
    completeFirstStart();
    add(7);
    add(8);
    scheduler.advance(WRITE_DELAY);
    replyCasOk();
    node.drainSent();
    replica.incarnations().supersede("n1.k", scheduler.random());

    add(9);
    scheduler.advance(WRITE_DELAY);

    assertThat(replica.isAllDurable()).isFalse();
    assertThat(takeRequest()).contains("['n1.0',0,[7,8]],['%s',0,[9]]".formatted(replica.ownLog()));
  }

  @Test
  void itemsFromPeersAreDurableWithoutAWrite() {
    completeFirstStart();
    replica.addIfNew(new Item("n2.0", 1, Json.of(1)));
    persister.persist();
    assertThat(replica.durableCount()).isEqualTo(1);
    scheduler.advance(WRITE_DELAY);
    assertThat(node.drainSent()).isEmpty();
  }

  @Test
  void writeIsRetriedAfterErrorAndFailedPreconditionCountsAsSuccess() {
    completeFirstStart();
    add(1);
    scheduler.advance(WRITE_DELAY);
    String write = takeRequest();
    reply("'type':'error','code':11");
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(takeRequest()).isEqualTo(write);
    assertThat(replica.durableCount()).isZero();
    replyPreconditionFailed();
    assertThat(replica.durableCount()).isEqualTo(1);
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(node.drainSent()).isEmpty();
  }

  @Test
  void chunkIsClosedAt64ItemsAndNextChunkHoldsOnlyNewItems() {
    startRecoveryAfterRestart();
    replyReadOk(chunk(0, "['n1.0',0,['a']]", false));
    replyCasOk();
    replyKeyMissing();
    replyKeyMissing();
    Replica restarted = new Replica(new Incarnations("n1.1"), () -> false);
    restarted.trackDurability();
    persister =
        recovery
            .join()
            .persisterFactory()
            .create(restarted, /* storesCauses= */ false, restarted::markDurable);
    IntStream.range(0, 64).forEach(item -> restarted.appendOwn(Json.of(item)));
    persister.persist();
    node.drainSent();
    scheduler.advance(WRITE_DELAY);
    assertThat(takeRequest()).contains("['n1.0',0,['a']]", "['n1.1',0,[0,1,", "63]]],'full':true");
    replyCasOk();
    restarted.appendOwn(Json.of(64));
    persister.persist();
    scheduler.advance(WRITE_DELAY);
    assertThat(takeRequest())
        .isEqualTo(cas("log/n1/1", "null", chunk(1, "['n1.1',64,[64]]", false)));
    replyCasOk();
    assertThat(restarted.durableCount()).isEqualTo(65);
  }

  @Test
  void chunkOneItemBelowTheSizeLimitIsNotMarkedFull() {
    completeFirstStart();
    IntStream.range(0, 63).forEach(item -> replica.appendOwn(Json.of(item)));
    persister.persist();
    scheduler.advance(WRITE_DELAY);
    assertThat(takeRequest()).endsWith("62]]],'full':false}");
  }

  @Test
  void itemIsStoredWithItsCausesIfTheApplicationWantsThat() {
    completeFirstStart();
    persister =
        recovery
            .join()
            .persisterFactory()
            .create(replica, /* storesCauses= */ true, replica::markDurable);
    replica.addIfNew(new Arrival.Item("n2.0", 1, Json.of(10)));
    add(20);
    scheduler.advance(WRITE_DELAY);
    assertThat(takeRequest()).endsWith(chunk(0, "['n2.0',0,[10]],['n1.0',0,[20]]", false));
  }
}

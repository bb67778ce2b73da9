package dev.glomers.challenge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.TestNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests how a Kafka node reserves blocks of 100 offsets below a shared ceiling. The tests play the
 * role of the lin-kv store that holds the ceiling.
 */
class OffsetReservationTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final TestNode node = new TestNode(scheduler).start((cluster, on) -> {});
  private final OffsetReservation reservation =
      new OffsetReservation(new KvClient("lin-kv", node.bus(), scheduler), scheduler, 100);

  @Test
  void noOffsetIsReservedUntilLinKvHasRepliedAtStartup() {
    reservation.start("n1");
    scheduler.advance(Duration.ZERO);
    assertThat(node.drainSent()).singleElement().asString().contains("kafka/started/n1");
    assertThat(reservation.isReserved(0)).isFalse();
  }

  @Test
  void firstIncarnationGetsTheBlockThatStartsAtZero() {
    start("{'type':'cas_ok','in_reply_to':1}");
    assertThat(reservation.floor()).isZero();
    assertThat(reservation.isReserved(99)).isTrue();
    assertThat(reservation.isReserved(100)).isFalse();
  }

  @Test
  void restartedNodeGetsTheBlockAboveTheStoredCeiling() {
    start(
        "{'type':'error','in_reply_to':1,'code':22}",
        "{'type':'read_ok','in_reply_to':2,'value':700}",
        "{'type':'cas_ok','in_reply_to':3}");
    assertThat(reservation.floor()).isEqualTo(700);
    assertThat(reservation.isReserved(799)).isTrue();
    assertThat(reservation.isReserved(800)).isFalse();
  }

  /** Starts the reservation, and delivers the given replies from lin-kv in order. */
  private void start(String... replies) {
    reservation.start("n1");
    scheduler.advance(Duration.ZERO);
    for (String reply : replies) {
      node.receive("lin-kv", reply.substring(1, reply.length() - 1));
    }
  }

  /** Starts the reservation as a node that has never run before, which gets offsets 0 to 99. */
  private void startFirstIncarnation() {
    start("{'type':'cas_ok','in_reply_to':1}");
    node.drainSent();
  }

  /**
   * Plays lin-kv for one update of the ceiling: replies to the node's read, checks that the node's
   * compare-and-set contains the expected fields, and acknowledges it.
   */
  private void serveCeilingUpdate(String readReply, String expectedCas) {
    assertThat(node.drainSent()).singleElement().asString().contains("'key':'kafka/ceiling'");
    node.receive("lin-kv", readReply + ",'in_reply_to':2");
    assertThat(node.drainSent()).singleElement().asString().contains(expectedCas);
    node.receive("lin-kv", "'type':'cas_ok','in_reply_to':3");
  }

  @Test
  void restartedNodeSkipsTheFirstBlockIfNoCeilingIsStored() {
    start(
        "{'type':'error','in_reply_to':1,'code':22}",
        "{'type':'error','in_reply_to':2,'code':20}",
        "{'type':'cas_ok','in_reply_to':3}");
    assertThat(reservation.floor()).isEqualTo(100);
    assertThat(reservation.isReserved(199)).isTrue();
    assertThat(reservation.isReserved(200)).isFalse();
  }

  @Test
  void reservingAnAlreadyReservedOffsetSendsNoMessage() {
    startFirstIncarnation();
    assertThat(reservation.reserve(99).toCompletableFuture()).isDone();
    reservation.reserveAhead(49);
    assertThat(node.drainSent()).isEmpty();
  }

  @Test
  void reservingAnOffsetAlsoReservesOneBlockOfOffsetsAboveIt() {
    startFirstIncarnation();
    var reserved = reservation.reserve(150).toCompletableFuture();
    assertThat(reserved).isNotDone();
    serveCeilingUpdate("'type':'read_ok','value':120", "'from':120,'to':250");
    assertThat(reserved).isDone();
    assertThat(reservation.isReserved(249)).isTrue();
    assertThat(reservation.isReserved(250)).isFalse();
  }

  @Test
  void higherCeilingStoredByAnotherNodeIsAdoptedRatherThanLowered() {
    startFirstIncarnation();
    reservation.reserve(150);
    serveCeilingUpdate("'type':'read_ok','value':900", "'from':900,'to':900");
    assertThat(reservation.isReserved(899)).isTrue();
  }

  @Test
  void ceilingIsRaisedInAdvanceWhenHalfABlockIsLeft() {
    startFirstIncarnation();
    reservation.reserveAhead(50);
    serveCeilingUpdate("'type':'error','code':20", "'from':null,'to':200");
    assertThat(reservation.isReserved(199)).isTrue();
  }

  @Test
  void sendsThatDoNotWaitAddNoBlocks() {
    startFirstIncarnation();
    reservation.reserveAhead(50);
    reservation.reserveAhead(51);
    serveCeilingUpdate("'type':'error','code':20", "'to':200");
  }

  @Test
  void concurrentReservationsShareOneUpdateWithABlockForEachAndRetryIfItIsTooLow() {
    startFirstIncarnation();
    var first = reservation.reserve(150).toCompletableFuture();
    var second = reservation.reserve(160).toCompletableFuture();
    var third = reservation.reserve(500).toCompletableFuture();
    serveCeilingUpdate("'type':'error','code':20", "'to':450");
    assertThat(first).isDone();
    assertThat(second).isDone();
    assertThat(third).isNotDone();
    assertThat(node.drainSent()).singleElement().asString().contains("'key':'kafka/ceiling'");
    node.receive("lin-kv", "'type':'read_ok','value':450,'in_reply_to':4");
    node.receive("lin-kv", "'type':'cas_ok','in_reply_to':5");
    assertThat(third).isDone();
  }

  @Test
  void everyOffsetCountsAsReservedIfStartIsNeverCalled() {
    KvClient linKv = new KvClient("lin-kv", node.bus(), scheduler);
    OffsetReservation neverStarted = new OffsetReservation(linKv, scheduler, 100);
    assertThat(neverStarted.isReserved(Long.MAX_VALUE - 1)).isTrue();
    assertThat(neverStarted.floor()).isZero();
  }
}

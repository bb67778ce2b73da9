package dev.glomers.gossip.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Arrival;
import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.logs.VersionVector;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.TestInvariants;
import dev.glomers.runtime.TestScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiskJournalTest {
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final TestScheduler scheduler = new TestScheduler();
  private final ManualDisk disk = new ManualDisk();

  /**
   * An in-memory disk that accepts one write at a time. A write stays pending until the test
   * completes or refuses it.
   */
  private static final class ManualDisk implements Storage {
    private final List<Json> records = new ArrayList<>();
    private List<Json> pendingRecords = List.of();
    private boolean replaces;
    private Optional<CompletableFuture<Void>> pendingWrite = Optional.empty();

    @Override
    public CompletionStage<Void> open(String node, Consumer<Json> record) {
      pendingWrite = Optional.empty();
      records.forEach(record);
      return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Void> append(List<?> added) {
      return begin(added, false);
    }

    @Override
    public CompletionStage<Void> replace(List<?> replacement) {
      return begin(replacement, true);
    }

    private CompletionStage<Void> begin(List<?> values, boolean isReplacement) {
      assertThat(pendingWrite).isEmpty();
      pendingRecords = values.stream().map(Json::of).toList();
      replaces = isReplacement;
      pendingWrite = Optional.of(new CompletableFuture<>());
      return pendingWrite.get();
    }

    private CompletableFuture<Void> removePendingWrite() {
      CompletableFuture<Void> ended = pendingWrite.orElseThrow();
      pendingWrite = Optional.empty();
      return ended;
    }

    /** Returns the number of records in the pending write, or 0 if no write is pending. */
    int pendingRecordCount() {
      return pendingWrite.isEmpty() ? 0 : pendingRecords.size();
    }

    void completeWrite() {
      CompletableFuture<Void> done = removePendingWrite();
      if (replaces) {
        records.clear();
      }
      records.addAll(pendingRecords);
      done.complete(null);
    }

    void refuseWrite() {
      removePendingWrite().completeExceptionally(new StorageException.Full("full"));
    }
  }

  /**
   * One run of a node, from start to crash. Creating an instance recovers the contents of the disk.
   */
  private final class Incarnation {
    private final Persister.Recovery recovery =
        DiskJournal.recover(
                disk,
                Durability.DISK,
                scheduler,
                "n1",
                last -> Incarnations.numberAfter(last, scheduler.wallClock(), scheduler.random()))
            .toCompletableFuture()
            .join();
    private final Replica replica =
        new Replica(
            new Incarnations(Incarnations.name("n1", recovery.incarnationNumber())), () -> true);
    private final Persister journal;

    /** How often the journal has reported that more arrivals are durable. */
    private int durableReports;

    Incarnation() {
      Encoding.decode(recovery.extents()).forEach(this::replay);
      replica.trackDurability();
      journal =
          recovery
              .persisterFactory()
              .create(
                  replica,
                  /* storesCauses= */ false,
                  count -> durableReports += replica.markDurable(count) ? 1 : 0);
    }

    private void replay(Arrival arrival) {
      if (arrival instanceof Item item) {
        replica.addIfNew(item);
      } else {
        replica.markStable(arrival.log(), arrival.end());
      }
    }

    long number() {
      return recovery.incarnationNumber();
    }

    String log() {
      return replica.ownLog();
    }

    void add(int item) {
      replica.appendOwn(Json.of(item));
      persist();
    }

    void receive(String log, int item) {
      replica.addIfNew(new Item(log, replica.length(log) + 1, Json.of(item)));
      persist();
    }

    void persist() {
      journal.persist();
    }

    boolean isFull() {
      try {
        journal.requireRoom();
        return false;
      } catch (RpcException e) {
        return true;
      }
    }

    /** Returns the replica's durable items that were not dropped, in arrival order. */
    List<Extent> liveItems() {
      return Encoding.encode(replica.missingFrom(new VersionVector(), 0)).stream()
          .filter(extent -> !extent.items().isEmpty())
          .toList();
    }
  }

  private static Extent extent(String log, int from, int... items) {
    return new Extent(log, from, IntStream.of(items).mapToObj(Json::of).toList());
  }

  @Test
  void restartRecoversTheOrderOfItemsAndWhichOfThemAllNodesHold() {
    Incarnation node = new Incarnation();
    node.add(1);
    node.receive("n2.4", 10);
    node.add(2);
    node.receive("n2.4", 11);
    node.replica.markStable("n2.4", 1);
    node.persist();
    disk.completeWrite();
    disk.completeWrite();
    Incarnation restarted = new Incarnation();
    assertThat(restarted.liveItems())
        .containsExactly(
            extent(node.log(), 0, 1),
            extent("n2.4", 0, 10),
            extent(node.log(), 1, 2),
            extent("n2.4", 1, 11));
    assertThat(restarted.replica.stableLength("n2.4")).isEqualTo(1);
    assertThat(restarted.replica.stableLength(node.log())).isZero();
    assertThat(restarted.replica.encodeDurableVersion())
        .isEqualTo(node.replica.encodeDurableVersion());
  }

  @Test
  void itemAfterGapOfDroppedItemsIsRecoveredAtItsPosition() {
    Incarnation node = new Incarnation();
    node.replica.appendOwn(Json.of(1));
    node.replica.appendOwn(Json.of(2));
    node.replica.addIfNew(new Item("n2.4", 3, Json.of(30)));
    node.persist();
    disk.completeWrite();
    assertThat(new Incarnation().liveItems())
        .containsExactly(extent(node.log(), 0, 1, 2), extent("n2.4", 2, 30));
  }

  @Test
  void incarnationNumberGrowsIfTheClockGoesBackward() {
    Incarnation node = new Incarnation();
    node.add(1);
    disk.completeWrite();
    scheduler.setWallClock(scheduler.wallClock().minusSeconds(60));
    assertThat(new Incarnation().number()).isGreaterThan(node.number());
  }

  @Test
  void twoStartsFromOneCopyOfAJournalDifferEvenIfTheClockHasGoneBackward() {
    long futureNumber = Long.MAX_VALUE / 2;
    disk.records.add(Json.of(Encoding.startMarker(Incarnations.name("n1", futureNumber), 0)));

    long forgottenNumber = new Incarnation().number();

    assertThat(new Incarnation().number())
        .isGreaterThan(futureNumber)
        .isNotEqualTo(forgottenNumber);
  }

  @Test
  void incarnationNumberGrowsIfTheJournalIsLost() {
    Incarnation node = new Incarnation();
    node.add(1);
    disk.completeWrite();
    disk.records.clear();
    scheduler.setWallClock(scheduler.wallClock().plusSeconds(1));
    assertThat(new Incarnation().number()).isGreaterThan(node.number());
  }

  @Test
  void tornWriteThatMayOmitDroppedItemsIsDiscardedAsAWhole() {
    Incarnation node = new Incarnation();
    node.add(1);
    node.receive("n2.4", 10);
    node.receive("n3.4", 20);
    disk.completeWrite();
    disk.completeWrite();
    disk.records.remove(disk.records.size() - 1);

    Incarnation restarted = new Incarnation();
    restarted.add(2);
    disk.completeWrite();

    assertThat(new Incarnation().liveItems())
        .containsExactly(extent(node.log(), 0, 1), extent(restarted.log(), 0, 2));
  }

  @Test
  void arrivalsBecomeDurableOnlyWhenTheirWriteCompletes() {
    Incarnation node = new Incarnation();
    node.add(1);
    node.receive("n2.4", 10);
    assertThat(node.replica.durableCount()).isZero();
    assertThat(node.durableReports).isZero();
    disk.completeWrite();
    assertThat(node.replica.durableCount()).isEqualTo(1);
    assertThat(node.durableReports).isEqualTo(1);
    disk.completeWrite();
    assertThat(node.replica.durableCount()).isEqualTo(2);
    assertThat(node.durableReports).isEqualTo(2);
    node.persist();
    assertThat(disk.pendingRecordCount()).isZero();
  }

  @Test
  void arrivalsDuringAWriteShareTheNextWrite() {
    Incarnation node = new Incarnation();
    node.add(1);
    assertThat(disk.pendingRecordCount()).as("the start marker and the item").isEqualTo(2);
    node.add(2);
    node.receive("n2.4", 10);
    node.add(3);
    assertThat(disk.pendingRecordCount()).isEqualTo(2);
    disk.completeWrite();
    assertThat(disk.pendingRecordCount()).as("a marker and three items").isEqualTo(4);
    disk.completeWrite();
    assertThat(disk.pendingRecordCount()).isZero();
    assertThat(node.durableReports).isEqualTo(2);
  }

  @Test
  void writeRefusedByFullDiskIsRetriedUntilItSucceeds() {
    Incarnation node = new Incarnation();
    node.add(1);
    assertThat(node.isFull()).isFalse();
    disk.refuseWrite();
    assertThat(node.isFull()).isTrue();
    assertThat(node.replica.durableCount()).isZero();
    scheduler.advance(RETRY_DELAY);
    disk.refuseWrite();
    node.receive("n2.4", 10);
    assertThat(node.isFull()).as("full until a write succeeds").isTrue();
    scheduler.advance(RETRY_DELAY);
    disk.completeWrite();
    assertThat(node.isFull()).isFalse();
    assertThat(node.replica.durableCount()).isEqualTo(2);
    Incarnation restarted = new Incarnation();
    assertThat(restarted.number()).isGreaterThan(node.number());
    assertThat(restarted.liveItems())
        .containsExactly(extent(node.log(), 0, 1), extent("n2.4", 0, 10));
  }

  @Test
  void compactionKeepsJournalSmallWhenMostItemsAreDropped() {
    Incarnation node = new Incarnation();
    List<Integer> keptItems = new ArrayList<>();
    int maxRecords = 0;
    for (int item = 1; item <= 50_000; item++) {
      int before = node.replica.length(node.log());
      node.add(item);
      // Every hundredth item is kept, and all others are dropped.
      if (before > 0 && before % 100 != 0) {
        node.replica.drop(node.log(), before);
      } else if (before > 0) {
        keptItems.add(before);
      }
      disk.completeWrite();
      maxRecords = Math.max(maxRecords, disk.records.size());
    }
    keptItems.add(50_000);
    assertThat(maxRecords).isLessThan(5000);
    Incarnation restarted = new Incarnation();
    assertThat(restarted.number()).isGreaterThan(node.number());
    assertThat(restarted.replica.length(node.log())).isEqualTo(50_000);
    assertThat(restarted.liveItems())
        .flatExtracting(Extent::items)
        .containsSubsequence(keptItems.stream().map(Json::of).toList());
  }

  @Test
  void journalWithoutGarbageIsCompactedRarely() {
    Incarnation node = new Incarnation();
    int compactions = 0;
    for (int item = 1; item <= 50_000; item++) {
      node.add(item);
      compactions += disk.replaces ? 1 : 0;
      disk.completeWrite();
    }
    assertThat(compactions).isBetween(1, 5);
    Incarnation restarted = new Incarnation();
    assertThat(restarted.replica.length(node.log())).isEqualTo(50_000);
    restarted.add(1);
    assertThat(disk.pendingRecordCount()).as("the start marker and the item").isEqualTo(2);
  }

  @Test
  void failedCompactionLeavesOldJournalIntact() {
    Incarnation node = new Incarnation();
    while (disk.pendingWrite.isEmpty() || !disk.replaces) {
      if (!disk.pendingWrite.isEmpty()) {
        disk.completeWrite();
      }
      node.add(7);
    }
    int length = node.replica.durableCount();
    disk.refuseWrite();
    assertThat(node.isFull()).isTrue();
    assertThat(new Incarnation().replica.length(node.log())).isEqualTo(length);
  }

  @Test
  void stabilityNoticeIsWrittenOnlyWithTheNextItem() {
    Incarnation node = new Incarnation();
    node.add(1);
    disk.completeWrite();
    node.replica.markStable(node.log(), 1);
    node.persist();
    assertThat(disk.pendingRecordCount()).isZero();
    assertThat(node.replica.durableCount()).isEqualTo(2);
    node.add(2);
    assertThat(disk.pendingRecordCount()).as("a marker, the notice and the item").isEqualTo(3);
    disk.completeWrite();
    assertThat(new Incarnation().replica.stableLength(node.log())).isEqualTo(1);
  }

  @Test
  void fullDiskIsReportedAsCoveragePoint() {
    Incarnation node = new Incarnation();
    node.add(1);
    TestInvariants before = new TestInvariants();
    node.journal.coveragePoints(before);
    assertThat(before.reachedCoveragePoints()).isEmpty();
    disk.refuseWrite();
    TestInvariants after = new TestInvariants();
    node.journal.coveragePoints(after);
    assertThat(after.reachedCoveragePoints())
        .containsExactly("a full disk blocks the gossip journal");
  }

  @Test
  void itemsOfEarlierIncarnationCountTowardCompactionThresholdOf4096() {
    Incarnation earlier = new Incarnation();
    for (int item = 1; item <= 4000; item++) {
      earlier.add(item);
      disk.completeWrite();
    }
    assertThat(disk.records).as("the start marker and the items").hasSize(4001);
    Incarnation node = new Incarnation();
    IntStream.range(1, 4000).forEach(end -> node.replica.drop(earlier.log(), end));
    int appended = 0;
    for (node.add(0); !disk.replaces; node.add(0)) {
      appended++;
      disk.completeWrite();
    }
    assertThat(appended).as("items that fit beside a second start marker").isEqualTo(95);
  }
}

package dev.glomers.gossip.persistence;

import dev.glomers.gossip.logs.Arrival;
import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.GroupCommit;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.stream.LongStream;

/**
 * Keeps on disk everything that a node has, in the order in which it came. Items that come during a
 * write share the next write (group commit).
 *
 * <p>Compaction: a record is dead if its item was dropped, or if a later record says that more is
 * stable. When the journal has twice as many records as the last compaction left, its live records
 * replace it. So it stays within a small multiple of what is alive.
 */
public final class DiskJournal implements Persister {
  /** A journal with fewer records is not worth compacting. */
  private static final int FEW_RECORDS = 4096;

  private final GroupCommit journal;
  private final Replica logs;
  private final IntConsumer durable;

  /** A record that this life begins, which has no items, and whether the journal has it. */
  private final Extent birth;

  private boolean born;

  /** How many arrivals are in the journal. */
  private int kept;

  private int records;
  private int mostRecords;

  private DiskJournal(
      Storage storage, Scheduler scheduler, int records, Replica logs, IntConsumer durable) {
    journal = new GroupCommit(storage, scheduler, this::changes);
    this.records = records;
    this.logs = logs;
    this.durable = durable;
    birth = Encoding.startMarker(logs.ownLog());
    kept = logs.arrivalCount();
  }

  /** Begins a life and reads what former lives kept. */
  public static CompletionStage<Recovery> open(Storage storage, Scheduler scheduler, String node) {
    List<Extent> found = new ArrayList<>();
    return storage
        .open(node, record -> found.add(record.as(Extent.class)))
        .thenApply(
            read -> {
              int records = Extent.totalSize(found);
              LongStream former =
                  found.stream()
                      .filter(Encoding::isStartMarker)
                      .mapToLong(e -> Incarnations.numberOf(e.name()));
              long life = former.max().orElse(-1) + 1;
              found.removeIf(Encoding::isStartMarker);
              return new Recovery(
                  life,
                  found,
                  (logs, durable) -> new DiskJournal(storage, scheduler, records, logs, durable));
            });
  }

  @Override
  public void requireRoom() {
    if (journal.isFull()) {
      throw new RpcException(ErrorCode.TEMPORARILY_UNAVAILABLE, "the disk is full");
    }
  }

  @Override
  public void coveragePoints(Invariants always) {
    always.reaches("nothing can be kept", journal::isFull);
  }

  @Override
  public void persist() {
    if (logs.durableCount() < logs.arrivalCount()) {
      journal.write();
    }
  }

  private GroupCommit.Changes changes() {
    int count = logs.arrivalCount();
    List<Arrival> fresh = logs.arrivalsAfter(kept);
    if (born && fresh.stream().noneMatch(arrival -> arrival instanceof Item)) {
      // A later life can find out again what is stable, so that record waits for an item's write.
      return new GroupCommit.Changes(false, List.of(), () -> durable.accept(count));
    }
    mostRecords = born ? mostRecords : most(logs.arrivalsAfter(0).size());
    boolean replaces = records > mostRecords;
    List<Extent> written = new ArrayList<>();
    if (replaces || !born) {
      // A life that wrote nothing has only what its journal had, so the next may have its number.
      written.add(birth);
    }
    written.addAll(Encoding.encode(replaces ? logs.arrivalsAfter(0) : fresh));
    return new GroupCommit.Changes(
        replaces,
        written,
        () -> {
          records = Extent.totalSize(written) + (replaces ? 0 : records);
          mostRecords = replaces ? most(records) : mostRecords;
          born = true;
          kept = count;
          durable.accept(count);
        });
  }

  private static int most(int alive) {
    return Math.max(FEW_RECORDS, 2 * alive);
  }
}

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

/**
 * A write-ahead log on the local disk that holds all of a node's arrivals, in arrival order.
 * Arrivals that come during a write share the next write (group commit).
 *
 * <p>An incarnation begins its first write with a start marker, and the next incarnation takes a
 * number above that of every marker. An incarnation that crashes before its first write has sent no
 * new arrivals to any peer, so the next incarnation can safely reuse its number.
 *
 * <p>Dropped items and superseded stability notices are garbage. When the journal exceeds twice the
 * size that the last compaction left, the next write replaces the journal with the live arrivals.
 * The journal therefore stays within a small multiple of the live data. All sizes in this class
 * count entries: an item, a stability notice and a start marker are one entry each.
 */
public final class DiskJournal implements Persister {
  /** A journal with at most this many entries is not worth compacting. */
  private static final int MIN_COMPACTION_THRESHOLD = 4096;

  private final GroupCommit groupCommit;
  private final Replica replica;
  private final IntConsumer onDurable;

  /** The record that reserves this incarnation's number. */
  private final Extent startMarker;

  private boolean isStartMarkerWritten;

  /** The number of the replica's arrivals that completed writes have covered. */
  private int writtenCount;

  /** The number of entries in the journal, including garbage. */
  private int size;

  /** The size above which the next write compacts the journal. The first write initializes it. */
  private int compactionThreshold;

  private DiskJournal(
      Storage storage, Scheduler scheduler, int size, Replica replica, IntConsumer onDurable) {
    groupCommit = new GroupCommit(storage, scheduler, this::prepareWrite);
    this.size = size;
    this.replica = replica;
    this.onDurable = onDurable;
    startMarker = Encoding.startMarker(replica.ownLog());
    writtenCount = replica.arrivalCount();
  }

  /** Reads the node's journal, and chooses the number of the new incarnation. */
  public static CompletionStage<Recovery> recover(
      Storage storage, Scheduler scheduler, String node) {
    List<Extent> records = new ArrayList<>();
    return storage
        .open(node, record -> records.add(record.as(Extent.class)))
        .thenApply(unused -> recoveryFrom(records, storage, scheduler));
  }

  private static Recovery recoveryFrom(List<Extent> records, Storage storage, Scheduler scheduler) {
    long nextIncarnation = 0;
    List<Extent> data = new ArrayList<>();
    for (Extent record : records) {
      if (Encoding.isStartMarker(record)) {
        nextIncarnation = Math.max(nextIncarnation, Incarnations.numberOf(record.name()) + 1);
      } else {
        data.add(record);
      }
    }
    int size = Extent.totalSize(records);
    return new Recovery(
        nextIncarnation,
        data,
        (replica, onDurable) -> new DiskJournal(storage, scheduler, size, replica, onDurable));
  }

  @Override
  public void persist() {
    if (!replica.isAllDurable()) {
      groupCommit.write();
    }
  }

  @Override
  public void requireRoom() {
    if (groupCommit.isFull()) {
      throw new RpcException(
          ErrorCode.TEMPORARILY_UNAVAILABLE, groupCommit.writeFailure().orElseThrow());
    }
  }

  @Override
  public void coveragePoints(Invariants always) {
    always.reaches("a full disk blocks the gossip journal", groupCommit::isFull);
  }

  /** Chooses the records of the next write: the new arrivals, or all live arrivals to compact. */
  private GroupCommit.Changes prepareWrite() {
    int arrivalCount = replica.arrivalCount();
    List<Arrival> unwritten = replica.arrivalsAfter(writtenCount);
    if (isStartMarkerWritten && unwritten.stream().noneMatch(Item.class::isInstance)) {
      // A restarted node can work out stability again, so stability notices count as durable
      // without a write of their own. They reach the disk together with the next item.
      return new GroupCommit.Changes(false, List.of(), () -> onDurable.accept(arrivalCount));
    }
    if (!isStartMarkerWritten) {
      compactionThreshold = thresholdFor(replica.arrivalsAfter(0).size());
    }
    boolean compacts = size > compactionThreshold;
    List<Extent> records = new ArrayList<>();
    if (compacts || !isStartMarkerWritten) {
      records.add(startMarker);
    }
    records.addAll(Encoding.encode(compacts ? replica.arrivalsAfter(0) : unwritten));
    Runnable onWritten =
        () -> {
          if (compacts) {
            size = Extent.totalSize(records);
            compactionThreshold = thresholdFor(size);
          } else {
            size += Extent.totalSize(records);
          }
          isStartMarkerWritten = true;
          writtenCount = arrivalCount;
          onDurable.accept(arrivalCount);
        };
    return new GroupCommit.Changes(compacts, records, onWritten);
  }

  private static int thresholdFor(int liveSize) {
    return Math.max(MIN_COMPACTION_THRESHOLD, 2 * liveSize);
  }
}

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
 * <p>A journal may be missing, outdated or cut short, so it cannot prove that an incarnation number
 * is unused. A node therefore takes its number from the wall clock, as a node without a disk does.
 * An incarnation begins its first write with a start marker, which keeps the next number higher
 * even if the clock goes backward.
 *
 * <p>Any prefix of the arrivals is a consistent state, unless it omits a dropped item and ends
 * before that item's replacement. If the application drops items, a write of several records
 * therefore begins with a marker that counts them, and recovery discards an incomplete write.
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

  /** The incarnation of the last start marker that this process has written, if any. */
  private String markedIncarnation = "";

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
    long lastIncarnation = -1;
    List<Extent> data = new ArrayList<>();
    List<Extent> group = new ArrayList<>();
    int missingCount = 0;
    for (Extent record : records) {
      if (Encoding.isStartMarker(record)) {
        lastIncarnation = Math.max(lastIncarnation, Incarnations.numberOf(record.name()));
        group.clear();
        missingCount = Encoding.groupSize(record);
      } else {
        group.add(record);
        missingCount--;
        if (missingCount <= 0) {
          data.addAll(group);
          group.clear();
        }
      }
    }
    int size = Extent.totalSize(records);
    return new Recovery(
        Incarnations.numberAfter(lastIncarnation, scheduler.wallClock(), scheduler.random()),
        data,
        (replica, storesCauses, onDurable) ->
            new DiskJournal(storage, scheduler, size, replica, onDurable));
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
    String incarnation = replica.ownLog();
    boolean isStartMarkerWritten = incarnation.equals(markedIncarnation);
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
    List<Extent> records = Encoding.encode(compacts ? replica.arrivalsAfter(0) : unwritten);
    int groupSize = replica.dropsItems() && records.size() > 1 ? records.size() : 0;
    if (compacts || !isStartMarkerWritten || groupSize > 0) {
      records.add(0, Encoding.startMarker(incarnation, groupSize));
    }
    Runnable onWritten =
        () -> {
          if (compacts) {
            size = Extent.totalSize(records);
            compactionThreshold = thresholdFor(size);
          } else {
            size += Extent.totalSize(records);
          }
          markedIncarnation = incarnation;
          writtenCount = arrivalCount;
          onDurable.accept(arrivalCount);
        };
    return new GroupCommit.Changes(compacts, records, onWritten);
  }

  private static int thresholdFor(int liveSize) {
    return Math.max(MIN_COMPACTION_THRESHOLD, 2 * liveSize);
  }
}

package dev.glomers.gossip.persistence;

import dev.glomers.gossip.logs.Arrival;
import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.GroupCommit;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.function.LongUnaryOperator;
import org.jboss.logging.Logger;

/**
 * A write-ahead log on the local disk that holds all of a node's arrivals, in arrival order.
 * Arrivals that come during a write share the next write (group commit). A {@linkplain
 * Storage#temporaryJournal temporary journal} is not synced, so its writes end within {@link
 * #persist}, and the group commit only retries a write that the disk has refused.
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
  private static final Logger LOG = Logger.getLogger(DiskJournal.class);

  /** A journal with at most this many entries is not worth compacting. */
  private static final int MIN_COMPACTION_THRESHOLD = 4096;

  private final Storage storage;
  private final Durability durability;
  private final GroupCommit groupCommit;
  private final Replica replica;

  /** The incarnation of the last start marker that this process has written, if any. */
  private String markedIncarnation = "";

  /** The number of the replica's arrivals that completed writes have covered. */
  private int writtenCount;

  /** The number of entries in the journal, including garbage. */
  private int size;

  /** The size above which the next write compacts the journal. The first write initializes it. */
  private int compactionThreshold;

  private DiskJournal(
      Storage storage,
      Durability durability,
      Scheduler scheduler,
      int size,
      Replica replica,
      IntConsumer onDurable) {
    this.storage = storage;
    this.durability = durability;
    groupCommit = new GroupCommit(storage, scheduler, () -> prepareWrite(onDurable));
    this.size = size;
    this.replica = replica;
    writtenCount = replica.arrivalCount();
  }

  /**
   * Reads the node's journal, and chooses the number of the new incarnation.
   *
   * @param durability whether the journal is the node's {@code DISK} or a {@code TEMPORARY} one
   * @param numberAfter chooses the number, given the highest number in the journal
   */
  public static CompletionStage<Recovery> recover(
      Storage storage,
      Durability durability,
      Scheduler scheduler,
      String node,
      LongUnaryOperator numberAfter) {
    List<Extent> records = new ArrayList<>();
    return storage
        .open(node, record -> records.add(record.as(Extent.class)))
        .thenApply(
            unused -> {
              int size = Extent.totalSize(records);
              Factory factory =
                  (replica, storesCauses, onDurable) ->
                      new DiskJournal(storage, durability, scheduler, size, replica, onDurable);
              return recoveryFrom(records, numberAfter, factory);
            });
  }

  private static Recovery recoveryFrom(
      List<Extent> records, LongUnaryOperator numberAfter, Factory factory) {
    long lastIncarnation = Incarnations.NO_NUMBER;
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
    return new Recovery(numberAfter.applyAsLong(lastIncarnation), data, factory);
  }

  @Override
  public void persist() {
    if (durability == Durability.TEMPORARY && !replica.isAllDurable() && !groupCommit.isFull()) {
      writeAtOnce();
    }
    if (!replica.isAllDurable()) {
      groupCommit.write();
    }
  }

  /**
   * Marks the new arrivals as durable if the temporary journal accepts them.
   *
   * <p>This write bypasses the group commit, which would call {@code onDurable} from within {@link
   * #persist}. That callback notifies the application and completes its stages, so it would reenter
   * an application that adds an item while it applies another. The group commit would also delay
   * any write until the callback has returned, so a read could show an item that a kill then loses.
   */
  private void writeAtOnce() {
    GroupCommit.Changes changes = prepareWrite(replica::markDurable);
    CompletionStage<Void> write =
        changes.replace() ? storage.replace(changes.records()) : storage.append(changes.records());
    if (!write.toCompletableFuture().isCompletedExceptionally()) {
      changes.durable().run();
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
    // No fault of the simulator affects a temporary journal.
    if (durability == Durability.DISK) {
      always.reaches("a full disk blocks the gossip journal", groupCommit::isFull);
    }
  }

  /** Chooses the records of the next write: the new arrivals, or all live arrivals to compact. */
  private GroupCommit.Changes prepareWrite(IntConsumer onDurable) {
    int arrivalCount = replica.arrivalCount();
    String incarnation = replica.ownLog();
    boolean isStartMarkerWritten = incarnation.equals(markedIncarnation);
    List<Arrival> unwritten = replica.arrivalsAfter(writtenCount);
    if (isStartMarkerWritten && !containsItem(unwritten)) {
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
            LOG.debugf("%s compacted its journal to %d entries", incarnation, size);
          } else {
            size += Extent.totalSize(records);
          }
          markedIncarnation = incarnation;
          writtenCount = arrivalCount;
          onDurable.accept(arrivalCount);
        };
    List<Json> encoded = new ArrayList<>();
    for (Extent record : records) {
      encoded.add(record.toJson());
    }
    return new GroupCommit.Changes(compacts, encoded, onWritten);
  }

  private static boolean containsItem(List<Arrival> arrivals) {
    for (Arrival arrival : arrivals) {
      if (arrival instanceof Item) {
        return true;
      }
    }
    return false;
  }

  private static int thresholdFor(int liveSize) {
    return Math.max(MIN_COMPACTION_THRESHOLD, 2 * liveSize);
  }
}

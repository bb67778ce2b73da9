package dev.glomers.simulation.world;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.NonBlockingFuture;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import dev.glomers.simulation.network.ActiveFaults;
import dev.glomers.simulation.network.ActiveFaults.Delay;
import dev.glomers.simulation.network.ActiveFaults.Hazard;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The disk of a simulated node, which holds the node's journal (its write-ahead log) across kills.
 *
 * <p>The disk models what a crash does to a real journal:
 *
 * <ul>
 *   <li>A kill loses a random suffix of the records that are not synced yet. A partly written
 *       (torn) record is lost as a whole, because its checksum would fail.
 *   <li>A replacement of the whole journal takes effect completely or not at all.
 *   <li>If the last record is damaged and was never durable, opening the journal discards it.
 *   <li>If a durable record is damaged, every process that opens the journal crashes. The node
 *       cannot start with an empty journal instead, because it would reuse incarnation numbers.
 * </ul>
 */
final class SimulatedDisk {
  /** The longest time that a sync takes while no fault slows the disk down. */
  private static final long MAX_SYNC_NANOS = 5_000_000;

  /** One in this many cases of damage hits a durable record, rather than the unsynced tail. */
  private static final int DURABLE_DAMAGE_ODDS = 8;

  private enum Damage {
    NONE,
    /** The journal ends with a torn record that was never durable. Opening the journal fixes it. */
    TORN_TAIL,
    /** A durable record is corrupt. This is permanent. */
    CORRUPT
  }

  private enum WriteMode {
    APPEND,
    REPLACE
  }

  private record PendingWrite(WriteMode mode, List<Json> records, CompletableFuture<Void> synced) {}

  private final ActiveFaults faults;
  private final SplittableRandom random;
  private final Consumer<String> crashProcess;
  private final List<Json> durableRecords = new ArrayList<>();

  /** The writes of the running process that are not synced yet, oldest first. */
  private final Queue<PendingWrite> pendingWrites = new ArrayDeque<>();

  private Damage damage = Damage.NONE;
  private boolean syncInProgress;

  /** Whether the running process has called {@link Storage#open}. */
  private boolean openCalled;

  /**
   * Creates an empty disk.
   *
   * @param crashProcess crashes the process that uses the disk, and takes the reason for the log
   */
  SimulatedDisk(ActiveFaults faults, SplittableRandom random, Consumer<String> crashProcess) {
    this.faults = faults;
    this.random = random;
    this.crashProcess = crashProcess;
  }

  /**
   * Returns the storage interface for one incarnation of the node. Disk operations complete on that
   * incarnation's scheduler, so they wait during a pause and never complete after a kill.
   */
  Storage storage(Scheduler scheduler) {
    return new Storage() {
      @Override
      public CompletionStage<Void> open(String node, Consumer<Json> recordConsumer) {
        if (openCalled) {
          throw new IllegalStateException("Storage.open() may be called only once");
        }
        openCalled = true;
        CompletableFuture<Void> opened = new NonBlockingFuture<>();
        scheduler.after(drawAccessTime(), () -> replay(recordConsumer, opened));
        return opened;
      }

      @Override
      public CompletionStage<Void> append(List<?> records) {
        return write(WriteMode.APPEND, records, scheduler);
      }

      @Override
      public CompletionStage<Void> replace(List<?> records) {
        return write(WriteMode.REPLACE, records, scheduler);
      }
    };
  }

  private void replay(Consumer<Json> recordConsumer, CompletableFuture<Void> opened) {
    if (damage == Damage.CORRUPT) {
      crashProcess.accept("the journal is damaged");
      return;
    }
    if (damage == Damage.TORN_TAIL) {
      faults.countEffect("damaged-record: cut off");
      damage = Damage.NONE;
    }
    try {
      durableRecords.forEach(recordConsumer);
    } catch (RuntimeException e) {
      opened.completeExceptionally(e);
      throw e;
    }
    opened.complete(null);
  }

  private CompletionStage<Void> write(WriteMode mode, List<?> records, Scheduler scheduler) {
    if (!openCalled) {
      throw new IllegalStateException("call Storage.open() before writing to the journal");
    }
    List<Json> encoded = records.stream().map(Json::of).toList();
    PendingWrite write = new PendingWrite(mode, encoded, new NonBlockingFuture<>());
    pendingWrites.add(write);
    if (!syncInProgress) {
      startSync(scheduler);
    }
    return write.synced;
  }

  /** Starts one sync for all pending writes (group commit). Later writes wait for the next sync. */
  private void startSync(Scheduler scheduler) {
    syncInProgress = true;
    int writeCount = pendingWrites.size();
    scheduler.after(drawAccessTime(), () -> finishSync(writeCount, scheduler));
  }

  private void finishSync(int writeCount, Scheduler scheduler) {
    if (random.nextDouble() < faults.probability(Hazard.SYNC_FAILURE)) {
      faults.countEffect("failing-sync: ended a process");
      crashProcess.accept("a sync failed");
      return;
    }
    List<Runnable> completions = new ArrayList<>();
    for (int i = 0; i < writeCount; i++) {
      PendingWrite write = pendingWrites.remove();
      if (faults.isDiskFull()) {
        faults.countEffect("full-disk: refused");
        completions.add(
            () ->
                write.synced.completeExceptionally(new StorageException.Full("the disk is full")));
      } else {
        persist(write, write.records.size());
        completions.add(() -> write.synced.complete(null));
      }
    }
    syncInProgress = false;
    if (!pendingWrites.isEmpty()) {
      startSync(scheduler);
    }
    // The node's callbacks run last, because they may write again.
    completions.forEach(Runnable::run);
  }

  /** Makes the first {@code recordCount} records of a write durable. */
  private void persist(PendingWrite write, int recordCount) {
    if (write.mode == WriteMode.REPLACE) {
      durableRecords.clear();
    }
    durableRecords.addAll(write.records.subList(0, recordCount));
  }

  /** Applies a kill: persists a random prefix of the pending writes, and may damage a record. */
  void onProcessKilled() {
    boolean restIsLost = faults.isDiskFull();
    boolean appendInterrupted = false;
    for (PendingWrite write : pendingWrites) {
      int size = write.records.size();
      // The draw is made for lost writes too. Skipping it would change the runs of saved seeds.
      int survivingCount =
          write.mode == WriteMode.REPLACE ? random.nextInt(2) * size : random.nextInt(size + 1);
      if (restIsLost) {
        continue;
      }
      if (survivingCount > 0) {
        persist(write, survivingCount);
      }
      if (survivingCount < size) {
        restIsLost = true;
        appendInterrupted = write.mode == WriteMode.APPEND;
      }
    }
    pendingWrites.clear();
    openCalled = false;
    syncInProgress = false;
    maybeDamageRecord(appendInterrupted);
  }

  private void maybeDamageRecord(boolean appendInterrupted) {
    double probability = faults.probability(Hazard.RECORD_DAMAGE);
    if (probability == 0 || damage != Damage.NONE || random.nextDouble() >= probability) {
      return;
    }
    if (random.nextInt(DURABLE_DAMAGE_ODDS) == 0 && durableRecords.size() > 1) {
      faults.countEffect("damaged-record: lost a node");
      damage = Damage.CORRUPT;
    } else if (appendInterrupted) {
      damage = Damage.TORN_TAIL;
    }
  }

  /** Returns whether a durable record is damaged, so that no process can open the journal again. */
  boolean isCorrupt() {
    return damage == Damage.CORRUPT;
  }

  /** Draws the time that one sync takes, or the time to open the journal. */
  private Duration drawAccessTime() {
    long nanos = random.nextLong(MAX_SYNC_NANOS);
    long maxExtraNanos = faults.maxDelayNanos(Delay.DISK_SYNC);
    if (maxExtraNanos > 0) {
      faults.countEffect("slow-disk: delayed");
      nanos += random.nextLong(maxExtraNanos);
    }
    return Duration.ofNanos(nanos);
  }
}

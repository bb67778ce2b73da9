package dev.glomers.simulation.world;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.simulation.network.ActiveFaults;
import dev.glomers.simulation.network.ActiveFaults.Delay;
import dev.glomers.simulation.network.ActiveFaults.Hazard;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The disk of a simulated node, which holds the node's journal (its write-ahead log) across kills.
 *
 * <p>The disk models what a crash does to a real journal:
 *
 * <ul>
 *   <li>A kill loses a random suffix of the records that are not synced yet. A partly written
 *       (torn) record is lost as a whole, because its checksum would fail.
 *   <li>A replacement of the whole journal takes effect completely or not at all.
 *   <li>Opening the journal truncates an invalid last record, and logs the truncation.
 *   <li>If the journal is {@linkplain SimulatedJournal#isCorrupt corrupt}, every process that opens
 *       it crashes.
 * </ul>
 */
final class SimulatedDisk {
  /** The longest time that a sync takes while no fault slows the disk down. */
  private static final long MAX_SYNC_NANOS = 5_000_000;

  /** One in this many cases of damage hits a durable record, rather than the unsynced tail. */
  private static final int DURABLE_DAMAGE_ODDS = 8;

  private enum WriteMode {
    APPEND,
    REPLACE
  }

  private record PendingWrite(WriteMode mode, List<Json> records, CompletableFuture<Void> synced) {}

  private record PendingOpen(Consumer<Json> recordConsumer, CompletableFuture<Void> opened) {}

  private final SimulatedJournal journal;
  private final Map<String, Storage> temporaryJournals = new HashMap<>();
  private final ActiveFaults faults;
  private final SplittableRandom random;
  private final Consumer<String> crashProcess;
  private final Consumer<String> log;

  /** The writes of the running process that are not synced yet, oldest first. */
  private final Queue<PendingWrite> pendingWrites = new ArrayDeque<>();

  /** The running process's call of {@link Storage#open}, until the journal has been replayed. */
  private @Nullable PendingOpen pendingOpen;

  private boolean syncInProgress;

  /** Whether the running process has called {@link Storage#open}. */
  private boolean openCalled;

  /**
   * Creates a disk that holds a journal.
   *
   * @param crashProcess crashes the process that uses the disk, and takes the reason for the log
   */
  SimulatedDisk(
      SimulatedJournal journal,
      ActiveFaults faults,
      SplittableRandom random,
      Consumer<String> crashProcess,
      Consumer<String> log) {
    this.journal = journal;
    this.faults = faults;
    this.random = random;
    this.crashProcess = crashProcess;
    this.log = log;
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
        pendingOpen = new PendingOpen(recordConsumer, opened);
        scheduler.after(drawAccessTime(), SimulatedDisk.this::finishOpen);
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

      @Override
      public Optional<Storage> temporaryJournal(String engine) {
        return Optional.of(
            temporaryJournals.computeIfAbsent(engine, unused -> new SimulatedTemporaryJournal()));
      }
    };
  }

  /** Recovers and replays the journal, unless the running process has done so already. */
  private void finishOpen() {
    PendingOpen open = pendingOpen;
    if (open == null) {
      return;
    }
    pendingOpen = null;
    if (journal.isCorrupt()) {
      crashProcess.accept("the journal is damaged");
      return;
    }
    if (!journal.isIntact()) {
      faults.countEffect("damaged-record: cut off");
      log.accept("truncating the journal, because its last write is incomplete or damaged");
      journal.truncate(journal.validPrefixSize());
    }
    try {
      journal.validPrefix().forEach(open.recordConsumer);
    } catch (RuntimeException e) {
      open.opened.completeExceptionally(e);
      throw e;
    }
    open.opened.complete(null);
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
    // A node may write without waiting for the journal to open, but no write overtakes the replay.
    finishOpen();
    if (journal.isCorrupt()) {
      return;
    }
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
      journal.truncate(0);
    }
    journal.append(write.records.subList(0, recordCount));
  }

  /** Applies a kill: persists a random prefix of the pending writes, and may damage a record. */
  void onProcessKilled() {
    // A journal that is not intact was never opened by this process, so no write has reached it.
    boolean restIsLost = faults.isDiskFull() || !journal.isIntact();
    Json interruptedRecord = null;
    for (PendingWrite write : pendingWrites) {
      // A replacement is one atomic step, and an append takes one step for each record.
      int steps = write.mode == WriteMode.REPLACE ? 1 : write.records.size();
      // The draw is made for lost writes too. Skipping it would change the runs of saved seeds.
      int completedSteps = random.nextInt(steps + 1);
      if (restIsLost) {
        continue;
      }
      restIsLost = completedSteps < steps;
      if (!restIsLost) {
        persist(write, write.records.size());
      } else if (write.mode == WriteMode.APPEND) {
        persist(write, completedSteps);
        interruptedRecord = write.records.get(completedSteps);
      }
    }
    pendingWrites.clear();
    pendingOpen = null;
    openCalled = false;
    syncInProgress = false;
    maybeDamageRecord(interruptedRecord);
  }

  /**
   * May tear the record that a kill interrupted, or damage a record before the last one. The fault
   * spares a synced last record, because its truncation would lose an acknowledged write, and the
   * checkers would blame the node for that loss.
   */
  private void maybeDamageRecord(@Nullable Json interruptedRecord) {
    double probability = faults.probability(Hazard.RECORD_DAMAGE);
    if (probability == 0 || !journal.isIntact() || random.nextDouble() >= probability) {
      return;
    }
    if (random.nextInt(DURABLE_DAMAGE_ODDS) == 0 && journal.validPrefixSize() > 1) {
      faults.countEffect("damaged-record: lost a node");
      journal.damageRecord(0);
    } else if (interruptedRecord != null) {
      journal.appendTorn(interruptedRecord);
    }
  }

  /** Returns whether the journal is so damaged that no process can open it again. */
  boolean isCorrupt() {
    return journal.isCorrupt();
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

package dev.glomers.node;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link Storage} on a real disk.
 *
 * <p>A dedicated storage thread does all blocking I/O, and posts each result to the event loop as a
 * task. Appends that queue up during one sync share the next sync.
 *
 * <p>On a fatal failure the storage posts a task that throws a {@link StorageException}, which ends
 * the node. No pending or later write then succeeds.
 */
final class FileStorage implements Storage {
  private final DataDirectory directory;
  private final Disk disk;
  private final Consumer<Runnable> eventLoop;
  private final BlockingQueue<PendingWrite> pendingWrites = new LinkedBlockingQueue<>();
  private final AtomicBoolean openCalled = new AtomicBoolean();

  /** A call of {@link #append} or {@link #replace} that waits for the storage thread. */
  private record PendingWrite(
      boolean replaces, List<Json> records, CompletableFuture<Void> durable) {}

  /**
   * Creates a storage that touches no file until it is opened.
   *
   * @param eventLoop accepts a task from any thread and runs it on the node's event loop
   */
  FileStorage(DataDirectory directory, Disk disk, Consumer<Runnable> eventLoop) {
    this.directory = directory;
    this.disk = disk;
    this.eventLoop = eventLoop;
  }

  @Override
  public Optional<Storage> temporaryJournal(String engine) {
    return directory.keepsTemporaryJournals()
        ? Optional.of(new TemporaryJournal(engine, new Disk.Unsynced()))
        : Optional.empty();
  }

  @Override
  public void requireSameDurability(
      String node, String engine, Durability durability, Class<?> recordType) {
    try {
      directory.requireSameDurability(node, engine, durability, recordType);
    } catch (IOException | StorageException e) {
      throw endNode(node, e, new NonBlockingFuture<>());
    }
  }

  @Override
  public CompletionStage<Void> open(String node, Consumer<Json> replay) {
    if (openCalled.getAndSet(true)) {
      throw new IllegalStateException("Storage.open() may be called only once");
    }
    CompletableFuture<Void> opened = new NonBlockingFuture<>();
    EventLoop.startDaemon("storage", () -> runStorageThread(node, replay, opened));
    return opened;
  }

  @Override
  public CompletionStage<Void> append(List<?> records) {
    return submit(/* replaces= */ false, records);
  }

  @Override
  public CompletionStage<Void> replace(List<?> records) {
    return submit(/* replaces= */ true, records);
  }

  private CompletionStage<Void> submit(boolean replaces, List<?> records) {
    if (!openCalled.get()) {
      throw new IllegalStateException("call Storage.open() before writing to the journal");
    }
    CompletableFuture<Void> durable = new NonBlockingFuture<>();
    pendingWrites.add(new PendingWrite(replaces, records.stream().map(Json::of).toList(), durable));
    return durable;
  }

  /** Locks and replays the journal, and then commits pending writes until a fatal failure. */
  private void runStorageThread(
      String node, Consumer<Json> replay, CompletableFuture<Void> opened) {
    try {
      JournalFile journal = directory.open(node, /* engine= */ null, disk, replay);
      eventLoop.accept(() -> opened.complete(null));
      while (true) {
        commit(journal, takeNextBatch());
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      endNode(node, e, opened);
    }
  }

  /** Makes the event loop fail a stage and end the node. Returns the failure that it will throw. */
  private StorageException endNode(String node, Exception cause, CompletableFuture<Void> stage) {
    StorageException failure =
        cause instanceof StorageException storageException
            ? storageException
            : new StorageException("the journal of " + node + " cannot be relied on: " + cause);
    eventLoop.accept(
        () -> {
          stage.completeExceptionally(failure);
          throw failure;
        });
    return failure;
  }

  /**
   * Waits for a pending write, and then takes all writes that can share one sync: either a run of
   * consecutive appends or a single replacement.
   */
  private List<PendingWrite> takeNextBatch() throws InterruptedException {
    PendingWrite first = pendingWrites.take();
    List<PendingWrite> batch = new ArrayList<>();
    batch.add(first);
    while (isAppend(first) && isAppend(pendingWrites.peek())) {
      batch.add(pendingWrites.remove());
    }
    return batch;
  }

  private static boolean isAppend(@Nullable PendingWrite write) {
    return write != null && !write.replaces();
  }

  /** Writes a batch to the journal, and completes the stages of its writes on the event loop. */
  private void commit(JournalFile journal, List<PendingWrite> batch) throws IOException {
    List<Json> records = batch.stream().flatMap(write -> write.records().stream()).toList();
    try {
      journal.write(batch.get(0).replaces(), records);
      eventLoop.accept(() -> batch.forEach(write -> write.durable().complete(null)));
    } catch (StorageException.Full e) {
      eventLoop.accept(() -> batch.forEach(write -> write.durable().completeExceptionally(e)));
    }
  }

  /** A journal that is never synced, so that the event loop can do its I/O without a thread. */
  final class TemporaryJournal implements Storage {
    private final String engine;
    private final Disk unsyncedDisk;
    private String node = "";

    /** The open journal, or null before it is opened and after a fatal failure. */
    private @Nullable JournalFile journal;

    TemporaryJournal(String engine, Disk unsyncedDisk) {
      this.engine = engine;
      this.unsyncedDisk = unsyncedDisk;
    }

    @Override
    public CompletionStage<Void> open(String node, Consumer<Json> replay) {
      this.node = node;
      CompletableFuture<Void> opened = new NonBlockingFuture<>();
      try {
        journal = directory.open(node, engine, unsyncedDisk, replay);
        opened.complete(null);
      } catch (IOException | RuntimeException e) {
        opened.completeExceptionally(endNode(node, e, opened));
      }
      return opened;
    }

    @Override
    public CompletionStage<Void> append(List<?> records) {
      return write(/* replaces= */ false, records);
    }

    @Override
    public CompletionStage<Void> replace(List<?> records) {
      return write(/* replaces= */ true, records);
    }

    private CompletionStage<Void> write(boolean replaces, List<?> records) {
      CompletableFuture<Void> written = new NonBlockingFuture<>();
      try {
        if (journal == null) {
          throw new StorageException("the journal is not open");
        }
        journal.write(replaces, records);
        written.complete(null);
      } catch (StorageException e) {
        written.completeExceptionally(e);
      } catch (IOException e) {
        journal = null;
        written.completeExceptionally(endNode(node, e, written));
      }
      return written;
    }
  }
}

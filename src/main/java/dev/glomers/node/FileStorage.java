package dev.glomers.node;

import dev.glomers.protocol.Json;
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
 * <p>For the node's synced journal, a dedicated storage thread does all blocking I/O, and posts
 * each result to the event loop as a task. Appends that queue up during one sync share the next
 * sync. A {@linkplain #temporaryJournal temporary journal} is never synced, so the event loop
 * writes it itself.
 *
 * <p>On a fatal failure the storage posts a task that throws a {@link StorageException}, which ends
 * the node. No pending or later write then succeeds.
 */
final class FileStorage implements Storage {
  private final DataDirectory directory;

  /** The engine whose temporary journal this is, or null if this is the node's synced journal. */
  private final @Nullable String engine;

  private final Disk disk;
  private final Consumer<Runnable> eventLoop;
  private final BlockingQueue<PendingWrite> pendingWrites = new LinkedBlockingQueue<>();
  private final Consumer<String> log;
  private final AtomicBoolean openCalled = new AtomicBoolean();

  /** The id of the node that has opened the journal. */
  private String node = "";

  /** The open journal, or null before it is opened and after a fatal failure. */
  private @Nullable JournalFile journal;

  /** The reason for the last refused write, or null if a write has succeeded since. */
  private @Nullable String loggedFailure;

  private enum WriteMode {
    APPEND,
    REPLACE
  }

  /** A call of {@link #append} or {@link #replace} that waits for the storage thread. */
  private record PendingWrite(
      WriteMode mode, List<Json> records, CompletableFuture<Void> durable) {}

  /**
   * Creates a storage that touches no file until it is opened.
   *
   * @param eventLoop accepts a task from any thread and runs it on the node's event loop
   */
  FileStorage(
      DataDirectory directory,
      @Nullable String engine,
      Disk disk,
      Consumer<Runnable> eventLoop,
      Consumer<String> log) {
    this.directory = directory;
    this.engine = engine;
    this.disk = disk;
    this.eventLoop = eventLoop;
    this.log = log;
  }

  @Override
  public Optional<Storage> temporaryJournal(String engine) {
    return directory.keepsTemporaryJournals()
        ? Optional.of(new FileStorage(directory, engine, new Disk.Unsynced(), eventLoop, log))
        : Optional.empty();
  }

  @Override
  public CompletionStage<Void> open(String node, Consumer<Json> replay) {
    if (openCalled.getAndSet(true)) {
      throw new IllegalStateException("Storage.open() may be called only once");
    }
    this.node = node;
    CompletableFuture<Void> opened = new NonBlockingFuture<>();
    if (engine == null) {
      EventLoop.startDaemon("storage", () -> runStorageThread(replay, opened));
    } else {
      try {
        journal = directory.open(node, engine, disk, replay);
        opened.complete(null);
      } catch (IOException | RuntimeException e) {
        opened.completeExceptionally(endNode(e, opened));
      }
    }
    return opened;
  }

  @Override
  public CompletionStage<Void> append(List<?> records) {
    return submit(WriteMode.APPEND, records);
  }

  @Override
  public CompletionStage<Void> replace(List<?> records) {
    return submit(WriteMode.REPLACE, records);
  }

  private CompletionStage<Void> submit(WriteMode mode, List<?> records) {
    if (!openCalled.get()) {
      throw new IllegalStateException("call Storage.open() before writing to the journal");
    }
    CompletableFuture<Void> durable = new NonBlockingFuture<>();
    if (engine == null) {
      pendingWrites.add(new PendingWrite(mode, records.stream().map(Json::of).toList(), durable));
      return durable;
    }
    try {
      write(mode, records);
      durable.complete(null);
    } catch (StorageException e) {
      durable.completeExceptionally(e);
    } catch (IOException e) {
      durable.completeExceptionally(endNode(e, durable));
    }
    return durable;
  }

  /** Locks and replays the journal, and then commits pending writes until a fatal failure. */
  private void runStorageThread(Consumer<Json> replay, CompletableFuture<Void> opened) {
    try {
      journal = directory.open(node, engine, disk, replay);
      eventLoop.accept(() -> opened.complete(null));
      while (true) {
        commit(takeNextBatch());
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      endNode(e, opened);
    }
  }

  /** Makes the event loop fail a stage and end the node. Returns the failure that it will throw. */
  private StorageException endNode(Exception cause, CompletableFuture<Void> stage) {
    journal = null;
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
    return write != null && write.mode() == WriteMode.APPEND;
  }

  /** Writes a batch to the journal, and completes the stages of its writes on the event loop. */
  private void commit(List<PendingWrite> batch) throws IOException {
    List<Json> records = batch.stream().flatMap(write -> write.records().stream()).toList();
    try {
      write(batch.get(0).mode(), records);
      eventLoop.accept(() -> batch.forEach(write -> write.durable().complete(null)));
    } catch (StorageException.Full e) {
      eventLoop.accept(() -> batch.forEach(write -> write.durable().completeExceptionally(e)));
    }
  }

  /** Writes records to the journal. If the disk refuses them for a new reason, logs that reason. */
  private void write(WriteMode mode, List<?> records) throws IOException {
    if (journal == null) {
      throw new StorageException("the journal has failed");
    }
    try {
      if (mode == WriteMode.REPLACE) {
        journal.replace(records);
      } else if (!records.isEmpty()) {
        journal.append(records);
      }
      loggedFailure = null;
    } catch (StorageException.Full e) {
      String reason = String.valueOf(e.getMessage());
      if (!reason.equals(loggedFailure)) {
        log.accept(reason);
        loggedFailure = reason;
      }
      throw e;
    }
  }
}

package dev.glomers.node;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.NonBlockingFuture;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.file.Path;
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
 * task. Appends that queue up during one sync share the next sync. A {@link TemporaryJournal} needs
 * no such thread, because it is never synced.
 *
 * <p>On a fatal failure the storage thread posts a task that throws a {@link StorageException},
 * which ends the node. The thread then exits, so no pending or later write ever completes.
 */
final class FileStorage implements Storage {
  private final DataDirectory directory;
  private final String challenge;
  private final Disk disk;
  private final Consumer<Runnable> eventLoop;
  private final BlockingQueue<PendingWrite> pendingWrites = new LinkedBlockingQueue<>();
  private final Consumer<String> log;
  private final AtomicBoolean openCalled = new AtomicBoolean();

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
   * @param challenge the name of the challenge, which the journal's header must match
   * @param eventLoop accepts a task from any thread and runs it on the node's event loop
   */
  FileStorage(
      DataDirectory directory,
      String challenge,
      Disk disk,
      Consumer<Runnable> eventLoop,
      Consumer<String> log) {
    this.directory = directory;
    this.challenge = challenge;
    this.disk = disk;
    this.eventLoop = eventLoop;
    this.log = log;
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
    return enqueue(WriteMode.APPEND, records);
  }

  @Override
  public CompletionStage<Void> replace(List<?> records) {
    return enqueue(WriteMode.REPLACE, records);
  }

  @Override
  public Optional<Storage> temporaryJournal(String engine) {
    if (!directory.keepsTemporaryJournals()) {
      return Optional.empty();
    }
    Disk unsynced = new Disk.Unsynced();
    TemporaryJournal.Opener opener =
        (node, replay) -> {
          Path path = directory.lockTemporaryJournal(node, engine, unsynced);
          return new JournalFile(unsynced, path, challenge, replay, log);
        };
    return Optional.of(new TemporaryJournal(opener, eventLoop));
  }

  private CompletionStage<Void> enqueue(WriteMode mode, List<?> records) {
    if (!openCalled.get()) {
      throw new IllegalStateException("call Storage.open() before writing to the journal");
    }
    List<Json> encoded = records.stream().map(Json::of).toList();
    PendingWrite write = new PendingWrite(mode, encoded, new NonBlockingFuture<>());
    pendingWrites.add(write);
    return write.durable();
  }

  /** Locks and replays the journal, and then commits pending writes until a fatal failure. */
  private void runStorageThread(
      String node, Consumer<Json> replay, CompletableFuture<Void> opened) {
    try {
      Path path = directory.lockSyncedJournal(node, disk);
      JournalFile journal = new JournalFile(disk, path, challenge, replay, log);
      eventLoop.accept(() -> opened.complete(null));
      while (true) {
        commit(journal, takeNextBatch());
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      StorageException failure = toFatalFailure(e);
      eventLoop.accept(
          () -> {
            opened.completeExceptionally(failure);
            throw failure;
          });
    }
  }

  /** Returns the exception that ends a node whose journal has failed. */
  static StorageException toFatalFailure(Exception cause) {
    return cause instanceof StorageException failure
        ? failure
        : new StorageException("the journal cannot be relied on: " + cause);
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
  private void commit(JournalFile journal, List<PendingWrite> batch) throws IOException {
    List<Json> records = batch.stream().flatMap(write -> write.records().stream()).toList();
    try {
      if (batch.get(0).mode() == WriteMode.REPLACE) {
        journal.replace(records);
      } else {
        journal.append(records);
      }
      eventLoop.accept(() -> batch.forEach(write -> write.durable().complete(null)));
    } catch (StorageException.Full e) {
      eventLoop.accept(() -> batch.forEach(write -> write.durable().completeExceptionally(e)));
    }
  }
}

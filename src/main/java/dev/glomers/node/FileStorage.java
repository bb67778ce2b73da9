package dev.glomers.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.NonBlockingFuture;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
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
 * task. Appends that queue up during one sync share the next sync. The thread holds a file lock for
 * as long as it runs, so that no second process can open the same journal.
 *
 * <p>On a fatal failure the storage thread posts a task that throws a {@link StorageException},
 * which ends the node. The thread then exits, so no pending or later write ever completes.
 */
final class FileStorage implements Storage {
  /**
   * How many times to try to lock the journal, over about five seconds. A process that is killed
   * during a sync keeps its locks until the sync ends, so its successor may have to wait.
   */
  private static final int MAX_LOCK_ATTEMPTS = 50;

  private final Optional<String> dataDirectory;
  private final String challenge;
  private final Disk disk;
  private final Consumer<Runnable> eventLoop;
  private final BlockingQueue<PendingWrite> pendingWrites = new LinkedBlockingQueue<>();
  private final Consumer<String> log;
  private final AtomicBoolean openCalled = new AtomicBoolean();

  /** The storage thread's last log line, or null if a write has succeeded since. */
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
   * @param dataDirectory the directory for the journal, or empty to use one of the {@link
   *     TemporaryDirectories}
   * @param challenge the name of the challenge, which the journal's header must match
   * @param eventLoop accepts a task from any thread and runs it on the node's event loop
   */
  FileStorage(
      Optional<String> dataDirectory,
      String challenge,
      Disk disk,
      Consumer<Runnable> eventLoop,
      Consumer<String> log) {
    this.dataDirectory = dataDirectory;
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
      TemporaryDirectories temporaryDirectories = TemporaryDirectories.ofSystem();
      NodeFiles files =
          dataDirectory.isPresent()
              ? new NodeFiles(
                  createDirectories(Path.of(dataDirectory.get()).toAbsolutePath()), node)
              : temporaryDirectories.locate(TemporaryDirectories.parentPid(), node);
      try (FileChannel lockFile = disk.open(files.lockFile(), CREATE, WRITE)) {
        acquireLock(lockFile, files.lockFile());
        JournalFile journal = new JournalFile(disk, files.journal(), challenge, replay, log);
        eventLoop.accept(() -> opened.complete(null));
        if (dataDirectory.isEmpty()) {
          temporaryDirectories.deleteAbandoned();
        }
        while (true) {
          commit(journal, takeNextBatch());
        }
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      StorageException failure =
          e instanceof StorageException storageException
              ? storageException
              : new StorageException("the journal of " + node + " cannot be relied on: " + e);
      eventLoop.accept(
          () -> {
            opened.completeExceptionally(failure);
            throw failure;
          });
    }
  }

  private void acquireLock(FileChannel lockFile, Path path)
      throws IOException, InterruptedException {
    for (int attempt = 1; !disk.tryLock(lockFile); attempt++) {
      if (attempt == MAX_LOCK_ATTEMPTS) {
        throw new StorageException(path + ": another process has this journal open");
      }
      disk.sleepBeforeLockRetry();
    }
  }

  /** Creates a directory and its missing ancestors durably, and returns the directory. */
  private Path createDirectories(Path directory) throws IOException {
    Path parent = directory.getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      createDirectories(parent);
      try {
        // Unlike createDirectory, this succeeds if another node has just created the directory.
        Files.createDirectories(directory);
      } catch (FileAlreadyExistsException e) {
        throw new StorageException("glomers.data-dir: " + directory + " is not a directory");
      }
      disk.syncDirectory(parent);
    }
    return directory;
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
      } else if (!records.isEmpty()) {
        journal.append(records);
      }
      loggedFailure = null;
      eventLoop.accept(() -> batch.forEach(write -> write.durable().complete(null)));
    } catch (StorageException.Full e) {
      String reason = String.valueOf(e.getMessage());
      if (!reason.equals(loggedFailure)) {
        log.accept(reason);
        loggedFailure = reason;
      }
      eventLoop.accept(() -> batch.forEach(write -> write.durable().completeExceptionally(e)));
    }
  }
}

package dev.glomers.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.glomers.protocol.Json;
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
import java.util.function.Consumer;

/**
 * Storage on a real disk. A separate thread does everything that may block, and posts each result
 * to the event loop as a task. A failure that ends the node is a {@link StorageException} that such
 * a task throws; the thread has ended by then, so no stage completes any more. A process locks its
 * journal while it lives.
 */
final class FileStorage implements Storage {
  private final Optional<String> directory;
  private final String challenge;
  private final Disk disk;
  private final Consumer<Runnable> loop;
  private final BlockingQueue<Work> queue = new LinkedBlockingQueue<>();

  private record Work(List<?> records, boolean replaces, CompletableFuture<Void> done) {}

  /** Without a directory, it uses one of {@link TemporaryDirectories}. */
  FileStorage(Optional<String> directory, String challenge, Disk disk, Consumer<Runnable> loop) {
    this.directory = directory;
    this.challenge = challenge;
    this.disk = disk;
    this.loop = loop;
  }

  @Override
  public CompletionStage<Void> open(String node, Consumer<Json> record) {
    CompletableFuture<Void> opened = new CompletableFuture<>();
    EventLoop.start("storage", () -> run(node, record, opened));
    return opened;
  }

  @Override
  public CompletionStage<Void> append(List<?> records) {
    return enqueue(records, false);
  }

  @Override
  public CompletionStage<Void> replace(List<?> records) {
    return enqueue(records, true);
  }

  private CompletionStage<Void> enqueue(List<?> records, boolean replaces) {
    Work work = new Work(records, replaces, new CompletableFuture<>());
    queue.add(work);
    return work.done;
  }

  private void run(String node, Consumer<Json> record, CompletableFuture<Void> opened) {
    try {
      TemporaryDirectories temporary = TemporaryDirectories.ofSystem();
      Path path =
          directory.isPresent()
              ? create(Path.of(directory.get()).toAbsolutePath())
              : temporary.open(TemporaryDirectories.parentProcess());
      NodeFiles files = new NodeFiles(path, node);
      Path locked = files.lock();
      try (FileChannel lock = disk.open(locked, CREATE, WRITE)) {
        for (int attempt = 1; !disk.lock(lock); attempt++) {
          // A process that is killed during a sync keeps its locks until the sync ends.
          if (attempt == 50) {
            throw new StorageException(locked + ": another process has this journal open");
          }
          disk.pause();
        }
        JournalFile journal = new JournalFile(disk, files.journal(), challenge, record);
        loop.accept(() -> opened.complete(null));
        if (directory.isEmpty()) {
          temporary.clean();
        }
        while (true) {
          commit(journal, takeGroup());
        }
      }
    } catch (Throwable e) {
      StorageException failure =
          e instanceof StorageException known
              ? known
              : new StorageException("the journal of " + node + " cannot be relied on: " + e);
      loop.accept(
          () -> {
            opened.completeExceptionally(failure);
            throw failure;
          });
    }
  }

  /** Creates a directory and its missing ancestors, durably. */
  private Path create(Path path) throws IOException {
    Path parent = path.getParent();
    if (parent != null && !Files.isDirectory(path)) {
      create(parent);
      try {
        // Unlike createDirectory, this succeeds if another node has just created the directory.
        Files.createDirectories(path);
      } catch (FileAlreadyExistsException e) {
        throw new StorageException("glomers.data-dir: " + path + " is not a directory");
      }
      disk.syncDirectory(parent);
    }
    return path;
  }

  /** Waits for work and takes all that may share one write. */
  private List<Work> takeGroup() throws InterruptedException {
    List<Work> group = new ArrayList<>();
    Work next = queue.take();
    group.add(next);
    while (!next.replaces && (next = queue.peek()) != null && !next.replaces) {
      group.add(queue.remove());
    }
    return group;
  }

  private void commit(JournalFile journal, List<Work> group) throws IOException {
    List<Object> records = new ArrayList<>();
    group.forEach(work -> records.addAll(work.records));
    try {
      if (group.get(0).replaces) {
        journal.replace(records);
      } else if (!records.isEmpty()) {
        journal.append(records);
      }
      loop.accept(() -> group.forEach(work -> work.done.complete(null)));
    } catch (StorageException.Full e) {
      loop.accept(() -> group.forEach(work -> work.done.completeExceptionally(e)));
    }
  }
}

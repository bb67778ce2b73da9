package dev.glomers.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNullElse;

import dev.glomers.node.NodeStart.Reason;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.StorageException;
import dev.glomers.support.error.InvalidSettingException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a node's journals: the one that {@code glomers.data-dir} names, or else one of
 * the {@link TemporaryDirectories}. This class decides which journals the node finds there.
 *
 * <p>Invariant: a process recovers from, writes or deletes a journal only while it holds the lock
 * on that journal's lock file.
 */
final class DataDirectory {
  /**
   * How many times to try to lock a journal, over about five seconds. A process that is killed
   * during a sync keeps its locks until the sync ends, so its successor may have to wait.
   */
  private static final int MAX_LOCK_ATTEMPTS = 50;

  private final Optional<Path> configured;
  private final String challenge;
  private final Function<Reason, TemporaryDirectories> temporaryDirectories;
  private final Consumer<String> log;

  /** The locks that this process holds until it exits. An unreachable channel would be closed. */
  private final Map<Path, FileChannel> locks = new ConcurrentHashMap<>();

  /** Why this process was started, or null until it has received {@code init}. */
  private volatile @Nullable Reason startReason;

  /** Creates an object that touches no file until a test begins or a journal is opened. */
  DataDirectory(
      Optional<String> configured,
      String challenge,
      Function<Reason, TemporaryDirectories> temporaryDirectories,
      Consumer<String> log) {
    this.configured = configured.map(name -> Path.of(name).toAbsolutePath());
    this.challenge = challenge;
    this.temporaryDirectories = temporaryDirectories;
    this.log = log;
  }

  /**
   * Records why the node was started. If a new test begins, this method deletes the journals of an
   * earlier test, and creates the temporary directory. Both must precede the reply to {@code init},
   * because Maelstrom may kill the node right after that reply. A journal that another process has
   * locked stays, unless this node later gets the lock in order to open that journal.
   */
  void onInit(NodeStart start, Disk disk) {
    if (startReason != null) {
      return;
    }
    startReason = start.reason();
    if (startReason != Reason.NEW_TEST) {
      return;
    }
    try {
      Optional<Path> directory =
          configured.isPresent() ? configured : tryCreateTemporaryDirectory();
      if (directory.isPresent() && Files.isDirectory(directory.get())) {
        deleteJournals(directory.get(), start.nodeId(), disk);
      }
    } catch (IOException e) {
      throw new StorageException("cannot delete the journal of an earlier test: " + e);
    }
  }

  /** A failure matters only to a node that opens a journal, and {@link #open} then reports it. */
  private Optional<Path> tryCreateTemporaryDirectory() {
    try {
      return Optional.of(temporaryDirectories.apply(Reason.NEW_TEST).getOrCreate());
    } catch (IOException | StorageException e) {
      return Optional.empty();
    }
  }

  private Path temporaryDirectory() throws IOException {
    TemporaryDirectories directories =
        temporaryDirectories.apply(requireNonNullElse(startReason, Reason.MANUAL));
    return startReason == Reason.RESTART ? directories.getExisting() : directories.getOrCreate();
  }

  private void deleteJournals(Path directory, String node, Disk disk) throws IOException {
    for (NodeFiles files : NodeFiles.list(directory)) {
      if (isFromEarlierTest(files, node)) {
        try (FileChannel lockFile = disk.open(files.lockFile(), CREATE, WRITE)) {
          if (disk.tryLock(lockFile)) {
            Files.deleteIfExists(files.journal());
          }
        }
      }
    }
  }

  /** A synced journal in the user's own directory outlives every test. */
  private boolean isFromEarlierTest(NodeFiles files, String node) {
    return startReason == Reason.NEW_TEST
        && (files.isTemporary(node, challenge) || (files.isSynced(node) && configured.isEmpty()));
  }

  /** Returns false for a node that is started by hand, unless the user has chosen a directory. */
  boolean keepsTemporaryJournals() {
    return startReason != null && (startReason != Reason.MANUAL || configured.isPresent());
  }

  /**
   * Implements {@link dev.glomers.runtime.Storage#requireSameDurability}. Only a start by hand is
   * checked. A test with the durability {@code temporary} starts empty beside an older synced
   * journal, and a restart during that test must do the same.
   */
  void requireSameDurability(String node, String engine, Durability durability, Class<?> recordType)
      throws IOException {
    if (startReason != Reason.MANUAL || configured.isEmpty()) {
      return;
    }
    Path synced = NodeFiles.synced(configured.get(), node).journal();
    Path temporary = NodeFiles.temporary(configured.get(), node, challenge, engine).journal();
    Path own = durability == Durability.DISK ? synced : temporary;
    Path other = durability == Durability.DISK ? temporary : synced;
    if (!hasRecords(own) && hasRecords(other) && beginsWith(other, recordType)) {
      throw new StorageException(
          ("%s: this node wrote the journal with another durability; restore that setting,"
                  + " rename the file to %s to keep its data, or delete it to start empty")
              .formatted(other, own.getFileName()));
    }
  }

  private boolean hasRecords(Path journal) throws IOException {
    return Files.exists(journal)
        && Files.size(journal) > JournalFormat.headerLine(challenge).length;
  }

  /** Returns whether this challenge wrote the journal, and its first record has the given type. */
  private boolean beginsWith(Path journal, Class<?> recordType) throws IOException {
    try (FileChannel file = FileChannel.open(journal)) {
      return new JournalReader(journal, file)
          .firstRecord(challenge)
          .map(record -> record.as(recordType))
          .isPresent();
    } catch (StorageException | RpcException foreignHeaderOrRecord) {
      return false;
    }
  }

  /**
   * Locks, opens and replays a journal, which is created if necessary.
   *
   * @param engine the engine whose temporary journal to open, or null for the synced journal
   */
  JournalFile open(String node, @Nullable String engine, Disk disk, Consumer<Json> replay)
      throws IOException {
    Path directory =
        configured.isPresent() ? createDirectories(configured.get(), disk) : temporaryDirectory();
    NodeFiles files =
        engine == null
            ? NodeFiles.synced(directory, node)
            : NodeFiles.temporary(directory, node, challenge, engine);
    // A challenge whose start has failed opens its journal again at the next init.
    if (!locks.containsKey(files.lockFile())) {
      locks.put(files.lockFile(), awaitLock(files, disk));
      if (isFromEarlierTest(files, node)) {
        Files.deleteIfExists(files.journal());
      }
    }
    // A node that is killed soon after its first start may have had no journal yet.
    boolean mayHaveRunBefore =
        startReason == Reason.RESTART || (configured.isEmpty() && startReason != Reason.NEW_TEST);
    if (mayHaveRunBefore && !Files.exists(files.journal())) {
      log.accept(
          "found no journal at %s, so this node starts empty.".formatted(files.journal())
              + (startReason == Reason.RESTART
                  ? ""
                  : " If this is a restart, set glomers.data-dir."));
    }
    return new JournalFile(disk, files.journal(), challenge, replay, log);
  }

  private static FileChannel awaitLock(NodeFiles files, Disk disk) throws IOException {
    FileChannel lockFile = disk.open(files.lockFile(), CREATE, WRITE);
    for (int attempt = 1; !disk.tryLock(lockFile); attempt++) {
      if (attempt == MAX_LOCK_ATTEMPTS) {
        lockFile.close();
        throw new StorageException(files.lockFile() + ": another process has this journal open");
      }
      disk.sleepBeforeLockRetry();
    }
    return lockFile;
  }

  /** Creates a directory and its missing ancestors durably, and returns the directory. */
  private static Path createDirectories(Path directory, Disk disk) throws IOException {
    Path parent = directory.getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      createDirectories(parent, disk);
      try {
        // Unlike createDirectory, this succeeds if another node has just created the directory.
        Files.createDirectories(directory);
      } catch (FileAlreadyExistsException e) {
        InvalidSettingException refusal =
            new InvalidSettingException("glomers.data-dir", directory + " is not a directory");
        StorageException failure = new StorageException(String.valueOf(refusal.getMessage()));
        failure.initCause(refusal);
        throw failure;
      }
      disk.syncDirectory(parent);
    }
    return directory;
  }
}

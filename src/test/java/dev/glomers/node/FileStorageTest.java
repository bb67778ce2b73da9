package dev.glomers.node;

import static dev.glomers.node.JournalFormat.RECORD_HEADER_SIZE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@Timeout(30)
@ResourceLock("child processes")
class FileStorageTest {
  private final Path directory;
  private final FaultyDisk disk = new FaultyDisk();
  private final BlockingQueue<Runnable> postedTasks = new LinkedBlockingQueue<>();
  private final List<Json> replayed = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final FileStorage storage;

  FileStorageTest(@TempDir Path directory) {
    this.directory = directory;
    storage = newStorage(disk);
  }

  private FileStorage newStorage(Disk storageDisk) {
    return newStorage(directory, storageDisk);
  }

  private FileStorage newStorage(Path path, Disk storageDisk) {
    DataDirectory data =
        new DataDirectory(
            Optional.of(path.toString()), "kafka", TemporaryDirectories::ofSystem, log::add);
    return new FileStorage(data, storageDisk, postedTasks::add);
  }

  /** Acts as the event loop: runs the tasks that the storage posts until the stage is done. */
  private void await(CompletionStage<Void> stage) throws InterruptedException {
    while (!stage.toCompletableFuture().isDone()) {
      Objects.requireNonNull(postedTasks.poll(20, TimeUnit.SECONDS), "the storage posted no task")
          .run();
    }
  }

  private void open() throws InterruptedException {
    open("n1");
  }

  private void open(String node) throws InterruptedException {
    CompletionStage<Void> opened = storage.open(node, replayed::add);
    await(opened);
    assertThat(opened).isCompleted();
  }

  private static List<Json> records(int... numbers) {
    return IntStream.of(numbers).mapToObj(Json::of).toList();
  }

  /** Reads the records in n1's journal file directly, without taking its lock. */
  private List<Json> readJournalFile() throws IOException {
    List<Json> records = new ArrayList<>();
    new JournalFile(new Disk(), directory.resolve("n1.journal"), "kafka", records::add, line -> {});
    return records;
  }

  @Test
  void reopenedJournalReplaysTheAppendedRecords() throws Exception {
    open();
    assertThat(replayed).isEmpty();
    await(storage.append(records(1, 2)));
    await(storage.append(records(3)));

    FaultyDisk withoutLocks =
        new FaultyDisk() {
          @Override
          boolean tryLock(FileChannel file) {
            return true;
          }
        };
    await(newStorage(withoutLocks).open("n1", replayed::add));
    assertThat(replayed).isEqualTo(records(1, 2, 3));
  }

  @Test
  void truncationOfADamagedLastRecordIsLogged() throws Exception {
    Path path = directory.resolve("n1.journal");
    JournalFile journal = new JournalFile(new Disk(), path, "kafka", record -> {}, log::add);
    journal.append(records(1));
    long validSize = Files.size(path);
    journal.append(records(2));
    byte[] bytes = Files.readAllBytes(path);
    bytes[bytes.length - 1] ^= 1;
    Files.write(path, bytes);

    open();

    assertThat(replayed).isEqualTo(records(1));
    assertThat(log)
        .singleElement()
        .asString()
        .startsWith(
            "%s: truncating the journal from %s to %s bytes"
                .formatted(path, bytes.length, validSize));
  }

  @Test
  void recordsHaveTheContentThatTheyHadAtTheTimeOfTheCall() throws Exception {
    disk.syncPermits.drainPermits();
    storage.open("n1", replayed::add);
    List<Integer> record = new ArrayList<>(List.of(1));
    CompletionStage<Void> appended = storage.append(List.of(record));
    record.clear();
    disk.syncPermits.release(100);
    await(appended);
    assertThat(readJournalFile()).containsExactly(Json.of(List.of(1)));
  }

  @Test
  void unencodableRecordIsRejectedAndTheJournalRemainsUsable() throws Exception {
    open();
    assertThatThrownBy(() -> storage.append(List.of(1, new Object())))
        .isInstanceOf(IllegalArgumentException.class);
    await(storage.append(records(2)));
    assertThat(readJournalFile()).isEqualTo(records(2));
  }

  @Test
  void errorOnTheStorageThreadReachesTheHandlerOfUncaughtExceptions() throws Exception {
    Error error = new OutOfMemoryError();
    CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
    Disk failing =
        new Disk() {
          @Override
          void sync(FileChannel file) {
            Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> uncaught.complete(e));
            throw error;
          }
        };
    newStorage(failing).open("n1", replayed::add);
    assertThat(uncaught.get()).isSameAs(error);
    assertThat(postedTasks).isEmpty();
  }

  @Test
  void causeOfRefusedWritesIsLoggedOnceUntilAWriteSucceeds() throws Exception {
    new JournalFile(new Disk(), directory.resolve("n1.journal"), "kafka", record -> {}, line -> {});
    Disk readOnlyDirectory =
        new Disk() {
          @Override
          FileChannel open(Path file, StandardOpenOption... options) throws IOException {
            if (file.endsWith("n1.journal.new")) {
              throw new AccessDeniedException(file.toString());
            }
            return super.open(file, options);
          }
        };
    FileStorage refusing = newStorage(readOnlyDirectory);
    await(refusing.open("n1", replayed::add));
    await(refusing.replace(records(1)));
    await(refusing.replace(records(1)));
    assertThat(log).singleElement().asString().contains("n1.journal", "AccessDenied");
    await(refusing.append(records(1)));
    await(refusing.replace(records(1)));
    assertThat(log).hasSize(2);
  }

  @Test
  void secondOpenIsRejected() throws Exception {
    open();
    assertThatThrownBy(this::open).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void appendBeforeOpenIsRejected() {
    assertThatThrownBy(() -> storage.append(records(1))).isInstanceOf(IllegalStateException.class);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void appendsMadeDuringASyncShareTheNextSync() throws Exception {
    open();
    int syncsBefore = disk.syncCount;
    disk.syncPermits.drainPermits();
    disk.syncsStarted.drainPermits();
    List<CompletionStage<Void>> appended = new ArrayList<>();
    appended.add(storage.append(records(0)));
    disk.syncsStarted.acquire();
    for (int i = 1; i < 100; i++) {
      appended.add(storage.append(records(i)));
    }
    assertThat(postedTasks).isEmpty();
    disk.syncPermits.release();
    await(appended.get(0));
    assertThat(appended.get(1)).isNotCompleted();
    disk.syncPermits.release();
    await(appended.get(99));
    assertThat(appended).allSatisfy(stage -> assertThat(stage).isCompleted());
    assertThat(disk.syncCount).isEqualTo(syncsBefore + 2);
    assertThat(readJournalFile()).isEqualTo(records(IntStream.range(0, 100).toArray()));
  }

  @Test
  void queuedAppendsAndReplacementsTakeEffectInCallOrder() throws Exception {
    open();
    disk.syncPermits.drainPermits();
    disk.syncsStarted.drainPermits();
    CompletionStage<Void> first = storage.append(records(1));
    disk.syncsStarted.acquire();
    List<CompletionStage<Void>> stages =
        List.of(
            storage.append(records(2)),
            storage.replace(records(12)),
            storage.append(records(3)),
            storage.append(records(4)));
    List<Integer> order = new ArrayList<>();
    for (int i = 0; i < stages.size(); i++) {
      int number = i;
      stages.get(i).thenRun(() -> order.add(number));
    }
    disk.syncPermits.release(100);
    await(first);
    await(stages.get(3));
    assertThat(order).containsExactly(0, 1, 2, 3);
    assertThat(readJournalFile()).isEqualTo(records(12, 3, 4));
  }

  @Test
  void emptyAppendCausesNoSync() throws Exception {
    open();
    int syncsBefore = disk.syncCount;
    await(storage.append(List.of()));
    assertThat(disk.syncCount).isEqualTo(syncsBefore);
  }

  @Test
  void writesFailWhileTheDiskIsFullAndSucceedOnceThereIsSpace() throws Exception {
    open();
    await(storage.append(records(1)));
    disk.maxFileSize = Files.size(directory.resolve("n1.journal")) + 3;
    CompletionStage<Void> append = storage.append(records(2));
    CompletionStage<Void> replace = storage.replace(records(10, 20, 30));
    await(replace);
    assertThat(append)
        .isCompletedExceptionally()
        .failsWithin(0, TimeUnit.SECONDS)
        .withThrowableThat()
        .withCauseInstanceOf(StorageException.Full.class);
    assertThat(replace).isCompletedExceptionally();
    disk.maxFileSize = Long.MAX_VALUE;
    CompletionStage<Void> later = storage.append(records(3));
    await(later);
    assertThat(later).isCompleted();
    assertThat(readJournalFile()).isEqualTo(records(1, 3));
  }

  @Test
  void failedSyncEndsTheNodeAndNoWriteCompletesAfterward() throws Exception {
    open();
    await(storage.append(records(1)));
    disk.syncFails = true;
    CompletionStage<Void> failed = storage.append(records(2));
    assertThatThrownBy(() -> await(failed))
        .isExactlyInstanceOf(StorageException.class)
        .hasMessageContaining("n1")
        .hasMessageContaining("Input/output error");
    disk.syncFails = false;
    CompletionStage<Void> later = storage.append(records(3));
    // The failure was the storage thread's last task, so no thread is left to take this write.
    assertThat(readJournalFile()).isEqualTo(records(1));
    assertThat(postedTasks).isEmpty();
    assertThat(failed).isNotDone();
    assertThat(later).isNotDone();
  }

  @Test
  void failureToRollBackAPartialWriteOnAFullDiskEndsTheNode() throws Exception {
    open();
    disk.maxFileSize = Files.size(directory.resolve("n1.journal")) + 3;
    disk.syncFails = true;
    CompletionStage<Void> failed = storage.append(records(2));
    assertThatThrownBy(() -> await(failed)).isExactlyInstanceOf(StorageException.class);
    assertThat(failed).isNotDone();
  }

  @Test
  void openingADamagedJournalEndsTheNode() throws Exception {
    Path path = directory.resolve("n1.journal");
    JournalFile journal = new JournalFile(new Disk(), path, "kafka", record -> {}, line -> {});
    journal.append(records(1));
    journal.append(records(2));
    journal.append(records(3));
    byte[] bytes = Files.readAllBytes(path);
    // Each record has a payload of one byte. This flips a bit in the second record's payload.
    int secondRecord = JournalFormat.headerLine("kafka").length + RECORD_HEADER_SIZE + 1;
    bytes[secondRecord + RECORD_HEADER_SIZE] ^= 1;
    Files.write(path, bytes);
    assertOpenFailsWith("damaged at offset " + secondRecord);
  }

  private void assertOpenFailsWith(String message) {
    CompletionStage<Void> opened = storage.open("n1", replayed::add);
    assertThatThrownBy(() -> await(opened))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(message);
    assertThat(opened).isCompletedExceptionally();
    assertThat(postedTasks).isEmpty();
  }

  @Test
  void exceptionFromTheReplayCallbackEndsTheNode() throws Exception {
    JournalFile journal =
        new JournalFile(
            new Disk(), directory.resolve("n1.journal"), "kafka", record -> {}, line -> {});
    journal.append(records(1));
    CompletionStage<Void> opened =
        storage.open(
            "n1",
            record -> {
              throw new IllegalArgumentException("unknown record " + record);
            });
    assertThatThrownBy(() -> await(opened))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("unknown record 1");
    assertThat(opened).isCompletedExceptionally();
  }

  @Test
  void missingDataDirectoryIsCreatedWithItsAncestors() throws Exception {
    Path nested = directory.resolve("new/dir");
    await(newStorage(nested, disk).open("n1", replayed::add));
    assertThat(nested.resolve("n1.journal")).exists();
  }

  @Test
  void openFailsIfTheDataDirectoryIsARegularFile() throws Exception {
    Files.delete(directory);
    Files.createFile(directory);
    assertOpenFailsWith(directory + " is not a directory");
    Files.delete(directory);
    Files.createDirectory(directory);
  }

  @Test
  void openFailsIfTheSameProcessAlreadyHasTheJournalOpen() throws Exception {
    await(newStorage(new Disk()).open("n1", record -> {}));
    assertOpenFailsWith("n1.lock: another process has this journal open");
    assertThat(disk.lockRetryCount).isPositive();
  }

  @Test
  void openRetriesUntilThePreviousOwnerReleasesTheLock() throws Exception {
    FileChannel previousOwner =
        FileChannel.open(
            directory.resolve("n1.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    assertThat(new Disk().tryLock(previousOwner)).isTrue();
    FaultyDisk diskThatFreesTheLock =
        new FaultyDisk() {
          @Override
          void sleepBeforeLockRetry() {
            try {
              previousOwner.close();
            } catch (IOException e) {
              throw new IllegalStateException(e);
            }
          }
        };
    CompletionStage<Void> opened = newStorage(diskThatFreesTheLock).open("n1", replayed::add);
    await(opened);
    assertThat(opened).isCompleted();
  }

  /**
   * A program that locks the file named by its argument, prints whether it got the lock, and holds
   * the lock until it is killed or receives input.
   */
  static final class LockHolder {
    private LockHolder() {}

    public static void main(String... args) throws Exception {
      Path lock = Path.of(args[0]);
      try (FileChannel file =
          new Disk().open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        System.out.println(new Disk().tryLock(file));
        int input = System.in.read();
        System.out.println(input);
      }
    }
  }

  @Test
  @Tag("slow") // Continuous testing skips this tag. Its JVM lacks the usual class path.
  void openFailsWhileAnotherProcessHoldsTheLockAndSucceedsAfterItIsKilled() throws Exception {
    Process holder =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xshare:auto",
                "-cp",
                System.getProperty("java.class.path"),
                LockHolder.class.getName(),
                directory.resolve("n1.lock").toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (var out = holder.inputReader()) {
      assertThat(out.readLine()).isEqualTo("true");
      assertOpenFailsWith("another process has this journal open");
    } finally {
      holder.destroyForcibly().waitFor();
    }
    CompletionStage<Void> opened = newStorage(new Disk()).open("n1", replayed::add);
    await(opened);
    assertThat(opened).isCompleted();
  }

  @Test
  void specialCharactersInANodeIdAreEscapedInFileNames() throws Exception {
    open("../n1/..\0ü");
    try (var files = Files.list(directory)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder("..%2Fn1%2F..%00%C3%BC.journal", "..%2Fn1%2F..%00%C3%BC.lock");
    }
  }
}

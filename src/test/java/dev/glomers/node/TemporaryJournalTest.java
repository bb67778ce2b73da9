package dev.glomers.node;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.node.NodeStart.Reason;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a node's temporary journals within one process. {@code KillIT} restarts real nodes. */
class TemporaryJournalTest {
  @TempDir Path root;

  private final FaultyDisk disk = new FaultyDisk();
  private final List<Runnable> postedTasks = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final List<Json> replayed = new ArrayList<>();

  private DataDirectory init(Reason reason, Optional<String> dataDirectory, Path temporary) {
    TemporaryDirectories directories =
        new TemporaryDirectories(temporary, () -> ProcessHandle.current().pid());
    DataDirectory directory =
        new DataDirectory(dataDirectory, "kafka", unused -> directories, log::add);
    directory.onInit(new NodeStart("n1", reason), disk);
    return directory;
  }

  private FileStorage start(Reason reason, Optional<String> dataDirectory, Path temporary) {
    DataDirectory directory = init(reason, dataDirectory, temporary);
    return new FileStorage(directory, disk, postedTasks::add);
  }

  private FileStorage startInDataDirectory(Reason reason) {
    return start(reason, Optional.of(root.toString()), root);
  }

  private Storage open(FileStorage storage, String engine) {
    Storage journal = storage.temporaryJournal(engine).orElseThrow();
    assertThat(journal.open("n1", replayed::add)).isCompleted();
    return journal;
  }

  @Test
  void writesEndWithinTheirCallsAndEachEngineHasItsOwnJournal() {
    FileStorage storage = start(Reason.NEW_TEST, Optional.empty(), root);
    Storage gossip = open(storage, "gossip");
    assertThat(gossip.replace(List.of(1))).isCompleted();
    assertThat(gossip.append(List.of(2))).isCompleted();
    assertThat(open(storage, "raft").append(List.of(3))).isCompleted();

    open(storage, "gossip");

    assertThat(replayed).containsExactly(Json.of(1), Json.of(2));
    assertThat(postedTasks).isEmpty();
    assertThat(log).isEmpty();
  }

  @Test
  void nodeThatIsStartedByHandKeepsAJournalOnlyInADataDirectory() {
    assertThat(start(Reason.MANUAL, Optional.empty(), root).temporaryJournal("gossip")).isEmpty();
    assertThat(root).isEmptyDirectory();
    assertThat(startInDataDirectory(Reason.MANUAL).temporaryJournal("gossip")).isPresent();
  }

  @Test
  void newTestDeletesOnlyTheTemporaryJournalsOfItsNodeAndChallenge() throws IOException {
    List<String> others = List.of("n1", "n10@kafka@gossip", "n1@txn@gossip");
    for (String name : others) {
      Files.createFile(root.resolve(name + ".journal"));
    }
    Path own = Files.createFile(root.resolve("n1@kafka@gossip.journal"));

    startInDataDirectory(Reason.RESTART);
    assertThat(own).exists();

    startInDataDirectory(Reason.NEW_TEST);
    assertThat(own).doesNotExist();
    others.forEach(name -> assertThat(root.resolve(name + ".journal")).exists());
    assertThat(log).isEmpty();
  }

  @Test
  void newTestDeletesAJournalThatIsInUseOnlyOnceItGetsTheLock() throws IOException {
    NodeFiles files = NodeFiles.temporary(root, "n1", "kafka", "gossip");
    new JournalFile(disk, files.journal(), "kafka", replayed::add, log::add).append(List.of(1));
    DataDirectory directory;
    try (FileChannel lockFile = FileChannel.open(Files.createFile(files.lockFile()), WRITE)) {
      lockFile.lock();
      directory = init(Reason.NEW_TEST, Optional.of(root.toString()), root);
      assertThatThrownBy(() -> directory.open("n1", "gossip", disk, replayed::add))
          .isInstanceOf(StorageException.class)
          .hasMessageContaining("another process");
      assertThat(files.journal()).exists();
    }

    directory.open("n1", "gossip", disk, replayed::add);
    assertThat(replayed).isEmpty();
  }

  private void writeJournal(String name, String challenge, List<?> records) throws IOException {
    Path path = root.resolve(name + ".journal");
    new JournalFile(disk, path, challenge, replayed::add, log::add).append(records);
  }

  /** Starts a node whose gossip engine has integers as its records. */
  private void startEngine(Reason reason, Durability durability) {
    startInDataDirectory(reason).requireSameDurability("n1", "gossip", durability, Integer.class);
  }

  @ParameterizedTest
  @CsvSource({"DISK, n1, n1@kafka@gossip", "TEMPORARY, n1@kafka@gossip, n1"})
  void nodeStopsIfOnlyTheJournalOfTheOtherDurabilityHasRecords(
      Durability durability, String own, String other) throws IOException {
    writeJournal(other, "kafka", List.of(1));
    assertThatThrownBy(() -> startEngine(Reason.MANUAL, durability))
        .hasMessageContainingAll(other + ".journal:", "rename the file to " + own + ".journal");
    assertThatThrownBy(postedTasks.get(0)::run).isInstanceOf(StorageException.class);

    writeJournal(own, "kafka", List.of());
    assertThatThrownBy(() -> startEngine(Reason.MANUAL, durability))
        .isInstanceOf(StorageException.class);

    writeJournal(own, "kafka", List.of(2));
    assertThatCode(() -> startEngine(Reason.MANUAL, durability)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "a new test,                  NEW_TEST, TEMPORARY, n1,              kafka, 1",
    "a restart during that test,  RESTART,  TEMPORARY, n1,              kafka, 1",
    "the journal of another part, MANUAL,   TEMPORARY, n1,              txn,   1",
    "a journal of the bean,       MANUAL,   TEMPORARY, n1,              kafka, [1]",
    "another engine,              MANUAL,   DISK,      n1@kafka@raft,   kafka, 1",
    "an empty journal,            MANUAL,   DISK,      n1@kafka@gossip, kafka,"
  })
  void engineStartsEmptyBesideAJournalThatItWouldNotContinue(
      String reason,
      Reason start,
      Durability durability,
      String name,
      String challenge,
      String record)
      throws IOException {
    writeJournal(name, challenge, record == null ? List.of() : List.of(Json.ofTrustedText(record)));
    assertThatCode(() -> startEngine(start, durability)).as(reason).doesNotThrowAnyException();
  }

  @Test
  void restartedNodeThatFindsNoDirectoryOfItsTestStops() {
    Storage journal =
        start(Reason.RESTART, Optional.empty(), root).temporaryJournal("gossip").orElseThrow();

    assertThat(journal.open("n1", replayed::add)).isCompletedExceptionally();
    assertThatThrownBy(postedTasks.get(0)::run)
        .isInstanceOf(StorageException.class)
        .hasMessageContainingAll(root.toString(), "glomers.data-dir");
  }

  @Test
  void nodeThatWasKilledBeforeItHadAJournalStartsEmptyAndSaysSo() {
    init(Reason.NEW_TEST, Optional.empty(), root);

    open(start(Reason.RESTART, Optional.empty(), root), "gossip");

    assertThat(log).singleElement().asString().contains("no journal at " + root, "starts empty");
  }

  @Test
  void restartedNodeSaysThatItsDataDirectoryHasNoJournal() {
    open(startInDataDirectory(Reason.RESTART), "gossip");
    assertThat(log).singleElement().asString().contains("no journal at " + root, "starts empty");
  }

  @Test
  void missingDirectoryEndsTheNodeWithTheCause() {
    Path missing = root.resolve("missing");
    Storage journal =
        start(Reason.NEW_TEST, Optional.empty(), missing).temporaryJournal("gossip").orElseThrow();

    assertThat(journal.open("n1", replayed::add)).isCompletedExceptionally();
    assertThat(journal.append(List.of(1))).isCompletedExceptionally();
    assertThatThrownBy(postedTasks.get(0)::run)
        .isInstanceOf(StorageException.class)
        .hasMessageContainingAll(missing.toString(), "glomers.data-dir");
  }

  @Test
  void fullDiskRefusesWritesAndIsLoggedOnce() throws IOException {
    DataDirectory directory = init(Reason.NEW_TEST, Optional.empty(), root);
    Storage journal =
        new FileStorage(directory, disk, postedTasks::add).new TemporaryJournal("gossip", disk);
    journal.open("n1", replayed::add);

    disk.maxFileSize = 0;
    assertThat(journal.append(List.of(1))).isCompletedExceptionally();
    assertThat(journal.append(List.of(2))).isCompletedExceptionally();
    disk.maxFileSize = Long.MAX_VALUE;
    assertThat(journal.append(List.of(3))).isCompleted();

    directory.open("n1", "gossip", disk, replayed::add);
    assertThat(replayed).containsExactly(Json.of(3));
    assertThat(log).singleElement().asString().contains(root.toString(), "No space left");
    assertThat(postedTasks).isEmpty();
  }
}

package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalFileTest {
  private static final int HEADER_LINE_SIZE = JournalFormat.headerLine("kafka").length;

  @TempDir Path directory;

  private final FaultyDisk disk = new FaultyDisk();
  private Path path;

  @BeforeEach
  void setUp() {
    path = directory.resolve("n1.journal");
  }

  private static List<Json> records(String... texts) {
    return Arrays.stream(texts).map(Json::of).toList();
  }

  private JournalFile open() throws IOException {
    return new JournalFile(disk, path, "kafka", record -> {}, line -> {});
  }

  /** Opens the journal as a restarted node would, and returns the replayed records. */
  private List<Json> reopen() throws IOException {
    List<Json> records = new ArrayList<>();
    new JournalFile(new Disk(), path, "kafka", records::add, line -> {});
    return records;
  }

  /** Creates a new journal, and appends each batch of strings to it as one write. */
  private void createJournal(String[]... batches) throws IOException {
    Files.deleteIfExists(path);
    JournalFile journal = open();
    for (String[] texts : batches) {
      journal.append(records(texts));
    }
  }

  private static String[] batch(String... texts) {
    return texts;
  }

  private void flipBitAt(long offset) throws IOException {
    byte[] bytes = Files.readAllBytes(path);
    bytes[(int) offset] ^= 0x10;
    Files.write(path, bytes);
  }

  @Test
  void appendedRecordsAreReplayedInOrder() throws IOException {
    JournalFile journal = open();
    journal.append(records("a"));
    journal.append(records("b", "c"));
    assertThat(reopen()).isEqualTo(records("a", "b", "c"));

    journal = open();
    journal.append(records("d"));
    assertThat(reopen()).isEqualTo(records("a", "b", "c", "d"));
  }

  @Test
  void recordsLargerThanTheBuffersAreReplayedIntact() throws IOException {
    List<Json> records = new ArrayList<>();
    for (int length = 1; length < 3_000_000; length = length * 3 + 1) {
      records.add(Json.of("x".repeat(length)));
      records.add(Json.of(length));
    }
    open().append(records);
    assertThat(reopen()).isEqualTo(records);
  }

  @Test
  void oneAppendOfManySmallRecordsIsReplayedIntact() throws IOException {
    List<Json> records = IntStream.range(0, 20_000).mapToObj(Json::of).toList();
    open().append(records);
    assertThat(reopen()).isEqualTo(records);
  }

  @Test
  void journalFileIsAccessibleOnlyToItsOwner() throws IOException {
    open();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-------");
  }

  @Test
  void openingAnExistingJournalSyncsIt() throws IOException {
    createJournal(batch("a"));
    int before = disk.syncCount;
    open();
    assertThat(disk.syncCount).isEqualTo(before + 1);
  }

  @Test
  void lastRecordTornAtAnyOffsetIsTruncated() throws IOException {
    createJournal(batch("a"), batch("b"));
    long intactPrefixSize = Files.size(path);
    createJournal(batch("a"), batch("b"), batch("the last"));
    byte[] intact = Files.readAllBytes(path);
    for (int length = (int) intactPrefixSize; length < intact.length; length++) {
      Files.write(path, Arrays.copyOf(intact, length));
      assertThat(reopen())
          .as("records after truncation at offset %d", length)
          .isEqualTo(records("a", "b"));
      assertThat(path).hasSize(intactPrefixSize);
      // The file's new length may also reach the disk before its data, which then reads as zeros.
      Files.write(path, Arrays.copyOf(Arrays.copyOf(intact, length), intact.length));
      assertThat(reopen())
          .as("records after zeroing from offset %d", length)
          .isEqualTo(records("a", "b"));
    }
    open().append(records("c"));
    assertThat(reopen()).isEqualTo(records("a", "b", "c"));
  }

  @Test
  void recoveryFromATornWriteKeepsAllCompleteRecords() throws IOException {
    createJournal(batch("a"), batch("b", "c", "d"));
    byte[] intact = Files.readAllBytes(path);
    Files.write(path, Arrays.copyOf(intact, intact.length - 1));
    assertThat(reopen()).isEqualTo(records("a", "b", "c"));
  }

  @Test
  void bitFlipIsRejectedAsDamageUnlessItIsInTheLastRecord() throws IOException {
    createJournal(batch("a"), batch("b", "c"), batch("d"), batch("e"));
    byte[] intact = Files.readAllBytes(path);
    int lastRecord = intact.length - JournalFormat.RECORD_HEADER_SIZE - Json.of("e").length();
    // The four records before the last one have equal sizes.
    int recordSize = (lastRecord - HEADER_LINE_SIZE) / 4;
    for (int offset = 0; offset < lastRecord; offset++) {
      Files.write(path, intact);
      flipBitAt(offset);
      long damagedOffset =
          offset < HEADER_LINE_SIZE
              ? 0
              : HEADER_LINE_SIZE + (offset - HEADER_LINE_SIZE) / recordSize * recordSize;
      boolean inChallengeName =
          offset >= "glomers journal 3 ".length() && offset < HEADER_LINE_SIZE - 1;
      assertThatThrownBy(this::reopen)
          .isInstanceOf(StorageException.class)
          .hasMessageStartingWith(
              path + (inChallengeName ? ": " : ": damaged at offset " + damagedOffset + ": "));
      assertThat(path).hasSize(intact.length);
    }
    for (int offset = lastRecord; offset < intact.length; offset++) {
      Files.write(path, intact);
      flipBitAt(offset);
      assertThat(reopen()).isEqualTo(records("a", "b", "c", "d"));
    }
  }

  @Test
  void corruptRecordFollowedByValidRecordsOfTheSameWriteIsRejectedAsDamage() throws IOException {
    createJournal(batch("a", "b", "c"));
    flipBitAt(HEADER_LINE_SIZE + JournalFormat.RECORD_HEADER_SIZE);
    assertThatThrownBy(this::reopen).hasMessageContaining("damaged at offset " + HEADER_LINE_SIZE);
  }

  @Test
  void zeroedPageInTheLastWriteIsTreatedAsATornWrite() throws IOException {
    String large = "x".repeat(5_000);
    createJournal(batch("a"), batch("b", large, large, large, "c"));
    byte[] bytes = Files.readAllBytes(path);
    Arrays.fill(bytes, 4096, 8192, (byte) 0);
    Files.write(path, bytes);
    assertThat(reopen()).isEqualTo(records("a", "b"));
  }

  @Test
  void zeroedPageFollowedByALaterWriteIsRejectedAsDamage() throws IOException {
    String large = "x".repeat(5_000);
    createJournal(batch("a"), batch("b", large, large, large, "c"), batch("d"));
    byte[] bytes = Files.readAllBytes(path);
    Arrays.fill(bytes, 4096, 8192, (byte) 0);
    Files.write(path, bytes);
    assertThatThrownBy(this::reopen).hasMessageContaining("damaged at offset ");
  }

  @Test
  void recordCopiedToAnotherOffsetIsInvalid() throws IOException {
    createJournal(batch("a"), batch("b"));
    byte[] bytes = Files.readAllBytes(path);
    int recordSize = (bytes.length - HEADER_LINE_SIZE) / 2;
    System.arraycopy(bytes, HEADER_LINE_SIZE, bytes, HEADER_LINE_SIZE + recordSize, recordSize);
    Files.write(path, bytes);
    assertThat(reopen()).isEqualTo(records("a"));
  }

  @Test
  void fileWithoutAJournalHeaderIsRejectedAndLeftUnchanged() throws IOException {
    for (String text : List.of("", "glomers", "glomers journey 2\n", "something else entirely")) {
      Files.writeString(path, text);
      assertThatThrownBy(this::reopen)
          .isInstanceOf(StorageException.class)
          .hasMessageContaining("damaged at offset 0");
      assertThat(path).hasContent(text);
    }
  }

  @Test
  void fullDiskLeavesTheJournalUnchangedAndLaterAppendsSucceed() throws IOException {
    JournalFile journal = open();
    journal.append(records("a"));
    long before = Files.size(path);
    for (int freeBytes = 0; freeBytes < 30; freeBytes++) {
      disk.maxFileSize = before + freeBytes;
      assertThatThrownBy(() -> journal.append(records("b", "cc", "ddd")))
          .isInstanceOf(StorageException.Full.class)
          .hasMessageContaining(path.toString());
      assertThat(path).hasSize(before);
    }
    assertThatThrownBy(() -> journal.replace(records("b", "cc", "ddd", "eeee")))
        .isInstanceOf(StorageException.Full.class);
    assertThat(directory)
        .isDirectoryContaining("glob:**/n1.journal")
        .isDirectoryNotContaining("glob:**.new");
    disk.maxFileSize = Long.MAX_VALUE;
    journal.append(records("e"));
    assertThat(reopen()).isEqualTo(records("a", "e"));
  }

  @Test
  void recordsWhoseSyncFailedAreNotReplayedAfterARestart() throws IOException {
    JournalFile journal = open();
    journal.append(records("a"));
    disk.syncFails = true;
    assertThatThrownBy(() -> journal.append(records("b"))).isExactlyInstanceOf(IOException.class);
    assertThat(reopen()).isEqualTo(records("a"));
  }

  @Test
  void appendAfterAReplacementFollowsTheReplacementRecords() throws IOException {
    JournalFile journal = open();
    journal.append(records("a", "b"));
    journal.replace(records("ab"));
    journal.append(records("c"));
    assertThat(reopen()).isEqualTo(records("ab", "c"));
  }

  @Test
  void crashDuringAReplacementLeavesEitherAllOldOrAllNewRecords() throws IOException {
    List<Json> old = records("a", "b");
    List<Json> replaced = records("ab");
    boolean done = false;
    List<List<Json>> recovered = new ArrayList<>();
    for (int operations = 0; !done; operations++) {
      Files.deleteIfExists(path);
      JournalFile journal = open();
      journal.append(old);
      disk.operationsBeforeCrash = operations;
      try {
        journal.replace(replaced);
        done = true;
      } catch (FaultyDisk.SimulatedCrash e) {
        // The crash is expected. The next lines check what it left on disk.
      }
      disk.operationsBeforeCrash = Integer.MAX_VALUE;
      recovered.add(reopen());
      try (var files = Files.list(directory)) {
        assertThat(files).containsExactly(path);
      }
    }
    // The crashes precede these operations: writing the header, writing the records, syncing the
    // file, renaming it, and syncing the directory. The last attempt does not crash.
    assertThat(recovered).containsExactly(old, old, old, old, replaced, replaced);
  }

  @Test
  void journalOpensAsEmptyAfterACrashAtAnyStepOfItsCreation() throws IOException {
    for (int operations = 0; operations < 7; operations++) {
      Files.deleteIfExists(path);
      disk.operationsBeforeCrash = operations;
      assertThatThrownBy(this::open).isInstanceOf(FaultyDisk.SimulatedCrash.class);
      disk.operationsBeforeCrash = Integer.MAX_VALUE;
      assertThat(reopen()).isEmpty();
    }
  }

  @Test
  void journalOfAnotherChallengeIsRejectedAndLeftUnchanged() throws IOException {
    open().replace(records("a"));
    assertThatThrownBy(() -> new JournalFile(disk, path, "counter", record -> {}, line -> {}))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("a journal of the challenge kafka, not of counter");
    assertThat(reopen()).isEqualTo(records("a"));
  }

  @Test
  void journalOfANewerVersionIsReportedAsUnsupportedRatherThanDamaged() throws IOException {
    Files.writeString(path, "glomers journal 31 kafka and more\n");
    assertThatThrownBy(this::reopen)
        .hasMessage(path + ": a journal of version 31; this glomers reads versions 2 to 3");
  }

  @Test
  void version2JournalAcceptsAppendsAndIsUpgradedByAReplacement() throws IOException {
    Files.writeString(path, "glomers journal 2\n");
    JournalFile journal = open();
    journal.append(records("a"));
    assertThat(reopen()).isEqualTo(records("a"));
    journal.replace(records("b"));
    journal.append(records("c"));
    assertThat(reopen()).isEqualTo(records("b", "c"));
    assertThat(Files.readAllBytes(path)).startsWith(JournalFormat.headerLine("kafka"));
  }
}

package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryDirectoriesTest {
  @TempDir Path root;

  private final long ownPid = ProcessHandle.current().pid();
  private final List<String> log = new ArrayList<>();
  private TemporaryDirectories directories;

  @BeforeEach
  void setUp() {
    directories = new TemporaryDirectories(root, log::add);
  }

  /** Creates an owner-only directory, like one that the nodes of an earlier run left behind. */
  private Path createPrivateDirectory(String name) throws IOException {
    return Files.createDirectory(
        root.resolve(name),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  @Test
  void sameParentProcessAlwaysGetsTheSameOwnerOnlyDirectory() throws Exception {
    Path path = directories.getOrCreate(ownPid);
    assertThat(path.getFileName().toString()).startsWith("glomers-" + ownPid + "-");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rwx------");
    assertThat(directories.getOrCreate(ownPid)).isEqualTo(path);
    try (var files = Files.list(root)) {
      assertThat(files).containsExactly(path);
    }
  }

  @Test
  void existingDirectoryThatOtherUsersCanReadIsRejected() throws Exception {
    Path path = directories.getOrCreate(ownPid);
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-x---"));
    assertThatThrownBy(() -> directories.getOrCreate(ownPid))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(path.toString());
  }

  @Test
  void symbolicLinkInPlaceOfTheDirectoryIsRejected() throws Exception {
    Path path = directories.getOrCreate(ownPid);
    Files.delete(path);
    Files.createSymbolicLink(path, createPrivateDirectory("elsewhere"));
    assertThatThrownBy(() -> directories.getOrCreate(ownPid)).isInstanceOf(StorageException.class);
  }

  @Test
  void missingParentProcessFailsWithAnErrorThatNamesTheDataDirProperty() {
    assertThatThrownBy(() -> directories.getOrCreate(-1))
        .isInstanceOf(StorageException.class)
        .hasMessageStartingWith("glomers.data-dir: ");
  }

  @Test
  void deletingOneNodesJournalKeepsTheJournalsOfOtherNodes() throws Exception {
    Path directory = directories.getOrCreate(ownPid);
    Files.createFile(directory.resolve("n0.journal"));
    Files.createFile(directory.resolve("n1.journal"));
    directories.deleteJournal(ownPid, "n0");
    assertThat(directory.resolve("n0.journal")).doesNotExist();
    assertThat(directory.resolve("n1.journal")).exists();
    assertThat(log)
        .singleElement()
        .asString()
        .contains("deleted the journal " + directory.resolve("n0.journal"), "init", "data-dir");
  }

  @Test
  void nodeLogsWhereItLookedForItsJournalAndWhetherItFoundOne() throws Exception {
    Path journal = directories.locate(ownPid, "n0").journal();
    Files.createFile(journal);
    directories.locate(ownPid, "n0");

    assertThat(log)
        .satisfiesExactly(
            line -> assertThat(line).contains("no journal at " + journal, "exec", "data-dir"),
            line -> assertThat(line).contains("recovering from the journal " + journal));
  }

  @Test
  void deletingAJournalCreatesNoDirectory() {
    directories.deleteJournal(ownPid, "n0");
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void cleanupDeletesOnlyTheDirectoriesOfExitedProcesses() throws Exception {
    Path directory = directories.getOrCreate(ownPid);
    Files.createFile(directory.resolve("n1.journal"));
    // The first pid is beyond Linux's range. The second is in use, but with another start time.
    Path ofExitedProcess = createPrivateDirectory("glomers-999999999-17");
    Path ofReusedPid = createPrivateDirectory("glomers-" + ownPid + "-17");
    for (String name : new String[] {"n1.journal", "n1.journal.new", "n1.lock"}) {
      Files.createFile(ofExitedProcess.resolve(name));
      Files.createFile(ofReusedPid.resolve(name));
    }
    directories.deleteAbandoned();
    assertThat(ofExitedProcess).doesNotExist();
    assertThat(ofReusedPid).doesNotExist();
    assertThat(log)
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("deleted", ofExitedProcess + "/n1.journal,"),
            line -> assertThat(line).contains("deleted", ofReusedPid + "/n1.journal,"));
    assertThat(directory.resolve("n1.journal")).exists();
  }

  @Test
  void cleanupKeepsUnrelatedFilesSymbolicLinksAndNonPrivateDirectories() throws Exception {
    Path withUnrelatedFiles = createPrivateDirectory("glomers-999999999-1");
    Files.createFile(withUnrelatedFiles.resolve("n1.journal"));
    Files.createFile(withUnrelatedFiles.resolve("notes.txt"));
    Files.createDirectory(withUnrelatedFiles.resolve("n2.journal"));
    Path readableByOthers = createPrivateDirectory("glomers-999999999-2");
    Files.setPosixFilePermissions(readableByOthers, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path withOtherName = createPrivateDirectory("glomers-999999999-3-4");
    Path file = Files.createFile(root.resolve("glomers-999999999-5"));
    Path target = createPrivateDirectory("target");
    Files.createFile(target.resolve("n1.journal"));
    Path link = Files.createSymbolicLink(root.resolve("glomers-999999999-6"), target);
    Path withLinkedJournal = createPrivateDirectory("glomers-999999999-7");
    Files.createSymbolicLink(withLinkedJournal.resolve("n1.journal"), target.resolve("n1.journal"));

    directories.deleteAbandoned();
    assertThat(withUnrelatedFiles.resolve("notes.txt")).exists();
    assertThat(withUnrelatedFiles.resolve("n2.journal")).exists();
    assertThat(withUnrelatedFiles.resolve("n1.journal")).doesNotExist();
    assertThat(readableByOthers).exists();
    assertThat(withOtherName).exists();
    assertThat(file).exists();
    assertThat(link).isSymbolicLink();
    assertThat(target.resolve("n1.journal")).exists();
    assertThat(withLinkedJournal).exists();
  }
}
